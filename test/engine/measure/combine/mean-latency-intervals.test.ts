import { expect, it } from 'vitest';
import { meanLatencyIntervals } from '../../../../src/engine/measure/combine/mean-latency-intervals.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';

const runsWith = (...means: number[]): RunResult[] =>
  means.map((mean) => ({ latency: { 'users.call': { count: 10, sum: 10 * mean } } }) as unknown as RunResult);

it("gives the mean latency Student's interval over the runs", () => {
  // The standard deviation is 1, and the quantile for two degrees of freedom is 4.303.
  const [low, high] = meanLatencyIntervals(runsWith(9, 10, 11)).meanLatencyIntervals?.['users.call'] ?? [];
  expect(low).toBeCloseTo(10 - 4.303 / Math.sqrt(3), 2);
  expect(high).toBeCloseTo(10 + 4.303 / Math.sqrt(3), 2);
});

it('gives one run no interval', () => {
  expect(meanLatencyIntervals(runsWith(10))).toEqual({});
});
