import { expect, it } from 'vitest';
import { buildRing } from '../../../src/algorithms/balancing/parts/hash-ring.ts';
import { maglevTable } from '../../../src/algorithms/balancing/parts/maglev-table.ts';

const list = (...names: string[]) => names.map((name) => ({ name, weight: 1, zone: 'a' }));

it.each([
  ['ring', buildRing],
  ['Maglev table', maglevTable],
])('callers share a %s only if their lists and settings are equal', (_, build) => {
  const backends = list('x', 'y');
  const first = build(backends, 251, 7);
  expect(build(list('x', 'y'), 251, 7)).toBe(first);
  const others = [
    build(list('y', 'x'), 251, 7),
    build(list('x'), 251, 7),
    build(backends, 257, 7),
    build(backends, 251, 8),
  ];
  backends[0].weight = 3;
  for (const other of [...others, build(backends, 251, 7)]) expect(other).not.toEqual(first);
});
