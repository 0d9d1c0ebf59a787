/** Pure functions from the results of runs to metrics and rows. */

import { describe, expect, it } from 'vitest';
import { meanOverRuns, pooledQuantiles } from '../../../src/engine/measure/aggregate-runs.ts';
import { isCensored, withCensored } from '../../../src/engine/measure/censored-metrics.ts';
import { endpointFamily, measureEndpoints } from '../../../src/engine/measure/endpoint-metrics.ts';
import { failoverByStore, failoverRows } from '../../../src/engine/measure/failover.ts';
import { heatRows } from '../../../src/engine/measure/heat-rows.ts';
import { withoutTotal } from '../../../src/engine/measure/latency-totals.ts';
import { findMetric, storedFamilies } from '../../../src/engine/measure/metric-families.ts';
import { namesOf, valuesOf } from '../../../src/engine/measure/metric-family.ts';
import { means, TIMES } from '../../../src/engine/measure/metric-meaning.ts';
import { lookUpMetric, metricsOf } from '../../../src/engine/measure/metrics.ts';
import { regionFamily } from '../../../src/engine/measure/region-metrics.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { judgedLatencies } from '../../../src/engine/measure/timed-out-latency.ts';
import { histogramWith, near, stub } from './partial-inputs.ts';

const run = (more: object) =>
  stub<RunResult>({
    virtualSeconds: 100,
    skippedSeconds: 0,
    availability: { counts: { attempted: 0, ok: 0, failed: 0, unknown: 0 }, windowedUserUptime: [] },
    incidents: [],
    failovers: [],
    latency: {},
    load: {},
    violations: [],
    errors: {},
    ...more,
  });

it('a heat map has at most 100 rows', () => {
  const names = Array.from({ length: 203 }, (_, i) => `n${i}`);
  const rows = heatRows(names);
  expect([rows.names.length, rows.names[0], rows.names.at(-1)]).toEqual([68, 'n0 … n2', 'n201 … n202']);
  expect([2, 3, 202].map(rows.rowOf)).toEqual([0, 1, 67]);
  expect(heatRows(names.slice(0, 100)).names).toEqual(names.slice(0, 100));
});

it('an endpoint has its answered and unanswered requests', () => {
  expect(
    measureEndpoints(
      { 'app.v2.call:buy': { count: 3 }, 'app.read': { count: 9 } },
      { 'app.v2.call:buy': 1, 'app.call:pay': 2, 'app.call:idle': 0 },
    ),
  ).toEqual({
    endpoints: { 'app.v2.buy': { availability: 0.75, requests: 4 }, 'app.pay': { availability: 0, requests: 2 } },
  });
  expect(measureEndpoints({}, {})).toEqual({});
  expect(endpointFamily.metrics.availability.estimated?.of?.(1, { requests: 4 })).toBe(0.75);
});

it('the availability of a region is weighted by the requests of each run', () => {
  const runs = [
    [10, 5],
    [30, 27],
    [0, 0],
  ].map(([requests, answered]) => ({ requests, answered, latency: histogramWith(answered).toData() }));
  expect(regionFamily.summarize?.(runs, [1, 1, 1])).toMatchObject({ requests: 40, availability: near(0.8), max: 27 });
});

it('a mean over runs has a clipped interval from two runs on', () => {
  expect([meanOverRuns([3]), meanOverRuns([3, 5], [1, 9])]).toEqual([
    { mean: 3, ci95: null },
    { mean: 4, ci95: [1, 9] },
  ]);
});

it('pooled quantiles are of all values', () => {
  const parts = [600, 320, 75, 5].map((count, i) => histogramWith(...Array(count).fill(i + 1)).toData());
  const { p50, p90, p99, p999 } = pooledQuantiles(parts);
  expect([p50, p90, p99, p999].map(Math.round)).toEqual([1, 2, 3, 4]);
});

it('the total latency of a client adds up its reads and writes, with their timeouts', () => {
  const summary = summarize([
    run({
      latencyTotals: ['app'],
      latency: { 'app.read': histogramWith(1, 1, 1).toData(), 'app.write': histogramWith(2, 3).toData() },
      latencySimulated: { 'app.read': 1 },
      unanswered: { 'app.read': 1, 'app.write': 3 },
      timeouts: { 'app.read': { count: 1, waitedSeconds: 9 }, 'app.write': { count: 2, waitedSeconds: 4 } },
    }),
  ]);
  const { app } = summary.latency;
  expect(app.call).toMatchObject({ count: 5, simulated: 3, unanswered: 4 });
  expect(app.write).not.toHaveProperty('simulated');
  expect(lookUpMetric(summary, 'latency.app.call.unanswered')).toBe(4);
  expect(Object.fromEntries(judgedLatencies(summary))).toMatchObject({
    'latency.app.call.mean': { value: (8 + 3 * 4) / 8, isCensored: true },
    'latency.app.call.p50': { isCensored: false },
  });
  expect(
    withoutTotal(app)
      .map(([name]) => name)
      .sort(),
  ).toEqual(['read', 'write']);
  expect(withoutTotal({ call: app.call, read: app.read })).toHaveLength(2);
  expect(withoutTotal({ call: app.write, write: app.write })).toHaveLength(1);
});

