/**
 * The 95 % interval of a percentile of all runs together. Requests within a run are correlated, so the runs are the independent units.
 * The share of the requests above the percentile gets Student's interval, and its ends are read back through the merged histogram
 * (R. S. Woodruff, "Confidence intervals for medians and other position measures", JASA 47, 1952).
 */

import { normalQuantile } from '../../../core/maths/normal-quantile.ts';
import { confidenceInterval } from '../../../core/statistics/confidence-interval.ts';
import { type Percentile, rankOf } from '../percentiles.ts';
import type { CombinedValue } from '../statistics-result.ts';
import { quantileWithTimeouts } from '../timed-out-latency.ts';
import { mayFillTail, type RareFault } from './rare-faults.ts';
import { percentileOf, poolTimes, sharesAbove, type TimesByRun } from './run-times.ts';

const Z = normalQuantile(0.975);
/** A threshold of this factor also counts the values that equal the percentile. */
const JUST_BELOW = 1 - 1e-9;

/** It needs two runs with observations. */
export function percentileInterval(
  times: TimesByRun,
  percentile: Percentile,
  rareFaults: readonly RareFault[],
): Pick<CombinedValue, 'ci95' | 'openTail'> {
  const { histogram, timeouts } = poolTimes(times);
  const rank = rankOf(percentile);
  const { value } = percentileOf({ histogram, timeouts }, percentile);
  const timedOut = timeouts?.count ?? 0;
  // Runs with a handful of requests in the tail can agree by chance, but independent requests would vary this much.
  const binomialError = Z * Math.sqrt((rank * (1 - rank)) / (histogram.count + timedOut));
  const errorAt = (threshold: number): number => {
    const { mean, ci95 } = confidenceInterval(sharesAbove(times, threshold));
    return Math.max(ci95[1] - mean, binomialError);
  };
  const lowRank = rank - errorAt(JUST_BELOW * value);
  const highRank = rank + errorAt(value);
  const low = lowRank > 0 ? (quantileWithTimeouts(histogram, timedOut, lowRank) ?? value) : 0;
  const high = highRank < 1 ? quantileWithTimeouts(histogram, timedOut, highRank) : undefined;
  if (mayFillTail(rareFaults, times, rank)) return { ci95: null, openTail: { low, reason: 'rare-fault' } };
  return high === undefined ? { ci95: null, openTail: { low, reason: 'few-runs' } } : { ci95: [low, high] };
}
