/** The figures of a group of members by name (`detection.<service>.<name>`), over runs. */

import { createHistogram } from '../../core/statistics/histogram.ts';
import { meanOverRuns, quantilesOf } from '../aggregate-runs.ts';
import type { MetricFamily } from '../metric-family.ts';
import { quantileMeaning } from '../metric-family.ts';
import { type MetricMeaning, means } from '../metric-meaning.ts';
import type { MeanOverRuns } from '../result.ts';
import type { DetectionSummary, RunDetection } from './detection-result.ts';

/** Every name that a group has; further a quantile of each of `DETECTION_TIMES`. */
export const DETECTION_METRICS = {
  undetected: means('count', 'lower'),
  falsePositives: means('count', 'lower'),
  falsePositivesByHealthy: means('count', 'lower'),
  flaps: means('count', 'lower'),
  wrongedSeconds: means('seconds', 'lower'),
  messages: means('per second', 'lower'),
  bytes: means('per second', 'lower'),
} as const satisfies Readonly<Record<string, MetricMeaning>>;

export const DETECTION_TIMES = ['firstSuspicion', 'everybodyKnows'] as const;

/** Without quantiles where nobody crashed. */
export function detectionMetrics(detection: DetectionSummary): Map<string, number> {
  const metrics = new Map<string, number>();
  for (const name of Object.keys(DETECTION_METRICS) as (keyof typeof DETECTION_METRICS)[]) {
    metrics.set(name, detection[name].mean);
  }
  for (const name of DETECTION_TIMES) {
    const times = detection[name];
    if (times.count === 0) metrics.set(`${name}.count`, 0);
    else for (const [figure, value] of Object.entries(times)) metrics.set(`${name}.${figure}`, value);
  }
  return metrics;
}

/** Means over independent runs with their 95 % intervals, times of all runs together. */
export function summarizeDetection(runs: readonly RunDetection[]): DetectionSummary {
  const over = (name: keyof typeof DETECTION_METRICS): MeanOverRuns => meanOverRuns(runs.map((run) => run[name]));
  const [firstSuspicion, everybodyKnows] = DETECTION_TIMES.map((name) => {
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
  meaning: (name) => quantileMeaning(/\.(?:firstSuspicion|everybodyKnows)\.(\w+)$/, name),
};
