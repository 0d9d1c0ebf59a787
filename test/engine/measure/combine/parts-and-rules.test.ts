import { expect, it } from 'vitest';
import { compressionFamily } from '../../../../src/engine/measure/channels/channel-metrics.ts';
import { aggregateMetrics, summaryOf } from '../../../../src/engine/measure/combine/aggregate-metrics.ts';
import { combineRuns, evenlyWeighted } from '../../../../src/engine/measure/combine/combine-runs.ts';
import {
  combiningRuleOf,
  isAmount,
  isMaximum,
  isTimeOfRequests,
} from '../../../../src/engine/measure/combine/combining-rules.ts';
import { percentileInterval } from '../../../../src/engine/measure/combine/percentile-interval.ts';
import { mayFillTail, rareFaultsOf } from '../../../../src/engine/measure/combine/rare-faults.ts';
import { timesOfRun, weightsOfRun } from '../../../../src/engine/measure/combine/run-parts.ts';
import { sharesAbove } from '../../../../src/engine/measure/combine/run-times.ts';
import { summarizePercentiles } from '../../../../src/engine/measure/combine/summarize-percentiles.ts';
import { means } from '../../../../src/engine/measure/metric-meaning.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { near } from '../sparse-script.ts';
import { repeated, timesOf } from './invented-times.ts';

it.each([
  ['availability.requests', { over: 'mean', weight: 'availability.requests.attempted' }],
  ['availability.requests.unknown', { over: 'sum', fillsZeros: true }],
  ['latency.web.read.unanswered', { over: 'sum', fillsZeros: true }],
  ['latency.web.read.count', { over: 'sum', fillsZeros: true }],
  ['downtime.crash.share', { over: 'mean', weight: 'downtime.seconds' }],
  ['lostRequests.crash.share', { over: 'mean', weight: 'lostRequests' }],
  ['repair.downtime.doing', { over: 'sum' }],
  ['skippedSeconds', { over: 'sum' }],
  ['objective.budgetUsed', { over: 'mean', weight: 'objective' }],
  ['repair.doing', { over: 'mean', weight: 'repair.timeToRepair.count' }],
  ['repair.page.needless', { over: 'mean', fillsZeros: true }],
  ['alerts.fast.timeToReset.p90', { over: 'p90', times: 'alerts.fast.timeToReset' }],
  ['stores.db.commitP50', { over: 'p50', times: 'stores.db.commit' }],
  ['stores.db.lostWrites', { over: 'mean' }],
])('%s has the rule %j', (name, rule) => {
  expect(combiningRuleOf(name)).toEqual(rule);
});

it('knows totals, and the times of requests', () => {
  expect(['incidents', 'failover.max', 'failover.p99'].map(isAmount)).toEqual([true, false, false]);
  expect(['incidents', 'failover.max', 'failover.p99'].map(isMaximum)).toEqual([false, true, false]);
  expect(['latency.web.read.p99', 'stores.db.commitP99', 'failover.p99'].map(isTimeOfRequests)).toEqual([
    true,
    true,
    false,
  ]);
});

it('aggregates by declaration, without a total that a run lacks', () => {
  const count = means('count', 'lower');
  const metrics = {
    total: { ...count, over: 'sum' },
    partial: { ...count, over: 'max' },
    share: { ...count, most: 1 },
    signed: count,
    absent: count,
    used: { ...count, over: 'sum', by: 'user' },
    rate: { ...count, over: 'max', of: (_: object, seconds: number) => 60 / seconds },
  } as const;
  const runs = [
    { total: 2, partial: 1, share: 0, signed: -1, used: { a: 1, b: 2 } },
    { total: 5, share: 0.5, signed: 1, used: { a: 4 }, withoutTotals: 1 },
  ];
  // t(1) = 12.706.
  expect(aggregateMetrics<object>(metrics, runs, [20, 5])).toEqual({
    total: 7,
    share: { mean: 0.25, ci95: [0, 1] },
    signed: { mean: 0, ci95: [expect.closeTo(-12.706), expect.closeTo(12.706)] },
    used: { a: 5, b: 2 },
    rate: 12,
    withoutTotals: { mean: 1, ci95: null },
  });
});

it('weights a compression ratio by the bytes sent', () => {
  expect(
    summaryOf(
      compressionFamily,
      [
        { ratio: 2, bytesSent: 30 },
        { ratio: 6, bytesSent: 10 },
      ] as never,
      [1, 1],
    ),
  ).toMatchObject({ ratio: { mean: near(3) } });
});

it('gives no value to a run without cases, unless all lack them', () => {
  expect(evenlyWeighted({ values: [9, 2, 4], weights: [0, 1, 1] })).toEqual([null, 2, 4]);
  expect(evenlyWeighted({ values: [9, 2], weights: [0, 0] })).toEqual([9, 2]);
});

it('centres the interval of a mean time on the pooled mean', () => {
  expect(combineRuns({ values: [1, 3], times: [timesOf([1, 1, 1]), timesOf([3])] })).toEqual({
    mean: 1.5,
    ci95: [expect.closeTo(1.5 - 12.706), expect.closeTo(1.5 + 12.706)],
    runs: 2,
  });
});

