/** The distribution of a time in each run, and in all runs together. */

import { createHistogram, type Histogram, type HistogramData } from '../../../core/statistics/histogram.ts';
import { pseudoValues } from '../../../core/statistics/weighted-mean.ts';
import { quantilesOf } from '../aggregate-runs.ts';
import { mayRise } from '../censoring.ts';
import { type Percentile, rankOf } from '../percentiles.ts';
import type { JudgedTime, Quantiles, Timeouts, TimeStatistic } from '../statistics-result.ts';
import { addTimeouts, latencyWithTimeouts, quantileWithTimeouts, waitedBy } from '../timed-out-latency.ts';

export interface RunTimes extends HistogramData {
  /** They are not in the histogram, and count as slower than all of its values. */
  readonly timeouts?: Timeouts;
}

/** By run. Null: the run observed none. */
export type TimesByRun = readonly (RunTimes | null)[];

export interface MergedTimes {
  readonly histogram: Histogram;
  readonly timeouts?: Timeouts;
}

export interface PooledTimes extends MergedTimes {
  readonly statistics: Pick<Quantiles, TimeStatistic | 'censored'>;
}

export const observationsIn = ({ count, timeouts }: RunTimes): number => count + (timeouts?.count ?? 0);

/** The statistics of one time share their list, so it is merged once. */
const pooledLists = new WeakMap<TimesByRun, PooledTimes>();

export function poolTimes(times: TimesByRun): PooledTimes {
  const known = pooledLists.get(times);
  if (known) return known;
  const histogram = createHistogram();
  for (const run of times) if (run) histogram.merge(run);
  const timedOut = times.flatMap((run) => run?.timeouts ?? []);
  const timeouts = timedOut.length > 0 ? timedOut.reduce(addTimeouts) : undefined;
  const statistics = timeouts ? latencyWithTimeouts(histogram, timeouts) : quantilesOf(histogram);
  const pooled = { histogram, timeouts, statistics };
  pooledLists.set(times, pooled);
  return pooled;
}

/** Timeouts count. Without observations it is 0, like the values of `quantilesOf`. */
export function percentileOf({ histogram, timeouts }: MergedTimes, percentile: Percentile): JudgedTime {
  const rank = rankOf(percentile);
  if (timeouts === undefined)
    return { value: histogram.count === 0 ? 0 : histogram.quantile(rank), isCensored: mayRise(histogram, rank) };
  const value = quantileWithTimeouts(histogram, timeouts.count, rank);
  return { value: value ?? waitedBy(timeouts, histogram), isCensored: value === undefined };
}

/** The values of a bucket count as evenly spaced, as they do for a quantile. */
function countAbove({ buckets, timeouts }: RunTimes, threshold: number): number {
  let above = timeouts?.count ?? 0;
  for (let i = buckets.length - 1; i >= 0 && buckets[i][2] > threshold; i--) {
    const [count, least, greatest] = buckets[i];
    above += least > threshold ? count : Math.ceil(((count - 1) * (greatest - threshold)) / (greatest - least));
  }
  return above;
}

/** One pseudo-value for each run with observations. Their mean is the share of all observations above the threshold. */
export function sharesAbove(times: TimesByRun, threshold: number): readonly number[] {
  const runs = times.filter((run) => run !== null);
  const shares = runs.map((run) => countAbove(run, threshold) / observationsIn(run));
  return pseudoValues(shares, runs.map(observationsIn));
}
