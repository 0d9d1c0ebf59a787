/** The metrics of a membership service, named `detection.<service>.<name>`. */

import { createHistogram } from '../../core/statistics/histogram.ts';
import { meanOverRuns, quantilesOf } from '../aggregate-runs.ts';
import type { MetricFamily } from '../metric-family.ts';
import { quantileMeaning } from '../metric-family.ts';
import { type MetricMeaning, means } from '../metric-meaning.ts';
import type { MeanOverRuns } from '../result.ts';
import type { DetectionSummary, RunDetection } from './detection-result.ts';

/** The scalar metrics. Each of `DETECTION_TIMES` has quantiles in addition. */
export const DETECTION_METRICS = {
  undetected: means('count', 'lower'),
  falsePositives: means('count', 'lower'),
  falsePositivesByHealthy: means('count', 'lower'),
  flaps: means('count', 'lower'),
  falsePositiveSeconds: means('seconds', 'lower'),
  wrongedSeconds: means('seconds', 'lower'),
  messages: means('per second', 'lower'),
  bytes: means('per second', 'lower'),
} as const satisfies Readonly<Record<string, MetricMeaning>>;

export const DETECTION_TIMES = ['firstSuspicion', 'timeToFullDetection', 'everybodyKnows'] as const;

/** The released names of two metrics. Stored results use them, and they remain valid as aliases. */
export const DETECTION_ALIASES = {
  falsePositiveSeconds: 'wrongedSeconds',
  timeToFullDetection: 'everybodyKnows',
} as const;

/** The times have no quantiles if no member crashed. */
export function detectionMetrics(summary: DetectionSummary): Map<string, number> {
  const detection = {
    ...summary,
    falsePositiveSeconds: summary.wrongedSeconds,
    timeToFullDetection: summary.everybodyKnows,
  };
  const metrics = new Map<string, number>();
  for (const name of Object.keys(DETECTION_METRICS) as (keyof typeof DETECTION_METRICS)[]) {
    metrics.set(name, detection[name].mean);
  }
  for (const name of DETECTION_TIMES) {
    const times = detection[name];
    if (times.count === 0) metrics.set(`${name}.count`, 0);
    else for (const [quantile, value] of Object.entries(times)) metrics.set(`${name}.${quantile}`, value);
  }
  return metrics;
}

/** Means over independent runs with their 95 % intervals, times of all runs together. */
export function summarizeDetection(runs: readonly RunDetection[]): DetectionSummary {
  const over = (name: keyof typeof DETECTION_METRICS & keyof RunDetection): MeanOverRuns =>
    meanOverRuns(runs.map((run) => run[name]));
  const [firstSuspicion, everybodyKnows] = (['firstSuspicion', 'everybodyKnows'] as const).map((name) => {
    const times = createHistogram();
    for (const run of runs) times.merge(run[name]);
    return quantilesOf(times);
  });
  return {
    firstSuspicion,
    everybodyKnows,
    undetected: over('undetected'),
    falsePositives: over('falsePositives'),
    falsePositivesByHealthy: over('falsePositivesByHealthy'),
    flaps: over('flaps'),
    wrongedSeconds: over('wrongedSeconds'),
    messages: over('messages'),
    bytes: over('bytes'),
  };
}

export const detectionFamily: MetricFamily<RunDetection, DetectionSummary> = {
  section: 'detection',
  metrics: DETECTION_METRICS,
  summarize: summarizeDetection,
  values: detectionMetrics,
  meaning: (name) => quantileMeaning(/\.(?:firstSuspicion|timeToFullDetection|everybodyKnows)\.(\w+)$/, name),
};
