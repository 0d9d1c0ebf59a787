/**
 * Gives up the lock of a worker whose node is stopped in good order. A real worker delays its exit until the store has answered.
 * A simulated stop takes no time, so a process on the storage machine of the group sends the worker's last request and retries it.
 *
 * A worker that crashes, is paused or cannot reach the store releases nothing: its lease or session has to expire.
 */
import type { ClientPlan } from '../../algorithms/client-library/client-library.ts';
import type { LockRequest } from '../../algorithms/election/election.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import type { ReplicatedStore } from '../replicated-store/replicated-store.ts';
import { createStoreCaller, type StoreCaller } from '../replicated-store/store-caller.ts';

/** A choice: long enough for the store to elect a leader when the stopped node hosted the last one. */
const RELEASE_TIMEOUT: Micros = 10 * SECOND;

export interface ReleasePlan {
  readonly service: string;
  readonly storageNode: NodeId;
  readonly store: ReplicatedStore;
  readonly calls: ClientPlan;
  /** The last request of the worker on that node; undefined if no worker runs there or it has nothing to release. */
  lastRequest(node: NodeId): LockRequest | undefined;
}

/** Must be called before `cluster.boot`. */
export function installReleaseOnStop(cluster: Cluster, trace: Trace, plan: ReleasePlan): void {
  const { service, storageNode, store, calls, lastRequest } = plan;
  let caller: StoreCaller | undefined;
  cluster.addProcess({
    name: `${service}/release→${store.name}`,
    service,
    node: storageNode,
    transport: 'stream',
    create(environment) {
      caller = createStoreCaller(store.createClient, environment, { ...calls, followsRedirects: true });
      return caller.client;
    },
  });
  const reachesStore = (node: NodeId): boolean => {
    const leader = store.leader();
    return (leader === undefined ? store.replicas() : [leader]).some((replica) => !cluster.isCutOff(node, replica));
  };
  // A stop is published before the processes of the node end.
  trace.subscribe('node', ({ node, change }) => {
    if (change !== 'stop' || !cluster.isRunning(node) || !reachesStore(node)) return;
    const request = lastRequest(node);
    if (request !== undefined)
      caller?.call(request.op, request.key, { ...request, timeout: RELEASE_TIMEOUT }, () => {});
  });
}
