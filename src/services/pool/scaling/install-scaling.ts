/**
 * The control loop of a pool that scales: every `every` the autoscaler decides from what the metric pipeline has
 * delivered, and the pool is made to follow. More servers: machines are provisioned, and paid for from the decision on.
 * Fewer: what is not started yet is given up, then servers are drained. `placement.ts` chooses the machines. Servers of
 * another size: they are restarted with it, one at a time. A server that is to go serves on until callers have heard of it.
 *
 * A server that was abandoned with its machine is missing, and another is started on a machine that is heard. While the
 * control plane is down nothing changes. The loop itself lives on the calendar.
 */
import { autoscalingAlgorithms } from '../../../algorithms/autoscaling/registry.ts';
import type { Cluster } from '../../../cluster/cluster.ts';
import type { EventHandle } from '../../../kernel/event-queue.ts';
import { type Kernel, PRIORITY } from '../../../kernel/kernel.ts';
import type { InstanceObservation } from '../../../kernel/observation.ts';
import type { Trace } from '../../../kernel/trace.ts';
import type { Pool } from '../install-pool.ts';
import type { ScalingSpec } from '../pool.ts';
import { createCoreQuotas } from './core-quotas.ts';
import { createInstanceRegistry, type InstancePhase } from './instance-registry.ts';
import { createMetricPipeline } from './metric-pipeline.ts';
import { nodeOrder, type ScalablePlace } from './node-order.ts';

/** Before `cluster.boot`. RangeError for an unknown algorithm. */
export function installScaling(
  cluster: Cluster,
  kernel: Kernel,
  trace: Trace,
  pool: Pool,
  scaling: ScalingSpec,
  seed: number,
): void {
  const { name: service } = pool;
  const servers = pool.servers.slice(0, pool.spec.nodes.length);
  const algorithm = autoscalingAlgorithms.get(scaling.algorithm);
  if (algorithm === undefined) throw new RangeError(`unknown autoscaling algorithm ${scaling.algorithm}`);
  const autoscaler = algorithm.create(scaling.options, { min: scaling.min, max: scaling.max });
  const nodes = servers.map(({ node }) => node);
  const order = nodeOrder(scaling.nodePools, servers, service, seed);
  const placeOf = [...order].sort((a, b) => a.server - b.server);
  const book = createInstanceRegistry(
    servers.map(({ name }) => name),
    () => kernel.now,
  );
  const quotas = createCoreQuotas(cluster, nodes);
  const metrics = createMetricPipeline(cluster, kernel, scaling.metrics, {
    service,
    nodes,
    life: book.life,
    quota: quotas.share,
    flows: pool.flows,
  });
  /** Machines that are being provisioned: the event of their start. */
  const provisioning = new Map<number, EventHandle>();
  /** Servers that there are to be. */
  let replicas = pool.spec.initial;
  /** Cores that every server is to have. */
  let request = scaling.request;
  /** The server that is being restarted for it. */
  let resizing: number | undefined;

  const publish = ({ node, pricePerHour: price }: ScalablePlace, change: InstanceObservation['change']): void =>
    trace.publish({ kind: 'instance', time: kernel.now, service, node, change, price });

  const provisioned = kernel.register(
    (server) => {
      provisioning.delete(server);
      pool.start(server);
    },
    { name: `a machine of ${service} is provisioned`, node: (server) => nodes[server] },
  );

  function add(place: ScalablePlace): void {
    const { server } = place;
    const draining = book.phase(server) === 'terminating';
    book.setPhase(server, 'pending');
    if (draining) {
      // The machine is there: the server starts again as soon as it has ended.
      pool.start(server);
      return;
    }
    publish(place, 'requested');
    const ready = kernel.now + place.provisioning();
    provisioning.set(server, kernel.at(ready, PRIORITY.workload, provisioned, server));
  }

  function remove(place: ScalablePlace): void {
    const { server } = place;
    const pending = provisioning.get(server);
    if (pending === undefined) {
      book.setPhase(server, 'terminating');
      pool.drainAndStop(server, pool.preStop);
      return;
    }
    kernel.cancelScheduled(pending);
    provisioning.delete(server);
    book.setPhase(server, 'absent');
    publish(place, 'stopped');
  }

  function follow(): void {
    const { placement } = pool;
    const inPhase = (phase: InstancePhase): number[] => placement.machines.filter((each) => book.phase(each) === phase);
    const occupied = (): number[] => [...inPhase('pending'), ...inPhase('running')];
    if (replicas > book.wanted()) {
      for (const phase of ['absent', 'terminating'] as const) {
        const free = inPhase(phase).filter(pool.heard);
        for (const server of placement.toStart(free, occupied(), replicas - book.wanted())) add(placeOf[server]);
      }
    } else if (replicas < book.wanted()) {
      const running = inPhase('running');
      for (const group of [
        inPhase('pending'),
        running.filter((each) => !pool.heard(each)),
        running.filter(pool.heard),
      ]) {
        for (const server of placement.toStop(group, occupied(), book.wanted() - replicas)) remove(placeOf[server]);
      }
    }
  }

  function resizeNext(): void {
    if (resizing !== undefined && pool.wanted(resizing)) return;
    resizing = order.find(
      ({ server }) =>
        book.ready(server) && pool.wanted(server) && quotas.cores(server) !== quotas.possible(server, request),
    )?.server;
    if (resizing !== undefined) pool.restart(resizing, pool.preStop);
  }

  function decide(): void {
    if (!pool.steered()) return;
    for (const { server } of order)
      if (book.phase(server) === 'terminating' && pool.state(server) === 'off') book.setPhase(server, 'absent');
    const from = replicas;
    const report = metrics.latest();
    const decision = autoscaler.decide({
      now: kernel.now,
      replicas: from,
      instances: book.observe(report, quotas.cores),
      ...(report === undefined ? {} : { requestsPerSecond: report.requestsPerSecond, queueLength: report.queueLength }),
      ...(report?.latency === undefined ? {} : { latency: report.latency }),
    });
    const to = decision.replicas;
    if (!(Number.isInteger(to) && to >= scaling.min && to <= scaling.max)) {
      const allowed = `${scaling.min} to ${scaling.max} are allowed`;
      throw new RangeError(`the autoscaler ${scaling.algorithm} wants ${to} instances, where ${allowed}`);
    }
    const resized = decision.request !== undefined && decision.request !== request;
    if (to !== from || resized) {
      const observation = { kind: 'scaling', time: kernel.now, service, from, to, reason: decision.reason } as const;
      trace.publish(resized ? { ...observation, request: decision.request } : observation);
    }
    request = decision.request ?? request;
    replicas = to;
    follow();
    resizeNext();
  }

  const loop = kernel.register(
    () => {
      kernel.at(kernel.now + scaling.every, PRIORITY.workload, loop);
      decide();
    },
    { name: `scaling of ${service}` },
  );
  kernel.at(kernel.now + scaling.every, PRIORITY.workload, loop);

  pool.watchServers({
    state(server, state) {
      if (state === 'starting') quotas.set(server, request);
      book.changed(server, state);
      if (state !== 'ready' || server !== resizing) return;
      resizing = undefined;
      resizeNext();
    },
    replace: follow,
    isReserved: (machine) => provisioning.has(machine),
    moved(from, to) {
      book.setPhase(from, 'terminating');
      book.setPhase(to, 'pending');
    },
    answered: metrics.answered,
  });
  for (const { server } of order) {
    quotas.set(server, request);
    if (pool.wanted(server)) book.establish(server);
  }
}
