/**
 * What a replica does at each tick about uncommitted instances. The paper assumes reliable links, so the leader of a ballot repeats its
 * lost requests. An instance is recovered after a timeout, unless its messages are only queued: a recovery would join the same queue.
 */
import type { Micros } from '../../../core/time.ts';
import { drawRecoveryDelay } from './backoff.ts';
import { choosePath } from './commit.ts';
import { covers, type Instance, idOf, instanceAt } from './instances.ts';
import type { InstanceRequest } from './messages.ts';
import { isReachable, mayBeQueued, nextRepeat } from './progress.ts';
import { startRecovery } from './recovery.ts';
import { type EpaxosReplica, peerAt, send } from './replica.ts';

/** The timeouts of one round of an instance. */
export interface RoundTimer {
  /** The first tick after the round began. */
  readonly since: number;
  /** When this replica starts a recovery. */
  deadline: Micros;
  /** By row: see `nextRepeat`. Undefined until a request is repeated. */
  repeats: number[] | undefined;
}

type Round = NonNullable<Instance['round']>;

export function checkTimeouts(replica: EpaxosReplica): void {
  const { instances, catchUp } = replica;
  // What another replica has committed is fetched, and needs no recovery.
  replica.notInFlight = catchUp.available.map((committed, row) => {
    let last = instances.highest[row];
    for (let index = committed + 1; index <= instances.highest[row]; index++) {
      const instance = instanceAt(instances, row, index);
      if (instance === undefined || instance.phase === 'committed') continue;
      checkTimeout(replica, instance);
      if (index <= last && isInFlight(replica, instance)) last = index - 1;
    }
    return last;
  });
}

/** The paper lets a failure detector choose one replica to recover an instance. Random timeouts do that here, as in Raft. */
function checkTimeout(replica: EpaxosReplica, instance: Instance): void {
  const now = replica.environment.now();
  instance.timer ??= { since: replica.tick, deadline: now + drawRecoveryDelay(replica, instance), repeats: undefined };
  if (instance.round?.stage === 'pre-accept') choosePath(replica, instance, instance.round);
  const { timer, round } = instance;
  if (timer === undefined) return;
  const isLate = now >= timer.deadline;
  if (isLate && !isInFlight(replica, instance) && !isInFlightElsewhere(replica, instance, timer)) {
    startRecovery(replica, instance);
    return;
  }
  if (round !== undefined) repeatLost(replica, instance, round, timer);
  // A peer that has crashed counts as silent up to two ticks after the shortest timeout. That must not cost a second timeout.
  if (now - timer.deadline > 2 * replica.options.heartbeatInterval)
    timer.deadline = now + drawRecoveryDelay(replica, instance);
}

/** This replica leads a round, and a reply to its first attempt may still arrive. */
function isInFlight(replica: EpaxosReplica, { round, timer }: Instance): boolean {
  if (round === undefined) return false;
  const since = timer?.since ?? replica.tick;
  return replica.peers.some((peer) => awaits(round, peer.row) && mayBeQueued(replica, peer, since));
}

/** A reachable peer leads the ballot, and has not reported that its round is stuck. */
function isInFlightElsewhere(replica: EpaxosReplica, instance: Instance, { since }: RoundTimer): boolean {
  const leader = instance.promised === 0 ? instance.row : instance.promised % replica.size;
  if (leader === replica.self) return false;
  const peer = peerAt(replica, leader);
  return isReachable(replica, peer) && (peer.confirmed < since || !covers(peer.notInFlight, instance));
}

function repeatLost(replica: EpaxosReplica, instance: Instance, round: Round, timer: RoundTimer): void {
  for (const { row, confirmed } of replica.peers) {
    if (confirmed < (timer.repeats?.[row] ?? timer.since) || !awaits(round, row)) continue;
    timer.repeats ??= new Array<number>(replica.size).fill(timer.since);
    timer.repeats[row] = nextRepeat(replica, timer.since);
    send(replica, row, requestOf(instance, round));
  }
}

function awaits(round: Round, row: number): boolean {
  if (round.stage === 'pre-accept' || round.stage === 'accept') return !round.voters.includes(row);
  return round.stage === 'prepare' ? !round.votes.has(row) : round.missing.has(row);
}

function requestOf(instance: Instance, round: Round): InstanceRequest {
  const id = idOf(instance);
  if (round.stage === 'pre-accept') return { kind: 'epaxos/pre-accept', id, value: round.proposal };
  if (round.stage === 'prepare') return { kind: 'epaxos/recover', id, ballot: round.ballot };
  const kind = round.stage === 'accept' ? 'epaxos/accept' : 'epaxos/validate';
  return { kind, id, ballot: round.ballot, value: round.proposal };
}
