import { expect, it } from 'vitest';
// @ts-expect-error: a plain module
import { raftWith } from '../../../bench/systems/races/races.mjs';
import { SerialSearch } from '../../../src/search/protocols/search/serial-search.ts';
import type { SystemDefinition } from '../../../src/search/protocols/system.ts';
import { breadth } from '../../full.ts';

function violatedIn(system: SystemDefinition, runs: number): string | undefined {
  const search = new SerialSearch(system, { seed: 1 });
  while (search.runs < runs && !search.hasFailed) search.advance();
  return search.chunk.failure?.property;
}

// Each needs a stall, and the other walks alone miss it.
it.each(['acknowledges-unsynced-entry', 'late-reply-confirms-read', 'older-snapshot-wins'])('finds %s', (race) => {
  expect(violatedIn(raftWith(race), 200)).toBeDefined();
});

// The race needs a takeover, and then a read at the server that was cut off.
it.each(['clients', 'polling'])('finds a stale read in the shape %s', (shape) => {
  expect(violatedIn(raftWith('late-reply-confirms-read', shape), 200)).toBe('linearizability');
});

it.each(['plain', 'clients', 'polling'])('finds nothing in the correct Raft in the shape %s', (shape) => {
  expect(violatedIn(raftWith('none', shape), breadth({ ci: 5, full: 20 }))).toBeUndefined();
});
