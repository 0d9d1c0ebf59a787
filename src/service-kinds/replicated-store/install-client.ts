/**
 * Puts a client onto its machines, one process per zone, and starts its load. Publishes an `operation` observation for
 * every invocation and completion. Arrivals, ticks and thinking are scheduled in simulated time; time-outs and
 * back-offs are timers of the client's machine. While that machine is down, its calls are skipped.
 */

import type {
  ClientObserver,
  Invoke,
  OperationOutcome,
  StoreClient,
  StoreOperation,
} from '../../algorithms/client-library/client-library.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { hashSaltOf } from '../../core/random/hash-salt.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { World } from '../../engine/cluster/cluster.ts';
import type { ConnectionPlan } from '../../engine/cluster/network/endpoint.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import type { NodeId, OperationObservation } from '../../engine/kernel/observation.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import { policyMetersOf } from '../../engine/measure/policy-metrics.ts';
import type { CalledService, Client, WaitingOperation } from '../../engine/service-runtime/client.ts';
import type { BaseSpec, Service } from '../../engine/service-runtime/service.ts';
import type { Callable } from '../../engine/service-runtime/service-kind.ts';
import { createArrivals } from '../../engine/workload/arrivals/create-arrivals.ts';
import { startClosedLoop, startOpenLoop, startProbe, startScript } from '../../engine/workload/call-loops.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import type { ClientLoadShare } from '../../engine/workload/client-load-share.ts';
import { clientLoadShare } from '../../engine/workload/client-load-share.ts';
import type { Load, LoadRhythm } from '../../engine/workload/load.ts';
import { createOperationSource } from '../../engine/workload/operation-source.ts';
import { type KeySpace, ONE_PARTITION, probeKeys } from '../../engine/workload/probe-keys.ts';
import { probeKeysOfShard } from './key-space.ts';
import { shardOfKey } from './shards.ts';
import { storeConnections } from './store-clients.ts';
import { createStoreEgress } from './store-egress.ts';
import { StoreEvidence } from './store-evidence.ts';

/**
 * All of it before `cluster.boot`. `nodes`: the client machines, in the order of `spec.zones`. `shards`: of the store that it
 * calls, each with a process of its own on these machines. `keySpace`: what a probe has to cover.
 */
export function installClient(
  { cluster, kernel, trace }: World,
  spec: ClientSpec,
  nodes: readonly NodeId[],
  shards: readonly CalledService[],
  seed: number,
  keySpace: KeySpace = ONE_PARTITION,
  connections?: ConnectionPlan,
): Client {
  const { name, zones } = spec;
  if (nodes.length !== zones.length) {
    throw new RangeError(`client ${name} has ${zones.length} zones, but ${nodes.length} machines`);
  }
  const machines = zones.map((zone, index) => {
    const share = clientLoadShare(seed, name, zones, zone);
    return installMachine({ cluster, kernel, trace }, spec, nodes[index], shards, share, keySpace, connections);
  });
  return {
    name,
    processes: machines.flatMap(({ processes }) => processes),
    loads: machines.flatMap(({ loads }) => loads),
    pending: () => machines.reduce((sum, machine) => sum + machine.pending(), 0),
    waiting: () => machines.flatMap((machine) => machine.waiting()),
  };
}

function installMachine(
  { cluster, kernel, trace }: World,
  spec: ClientSpec,
  node: NodeId,
  shards: readonly CalledService[],
  share: ClientLoadShare,
  keySpace: KeySpace,
  connections: ConnectionPlan | undefined,
): Omit<Client, 'name'> {
  const { client, zone, index, seed } = share;
  const callers = shards.map((service, shard) => {
    const name = shards.length === 1 ? `${client}@${zone}` : `${client}@${zone}/${shard + 1}`;
    const evidence = new StoreEvidence({
      service: service.name,
      caller: node,
      cluster,
      kernel,
    });
    const observer = observeOperations(kernel, trace, spec, service.name, { node, zone }, evidence);
    const caller: { living?: StoreClient } = {};
    const process = cluster.addProcess({
      name,
      service: client,
      node,
      transport: 'stream',
      connections,
      create(environment) {
        const { timeout, attemptTimeout, retry, valueBytes } = spec;
        const random = randomStream(seed, `retry/${name.replace('@', '/')}`);
        const first = index % service.processes.length;
        const recorder = policyMetersOf(kernel).recorderOf(client);
        const plan = {
          replicas: service.processes,
          first,
          timeout,
          attemptTimeout,
          retry,
          valueBytes,
          random,
          recorder,
          sharesConnection: spec.sharedConnection !== undefined,
        };
        caller.living = service.createClient(environment, plan, {
          invoked: observer.invoked,
          attemptLost: evidence.attemptLost,
          completed(operation, outcome) {
            observer.completed(operation, outcome);
            onCompleted?.(operation.user);
          },
        });
        evidence.client = caller.living;
        return caller.living;
      },
      ended() {
        const interrupted = caller.living?.waiting() ?? [];
        caller.living = undefined;
        for (const operation of interrupted) observer.completed(operation, outcomeOfCrash(operation));
      },
    });
    return { process, observer, caller };
  });
  const salt = hashSaltOf(seed);
  const invoke: Invoke = (f, key, user, demand) => {
    const shard = shards.length === 1 ? 0 : shardOfKey(key, shards.length, salt);
    const via = demand?.via === undefined ? undefined : shards[shard].processOn(cluster.nodeOf(demand.via));
    callers[shard].caller.living?.invoke(f, key, user, via === undefined ? demand : { ...demand, via });
  };
  const { onCompleted, rhythms = [] }: StartedLoad =
    spec.kind === 'probe'
      ? { rhythms: startProbes(kernel, spec.every, share, shards.length, keySpace, invoke) }
      : startLoad(kernel, spec, share, shards[0], invoke);
  return {
    processes: callers.map(({ process }) => process),
    loads: rhythms.map((rhythm) => ({ ...rhythm, client, zone, probe: spec.kind === 'probe', mix: mixOf(spec) })),
    pending: () => callers.reduce((sum, { caller }) => sum + (caller.living?.pending() ?? 0), 0),
    waiting: () => callers.flatMap(({ caller, observer }) => caller.living?.waiting().map(observer.waiting) ?? []),
  };
}

