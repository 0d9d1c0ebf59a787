/** From what independent runs measured to the figures of a summary. */
import { getOrCreate } from '../core/get-or-create.ts';
import { confidenceInterval } from '../core/statistics/confidence-interval.ts';
import type { Histogram } from '../core/statistics/histogram.ts';
import type { MeanOverRuns, Quantiles } from './result.ts';

/** From one record a run to one list a name, in the order of first appearance; runs without the name are left out. */
export function groupByName<T>(records: readonly (Readonly<Record<string, T>> | undefined)[]): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const record of records) {
    for (const [name, value] of Object.entries(record ?? {})) getOrCreate(groups, name, (): T[] => []).push(value);
  }
  return groups;
}

/** Of one value a run; `bounds` are those of the quantity, to which the interval is clipped. At least one value. */
export function meanOverRuns(
  values: readonly number[],
  bounds: readonly [number, number] = [0, Infinity],
): MeanOverRuns {
  const { mean, ci95 } = confidenceInterval(values);
  if (values.length < 2) return { mean, ci95: null };
  return { mean, ci95: [Math.max(bounds[0], ci95[0]), Math.min(bounds[1], ci95[1])] };
}

/** Without observations all figures are 0. */
export const quantilesOf = (histogram: Histogram): Quantiles =>
  histogram.count === 0
    ? { count: 0, mean: 0, p50: 0, p90: 0, p99: 0, p999: 0, max: 0 }
    : {
        count: histogram.count,
        mean: histogram.mean,
        p50: histogram.quantile(0.5),
        p90: histogram.quantile(0.9),
        p99: histogram.quantile(0.99),
        p999: histogram.quantile(0.999),
        max: histogram.max,
      };
