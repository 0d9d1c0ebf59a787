/** The failure detector: heartbeats of the leader, and its check that it still has a quorum. */
import type { ProcessId } from '../../environment.ts';
import { delayOf, TIMER } from '../timers.ts';
import { hearLeader } from './acceptor.ts';
import { resendGaps } from './gaps.ts';
import { noteCommit } from './learner.ts';
import { configurationInForce, isChanging, lastConfiguration } from './membership.ts';
import { HEADER_BYTES, type Heartbeat, type HeartbeatResponse } from './messages.ts';
import { hearPeer, type Peer } from './peer.ts';
import { durableExtent } from './persistence.ts';
import { countAccepted, propose, sendAccepts } from './phase2.ts';
import { isPhase2Quorum, phase2Value } from './quorum.ts';
import { joinReads } from './reads.ts';
import { becomeFollower } from './roles.ts';
import { endOfRun } from './slots.ts';
import type { Leadership, Paxos } from './state.ts';

/** Begins a new round of heartbeats; every waiting read joins it that may. */
export function broadcastHeartbeat(paxos: Paxos, leadership: Leadership): void {
  const { state, environment } = paxos;
  const { ballot: term, commitIndex: commit } = state;
  const round = ++leadership.round;
  const sentAt = environment.now();
  joinReads(paxos, leadership);
  const message: Heartbeat = { kind: 'multi-paxos/heartbeat', term, commit, round, sentAt };
  const { phase1 } = leadership;
  for (const peer of leadership.peers.values()) {
    environment.send(peer.id, message, HEADER_BYTES);
    peer.sentCommit = commit;
    if (phase1.promises.has(peer.id) || !isNeeded(peer.id)) continue;
    environment.send(peer.id, { kind: 'multi-paxos/prepare', term, commit, transfer: undefined }, HEADER_BYTES);
  }

  /** A peer's promise is needed for an upcoming configuration. */
  function isNeeded(id: ProcessId): boolean {
    return isChanging(state) && lastConfiguration(state).membership.voters.includes(id);
  }
}

export function onHeartbeatTimer(paxos: Paxos, leadership: Leadership): void {
  broadcastHeartbeat(paxos, leadership);
  armHeartbeat(paxos);
}

export const armHeartbeat = (paxos: Paxos): void =>
  paxos.environment.setTimer(TIMER.heartbeat, delayOf(paxos, paxos.options.heartbeatInterval));

export const armCheckQuorum = (paxos: Paxos): void =>
  paxos.environment.setTimer(TIMER.checkQuorum, delayOf(paxos, paxos.options.electionTimeout.min));

/** Responds at once, because the response promises nothing. It reports how far the log is durable. */
export function handleHeartbeat(paxos: Paxos, from: ProcessId, { commit, round, sentAt }: Heartbeat): void {
  const { state, environment } = paxos;
  hearLeader(paxos);
  noteCommit(paxos, commit);
  const { ballot: term, slots } = state;
  const received = endOfRun(slots, Math.max(state.received, commit), term);
  environment.send(
    from,
    { kind: 'multi-paxos/heartbeat-response', term, round, sentAt, received, ...durableExtent(state) },
    HEADER_BYTES,
  );
}

/** The peer is alive. An accept request that was sent before this heartbeat and has not arrived is considered lost. */
export function handleHeartbeatResponse(
  paxos: Paxos,
  leadership: Leadership,
  peer: Peer,
  answer: HeartbeatResponse,
): void {
  const { round, sentAt, commit, durable, received } = answer;
  hearPeer(peer, commit, durable);
  if (round > peer.ackedRound) {
    peer.ackedRound = round;
    peer.ackedRoundAt = sentAt;
  }
  countAccepted(paxos, leadership, peer.id, 1, durable);
  while (peer.inflight.length > 0 && peer.inflight[0].last <= durable) peer.inflight.shift();
  const later = peer.inflight.findIndex((accept) => accept.sentAt >= sentAt);
  const firstLater = later < 0 ? peer.next : peer.inflight[later].first;
  if (received + 1 < firstLater && sentAt > peer.resentAt) {
    peer.inflight.splice(0, later < 0 ? peer.inflight.length : later);
    resendGaps(paxos, leadership, peer, received + 1, firstLater);
  }
  sendAccepts(paxos, leadership, peer);
  propose(paxos, leadership);
}

/**
 * A leader steps down if it has not heard from a phase 2 quorum for an election timeout: it could get nothing chosen.
 */
export function onCheckQuorumTimer(paxos: Paxos, leadership: Leadership): void {
  const { state, environment, options } = paxos;
  const { membership } = configurationInForce(state);
  const { peers } = leadership;
  if (!isPhase2Quorum(membership, options, (id) => id === environment.self || peers.get(id)?.recentlyActive === true)) {
    const heard = phase2Value(membership, options, (id) => lastHeard(paxos, leadership, id));
    const silence = Number.isFinite(heard) ? environment.now() - heard : undefined;
    environment.observe({ type: 'suspect', term: state.ballot, reason: 'check-quorum', silence });
    becomeFollower(paxos, state.ballot, undefined);
    return;
  }
  for (const peer of peers.values()) peer.recentlyActive = false;
  armCheckQuorum(paxos);
}

/** When the last heartbeat that `id` answered was sent, on the leader's clock; now for the leader itself. */
export const lastHeard = ({ environment }: Paxos, { peers }: Leadership, id: ProcessId): number =>
  id === environment.self ? environment.now() : (peers.get(id)?.ackedRoundAt ?? Number.NEGATIVE_INFINITY);
