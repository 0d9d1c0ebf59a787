/** Verdicts follow the value over all requests, and not the mean of the runs' values. */
import { describe, expect, it } from 'vitest';
import { poolTimes } from '../../../src/engine/measure/combine/run-times.ts';
import { comparisonDamage } from '../../../src/host/campaigns/stored/stored-shape.ts';
import { continuationText } from '../../../src/report/comparison/messages.ts';
import { assembleComparison } from '../../../src/simulation/compare/assemble-comparison.ts';
import { findingsOf } from '../../../src/simulation/compare/findings/findings.ts';
import { packTimes } from '../../../src/simulation/compare/pooling/packed-times.ts';
import { judgeTrial } from '../../../src/simulation/compare/remedies/judge-trial.ts';
import { repeated, timesOf } from '../../engine/measure/combine/invented-times.ts';
import { BALANCER, CONTEXT, compare, P99 } from '../../report/comparison/invented-runs.ts';
import { compiled } from '../../scenario/describe-system.ts';

const runsOf = (latencies: number[][], variant = 0) =>
  latencies.map(timesOf).map((times, seed) => ({
    variant,
    seed,
    metrics: { [P99]: poolTimes([times]).statistics.p99 },
    parts: { weights: {}, losses: {}, times: { 'latency.web.call': packTimes(times) } },
  }));
const compareTimes = (variants: number[][][], context = {}) =>
  assembleComparison(variants.flatMap(runsOf), { ...CONTEXT, axes: [BALANCER], ...context });
const below = (value: number) => ({ expect: [{ expression: 'limit', metric: P99, operator: '<', value }] });
const verdicts = (comparison: Parameters<typeof findingsOf>[0]) =>
  findingsOf(comparison).standings[0].order.map(({ variant, verdict }) => [variant, verdict]);

describe('a service that takes 1 s for a fifth of every fifth run', () => {
  const steady = repeated(60, repeated(500, 0.6));
  const moody = steady.map((_, seed) => repeated(500, 0.01).fill(1, 0, seed % 5 === 0 ? 100 : 0));

  it('has a p99 of 1 s and loses to a steady 600 ms, also when it is stored', () => {
    const stored = JSON.parse(JSON.stringify(compareTimes([steady, moody])));
    expect(comparisonDamage(stored)).toBeUndefined();
    expect(stored.variants[1].means[0].mean).toBe(1);
    expect(verdicts(stored)).toEqual([
      [0, 'best'],
      [1, 'worse'],
    ]);
    stored.pooling[P99][1].times[0].buckets = '1,x';
    expect(comparisonDamage(stored)).toContain('times[0].buckets');
  });

  it('misses a limit of 700 ms', () => {
    const { goal, expectations } = compareTimes([steady, moody], below(0.7));
    expect(goal?.variants.map((each) => each?.verdict)).toEqual(['met', 'missed']);
    expect(expectations).toMatchObject([{ missedBy: [1] }]);
  });

  it('is no remedy', () => {
    expect(judgeTrial(P99, runsOf(steady), runsOf(moody))).toMatchObject({ verdict: 'harm', before: 0.6, after: 1 });
  });

  it('is judged on the seeds of the trial alone', () => {
    expect(judgeTrial(P99, runsOf(moody), runsOf(steady).slice(1, 5))).toMatchObject({ before: 0.01, after: 0.6 });
  });
});

describe('a tail that one run holds', () => {
  const uneven = [1, 1.2, 0.8, 1.1, 2.5].map((most) => Array.from({ length: 500 }, (_, i) => (most * (i + 1)) / 500));

  it('leaves a near rival undecided, and advises a longer run', () => {
    const comparison = compareTimes([uneven, repeated(5, repeated(500, 3))]);
    expect(verdicts(comparison)).toEqual([
      [0, 'leads'],
      [1, 'undecided'],
    ]);
    expect(continuationText(comparison)).toContain('a longer duration');
  });

  it.each([
    [3, 'undecided'],
    [30, 'met'],
    [0.3, 'missed'],
  ])('has a limit of %d s %s', (limit, verdict) => {
    expect(compareTimes([uneven, uneven], below(limit)).goal?.variants[0]?.verdict).toBe(verdict);
  });
});

it.each([
  // The server is slow for 2.5 % of an average run, which would fill the p99 of both sides.
  ['[{slow-cpu: app-1, factor: 100, mtbf: {exponential: 20min}, repair: 1h}]', 'unconfirmed'],
  ['[]', 'remedy'],
])('takes a tenth of the p99 in runs that missed the faults %s for: %s', (faults, verdict) => {
  const scenario = compiled(`duration: 1min
services: {app: {kind: pool, instances: 1, serviceTime: 10ms}}
clients: {web: {target: app, arrivals: {poisson: 8/s}}}
faults: ${faults}`);
  const slow = runsOf(repeated(5, repeated(500, 0.1)));
  const fast = runsOf(repeated(5, repeated(500, 0.01)));
  expect(judgeTrial(P99, slow, fast, false, { baseline: scenario, changed: scenario })?.verdict).toBe(verdict);
});

it('ranks by the share of all requests', () => {
  const run = (share: number, attempted: number) => ({
    'availability.requests': share,
    'availability.requests.attempted': attempted,
  });
  // The mean of its runs is 75 %, and 550 of its 1,000 requests succeed.
  const spinning = repeated(10, [run(1, 100), run(0.5, 900)]).flat();
  const comparison = compare([spinning, repeated(20, run(0.7, 100))], {
    axes: [BALANCER],
    metrics: ['availability.requests'],
  });
  expect(comparison.variants[0].means[0]?.mean).toBeCloseTo(0.55, 12);
  expect(verdicts(comparison)).toEqual([
    [1, 'best'],
    [0, 'worse'],
  ]);
});
