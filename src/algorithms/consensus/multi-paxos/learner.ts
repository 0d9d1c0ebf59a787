/**
 * Learning what is chosen ("Paxos Made Simple" §2.3, §3). The leader says up to where everything is chosen; a replica that
 * has accepted those slots in the leader's ballot holds the chosen values, since a ballot has one value per slot and no
 * other can be chosen from then on. Whatever it lacks it asks for: a follower its leader, and a candidate, before it
 * leads, the acceptor that knows most.
 *
 * What is learned so is kept as accepted in the current ballot: its proposer knows the value to be chosen, and could
 * propose no other.
 */

import type { Micros } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';
import { proposerOf } from '../ballot.ts';
import { chunkTimeoutAfter } from '../catch-up.ts';
import { restartElectionTimeout } from '../timers.ts';
import { acceptAll, hearLeader } from './acceptor.ts';
import { learnConfiguration } from './membership.ts';
import { type Decided, HEADER_BYTES, type Learn } from './messages.ts';
import type { Peer } from './peer.ts';
import { lendSnapshot } from './send-snapshot.ts';
import { ballotAt, lastSlot, type SlotValue, sizeOf, valueAt, valuesFrom } from './slots.ts';
import type { Paxos } from './state.ts';

/** The leader says that everything up to `commit` is chosen. */
export function noteCommit(paxos: Paxos, commit: number): void {
  const { state } = paxos;
  state.heardCommit = Math.max(state.heardCommit, commit);
  commitTo(paxos, Math.min(state.heardCommit, state.received));
  if (state.commitIndex < state.heardCommit) askToLearn(paxos, proposerOf(state.ballot));
}

/** Everything up to `index` is chosen, and here. The commit index never goes back. */
export function commitTo(paxos: Paxos, index: number): void {
  const { state, log } = paxos;
  if (index <= state.commitIndex) return;
  for (let slot = state.commitIndex + 1; slot <= index; slot++) {
    const { membership, reserves = 0 } = valueAt(state.slots, slot)!;
    if (membership !== undefined) learnConfiguration(paxos, slot, membership);
    if (reserves > state.reserved) state.reserved = reserves;
  }
  state.commitIndex = index;
  state.received = Math.max(state.received, index);
  state.heardCommit = Math.max(state.heardCommit, index);
  log?.committed(index);
}

/** Sends one learn request at a time, and repeats it if the response is overdue. */
export function askToLearn(paxos: Paxos, teacher: ProcessId): void {
  const { state, environment, options } = paxos;
  const now = environment.now();
  if (state.installing !== undefined) return;
  if (state.askedAt !== undefined && now - state.askedAt < (state.learnTimeout ?? options.electionTimeout.min)) return;
  state.askedAt = now;
  const { receiving, ballot: term, commitIndex: commit } = state;
  const snapshot = receiving?.index ?? 0;
  const offset = receiving?.offset ?? 0;
  const held: number[] = [];
  const end = Math.min(lastSlot(state.slots), commit + options.maxEntriesPerMessage);
  for (let slot = commit + 2; slot <= end; slot++) if (ballotAt(state.slots, slot) === term) held.push(slot);
  // On the wire, `held` is a bitmap.
  const bytes = HEADER_BYTES + Math.ceil(held.length / 8);
  environment.send(teacher, { kind: 'multi-paxos/learn', term, commit, snapshot, offset, held, askedAt: now }, bytes);
}

/** Until the peer has answered a later heartbeat, the response to the same request may still be queued for a full link. */
const isResponseInFlight = ({ taught, ackedRoundAt }: Peer, { commit, offset }: Learn): boolean =>
  taught?.commit === commit && taught.offset === offset && ackedRoundAt < taught.at;

/** Any replica responds with the chosen values that it knows. */
export function handleLearn(paxos: Paxos, from: ProcessId, request: Learn): void {
  const { state, environment, options } = paxos;
  const { slots, commitIndex: commit, ballot: term } = state;
  if (commit <= request.commit) return;
  const peer = state.leadership?.peers.get(from);
  if (peer !== undefined) {
    if (isResponseInFlight(peer, request)) return;
    peer.taught = { commit: request.commit, offset: request.offset, at: environment.now() };
  }
  if (slots.base > request.commit) {
    lendSnapshot(paxos, from, request);
    return;
  }
  const { maxEntriesPerMessage, maxBytesPerMessage } = options;
  const values = valuesFrom(
    slots,
    request.commit + 1,
    commit,
    maxEntriesPerMessage,
    maxBytesPerMessage,
    new Set(request.held),
  );
  environment.send(
    from,
    { kind: 'multi-paxos/decided', term, values, commit, askedAt: request.askedAt },
    HEADER_BYTES + sizeOf(values),
  );
}

/**
 * Keeps asking until this replica has caught up. A duplicate response adds nothing and must not cause another request;
 * otherwise duplicated messages would multiply the requests without bound.
 */
export function handleDecided(paxos: Paxos, from: ProcessId, { values, commit, askedAt }: Decided): void {
  const { state } = paxos;
  timeResponse(paxos, askedAt, sizeOf(values));
  if (state.role === 'leader' || values[values.length - 1].slot <= state.commitIndex) return;
  hearTeacher(paxos, from);
  if (values[0].slot > state.commitIndex + 1 || state.installing !== undefined) return;
  state.receiving = undefined;
  learnChosen(paxos, values);
  state.heardCommit = Math.max(state.heardCommit, commit);
  if (from === proposerOf(state.ballot)) commitTo(paxos, Math.min(commit, state.received));
  if (state.commitIndex < state.heardCommit) askToLearn(paxos, from);
}

/** `values` are chosen, and the first is not after the next to be learned. A restart may have lost slots between them. */
export function learnChosen(paxos: Paxos, values: readonly SlotValue[]): void {
  acceptAll(paxos, values);
  commitTo(paxos, Math.min(values[values.length - 1].slot, paxos.state.received));
}

/** Records a response to a learn request: from the leader or, for a candidate, from an acceptor. */
export function hearTeacher(paxos: Paxos, from: ProcessId): void {
  const { state, environment } = paxos;
  state.askedAt = undefined;
  if (proposerOf(state.ballot) === from) hearLeader(paxos);
  // A candidate that is catching up is making progress.
  else if (proposerOf(state.ballot) === environment.self) restartElectionTimeout(paxos);
}

/** Sets the timeout of the next learn request. As in Raft, a chunk is repeated at most once per heartbeat. */
export function timeResponse({ state, options, environment }: Paxos, askedAt: Micros | undefined, bytes: number): void {
  if (askedAt === undefined) return;
  const timeout = chunkTimeoutAfter(environment.now() - askedAt, bytes, options.electionTimeout.min);
  state.learnTimeout = Math.max(timeout, options.heartbeatInterval);
}
