/**
 * The figures of one run that can be set against those of another, by the names of `measure/metrics.ts`. Left out is what
 * says nothing about a single run (its confidence intervals), what is there by another name (`availability.time.mean`),
 * and what is infinite when all is well (`nines`): its mean over seeds would be infinite, or a mean of the bad ones.
 */
import { metricsOf } from '../measure/metrics.ts';
import type { RunResult } from '../measure/result.ts';
import { summarize } from '../measure/summarize.ts';

const LEFT_OUT = /\.(ci95\.lo|ci95\.hi|nines|relativeError)$/;
const LEFT_OUT_MEAN = /^availability\.\w+\.mean$/;

/** Finite. What the run has no figure for is absent: quantiles of failovers that never were, say. */
export function runMetrics(run: RunResult): Record<string, number> {
  const all = metricsOf(summarize([run]));
  const metrics: Record<string, number> = {};
  for (const [name, value] of all) {
    if (!Number.isFinite(value) || isLeftOut(name)) continue;
    if (name.startsWith('failover.') && !name.endsWith('.count') && all.get(name.replace(/[^.]+$/, 'count')) === 0)
      continue;
    metrics[name] = value;
  }
  return metrics;
}

/** By its name, whatever the run: there is no comparing by it. */
export const isLeftOut = (name: string): boolean => LEFT_OUT.test(name) || LEFT_OUT_MEAN.test(name);

const USUAL: readonly RegExp[] = [
  /^availability\.time$/,
  /^availability\.requests$/,
  /^latency\..+\.p99$/,
  /^pools\..+\.goodput$/,
  /^batches\..+\.response\..+\.p50$/,
  /^elections\..+\.(leaderless|staleWrites)$/,
  /^detection\..+\.(timeToFullDetection\.mean|falsePositives)$/,
];
/** More would bury the question. */
const MOST = 4;

/**
 * What variants are ranked by where nobody says: availability, and the slowest hundredth of answers. Some of `names`; the
 * first of them where nothing usual is there.
 */
export function usualMetrics(names: readonly string[]): string[] {
  const usual = USUAL.flatMap((pattern) => names.filter((name) => pattern.test(name)));
  return (usual.length === 0 ? names.slice(0, 1) : usual).slice(0, MOST);
}
