/** An acknowledgement promises its ballot or term, besides its values. */
import { expect, it } from 'vitest';
import { promiseOf as ofPaxos } from '../../../src/algorithms/consensus/multi-paxos/promises.ts';
import { promiseOf as ofRaft } from '../../../src/algorithms/consensus/raft/promises.ts';

it('accepted is broken by an acceptor that restarts with a lower ballot', () => {
  const acceptor = (ballot: number) =>
    ({ ballot, commitIndex: 1, slots: { base: 1, values: [], ballots: [] } }) as never;
  const promise = ofPaxos(
    { kind: 'multi-paxos/accepted', term: 5, first: 1, last: 1, commit: 1, durable: 1 },
    acceptor(5),
    0,
  );
  expect([4, 5, 6].map((ballot) => promise?.isKept(acceptor(ballot)))).toEqual([false, true, true]);
});

it('the acknowledgement of an entry of its term is broken by a follower that restarts with a lower term', () => {
  const log = { baseIndex: 0, baseTerm: 0, entries: [{ index: 1, term: 5 }] };
  const follower = (term: number) => ({ term, log, commitIndex: 0, configurations: [] }) as never;
  const promise = ofRaft(
    { kind: 'raft/append-response', term: 5, success: true, index: 1, hintIndex: 0, hintTerm: 0 },
    follower(5),
    0,
  );
  expect([4, 5, 6].map((term) => promise?.isKept(follower(term)))).toEqual([false, true, true]);
});
