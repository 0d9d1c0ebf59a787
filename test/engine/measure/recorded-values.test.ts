import { describe, expect, it } from 'vitest';
import type { PolicyMetric } from '../../../src/algorithms/own-metrics.ts';
import { createHistogram, type HistogramData } from '../../../src/core/statistics/histogram.ts';
import { MetricMeter } from '../../../src/engine/measure/meter.ts';
import { means } from '../../../src/engine/measure/metric-meaning.ts';
import { policyMetersOf } from '../../../src/engine/measure/policy-metrics.ts';
import { watchRecordedValues } from '../../../src/engine/measure/recorded-values.ts';

const PERIOD = { start: 0, end: 200 };

function algorithmWith(metric: Omit<PolicyMetric, 'title'>, clock = { now: 0 }) {
  const meters = policyMetersOf(clock);
  meters.period = PERIOD;
  const record = meters.recordOf('web', { name: 'mine', metrics: { found: { title: 'found', ...metric } } });
  return { record: (value: number) => record('found', value), results: () => meters.results(false, true).web };
}

it('the subscriber gets the values of the measured period, from algorithms and from kinds of services', () => {
  const clock = { now: 0 };
  const seen: string[] = [];
  watchRecordedValues(clock, (owner, metric, value) => seen.push(`${owner} ${metric} ${value}`));
  const { record } = algorithmWith({ measures: 'mean', unit: 'number' }, clock);
  const metrics = { held: means('count', 'lower'), taken: means('count', 'lower') };
  const meter = new MetricMeter({ section: 'locks', metrics }, clock, PERIOD, 'lock');
  for (clock.now of [-1, 7, 200]) {
    record(clock.now);
    meter.set('held', 3);
    meter.add('taken');
  }
  expect(seen).toEqual(['web found 7', 'lock held 3', 'lock taken 1']);
});

it('the series of a mean has the intervals with values', () => {
  const clock = { now: 0 };
  const { record, results } = algorithmWith({ measures: 'mean', unit: 'number', series: true }, clock);
  record(1);
  record(3);
  clock.now = 100;
  record(8);
  expect(results().found).toBe(4);
  expect(results().series?.found.points.map(({ value }) => value)).toEqual([2, 8]);
});

describe('quantiles of an algorithm', () => {
  it.each([1e-7, 0.001, 1, 1e12])('of 0 to 9 times %d', (scale) => {
    const { record, results } = algorithmWith({ measures: 'quantiles', unit: 'number' });
    for (let i = 0; i < 10; i++) record(i * scale);
    const histogram = createHistogram(results().found as HistogramData);
    expect([0.1, 0.5, 0.9].map((p) => histogram.quantile(p))).toEqual([0, 4 * scale, 8 * scale]);
  });

  it.each([
    [-1, 'cannot record the negative value -1'],
    [1e-9, 'and not of 1e-9'],
    [2e13, 'and not of 20000000000000'],
  ])('refuse %d', (value, message) => {
    expect(() => algorithmWith({ measures: 'quantiles', unit: 'number' }).record(value)).toThrow(message);
  });

  it('count values near 0 as 0 beside larger ones, as those of an average that decays', () => {
    const { record, results } = algorithmWith({ measures: 'quantiles', unit: 'number' });
    for (const value of [1, 1e-9, 1e-18]) record(value);
    expect((results().found as HistogramData).buckets[0]).toEqual([2, 0, 0]);
  });
});
