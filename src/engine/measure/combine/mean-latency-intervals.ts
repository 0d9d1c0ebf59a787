/** The 95 % intervals of the mean latencies of a summary. Requests within a run are correlated, so the runs are the independent units. */

import { confidenceInterval } from '../../../core/statistics/confidence-interval.ts';
import { groupByName, mean } from '../aggregate-runs.ts';
import type { RunResult, Summary } from '../result.ts';

export function meanLatencyIntervals(runs: readonly RunResult[]): Pick<Summary, 'meanLatencyIntervals'> {
  const intervals = [...groupByName(runs.map(({ latency }) => latency))].flatMap(([operation, histograms]) => {
    const answered = histograms.filter(({ count }) => count > 0);
    if (answered.length < 2) return [];
    const count = mean(answered.map((each) => each.count));
    const pooled = mean(answered.map(({ sum }) => sum)) / count;
    // The mean of all requests is a ratio, so a run deviates from it in proportion to its requests.
    const { ci95 } = confidenceInterval(answered.map((each) => pooled + (each.sum - pooled * each.count) / count));
    return [[operation, [Math.max(0, ci95[0]), ci95[1]]] as const];
  });
  return intervals.length === 0 ? {} : { meanLatencyIntervals: Object.fromEntries(intervals) };
}
