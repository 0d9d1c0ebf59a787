import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { createHistogram, type HistogramData } from '../../../src/core/statistics/histogram.ts';

const inRange = fc.double({ min: 1e-7, max: 1e13, noNaN: true });

function filled(values: readonly number[]) {
  const histogram = createHistogram();
  for (const value of values) histogram.record(value);
  return histogram;
}

/** The value of rank ⌈p n⌉. */
const exactQuantile = (values: readonly number[], p: number) =>
  values.toSorted((a, b) => a - b)[Math.max(1, Math.ceil(p * values.length)) - 1];

describe('histogram', () => {
  it('has quantiles within a bucket of the exact ones, and exact count, sum, mean and max', () => {
    fc.assert(
      fc.property(
        fc.array(fc.oneof(inRange, fc.double({ min: 1, max: 1.1, noNaN: true })), { minLength: 1, maxLength: 200 }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (values, p) => {
          const histogram = filled(values);
          const exact = exactQuantile(values, p);
          expect(Math.abs(histogram.quantile(p) - exact) / exact).toBeLessThanOrEqual(1 / 64);
          expect(histogram.count).toBe(values.length);
          expect(histogram.sum).toBe(values.reduce((sum, x) => sum + x, 0));
          expect(histogram.mean).toBe(histogram.sum / values.length);
          expect(histogram.max).toBe(Math.max(...values));
          expect(histogram.quantile(1)).toBe(histogram.max);
        },
      ),
      { seed: 2, numRuns: 1000 },
    );
  });

  it('is exact where the values of a bucket are equal: constant latencies do not differ by how often they occur', () => {
    const [few, many] = [600, 900].map((count) =>
      filled([...new Array<number>(count).fill(0.0101), ...new Array<number>(1000 - count).fill(0.0257)]),
    );
    for (const p of [0.01, 0.5, 0.6]) expect([few.quantile(p), many.quantile(p)]).toEqual([0.0101, 0.0101]);
    expect([few.quantile(0.601), many.quantile(0.901)]).toEqual([0.0257, 0.0257]);
  });

  it.each([
    { law: 'exponential', inverse: (u: number) => -0.01 * Math.log(1 - u) },
    { law: 'uniform', inverse: (u: number) => 0.001 + 0.01 * u },
    { law: 'heavy-tailed', inverse: (u: number) => 0.001 / (1 - u) ** 0.5 },
  ])('has quantiles of latencies within 0.05 % of the exact ones: $law', ({ inverse }) => {
    const random = randomStream(1, 'latencies');
    const values = Float64Array.from({ length: 1e6 }, () => inverse(random()));
    const histogram = createHistogram();
    for (const value of values) histogram.record(value);
    values.sort();
    for (const p of [0.1, 0.5, 0.9, 0.99, 0.999]) {
      const exact = values[Math.ceil(p * values.length) - 1];
      expect(Math.abs(histogram.quantile(p) / exact - 1), `p${100 * p}`).toBeLessThan(0.0005);
    }
  });

  it('merging is recording together, whichever way round', () => {
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 1e9 })), fc.array(fc.integer({ min: 0, max: 1e9 })), (a, b) => {
        const together = filled([...a, ...b]).toData();
        const ab = filled(a);
        ab.merge(filled(b).toData());
        const ba = filled(b);
        ba.merge(filled(a).toData());
        expect(ab.toData()).toEqual(together);
        expect(ba.toData()).toEqual(together);
      }),
      { seed: 3, numRuns: 300 },
    );
  });

  it('survives the way through JSON', () => {
    const histogram = filled([0, 1e-9, 0.001, 0.25, 3, 3, 1e9, 1e20]);
    const data: HistogramData = histogram.toData();
    const back = createHistogram(JSON.parse(JSON.stringify(data)) as HistogramData);
    expect(back.toData()).toEqual(data);
    for (const p of [0, 0.2, 0.5, 0.9, 1]) expect(back.quantile(p)).toBe(histogram.quantile(p));
  });

  it('counts zero and what is near it as zero, and what is beyond the range at its end', () => {
    const histogram = filled([0, 1e-300, 1e-9, 5]);
    expect(histogram.toData().buckets[0]).toEqual([3, 0, 0]);
    expect(histogram.quantile(0.75)).toBe(0);
    expect(histogram.quantile(0.76)).toBe(5);
    const far = filled([1e300, 1e301]);
    expect(far.max).toBe(1e301);
    expect(far.quantile(0.5)).toBeGreaterThan(1e13);
  });

  it('is empty at first', () => {
    const histogram = createHistogram();
    expect(histogram.toData()).toEqual({ count: 0, sum: 0, max: 0, buckets: [] });
    expect([histogram.quantile(0.5), histogram.mean]).toEqual([Number.NaN, Number.NaN]);
  });

  it('refuses what is not a non-negative finite number', () => {
    for (const value of [-1, Number.NaN, Infinity]) expect(() => createHistogram().record(value)).toThrow(RangeError);
  });

  it('holds the same data in whichever order values came', () => {
    const random = randomStream(1, 'histogram');
    const values = Array.from({ length: 10_000 }, () => Math.floor(1e6 * random() ** 8));
    expect(filled(values.toReversed()).toData()).toEqual(filled(values).toData());
  });
});