it('gives identical runs the binomial interval of a percentile', () => {
  const times = timesOf(Array.from({ length: 200 }, (_, i) => i + 1));
  // 90 % ± 1.96 × √(0.09 / 400) are the ranks 174.1 and 185.9 of 200.
  expect(percentileInterval([times, times], 'p90', []).ci95).toEqual([
    expect.closeTo(174.5, -0.3),
    expect.closeTo(186, -0.3),
  ]);
});

it.each([
  [0.5, 7],
  [1, 6],
  [1.005, 5],
  [1.012, 3],
  [2, 2],
])('above %d s lie %d of 8 requests, with two timeouts', (threshold, above) => {
  const times = { ...timesOf([0.5, 1, 1.004, 1.008, 1.012, 2]), timeouts: { count: 2, waitedSeconds: 5 } };
  expect(sharesAbove([times, null, times], threshold)).toEqual(repeated(2, near(above / 8)));
});

it('a fault is rare if fewer than half of the runs that were made had it', () => {
  const survey = () => ({
    outageStates: [{ expected: 0.1, visited: [1, 1, 0, 0] }, { expected: 0.2 }],
    degradedStates: [{ expected: 0.3, visited: [0, 0.5, 0, 0] }],
  });
  expect(rareFaultsOf({ survey } as never, [1, undefined, 2, 3, 4])).toEqual([
    { expected: 0.3, visited: [0, 0, 0.5, 0, 0] },
  ]);
});

it.each([
  [3, 0.07, true],
  [3, 0.06, false],
  [2, 0.07, false],
  [2, 0.125, true],
])('a fault in %d runs, expected for %d of the time, may fill the slowest quarter: %s', (hits, expected, fills) => {
  // In a quarter of a run it slows half of the requests more than usual. Half of the tail is 0.125.
  const times = [timesOf([1, 1, 1, 1]), ...repeated(hits, timesOf([1, 9, 9, 9]))];
  expect(mayFillTail([{ expected, visited: [0, ...repeated(hits, 0.25)] }], times, 0.75)).toBe(fills);
});

it('names the histograms and the weights of a run', () => {
  const run = {
    latency: { 'eu.web.read': timesOf([1]), 'eu.web.write': timesOf([2]), 'idle.read': timesOf([]) },
    timeouts: { 'app.call:pay': { count: 3, waitedSeconds: 1 }, 'eu.web.read': { count: 2, waitedSeconds: 4 } },
    latencyTotals: ['eu.web'],
    failovers: [
      { service: 'db/1', seconds: 4 },
      { service: 'keeper', seconds: 5 },
    ],
    alerts: {
      pages: { firings: 2 },
      byName: { fast: { firings: 3, judged: { incidents: 5, timeToDetect: timesOf([6]), timeToReset: timesOf([7]) } } },
    },
    repair: { timeToRepair: timesOf([8]) },
    stores: { db: { reads: 40, commit: timesOf([10]) } },
    objective: { requests: 70 },
  } as never;
  const times = timesOfRun(run);
  expect(Object.fromEntries([...times].map(([name, { sum }]) => [name, sum]))).toEqual({
    'latency.eu.web.read': 1,
    'latency.eu.web.write': 2,
    'latency.eu.web.call': 3,
    'latency.app.pay': 0,
    failover: 9,
    'failover.db': 4,
    'failover.keeper': 5,
    'alerts.fast.timeToDetect': 6,
    'alerts.fast.timeToReset': 7,
    'repair.timeToRepair': 8,
    'stores.db.commit': 10,
  });
  expect(times.get('latency.eu.web.call')?.timeouts?.count).toBe(2);
  expect(weightsOfRun(run, { causes: { lostRequests: { total: 11 } } } as never)).toMatchObject({
    lostRequests: 11,
    objective: 70,
    'alerts.precision': 2,
    'alerts.recall': 0,
    'alerts.fast.precision': 3,
    'alerts.fast.recall': 5,
    'stores.db.staleReads': 40,
  });
});

it('a rare fault opens the tail of a latency, but not that of a failover', () => {
  const runs = [1, 2, 3].map(
    (seed) =>
      ({
        seed,
        virtualSeconds: 100,
        skippedSeconds: 0,
        availability: { counts: {}, timeByZone: {}, windowedUserUptime: [] },
        incidents: [],
        violations: [],
        errors: {},
        load: {},
        latency: { 'web.read': timesOf(repeated(9, 2)) },
        failovers: seed === 3 ? [] : repeated(9, { service: 'db', seconds: 5 }),
      }) as never,
  );
  const context = {
    survey: () => ({ outageStates: [{ expected: 0.4, visited: [0, 0, 0] }], degradedStates: [] }),
  } as never;
  const summary = summarize(runs);
  const { percentiles } = summarizePercentiles(runs, summary, context);
  expect(percentiles).toMatchObject({
    'latency.web.read.p50': { mean: 2, runs: 3, openTail: { reason: 'rare-fault' } },
    'failover.p50': { mean: 5, runs: 2, ci95: [5, 5] },
  });
  expect(percentiles?.['failover.max']).toBeUndefined();
  expect([1, 2].map((count) => 'percentiles' in summarizePercentiles(runs.slice(0, count), summary, context))).toEqual([
    false,
    true,
  ]);
});
