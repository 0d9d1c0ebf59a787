/**
 * Observes a store and applies the steps of a reconfiguration to it; `next-step.ts` chooses them. A replica that has left keeps
 * running for a grace period, to redirect clients that still use it. The state here carries over from one reconfiguration to the next.
 */

import { MINUTE, type Micros, SECOND } from '../../../core/time.ts';
import type { Cluster } from '../../../engine/cluster/cluster.ts';
import type { Kernel } from '../../../engine/kernel/kernel.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { ReplicatedStore } from '../replicated-store.ts';
import type { SingleOperation } from '../schedule-operations.ts';
import type { Step, StoreNow } from './next-step.ts';
import type { ReconfigurationOperation, ReplicaControl } from './reconfigure.ts';

/** How long the operator tries one step before it observes the store again. */
const STEP_TIMEOUT: Micros = MINUTE;
/** For a consensus replica that has left. Kubernetes: terminationGracePeriodSeconds. */
const GRACE_PERIOD: Micros = 30 * SECOND;
/** For a replica of a replication scheme: until the next poll. */
const SCHEME_GRACE_PERIOD: Micros = SECOND;

type WithoutTime<T> = T extends unknown ? Omit<T, 'at' | 'for'> : never;

export class ReplicaMover {
  /** The nodes that reconfigurations have started or added. */
  readonly added = new Set<NodeId>();
  /** An admin operation is in flight. */
  isBusy = false;

  private readonly cluster: Cluster;
  private readonly kernel: Kernel;
  private readonly store: ReplicatedStore;
  private readonly control: ReplicaControl;
  /** Every node that has been a member since the first reconfiguration. */
  private readonly everMembers = new Set<NodeId>();
  /** For a replication scheme: replicas that were told to leave, and will not rejoin in this incarnation. */
  private readonly dismissed = new Set<NodeId>();
  /** When each replica that has left will be stopped. */
  private readonly stopAt = new Map<NodeId, Micros>();
  /** The leader's commit index at the last `observe`. */
  private lastCommitIndex: number | undefined;

  constructor(cluster: Cluster, kernel: Kernel, store: ReplicatedStore, control: ReplicaControl) {
    this.cluster = cluster;
    this.kernel = kernel;
    this.store = store;
    this.control = control;
  }

  /** A replica counts as caught up if it has applied what was committed at the previous call. */
  observe(targets: readonly NodeId[]): StoreNow {
    const { cluster, store } = this;
    const joinsByItself = this.control.dismiss !== undefined;
    const isRunning = (node: NodeId): boolean => store.status(node) !== undefined;
    const leader = store.leader();
    const status = leader === undefined ? undefined : store.status(leader);
    const voters = status?.membership.voters.map(cluster.nodeOf) ?? [];
    const learners = joinsByItself
      ? targets.filter((node) => !voters.includes(node) && isRunning(node))
      : (status?.membership.learners?.map(cluster.nodeOf) ?? []);
    for (const node of [...voters, ...learners]) this.everMembers.add(node);
    const committed = this.lastCommitIndex;
    this.lastCommitIndex = status?.commitIndex;
    const isJoint = (node: NodeId): boolean => (store.status(node)?.membership.outgoing?.length ?? 0) > 0;
    // Voters that have not heard of the end of a joint consensus still need the old ones for an election.
    const changing = leader !== undefined && (isJoint(leader) || 2 * voters.filter(isJoint).length >= voters.length);
    return {
      voters,
      learners,
      leader,
      changing,
      isStrict: store.spec.strictReconfiguration,
      isStarted: store.isStarted,
      isRunning,
      isWell(node) {
        if (leader === undefined || committed === undefined) return false;
        // A replica that joins by itself does so when it has caught up.
        if (joinsByItself && !voters.includes(node)) return false;
        const applied = store.status(node)?.appliedIndex;
        return (
          applied !== undefined &&
          applied >= committed &&
          (node === leader || (cluster.connected(leader, node) && cluster.connected(node, leader)))
        );
      },
      votesOf: (node) => store.votes?.(node) ?? 1,
    };
  }

  /** The number of started replicas that are or were members, or were added. */
  countStarted(): number {
    return [...new Set([...this.everMembers, ...this.added])].filter(this.store.isStarted).length;
  }

  /** Stops the replicas that have left and whose grace period is over. */
  stopRemoved(
    { leader, voters, learners, changing }: StoreNow,
    { order, nodes }: ReconfigurationOperation,
  ): { readonly stoppedAny: boolean; readonly allStopped: boolean } {
    if (leader === undefined || changing) return { stoppedAny: false, allStopped: false };
    const { kernel, store, control, dismissed, stopAt } = this;
    const fullGrace = control.dismiss === undefined ? GRACE_PERIOD : SCHEME_GRACE_PERIOD;
    const grace = order === 'learner-first' ? fullGrace : 0;
    const stays = (node: NodeId): boolean =>
      voters.includes(node) || (!dismissed.has(node) && (learners.includes(node) || nodes.includes(node)));
    const removed = [...this.everMembers, ...this.added].filter((node) => !stays(node) && store.isStarted(node));
    let stoppedAny = false;
    for (const node of removed) {
      const until = stopAt.get(node) ?? kernel.now + grace;
      stopAt.set(node, until);
      if (grace > 0) control.announce(node);
      if (kernel.now < until) continue;
      stopAt.delete(node);
      dismissed.delete(node);
      control.stop(node);
      stoppedAny = true;
    }
    return { stoppedAny, allStopped: removed.every((node) => !store.isStarted(node)) };
  }

  apply(step: Step, targets: readonly NodeId[], { learners }: StoreNow): void {
    const { control } = this;
    switch (step.do) {
      case 'start':
        this.stopAt.delete(step.node);
        this.added.add(step.node);
        control.start(step.node);
        break;
      case 'stop':
        control.stop(step.node);
        break;
      case 'hand-over':
        this.issue({ type: 'transfer-leadership', node: step.node });
        break;
      case 'remove':
        if (control.dismiss === undefined) this.issue({ type: 'remove', node: step.node });
        else {
          this.dismissed.add(step.node);
          control.dismiss(step.node);
        }
        break;
      case 'add-learner':
      case 'add-voter':
        this.added.add(step.node);
        this.issue({ type: step.do, node: step.node });
        break;
      case 'replace':
        this.issue({ type: 'replace', voters: targets, learners: learners.filter((node) => !targets.includes(node)) });
        break;
      default:
    }
  }

  private issue(operation: WithoutTime<SingleOperation>): void {
    this.isBusy = true;
    this.store.order({ ...operation, at: this.kernel.now, for: STEP_TIMEOUT }, () => {
      this.isBusy = false;
    });
  }
}
