import { expect, it } from 'vitest';
import { sizePool } from '../../../bench/findings/erlang-pools.ts';
import { GAP_FAMILIES, verdictOfWorse } from '../../../bench/findings/false-ties.ts';
import { checkPercentiles, QUEUES } from '../../../bench/findings/percentiles.ts';
import { breadth } from '../../full.ts';

it('calls at most 5 % of the gaps of twice the margin a tie, and finds some of them', () => {
  const all = Array.from({ length: 40 }, (_, i) => i + 1);
  // An odd index has a fixed number of seeds, and an even one has stages.
  const verdicts = GAP_FAMILIES.flatMap((family, turn) =>
    breadth({ ci: [1 + (turn % 2)], full: all }).map((index) => verdictOfWorse(family, index)),
  );
  expect(verdicts.filter((verdict) => verdict === 'tie').length).toBeLessThanOrEqual(0.05 * verdicts.length);
  expect(verdicts).toContain('worse');
});

it.each(breadth({ ci: [1], full: [1, 2] }))(
  'finds Erlang’s number of servers for pool %i, among at most twelve of 200 counts',
  (index) => {
    const { expected, found, undecided, variants } = sizePool(index);
    expect([found, ...undecided]).toContain(expected);
    expect(variants).toBeLessThanOrEqual(12);
  },
);

it('judges the p99 of short runs as queueing theory does', () => {
  const trials = Array.from({ length: breadth({ ci: 1, full: 40 }) }, (_, i) => checkPercentiles(QUEUES[1], i + 1));
  const verdicts = trials.flat().flatMap(({ goals, winners }) => [...goals, ...winners]);
  expect(verdicts.filter((verdict) => verdict === 'wrong').length).toBeLessThanOrEqual(0.05 * verdicts.length);
  expect(verdicts).toContain('right');
});