/** A write that was in flight when its client crashed may still take effect. */
const outcomeOfCrash = ({ f, value }: StoreOperation): OperationOutcome => ({
  type: f === 'read' ? 'fail' : 'info',
  value,
  reason: 'disconnected',
});

/** A probe writes, whatever else is said. */
const mixOf = (spec: ClientSpec): Load['mix'] => (spec.kind === 'probe' ? { write: 1 } : spec.mix);

interface StartedLoad {
  /** Called for each completed operation. */
  readonly onCompleted?: (user: number) => void;
  /** Absent for a closed loop and for a script. */
  readonly rhythms?: readonly LoadRhythm[];
}

/** One probe per shard, since each shard fails over by itself. Their ticks are spread over the interval. */
function startProbes(
  kernel: Kernel,
  every: Micros,
  share: ClientLoadShare,
  shards: number,
  keySpace: KeySpace,
  invoke: Invoke,
): LoadRhythm[] {
  const write = (key: string, user: number): void => invoke('write', key, user);
  const perShard = Math.ceil(keySpace.keysPerPartition / shards);
  return Array.from({ length: shards }, (_, shard) => {
    const keys = shards === 1 ? probeKeys(keySpace, share) : probeKeysOfShard(share, shard, shards, perShard);
    return startProbe(kernel, every, share, write, keys, Math.floor((shard * every) / shards));
  });
}

function startLoad(
  kernel: Kernel,
  spec: Exclude<ClientSpec, { kind: 'probe' }>,
  share: ClientLoadShare,
  service: CalledService,
  invoke: Invoke,
): StartedLoad {
  if (spec.kind === 'scripted') {
    if (share.index === 0) startScript(kernel, spec.operations, service.processOn, invoke);
    return {};
  }
  const source = createOperationSource(spec, share);
  const call = (user: number): void => invoke(source.nextOperation(), source.nextKey(), user);
  if (spec.kind === 'closed') {
    return {
      onCompleted: startClosedLoop(kernel, spec, createDistribution(spec.think), share, call).completed,
    };
  }
  return {
    rhythms: [startOpenLoop(kernel, createArrivals(spec.arrivals, share, kernel.now), () => call(source.nextUser()))],
  };
}

type PublishedOutcome = Pick<OperationObservation, 'type' | 'value' | 'reason' | 'position' | 'server'>;

function observeOperations(
  kernel: Kernel,
  trace: Trace,
  spec: ClientSpec,
  service: string,
  { node, zone }: { readonly node: NodeId; readonly zone: string },
  evidence: StoreEvidence,
): ClientObserver & { waiting(operation: StoreOperation): WaitingOperation } {
  const probe = spec.kind === 'probe';
  const invokedAt = new Map<number, number>();
  /** Field by field: copying records by spread took a third of a run's time. */
  const publish = (operation: StoreOperation, outcome: PublishedOutcome, start: Micros): void => {
    const { id, user, f, key, attempts, waited } = operation;
    const { type, value, reason, position, server } = outcome;
    trace.publish({
      kind: 'operation',
      time: kernel.now,
      id,
      type,
      service,
      client: spec.name,
      probe,
      node,
      zone,
      user,
      f,
      key,
      value,
      invokedAt: start,
      attempts,
      waited: waited === 0 ? undefined : waited,
      reason,
      failure: reason === undefined || reason === 'cas-mismatch' ? undefined : evidence.of(operation, start, reason),
      position,
      server,
    });
  };
  return {
    invoked(operation) {
      if (!trace.wants('operation')) return;
      invokedAt.set(operation.id, kernel.now);
      const { f, value } = operation;
      publish(operation, { type: 'invoke', value: f === 'read' ? null : value }, kernel.now);
    },
    completed(operation, outcome) {
      if (!trace.wants('operation')) return;
      const start = invokedAt.get(operation.id) ?? kernel.now;
      invokedAt.delete(operation.id);
      publish(operation, outcome, start);
    },
    waiting: ({ id, f, waited }) => {
      return { service, client: spec.name, node, f, invokedAt: invokedAt.get(id) ?? kernel.now, waited };
    },
  };
}

/** How the services of a kind are called through the client library of stores. `shardsOf` finds an installed service. */
export const calledAsStore = (
  shardsOf: (service: Service) => readonly CalledService[],
): Pick<Callable<BaseSpec>, 'keyed' | 'viaLeader' | 'connect' | 'installClient'> => ({
  keyed: true,
  viaLeader: true,
  connect: (target, caller, { cluster, kernel, trace, seed, service }) =>
    createStoreEgress({
      ...caller,
      cluster,
      kernel,
      trace,
      seed,
      connections: storeConnections(target, caller.call, cluster.topology),
      store: () => shardsOf(service(target.name))[0],
    }),
  installClient: (target, { spec, nodes, keySpace }, context) =>
    installClient(
      context,
      spec,
      nodes,
      shardsOf(context.service(target.name)),
      context.seed,
      keySpace,
      storeConnections(target, spec, context.cluster.topology),
    ),
});
