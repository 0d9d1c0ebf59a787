/**
 * Latencies cover successful requests, so timeouts make them look better. Verdicts (`expect` and `compare`) therefore count a request
 * that timed out as a censored observation: it is slower than every answered one, and took at least as long as its caller waited.
 * An error reply is a response, and does not count.
 */
import type { Histogram } from '../../core/statistics/histogram.ts';
import { byUsualPercentile, rankOf, USUAL_PERCENTILES } from './percentiles.ts';
import type { Summary } from './result.ts';
import type { JudgedTime, LatencyWithTimeouts, Timeouts, TimeStatistic } from './statistics-result.ts';

export const addTimeouts = (a: Timeouts, b: Timeouts): Timeouts => ({
  count: a.count + b.count,
  waitedSeconds: Math.min(a.waitedSeconds, b.waitedSeconds),
});

/** Undefined if the quantile falls among the timeouts. */
export function quantileWithTimeouts(answered: Histogram, timeouts: number, p: number): number | undefined {
  const amongAnswered = timeouts === 0 ? p : (p * (answered.count + timeouts)) / answered.count;
  return amongAnswered > 1 ? undefined : answered.quantile(amongAnswered);
}

/** The least time that a request which timed out would have taken. */
export const waitedBy = (timeouts: Timeouts, answered: Histogram): number =>
  Math.max(timeouts.waitedSeconds, answered.max);

export function latencyWithTimeouts(answered: Histogram, timeouts: Timeouts): LatencyWithTimeouts {
  const count = answered.count + timeouts.count;
  const waited = waitedBy(timeouts, answered);
  const values = { mean: (answered.sum + timeouts.count * waited) / count, ...byUsualPercentile(() => waited) };
  const censored: TimeStatistic[] = [];
  for (const name of USUAL_PERCENTILES) {
    const value = quantileWithTimeouts(answered, timeouts.count, rankOf(name));
    if (value === undefined) censored.push(name);
    else values[name] = value;
  }
  // Any timeout leaves the mean unbounded in theory. The mean wait of callers stands for it while timeouts lie beyond the p99.
  if (censored.includes('p99')) censored.unshift('mean');
  return { ...values, max: waited, censored: [...censored, 'max'] };
}

/** By metric name, for the operations that had timeouts. */
export function judgedLatencies({
  latency,
  otherPercentiles = {},
}: Pick<Summary, 'latency' | 'otherPercentiles'>): Map<string, JudgedTime> {
  const judged = new Map<string, JudgedTime>();
  for (const [client, operations] of Object.entries(latency)) {
    for (const [operation, { withTimeouts }] of Object.entries(operations)) {
      if (withTimeouts === undefined) continue;
      const { censored, ...values } = withTimeouts;
      for (const [name, value] of Object.entries(values)) {
        const isCensored = censored.includes(name as TimeStatistic);
        judged.set(`latency.${client}.${operation}.${name}`, { value, isCensored });
      }
    }
  }
  for (const [name, { withTimeouts }] of Object.entries(otherPercentiles))
    if (withTimeouts) judged.set(name, withTimeouts);
  return judged;
}

/** Whether a censored value of this metric comes from timeouts, and not from the end of a run. */
export const isCensoredByTimeouts = (metric: string): boolean => metric.startsWith('latency.');
