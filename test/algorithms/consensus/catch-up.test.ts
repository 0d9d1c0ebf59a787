import { describe, expect, it } from 'vitest';
import {
  beginCatchUp,
  chunkTimeoutAfter,
  compactionLimit,
  noteCatchUp,
} from '../../../src/algorithms/consensus/catch-up.ts';
import { SECOND } from '../../../src/core/time.ts';

describe('a compaction while a snapshot up to index 100 is sent', () => {
  it.each([
    ['keeps all entries after the snapshot', 0, 500, 30, 100, 1],
    ['keeps what the receiver still lacks', 300, 500, 30, 300, 1],
    ['remembers a receiver that it does not affect yet', 70, 50, 30, 50, 1],
    ['forgets a receiver that has caught up', 500, 500, 30, 500, 0],
    ['forgets a receiver that is silent for over 30 s', 0, 500, 31, 500, 0],
    ['keeps a million entries', 0, 1_000_100, 0, 100, 1],
    ['keeps no more than that', 0, 1_000_101, 0, 1_000_101, 0],
  ])('%s', (_, reported, wanted, silence, limit, receivers) => {
    const catchUps = new Map();
    beginCatchUp(catchUps, 1, 100, 0);
    noteCatchUp(catchUps, 1, reported, wanted + 100, 60 * SECOND);
    expect(compactionLimit(catchUps, wanted, (60 + silence) * SECOND)).toBe(limit);
    expect(catchUps.size).toBe(receivers);
  });
});

it('waits for two round trips of a chunk, unless its size cannot explain them', () => {
  expect(chunkTimeoutAfter(4 * SECOND, 1e6, SECOND)).toBe(8 * SECOND);
  expect(chunkTimeoutAfter(4 * SECOND, 1e4, SECOND)).toBe(2 * SECOND);
});
