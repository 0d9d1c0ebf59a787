/**
 * Installs a worker group. Each of its machines gets a worker, and a client library through which the worker calls the
 * store that holds the lock. The storage has a separate machine.
 *
 * It publishes `storage-write` for every write that reaches the storage. Leadership is published as a `protocol`
 * observation, with the fencing token as the term.
 */
import type { OperationOutcome } from '../../algorithms/client-library/client-library.ts';
import type { LockAnswer, LockRequest } from '../../algorithms/election/election.ts';
import { electionRecipes } from '../../algorithms/election/registry.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { MILLISECOND, MINUTE, type Micros, SECOND } from '../../core/time.ts';
import type { Cluster, World } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { policyMetersOf } from '../../engine/measure/policy-metrics.ts';
import type { ReplicatedStore } from '../replicated-store/replicated-store.ts';
import { createStoreCaller, type StoreCaller } from '../replicated-store/store-caller.ts';
import { installReleaseOnStop } from './release-on-stop.ts';
import { createStorage } from './storage.ts';
import { createWorker, type Worker } from './worker.ts';
import type { WorkerGroupSpec } from './worker-group.ts';

/** A worker group as faults and observers see it. It is also a `ServiceView` (engine/faults/world.ts). */
export interface WorkerGroup {
  readonly name: string;
  readonly spec: WorkerGroupSpec;
  replicas(): readonly NodeId[];
  /** The node of the worker that acts as the leader. If there are several, the one that was elected last. */
  leader(): NodeId | undefined;
  /** Whether the worker on that node believes that it is the leader. */
  leads(node: NodeId): boolean;
  /** Whether the store has answered the last call of the worker on that node, and no fault has begun or ended since. */
  isAnswered(node: NodeId): boolean;
}

/** A request is repeated until its caller has waited long enough: it looks for the store's leader, as a probe does. */
const CALL_TIMEOUTS = {
  timeout: MINUTE,
  attemptTimeout: SECOND,
  retry: {
    attempts: 1000,
    backoff: { min: 10 * MILLISECOND, max: 100 * MILLISECOND },
    budget: Number.POSITIVE_INFINITY,
    lateAnswers: true,
  },
} as const;
/** A lock's record. */
const VALUE_BYTES = 200;

export interface WorkerGroupParts {
  readonly store: ReplicatedStore;
  /** Takes no faults. */
  readonly storageNode: NodeId;
  readonly seed: number;
}

/** All of it before `cluster.boot`. RangeError for an unknown recipe. */
export function installWorkerGroup(
  { cluster, kernel, trace }: World,
  spec: WorkerGroupSpec,
  parts: WorkerGroupParts,
): WorkerGroup {
  const { name: service, nodes, fence } = spec;
  const { store, storageNode, seed } = parts;
  const recipe = electionRecipes.get(spec.election);
  if (recipe === undefined) throw new RangeError(`unknown election recipe: ${spec.election}`);
  const record = policyMetersOf(kernel).recordOf(spec.name, recipe);
  const writeEvery = createDistribution(spec.writeEvery);
  const workers: (Worker | undefined)[] = nodes.map(() => undefined);

  const answered = new Set<NodeId>();
  trace.subscribe('fault', () => answered.clear());
  trace.subscribe('node', () => answered.clear());

  const storage = cluster.addProcess({
    name: `${service}/storage`,
    service,
    node: storageNode,
    transport: 'stream',
    create: () =>
      createStorage(fence, (writer, token, taken) => {
        if (!trace.wants('storage-write')) return;
        const node = cluster.nodeOf(writer);
        trace.publish({ kind: 'storage-write', time: kernel.now, service, node, process: writer, token, taken, fence });
      }),
  });

  nodes.forEach((node, number) => {
    const name = `${service}@${cluster.topology.nodes[node].name}`;
    let isReading = false;
    const ask = installLockClient(cluster, { service, node, name, number, store, seed }, (call, answer) => {
      // Only a renewal confirms a leader. One that reads the lock may have lost it, and be about to step down.
      const isUnconfirmed = isReading && workers[number]?.token() !== undefined;
      if (answer.status === 'ok' && !isUnconfirmed) answered.add(node);
      else answered.delete(node);
      workers[number]?.answered(call, answer);
    });
    const writes = randomStream(seed, `writes/${name}`);
    cluster.addProcess({
      name,
      service,
      node,
      transport: 'stream',
      create(environment) {
        const worker = createWorker(environment, {
          name: cluster.topology.nodes[node].name,
          lock: `${service}/leader`,
          storage,
          replicas: store.processes,
          first: number % store.processes.length,
          ask(call, request, timeout) {
            isReading = request.op === 'read';
            ask(call, request, timeout);
          },
          create: (own) => recipe.create({ ...own, record }, spec.options),
          pause: () => Math.max(1, Math.round(writeEvery.sample(writes))),
        });
        workers[number] = worker;
        return worker;
      },
      ended() {
        workers[number] = undefined;
      },
    });
  });

  const random = randomStream(seed, `retry/${service}/release`);
  installReleaseOnStop(cluster, trace, {
    service,
    storageNode,
    store,
    calls: { ...CALL_TIMEOUTS, replicas: store.processes, first: 0, valueBytes: VALUE_BYTES, random },
    lastRequest: (node) => workers[nodes.indexOf(node)]?.release(),
  });

  return {
    name: service,
    spec,
    replicas: () => nodes,
    leads: (node) => workers[nodes.indexOf(node)]?.token() !== undefined,
    isAnswered: (node) => answered.has(node),
    leader() {
      let leader = -1;
      let greatest = Number.NEGATIVE_INFINITY;
      workers.forEach((worker, number) => {
        const token = worker?.token();
        if (token === undefined || token <= greatest || !cluster.isRunning(nodes[number])) return;
        greatest = token;
        leader = number;
      });
      return nodes[leader];
    },
  };
}

interface LockClientPlan extends Pick<WorkerGroupParts, 'store' | 'seed'> {
  readonly service: string;
  readonly node: NodeId;
  /** The name of the worker's process. */
  readonly name: string;
  /** The worker's number in its group. */
  readonly number: number;
}

type Ask = (call: number, request: LockRequest, timeout: Micros) => void;

/** Runs the store's client library in its own process. A request is answered only to the incarnation that made it. */
function installLockClient(
  cluster: Cluster,
  { service, node, name, number, store, seed }: LockClientPlan,
  answered: (call: number, answer: LockAnswer) => void,
): Ask {
  const random = randomStream(seed, `retry/${name}`);
  let caller: StoreCaller | undefined;
  const replicas: readonly ProcessId[] = store.processes;
  cluster.addProcess({
    name: `${name}→${store.name}`,
    service,
    node,
    transport: 'stream',
    create(environment) {
      const plan = { ...CALL_TIMEOUTS, replicas, first: number % replicas.length, valueBytes: VALUE_BYTES, random };
      caller = createStoreCaller(store.createClient, environment, {
        ...plan,
        entryPoints: 'one',
        followsRedirects: true,
      });
      return caller.client;
    },
  });
  return (call, request, timeout) =>
    caller?.call(request.op, request.key, { timeout, ...request }, (outcome) => answered(call, answerOf(outcome)));
}

const answerOf = ({ type, value, reason }: OperationOutcome): LockAnswer => {
  if (type === 'ok') return { status: 'ok', value };
  if (reason === 'cas-mismatch') return { status: 'mismatch' };
  return { status: type === 'fail' ? 'failed' : 'unknown' };
};
