/** What an acceptor's messages promise of its disk ("Paxos Made Simple" §2.5). Only a higher ballot or a snapshot replaces a value. */
import type { PromiseOf } from '../../durability.ts';
import type { PaxosMessage } from './messages.ts';
import { ballotAt, valueAt } from './slots.ts';
import type { PaxosState } from './state.ts';

export const promiseOf: PromiseOf<PaxosMessage, PaxosState> = (sent, sender) => {
  const { kind, term } = sent;
  if (kind === 'multi-paxos/prepare' || kind === 'multi-paxos/promise')
    return { what: `ballot ${term}`, about: { terms: [term] }, isKept: ({ ballot }) => ballot >= term };
  if (kind !== 'multi-paxos/accepted' && kind !== 'multi-paxos/heartbeat-response') return undefined;
  const first = kind === 'multi-paxos/accepted' ? (sent.repeatsFrom ?? sent.first) : sent.durable;
  const last = kind === 'multi-paxos/accepted' ? sent.last : sent.durable;
  const { commitIndex } = sender;
  const origins = Array.from({ length: last - first + 1 }, (_, i) => valueAt(sender.slots, first + i)?.origin);
  return {
    what: `its values of slots ${first} to ${last} in ballot ${term}`,
    about: { terms: [term] },
    isKept: ({ ballot, slots }) =>
      // Otherwise the acceptor could accept a value of a lower ballot after a restart.
      (ballot >= term || kind !== 'multi-paxos/accepted') &&
      origins.every((origin, i) => {
        const slot = first + i;
        if (slot <= slots.base || ballotAt(slots, slot) > term) return true;
        // A value that is known to be chosen keeps its ballot.
        return valueAt(slots, slot)?.origin === origin && (slot <= commitIndex || ballotAt(slots, slot) === term);
      }),
  };
};
