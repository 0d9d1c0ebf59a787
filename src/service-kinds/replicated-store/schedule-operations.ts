/**
 * The operator of a store: sends admin operations to the current leader at their scheduled times, one after the other.
 *
 * A membership change is retried until the leader's configuration shows it and its entry is committed, since a leader
 * may crash or be deposed after accepting it. An operation that cannot complete (no quorum) blocks later ones, unless
 * it has a time limit. After that limit, a leader that accepted it may still complete it while later operations go to
 * another leader. A leadership transfer is requested once, as soon as there is a leader, and its success is up to the
 * protocol. Restarts take effect at once, regardless of the leader. An upgrade is finalized when all replicas run the
 * new version.
 */
import type { Consensus, ConsensusStatus, MembershipChange } from '../../algorithms/consensus/consensus.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import { type Kernel, PRIORITY } from '../../engine/kernel/kernel.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { EventHandle } from '../../engine/kernel/queue/event-queue.ts';
import type { ServiceOperation } from './store-spec.ts';

/** An admin operation that consists of a single step. */
export type SingleOperation = Exclude<ServiceOperation, { readonly type: 'run-on' }>;

export interface OperatedStore {
  /** For changes of the membership. */
  leader(): Consensus | undefined;
  /** The store refuses to propose the change now. Absent: it never does. */
  refuses?(change: MembershipChange): boolean;
  /** Requests a leadership transfer. Returns false if no replica could take the request. */
  transferLeadership(to: ProcessId): boolean;
  /** RangeError if no replica is placed there. */
  processOn(node: NodeId): ProcessId;
  /** With that version of its protocol; one that is down starts with it when it comes back. */
  restart(node: NodeId, version: string | undefined): void;
  /** Returns whether the version is finalized, and repeats the request if necessary. */
  finalize(version: string): boolean;
}

/** How long the operator waits before looking again. */
const LOOK_AGAIN = 100 * MILLISECOND;

export interface StoreOperator {
  /** Queues an operation behind those that are due. `over` is called when it has completed or been abandoned. */
  order(operation: SingleOperation, over?: () => void): void;
  /**
   * The membership change that the operator is retrying, if it was due by `dueBy` and is feasible. It is feasible if a
   * voter would remain and the store has accepted an operation before, which a protocol without admin operations never
   * does.
   */
  outstanding(dueBy: Micros): MembershipChange | undefined;
}

type Order = { readonly at: Micros; readonly until: Micros; readonly over?: () => void } & (
  | { readonly change: MembershipChange }
  | { readonly transferTo: ProcessId }
  | { readonly restart: NodeId; readonly version: string | undefined }
  | { readonly finalize: string }
);

export function scheduleOperations(
  kernel: Kernel,
  operations: readonly SingleOperation[],
  store: OperatedStore,
): StoreOperator {
  const planned = operations.map((operation) => toOrder(operation, store)).sort((a, b) => a.at - b.at);
  let current = 0;
  /** The log index at which the current order was last accepted; 0 if it was not. */
  let acceptedAt = 0;
  let next: EventHandle | undefined;
  let looking = false;
  let hasAccepted = false;

  const carriedOut = (order: Order): boolean => {
    if ('transferTo' in order) return store.transferLeadership(order.transferTo);
    if ('finalize' in order) return store.finalize(order.finalize);
    if ('restart' in order) {
      store.restart(order.restart, order.version);
      return true;
    }
    const leader = store.leader();
    if (leader === undefined) return false;
    const status = leader.status();
    if (!shows(status, order.change)) {
      if (store.refuses?.(order.change)) return false;
      const proposal = leader.changeMembership(order.change);
      if (proposal.status !== 'accepted') return false;
      acceptedAt = proposal.position.index;
      hasAccepted = true;
      return false;
    }
    // The leader that last accepted it may have been deposed, with a longer log.
    return status.commitIndex >= Math.min(acceptedAt, status.lastIndex);
  };

  /** When to look again; undefined where there is nothing left to do. */
  function proceed(): Micros | undefined {
    while (current < planned.length && planned[current].at <= kernel.now) {
      const { until, over } = planned[current];
      if (!carriedOut(planned[current]) && kernel.now < until) return Math.min(kernel.now + LOOK_AGAIN, until);
      current++;
      acceptedAt = 0;
      over?.();
    }
    return planned[current]?.at;
  }
  const lookAt = (time: Micros | undefined): void => {
    next = time === undefined ? undefined : kernel.at(time, PRIORITY.workload, look);
  };
  const look = kernel.register(
    () => {
      looking = true;
      const time = proceed();
      looking = false;
      lookAt(time);
    },
    { name: 'order of the operator' },
  );
  lookAt(planned[0]?.at);

  return {
    order(operation, over) {
      const order = { ...toOrder(operation, store), over };
      const behind = planned.findIndex(({ at }, place) => place >= current && at > order.at);
      planned.splice(behind < 0 ? planned.length : behind, 0, order);
      if (looking) return;
      if (next !== undefined) kernel.cancelScheduled(next);
      lookAt(planned[current].at);
    },
    outstanding(dueBy) {
      const order: Order | undefined = planned[current];
      if (!hasAccepted || order === undefined || !('change' in order)) return undefined;
      if (order.at > dueBy || order.until < Number.POSITIVE_INFINITY) return undefined;
      const voters = store.leader()?.status().membership.voters ?? [];
      return leavesVoters(voters, order.change) && !store.refuses?.(order.change) ? order.change : undefined;
    },
  };
}

function toOrder(operation: SingleOperation, store: OperatedStore): Order {
  const { at, type } = operation;
  const until = operation.for === undefined ? Number.POSITIVE_INFINITY : at + operation.for;
  if (type === 'transfer-leadership') return { at, until, transferTo: store.processOn(operation.node) };
  if (type === 'restart') return { at, until, restart: operation.node, version: operation.version };
  if (type === 'finalize') return { at, until, finalize: operation.version };
  if (type === 'replace') {
    const voters = operation.voters.map((node) => store.processOn(node));
    const learners = operation.learners.map((node) => store.processOn(node));
    return { at, until, change: { type, voters, learners } };
  }
  return { at, until, change: { type, process: store.processOn(operation.node) } };
}

/** Whether the configuration in force is what the change asks for. */
function shows({ membership }: ConsensusStatus, change: MembershipChange): boolean {
  const { voters, outgoing, learners } = membership;
  if (outgoing.length > 0) return false;
  if (change.type === 'replace') return sameMembers(voters, change.voters) && sameMembers(learners, change.learners);
  const { process } = change;
  if (change.type === 'add-voter') return voters.includes(process);
  if (change.type === 'add-learner') return learners.includes(process);
  return !voters.includes(process) && !learners.includes(process);
}

function leavesVoters(voters: readonly ProcessId[], change: MembershipChange): boolean {
  if (change.type === 'replace') return change.voters.length > 0;
  return change.type === 'add-voter' || voters.some((voter) => voter !== change.process);
}

const sameMembers = (a: readonly ProcessId[], b: readonly ProcessId[]): boolean =>
  a.length === b.length && a.every((process) => b.includes(process));
