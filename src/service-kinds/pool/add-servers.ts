/** Adds the processes of a pool's servers to the cluster, and fills the slot table with them. */

import type { ProcessId } from '../../algorithms/environment.ts';
import { disciplineNamed } from '../../algorithms/queueing/registry.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { createDraw } from '../../core/distributions/create-draw.ts';
import type { Distribution } from '../../core/distributions/distribution.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { connectEach, processesOf } from '../../engine/service-runtime/calls/connect-calls.ts';
import {
  type CallSteps,
  callSteps,
  DownstreamCalls,
  drawOf,
  leadingSalt,
} from '../../engine/service-runtime/calls/downstream-calls.ts';
import type { SessionPath } from '../../engine/service-runtime/probe-path.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import { cachedServerCalls, callsOfServer } from '../cache/runtime/cache-server.ts';
import type { Forwarding } from '../cache/runtime/forwarded-values.ts';
import type { PoolCache } from '../cache/runtime/pool-cache.ts';
import type { PoolSpec } from './pool.ts';
import { nodePrices } from './pool.ts';
import type { PoolLedger } from './pool-ledger.ts';
import type { ServerFailure } from './pool-messages.ts';
import { connectReadiness } from './readiness/server-readiness.ts';
import { DefectiveServer } from './releases/defective-server.ts';
import { PoolServer } from './server.ts';
import type { CallsOver } from './server-calls.ts';
import type { PoolContext, ServerLifecycle } from './server-lifecycle.ts';
import type { ServerParts } from './server-parts.ts';
import { BEFORE_THE_RUN, initialState } from './server-slot.ts';
import { hasWaitTime } from './service-time.ts';
import { SharedProcessor } from './shared-processor.ts';

/** How a pool finds the services that it calls, and its own callers. */
export interface CalledServices extends Pick<InstallContext, 'connect'> {
  /** Where the balancers of a pool stand: the zone of each. */
  balancerZones(pool: string): readonly string[];
  /** The calls that probes with a `path` make. Absent: there are no such probes. */
  readonly paths?: readonly SessionPath[];
  /** Required if the pool has a cache. */
  readonly cache?: PoolCache;
  readonly forwarding?: Forwarding;
  /** Required if its health checks make calls. */
  readonly system?: InstallContext['system'];
}

interface ServerSetup {
  /** The node of each slot. */
  readonly nodes: readonly NodeId[];
  /** The servers that are running when the run starts. */
  readonly initial: ReadonlySet<number>;
  readonly parts: ServerParts;
  readonly ledger: PoolLedger;
  readonly lifecycle: ServerLifecycle;
  readonly services: CalledServices;
}

/**
 * Weights as balancers get them: between 1 and 2 on average, since some of them give out points for each unit of weight. They
 * are divided by a power of two, which changes nothing about how they compare.
 */
function relativeWeights(weights: readonly number[]): readonly number[] {
  const mean = weights.reduce((sum, weight) => sum + weight, 0) / weights.length;
  let unit = 1;
  while (mean >= 2 * unit) unit *= 2;
  while (mean < unit) unit /= 2;
  return weights.map((weight) => weight / unit);
}

/** Throws a RangeError for a call to an unknown service. */
export function addServers(context: PoolContext, setup: ServerSetup): void {
  const { cluster, spec, table } = context;
  const weights = relativeWeights(spec.weights);
  const priceOf = nodePrices(spec);
  const addProcesses = processFactory(context, setup);
  setup.nodes.forEach((node, server) => {
    const { zone, name: machineName } = cluster.topology.nodes[node];
    const name = server < table.size ? machineName : `${machineName}/2`;
    const processes = addProcesses(server, node, `${spec.name}@${name}`);
    table.slots.push({
      process: processes[0],
      node,
      name,
      zone,
      weight: weights[table.machineOf(server)],
      processes,
      price: priceOf(node),
      ...initialState(setup.initial.has(server)),
    });
  });
  for (const { intent, processes } of table.slots) if (intent === 'off') cluster.switchOff(processes);
}

