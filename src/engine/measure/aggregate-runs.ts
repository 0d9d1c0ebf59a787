/** Aggregates the measurements of independent runs into the metrics of a summary. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { confidenceInterval } from '../../core/statistics/confidence-interval.ts';
import { createHistogram, type Histogram, type HistogramData } from '../../core/statistics/histogram.ts';
import { censoredStatistics } from './censoring.ts';
import { byUsualPercentile, rankOf } from './percentiles.ts';
import type { MeanOverRuns, Quantiles } from './result.ts';

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
export const mean = (values: readonly number[]): number => sum(values) / values.length;

/** Turns one record per run into one list per name, in order of first appearance. Runs without the name are omitted. */
export function groupByName<T>(records: readonly (Readonly<Record<string, T>> | undefined)[]): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const record of records) {
    for (const [name, value] of Object.entries(record ?? {})) getOrCreate(groups, name, (): T[] => []).push(value);
  }
  return groups;
}

/** Takes one value per run, and at least one. The interval is clipped to `bounds`, the range of the quantity. */
export function meanOverRuns(
  values: readonly number[],
  bounds: readonly [number, number] = [0, Infinity],
): MeanOverRuns {
  const { mean, ci95 } = confidenceInterval(values);
  if (values.length < 2) return { mean, ci95: null };
  return { mean, ci95: [Math.max(bounds[0], ci95[0]), Math.min(bounds[1], ci95[1])] };
}

/** All values are 0 if the histogram is empty. */
export const quantilesOf = (histogram: Histogram): Quantiles =>
  histogram.count === 0
    ? { count: 0, mean: 0, ...byUsualPercentile(() => 0), max: 0 }
    : {
        count: histogram.count,
        mean: histogram.mean,
        ...byUsualPercentile((name) => histogram.quantile(rankOf(name))),
        max: histogram.max,
        ...(histogram.censored && { censored: censoredStatistics(histogram) }),
      };

/** The fields that are metrics. */
export const numbersOf = ({ censored: _, withTimeouts: __, ...numbers }: Quantiles): Record<string, number> => numbers;

export function pooledQuantiles(histograms: readonly HistogramData[]): Quantiles {
  const pooled = createHistogram();
  for (const histogram of histograms) pooled.merge(histogram);
  return quantilesOf(pooled);
}
