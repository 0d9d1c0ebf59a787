import { describe, expect, it } from 'vitest';
import { HarmLog } from '../../../../src/engine/measure/harm-log.ts';
import {
  covers,
  isUndecided,
  metricsAtBounds,
  objectiveMetrics,
  summarizeObjective,
} from '../../../../src/engine/measure/objective/objective.ts';
import { type CountedRequests, watchObjective } from '../../../../src/engine/measure/objective/watch-objective.ts';
import { repeated, timesOf } from '../combine/invented-times.ts';
import { during } from '../partial-inputs.ts';
import { micros } from '../script.ts';
import { sparseScript } from '../sparse-script.ts';

const OBJECTIVE = { share: 0.9, within: micros(1.004), clients: ['eu.web'] };
const NONE = { latency: {}, unanswered: {}, simulated: {} };
const count = (requests: Partial<CountedRequests>) =>
  watchObjective(sparseScript().trace, OBJECTIVE, during(0, 100))({ ...NONE, ...requests });

it('covers only its endpoints of its clients', () => {
  const names = ['eu.web.call:pay', 'eu.web.call:payout', 'eu.web.call', 'eu.call:pay'];
  expect(names.filter((name) => covers({ ...OBJECTIVE, endpoints: ['pay', 'cart'] }, name))).toEqual([
    'eu.web.call:pay',
  ]);
});

it('divides a bucket as its measured answers were, and notes the misses', () => {
  const { trace, operation } = sparseScript();
  const harms = new HarmLog(during(0, 100));
  const finish = watchObjective(trace, OBJECTIVE, during(0, 100), harms);
  const caller = { client: 'eu.web', service: 'db/1' };
  const latencies = [0.999, 1, 1.004, 1.004, 1.01, 1.018];
  operation('ok', -1, 0.01, caller);
  for (const latency of latencies) operation('ok', 5.1, 5.1 + latency, caller);
  operation('info', 20, 21.01, caller);
  operation('fail', 30, 31);
  const times = timesOf(repeated(100, latencies).flat());
  expect(
    finish({
      ...NONE,
      latency: { 'eu.web.write': times, 'probes.write': times },
      unanswered: { 'eu.web.write': 3, 'eu.web.read': 4, 'probes.write': 50 },
    }),
  ).toEqual({ share: 0.9, withinSeconds: 1.004, requests: 607, unanswered: 7, slow: 200 });
  const { bursts, of } = harms.finish()!['objective.badRequests'];
  expect(bursts).toMatchObject([
    { service: 'db', cause: 'slow response', count: 2 },
    { service: 'db', cause: 'failed requests', count: 1, startSeconds: 21.004 },
  ]);
  expect(of?.reduce((a, b) => a + b)).toBe(7);
});

it.each([
  [[1, 1.01], 60],
  [[1.004, 1.004], 0],
])('divides the bucket %j evenly without simulated answers', (ends, slow) => {
  expect(count({ latency: { 'eu.web.read': timesOf(repeated(50, ends).flat()) } }).slow).toBe(slow);
});

describe('the sampling error', () => {
  // A quarter is slow, so one request has the variance 3/16.
  const times = timesOf(repeated(20, [0.1, 0.1, 0.1, 2]).flat());
  const latency = { 'eu.web.read': times, 'eu.web.write': times };

  it('of skipped requests adds up over operations', () => {
    expect(count({ latency, simulated: { 'eu.web.read': 16, 'eu.web.write': 20 } }).sampling).toEqual({
      sampled: 36,
      weight: 4,
      variance: ((4 * 5 * 16 + 3 * 4 * 20) * 3) / 16,
    });
  });

  it('of extrapolated requests includes their failures', () => {
    const own = {
      probe: false,
      requests: 320,
      extrapolated: 100,
      sampled: 20,
      sampledFailures: 1,
      weightSquares: 500,
      failureVariance: 7,
    };
    expect(count({ latency, sampling: { 'eu.web': own, other: own } }).sampling).toEqual({
      sampled: 20,
      weight: 5,
      variance: 7 + (600 * 3) / 16 / 2,
    });
    expect(count({ latency, sampling: { 'eu.web': { ...own, extrapolated: 0 } } }).sampling).toBeUndefined();
  });
});

describe('the summary', () => {
  const run = { share: 0.75, requests: 400, unanswered: 30, slow: 20 };

  it('pools the runs that had requests', () => {
    const summary = summarizeObjective([run, undefined, { ...run, requests: 0 }, { ...run, requests: 100, slow: 0 }])!;
    expect(objectiveMetrics(summary)).toEqual({
      attained: 0.84,
      budgetUsed: 0.64,
      budgetRequests: 62.5,
      badRequests: 40,
      slowRequests: 10,
      met: 0.5,
    });
    expect([summary.worstBudgetUsed, metricsAtBounds(summary)]).toEqual([1.2, []]);
  });

  it('has a normal lower and a Poisson upper bound, within the possible range', () => {
    const estimate = (weight: number) =>
      summarizeObjective(repeated(2, { ...run, sampling: { sampled: 9, weight, variance: 2 * weight ** 2 } }))
        ?.estimate;
    // The variance is that of 4 sampled failures, whose upper Poisson limit is 10.2416. The budget is 200.
    expect(estimate(5)).toEqual({
      sampled: 18,
      budgetUsed: [expect.closeTo(0.5 - 19.6 / 200, 3), expect.closeTo(0.5 + (5 * 6.2416) / 200, 3)],
    });
    expect(estimate(500)?.budgetUsed).toEqual([0, 4]);
  });

  it('is undecided if the range includes both verdicts', () => {
    const ranging = (low: number, high: number) => ({
      ...summarizeObjective([run])!,
      estimate: { sampled: 1, budgetUsed: [low, high] as const },
    });
    expect([ranging(0.5, 1), ranging(1, 2), ranging(1.5, 2)].map(isUndecided)).toEqual([false, true, false]);
    expect(metricsAtBounds(ranging(1, 2))).toEqual([
      { attained: 0.75, budgetUsed: 1, met: 1 },
      { attained: 0.5, budgetUsed: 2, met: 0 },
    ]);
    expect(metricsAtBounds(ranging(0.5, 1))[1].met).toBeUndefined();
  });
});