it('a summary has the mean rate of cost, and counts repeated violations', () => {
  const summary = summarize([
    run({ cost: 100, violations: [{ count: 4 }, {}] }),
    run({ cost: 100, virtualSeconds: 20, skippedSeconds: 7 }),
  ]);
  expect(
    ['cost.perYear', 'violations', 'skippedSeconds', 'errors.timeout', 'repair.reboot.needed'].map((name) =>
      lookUpMetric(summary, name),
    ),
  ).toEqual([3 * 365 * 86_400, 5, 7, 0, undefined]);
});

it('the ends of intervals are metrics', () => {
  const rare = {
    unavailability: { mean: 0.2, ci95: [0.1, 0.4], relativeError: null },
    nines: 0.7,
    incidentsPerYear: { mean: 6 },
  };
  const summary = {
    ...summarize([run({})]),
    availability: { time: { ci95: [0.6, 0.9] } },
    rareEvents: { ...rare, causes: [{ ...rare, cause: 'loss of quorum' }] },
  };
  expect(Object.fromEntries(metricsOf(stub(summary)))).toMatchObject({
    'availability.time.ci95.lo': 0.6,
    'availability.time.ci95.hi': 0.9,
    'rareEvents.unavailability.ci95.lo': 0.1,
    'rareEvents.unavailability.ci95.hi': 0.4,
    'rareEvents.unavailability.relativeError': Infinity,
    'rareEvents.loss-of-quorum.incidentsPerYear': 6,
  });
});

it('failovers of shards count for their store, which is named if there are several', () => {
  const failovers = [
    { service: 'db/0', seconds: 2 },
    { service: 'db/1', seconds: 6, censored: true },
  ];
  const { db, idle } = failoverByStore([run({ stores: { db: {}, idle: {} }, failovers })]);
  expect(db).toMatchObject({ count: 2, mean: 4, censored: expect.arrayContaining(['max']) });
  expect(failoverRows(stub({ failover: db, failoverByStore: { db, idle } }))).toEqual([['db failover', db]]);
  expect(failoverRows(stub({ failover: db, failoverByStore: { db } }))).toEqual([['failover', db]]);
  expect(failoverRows(stub({ failover: idle }))).toEqual([]);
});

it('a summary names the metrics that are lower bounds', () => {
  const cut = { censored: ['max'] };
  const summary = withCensored(
    stub({
      failover: cut,
      failoverByStore: { db: cut, idle: {} },
      alerts: { pages: { timeToDetect: cut }, byName: { slow: { timeToReset: cut } } },
      repair: { timeToRepair: cut, phases: { doing: 1 } },
      changes: { a: { outcomes: { 'not over': 1 } }, b: { outcomes: { done: 1 } } },
    }),
    [],
  );
  expect(summary.censored).toEqual([
    'failover.max',
    'failover.db.max',
    'alerts.timeToDetect.max',
    'alerts.slow.timeToReset.max',
    'repair.timeToRepair.max',
    'repair.doing',
    'changes.a.time',
  ]);
  expect([
    isCensored(summary, 'failover.max'),
    isCensored(summary, 'failover.p50'),
    isCensored({}, 'failover.max'),
  ]).toEqual([true, false, false]);
  expect(withCensored(stub({ repair: { timeToRepair: {}, phases: { doing: 1 } } }), []).censored).toBeUndefined();
});

describe('a family with metrics by class and by user', () => {
  const metrics = {
    wait: { ...TIMES, by: 'class' },
    share: { ...means('share', 'neither'), by: 'user' },
    done: means('count', 'higher'),
  } as const;
  const family = { section: 'shifts', metrics };

  it.each([
    ['a.b.wait.big.p99', 'a.b'],
    ['a.wait.p99', undefined],
    ['a.wait.big.p42', 'a'],
    ['a.wait.big.p420', undefined],
    ['a.dominantShare.ann.lee', 'a'],
    ['a.dominantShare', undefined],
    ['submitted.submitted', 'submitted'],
    ['submitted', undefined],
    ['a.submitted.ann', undefined],
  ])('finds in %s the service %s', (name, service) => {
    expect(findMetric(`batches.${name}`)?.service).toBe(service);
  });

  it('has a name and a value for each', () => {
    expect(namesOf(family, 'a', [{ name: 'big', user: 'ann' }])).toEqual(
      expect.arrayContaining(['shifts.a.wait.big.p99', 'shifts.a.share.ann']),
    );
    expect(
      Object.fromEntries(valuesOf(family, { wait: { big: { count: 0, max: 0 } }, share: { ann: { mean: 0.3 } } })),
    ).toEqual({ 'wait.big.count': 0, 'share.ann': 0.3 });
  });

  it('is not stored with a result if it is built in', () => {
    expect(storedFamilies(stub({ batches: {} }))).toEqual([]);
  });
});