/** The returned function adds the processes of one slot, and returns the server's id followed by those of its egresses. */
function processFactory(
  { cluster, kernel, trace, spec, seed, table }: PoolContext,
  { parts, ledger, lifecycle, services }: ServerSetup,
): (server: number, node: NodeId, name: string) => ProcessId[] {
  const { name: service } = spec;
  const { jobs } = parts;
  const { cache, forwarding, paths } = services;
  const steps = callSteps(spec.calls, seed);
  const readinessTime = createDistribution(spec.startUp.readiness);
  const queueTime = spec.queue.timeout && createDistribution(spec.queue.timeout);
  const waits = hasWaitTime(spec) ? waitTimes(spec, steps, jobs, seed) : undefined;
  return (server, node, name) => {
    const readiness = createDraw(readinessTime, seed, `readiness/${name}`);
    const waitTime = waits?.(name);
    const queueTimeout = queueTime && createDraw(queueTime, seed, `queue-timeout/${name}`);
    const hiccup = createHiccups(spec, seed, name);
    const errs = createErrors(spec, jobs, seed, name);
    const defectRandom = randomStream(seed, `defect/${name}`);
    const degraded = (): void =>
      trace.publish({ kind: 'routing', time: kernel.now, service, node, event: 'degraded', server: node });
    const egresses = connectEach(callsOfServer(spec), { name, service, node, index: server }, services.connect);
    const ofReadiness =
      spec.readinessCalls &&
      connectReadiness(spec, { name, node, index: server }, { kernel, seed, connect: services.connect }, () => {
        table.mayBeBlocked[server] = 1;
      });
    const callsPlan = {
      jobs,
      calls: spec.calls,
      egresses,
      steps,
      node,
      simulatedClock: kernel,
      paths,
      passesEndpoint: spec.endpoints === undefined,
      ignoresDeadline: spec.propagateDeadline === false,
      degraded,
      countLimit: parts.recorder.countLimit,
    };
    const process = cluster.addProcess({
      name,
      service,
      node,
      transport: spec.transport,
      create(environment) {
        const slot = table.slots[server];
        const established = slot.readySince === BEFORE_THE_RUN;
        cache?.started(server, established);
        const createCalls = (finish: CallsOver) =>
          cache === undefined
            ? (forwarding?.(environment, callsPlan, finish) ?? new DownstreamCalls(environment, callsPlan, finish))
            : cachedServerCalls(cache, server, environment, callsPlan, finish);
        const calls = egresses.length === 0 && cache === undefined ? undefined : createCalls;
        const { cores } = cluster.topology.nodes[node].machine;
        const processor = disciplineNamed(spec.queue.discipline).sharesCores
          ? new SharedProcessor(cluster, environment.self, cores)
          : undefined;
        const readinessCalls = ofReadiness?.create(environment, established);
        const plan = {
          server,
          cores,
          processor,
          readiness,
          readinessCalls,
          hiccup,
          waitTime,
          queueTimeout,
          errs,
          calls,
          established,
        };
        const { version: release } = slot;
        const defect = lifecycle.releases?.defectOf(release);
        const publishDefect = (session: number): ServerFailure => {
          trace.publish({ kind: 'defect', time: kernel.now, service, release, session });
          return { release };
        };
        slot.living =
          defect === undefined
            ? new PoolServer(environment, parts, plan)
            : new DefectiveServer(environment, parts, plan, defect, defectRandom, publishDefect);
        return slot.living;
      },
      ended() {
        const slot = table.slots[server];
        slot.living = undefined;
        cache?.ended(server);
        slot.readySince = Number.POSITIVE_INFINITY;
        jobs.clear(server, (job) => ledger.ended(server, job, 'lost', false));
        lifecycle.exited(server);
      },
    });
    return [process, ...processesOf(egresses), ...(ofReadiness?.processes ?? [])];
  };
}

/** Returns the draw of a server, which uses the streams `wait/<process>` and `wait/<process>/<endpoint>`. */
function waitTimes(
  spec: PoolSpec,
  steps: CallSteps,
  jobs: ServerParts['jobs'],
  seed: number,
): (process: string) => (job: number) => number {
  const standard = spec.waitTime && createDistribution(spec.waitTime);
  const own = (spec.endpoints ?? []).flatMap(({ name, waitTime }) =>
    waitTime ? { name, time: createDistribution(waitTime) } : [],
  );
  const drawFor = (time: Distribution, stream: string, endpoint?: string): ((job: number) => number) => {
    const salt = leadingSalt(steps, endpoint);
    if (salt === undefined) return createDraw(time, seed, stream);
    // The requests that make the call wait longest. The quantile at 1 may be infinite.
    return (job) => Math.max(0, Math.round(time.quantile(1 - Math.max(2e-10, drawOf(jobs, job, salt)))));
  };
  return (process) => {
    const draw = standard ? drawFor(standard, `wait/${process}`) : () => 0;
    if (own.length === 0) return draw;
    const draws = new Map(own.map(({ name, time }) => [name, drawFor(time, `wait/${process}/${name}`, name)]));
    return (job) => (draws.get(jobs.context(job)?.endpoint ?? '') ?? draw)(job);
  };
}

/** Uses the stream `errors/<process>`. Undefined if no endpoint has errors. */
function createErrors(
  { endpoints = [] }: PoolSpec,
  jobs: ServerParts['jobs'],
  seed: number,
  process: string,
): ((job: number) => boolean) | undefined {
  if (!endpoints.some(({ errors }) => errors)) return undefined;
  const shares = new Map(endpoints.map(({ name, errors }) => [name, errors]));
  const random = randomStream(seed, `errors/${process}`);
  return (job) => random() < (shares.get(jobs.context(job)?.endpoint ?? '') ?? 0);
}

const NO_HICCUP = (): number => 0;

/** Uses the stream `hiccup/<process>`: one draw decides whether a request has a hiccup, and further draws give its length. */
function createHiccups({ hiccup }: PoolSpec, seed: number, process: string): () => number {
  if (hiccup === undefined) return NO_HICCUP;
  const { chance } = hiccup;
  const time = createDistribution(hiccup.time);
  const random = randomStream(seed, `hiccup/${process}`);
  return () => (random() < chance ? time.sample(random) : 0);
}
