import { expect, it } from 'vitest';
import { answerOf } from '../../../../src/report/comparison/headline.ts';
import { searched } from './search.ts';

// Round robin makes each of n servers an Eₙ/M/1 queue, whose p99 is 25 ms × ln 100 / (1 − σ) with σ = (1 + (1 − σ) / 5)⁻ⁿ.
// That is 250 ms for 7 servers, 195 ms for 8 and 168 ms for 9.
it('finds the fewest servers that are confirmed to meet a latency', () => {
  const comparison = searched(
    `name: a
duration: 1min
warmup: 2s
runs: 3
services:
  web: {kind: pool, instances: 6, node: {cores: 1}, serviceTime: {exponential: 25ms}}
clients:
  users: {target: web, arrivals: {poisson: 200/s}, timeout: 2s, retry: none}
expect: [latency.users.call.p99 < 200ms]`,
    4,
  );
  const { trials, spent, budget } = comparison.remedies;
  const verdicts = [7, 8, 9].map((count) => trials.find(({ name }) => name.includes(`${count} web servers`))?.goal);
  expect(verdicts).toEqual(['missed', 'undecided', 'met']);
  expect(answerOf(comparison).headline).toContain('meets the goal: 9 web servers');
  expect(spent).toBeLessThanOrEqual(budget);
});
