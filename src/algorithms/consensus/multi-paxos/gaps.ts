/**
 * The repetition of lost accept requests, which the papers leave open. An acceptor takes slots in any order, so only the gaps are sent
 * again. It asks for the chosen ones itself.
 */

import type { Micros } from '../../../core/time.ts';
import { configurationAt } from './membership.ts';
import { type Accepted, HEADER_BYTES } from './messages.ts';
import type { Peer } from './peer.ts';
import { sizeOf, valuesFrom } from './slots.ts';
import type { Leadership, Paxos } from './state.ts';

/** A gap may be a datagram that was only overtaken. Each search repeats those too, so their number is limited. */
const SEARCHES_PER_ROUND_TRIP = 8;

/** The acknowledgement of a request from `sentAt` has shown a gap. A slot is repeated once per round trip, and the first time sooner. */
export function repairGaps(
  paxos: Paxos,
  leadership: Leadership,
  peer: Peer,
  { first, durable }: Accepted,
  sentAt: Micros,
): void {
  const now = paxos.environment.now();
  const { searched } = peer;
  if (sentAt > peer.resentAt) resendGaps(paxos, leadership, peer, durable + 1, first);
  else if (
    searched !== undefined &&
    first > searched.end &&
    now - searched.at > (now - sentAt) / SEARCHES_PER_ROUND_TRIP
  ) {
    sendMissing(paxos, leadership, peer, Math.max(durable + 1, searched.end), first);
    peer.searched = { at: now, end: first };
  }
}

/** Repeats all gaps from `from` to before `end`. */
export function resendGaps(paxos: Paxos, leadership: Leadership, peer: Peer, from: number, end: number): void {
  if (!sendMissing(paxos, leadership, peer, from, end)) return;
  peer.resentAt = paxos.environment.now();
  peer.searched = { at: peer.resentAt, end };
}

/** Sends the open slots from `from` to before `end` that `peer` has not accepted. Returns whether there were any. */
function sendMissing(
  { state, options, environment }: Paxos,
  { commanders }: Leadership,
  peer: Peer,
  from: number,
  end: number,
): boolean {
  const { ballot: term, commitIndex: commit, slots } = state;
  const isMissing = (slot: number): boolean => {
    const commander = commanders.get(slot);
    return (
      slot < end &&
      commander?.chosen === false &&
      !commander.acceptors.includes(peer.id) &&
      configurationAt(state, slot).membership.voters.includes(peer.id)
    );
  };
  let hasSent = false;
  for (let slot = Math.max(commit + 1, from); slot < end; slot++) {
    if (!isMissing(slot)) continue;
    let last = slot;
    while (isMissing(last + 1)) last++;
    const values = valuesFrom(slots, slot, last, options.maxEntriesPerMessage, options.maxBytesPerMessage);
    environment.send(peer.id, { kind: 'multi-paxos/accept', term, values, commit }, HEADER_BYTES + sizeOf(values));
    hasSent = true;
    slot += values.length - 1;
  }
  return hasSent;
}
