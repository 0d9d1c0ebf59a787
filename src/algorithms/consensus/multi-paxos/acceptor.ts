/**
 * The acceptor ("Paxos Made Simple" §2.2 and §3), for all slots at once: one promise covers them all. By the time a
 * request arrives here its ballot has been promised; the answers wait until that, and what was accepted, is durable.
 */
import type { ProcessId } from '../../environment.ts';
import { type Ballot, proposerOf } from '../ballot.ts';
import { elapsedSince, restartElectionTimeout } from '../timers.ts';
import { noteCommit } from './learner.ts';
import { type Accept, type Accepted, HEADER_BYTES, type PrePrepare, type Prepare, type Promised } from './messages.ts';
import { durableExtent, saveAccepted, sendWhenDurable } from './persistence.ts';
import { becomeFollower } from './roles.ts';
import { ballotAt, endOfRun, lastSlot, type SlotValue, sizeOf, storeValue, valueAt } from './slots.ts';
import type { Paxos, PaxosState } from './state.ts';

/** Bounds the work for each acknowledgement of a replica that is far behind. */
const REPEATED_SLOTS_MAX = 256;

/** Records a message from the leader of the current ballot. */
export function hearLeader(paxos: Paxos): void {
  const { state, environment } = paxos;
  const leader = proposerOf(state.ballot);
  if (state.leader !== leader || state.role === 'candidate' || state.role === 'pre-candidate') {
    becomeFollower(paxos, state.ballot, leader);
  }
  state.lastContact = environment.now();
  restartElectionTimeout(paxos);
}

/**
 * Whether a leader was heard within the minimum election timeout. It is a matter of time alone, not of ballots: a lease
 * that the old leader holds must outlast news of a higher one.
 */
export function hearsLeader(paxos: Paxos): boolean {
  const { state, options } = paxos;
  if (state.role === 'leader') return true;
  return state.lastContact !== undefined && elapsedSince(paxos, state.lastContact) < options.electionTimeout.min;
}

/**
 * Whether to ignore a prepare request, including its ballot, because the current leader was heard recently and may rely
 * on that (see `reads.ts`). A leader that requested this ballot by a transfer does not rely on it. The ballot may
 * already be known from another acceptor that has promised it.
 */
export const ignoresPrepare = (paxos: Paxos, from: ProcessId, { term, transfer }: Prepare): boolean => {
  const { state, options } = paxos;
  if (transfer === state.ballot || (term === state.ballot && from === state.leader)) return false;
  return (options.checkQuorum || options.readMode === 'lease') && hearsLeader(paxos);
};

/** Promises nothing and changes nothing. A refusal carries the ballot that the sender must exceed. */
export function handlePrePrepare(paxos: Paxos, from: ProcessId, { next }: PrePrepare): void {
  const { state, environment } = paxos;
  const granted = next > state.ballot && !hearsLeader(paxos);
  environment.send(from, { kind: 'multi-paxos/pre-promise', term: state.ballot, next, granted }, HEADER_BYTES);
}

/** Phase 1 (b). The ballot is promised by now; a repeated request is answered again. */
export function handlePrepare(paxos: Paxos, from: ProcessId, message: Prepare): void {
  restartElectionTimeout(paxos);
  const answer = promiseFor(paxos, message.commit);
  sendWhenDurable(paxos, from, answer, HEADER_BYTES + 8 * answer.ballots.length + sizeOf(answer.values));
}

/** What is accepted here after the proposer's commit index, and the ballots: "the highest-numbered proposal, if any". */
export function promiseFor({ state, options }: Paxos, proposerCommit: number): Promised {
  const { slots, ballot: term, commitIndex: commit } = state;
  const tellsChosen = slots.base <= proposerCommit && commit - proposerCommit <= options.maxEntriesPerMessage;
  const after = tellsChosen ? proposerCommit : Math.max(commit, proposerCommit);
  const ballots: Ballot[] = [];
  const values: SlotValue[] = [];
  for (let slot = after + 1; slot <= lastSlot(slots); slot++) {
    const value = valueAt(slots, slot);
    if (value === undefined) continue;
    ballots.push(ballotAt(slots, slot));
    values.push(value);
  }
  return { kind: 'multi-paxos/promise', term, commit, after, ballots, values };
}

/** Phase 2 (b). */
export function handleAccept(paxos: Paxos, from: ProcessId, { values, commit }: Accept): void {
  hearLeader(paxos);
  // Note the commit index before accepting, so that the record includes it, and again after, for the new slots.
  noteCommit(paxos, commit);
  acceptAll(paxos, values);
  noteCommit(paxos, commit);
  acknowledge(paxos, from, values);
}

/** Says that `values` are accepted, once they are durable. */
export function acknowledge(paxos: Paxos, to: ProcessId, values: readonly SlotValue[]): void {
  const { state } = paxos;
  const first = values[0].slot;
  const last = values[values.length - 1].slot;
  const message: Accepted = { kind: 'multi-paxos/accepted', term: state.ballot, first, last, ...durableExtent(state) };
  const repeatsFrom = first > state.received + 1 ? startOfRun(state, first) : first;
  sendWhenDurable(paxos, to, repeatsFrom < first ? { ...message, repeatsFrom } : message, HEADER_BYTES);
}

/** The first of the slots directly before `slot` that are accepted in the current ballot, as in a SACK block of TCP. */
function startOfRun({ slots, ballot }: PaxosState, slot: number): number {
  let start = slot;
  while (slot - start < REPEATED_SLOTS_MAX && ballotAt(slots, start - 1) === ballot) start--;
  return start;
}

/** Accepts `values` in the current ballot. What is known to be chosen, or accepted in it already, stays as it is. */
export function acceptAll(paxos: Paxos, values: readonly SlotValue[]): void {
  const { state, log } = paxos;
  const { slots, ballot, commitIndex } = state;
  const isNew = ({ slot }: SlotValue) => slot > commitIndex && ballotAt(slots, slot) !== ballot;
  const added = values.every(isNew) ? values : values.filter(isNew);
  if (added.length === 0) return;
  for (const value of added) {
    storeValue(slots, ballot, value);
    log?.appended(value.slot, ballot, value.command);
  }
  state.lastInBallot = Math.max(state.lastInBallot, added[added.length - 1].slot);
  saveAccepted(paxos, added);
  state.received = endOfRun(slots, state.received, ballot);
}
