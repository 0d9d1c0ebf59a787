/**
 * A duration that the end of a run cuts off is a *censored* observation. It counts with its length so far, so a statistic that depends
 * on it is only a lower bound. `censored-metrics.ts` names those of a summary.
 */
import type { Histogram } from '../../core/statistics/histogram.ts';
import { rankOf, USUAL_PERCENTILES } from './percentiles.ts';
import type { TimeStatistic } from './statistics-result.ts';

/** The relative width of a histogram's bucket. */
const RESOLUTION = 1 / 64;

/** False if the quantile at `p` would stay the same, however long the censored durations went on. */
export function mayRise(histogram: Histogram, p: number): boolean {
  const { censored, count } = histogram;
  if (censored === undefined) return false;
  const value = histogram.quantile(p);
  const shifted = p + censored.count / count;
  return value >= censored.least && (shifted > 1 || histogram.quantile(shifted) > (1 + RESOLUTION) * value);
}

export function censoredStatistics(histogram: Histogram): TimeStatistic[] {
  if (histogram.censored === undefined) return [];
  return ['mean', ...USUAL_PERCENTILES.filter((name) => mayRise(histogram, rankOf(name))), 'max'];
}

/** Relative to the completed items. */
const BACKLOG_SHARE = 0.05;

/**
 * Adds the ages of in-flight messages or jobs to the times of the completed ones. A healthy stream always has some in flight, and they
 * are like the others. The items that have outlasted the median are censored if they are a backlog: they are many, or one has outlasted
 * every completed item.
 */
export function recordInFlight(completed: Histogram, ages: readonly number[]): void {
  const { count, max } = completed;
  const median = count === 0 ? 0 : completed.quantile(0.5);
  const late = ages.filter((age) => age > median);
  const isBacklog = late.length > BACKLOG_SHARE * count || late.some((age) => age > max);
  if (isBacklog) for (const age of late) completed.recordCensored(age);
}
