/** The one value that a metric has over several runs: that of all their requests together. `combining-rules.ts` has the rule of each metric. */

import { confidenceInterval } from '../../../core/statistics/confidence-interval.ts';
import { pseudoValues } from '../../../core/statistics/weighted-mean.ts';
import { isPercentile, type Percentile } from '../percentiles.ts';
import type { CombinedValue } from '../statistics-result.ts';
import { percentileInterval } from './percentile-interval.ts';
import type { RareFault } from './rare-faults.ts';
import { percentileOf, poolTimes, type TimesByRun } from './run-times.ts';

/** One metric in several runs. The lists are by run. */
export interface RunValues {
  /** Default: `mean`. A percentile needs `times`. */
  readonly over?: 'mean' | 'sum' | 'max' | Percentile;
  /** Null: the run lacks the metric. */
  readonly values: readonly (number | null)[];
  /** For a share or a mean: the number of cases that it is of. Absent: the runs count alike. */
  readonly weights?: readonly number[];
  /** For a statistic of a time. */
  readonly times?: TimesByRun;
}

/** Values for Student's intervals and tests, whose mean is the weighted mean. A run without cases has none, unless all lack them. */
export function evenlyWeighted({ values, weights }: RunValues): readonly (number | null)[] {
  if (weights === undefined) return values;
  const counted = values.flatMap((value, run) => (value !== null && weights[run] > 0 ? { value, run } : []));
  if (counted.length === 0) return values;
  const pseudo = pseudoValues(
    counted.map(({ value }) => value),
    counted.map(({ run }) => weights[run]),
  );
  const byRun = values.map((): number | null => null);
  for (const [i, { run }] of counted.entries()) byRun[run] = pseudo[i];
  return byRun;
}

/**
 * Null if no run has the metric. A sum is given per run, and a maximum has no interval. Intervals are not clipped to the range of the
 * metric.
 */
export function combineRuns(own: RunValues, rareFaults: readonly RareFault[] = []): CombinedValue | null {
  const { over = 'mean', times } = own;
  const known = own.values.filter((value) => value !== null);
  const runs = known.length;
  if (runs === 0) return null;
  if (times && isPercentile(over)) return combinePercentile(times, over, runs, rareFaults);
  const statistics = times && poolTimes(times).statistics;
  // A running mean of whole numbers can miss a limit that they meet exactly.
  const pooled = over === 'sum' ? known.reduce((a, b) => a + b) / runs : statistics?.[over as 'mean' | 'max'];
  const mark = statistics?.censored?.some((each) => each === over) && { censored: true as const };
  if (over === 'max') return { mean: pooled ?? known.reduce((a, b) => Math.max(a, b)), ci95: null, runs, ...mark };
  const { mean, ci95 } = confidenceInterval(evenlyWeighted(own).filter((value) => value !== null));
  // A timeout counts as at least the slowest answer of all runs, and so for more than in its own run.
  const shift = (pooled ?? mean) - mean;
  return { mean: pooled ?? mean, ci95: ci95[1] < Infinity ? [ci95[0] + shift, ci95[1] + shift] : null, runs, ...mark };
}

function combinePercentile(
  times: TimesByRun,
  percentile: Percentile,
  runs: number,
  rareFaults: readonly RareFault[],
): CombinedValue {
  const { value: mean, isCensored } = percentileOf(poolTimes(times), percentile);
  if (isCensored) return { mean, ci95: null, runs, censored: true };
  return { mean, ...(runs < 2 ? { ci95: null } : percentileInterval(times, percentile, rareFaults)), runs };
}

/** What a summary has: the combined value, but the total of a sum. */
export const overAllRuns = ({ over, values }: RunValues, { mean }: CombinedValue): number =>
  over === 'sum' ? values.reduce<number>((total, value) => total + (value ?? 0), 0) : mean;
