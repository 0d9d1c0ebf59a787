import { expect, it } from 'vitest';
import { Handshake } from '../../../src/algorithms/retry/handshake.ts';
import { OpenConnections } from '../../../src/algorithms/retry/open-connections.ts';
import { SECOND } from '../../../src/core/time.ts';

it('a handshake repeats a lost SYN when Linux does, and gives up after 131 s', () => {
  const handshake = Handshake.begin(() => Infinity, 0, 7, undefined)!;
  for (const second of [1, 2, 3, 4, 5, 7, 11, 19, 35, 67, 131]) {
    expect(handshake.dueAt).toBe(7 + second * SECOND);
    expect(handshake.advance(handshake.dueAt)).toBe(second < 131 ? 'waiting' : 'timeout');
  }
});

it('a handshake sends one SYN after a pause, and takes the earliest answer', () => {
  const limits: unknown[] = [];
  const handshake = Handshake.begin(
    (_, limit) => {
      limits.push(limit);
      return 3.5 * SECOND;
    },
    0,
    0,
    8 * SECOND,
  )!;
  expect([0.5, 3, 3.2, 3.5].map((second) => handshake.advance(second * SECOND))).toEqual([
    'waiting',
    'waiting',
    'waiting',
    'connected',
  ]);
  expect(limits).toEqual([8 * SECOND, 5 * SECOND]);
});

it('an idle connection serves one attempt within 5 s, the newest first, unless it is closed', () => {
  const connections = new OpenConnections('separate', undefined, () => 9);
  const isReady = (now: number) => connections.take(2, now) === undefined;
  for (const now of [10, 11]) connections.release(2, now);
  expect([isReady(5 * SECOND + 10), isReady(5 * SECOND + 10)]).toEqual([true, false]);
  connections.release(2, 6 * SECOND);
  connections.closeAllTo(2);
  expect(isReady(6 * SECOND)).toBe(false);
});

it.each([
  ['shared', 70, 2, true],
  ['shared', undefined, 2, false],
  ['separate', 70, 3, true],
  ['datagrams', 70, 3, true],
  ['datagrams', undefined, 0, false],
] as const)(
  '%s with a timeout of %s sends %i SYNs for two attempts and one after a break, which waits: %s',
  (use, timeout, count, waits) => {
    let syns = 0;
    // Only the first SYN is answered at once.
    const connections = new OpenConnections(use, timeout, () => syns++);
    connections.take(2, 0);
    connections.release(2, 0);
    connections.take(2, 0);
    connections.closeAllTo(2);
    expect([connections.take(2, 0) !== undefined, syns]).toEqual([waits, count]);
  },
);
