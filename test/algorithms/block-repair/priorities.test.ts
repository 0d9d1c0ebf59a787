import { expect, it } from 'vitest';
import { blockRepairs } from '../../../src/algorithms/block-repair/registry.ts';

const prioritiesOf = (name: string) =>
  [5, 6, 7, 8].map((fragments) => blockRepairs.get(name)!.priority({ fragments, needed: 6, width: 9 }, {}));

it('most-urgent-first ranks blocks by the failures that they still tolerate', () => {
  expect(prioritiesOf('most-urgent-first')).toEqual([0, 0, 1, 2]);
});

it('oldest-first leaves blocks in the order of their damage', () => {
  expect(prioritiesOf('oldest-first')).toEqual([0, 0, 0, 0]);
});
