/** A worker thread of a comparison. Each task is one run, and returns only its metrics. */

import { performance } from 'node:perf_hooks';
import { runMetrics } from '../../compare/run-metrics.ts';
import type { RunSampling } from '../../measure/fast-forward/sampling-error.ts';
import { type IncidentSizes, runLosses } from '../../measure/intervals/run-losses.ts';
import { summarize } from '../../measure/summarize.ts';
import { ensureRoomOffHeap } from '../../node/memory.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { runScenario } from '../../simulation/run-scenario.ts';
import { serveTasks, type TaskWatch } from '../threads/serve-tasks.ts';

export interface CompareTask {
  readonly scenario: Scenario;
  readonly seed: number;
  /** Whether to skip idle time. */
  readonly skip: boolean;
}

export interface CompareAnswer {
  /** See `compare/run-metrics.ts`. */
  readonly metrics: Readonly<Record<string, number>>;
  readonly censored?: readonly string[];
  readonly incidents?: IncidentSizes;
  readonly sampling?: RunSampling;
  readonly wallSeconds: number;
}

/** undefined when the run was stopped before its end. */
serveTasks(({ scenario, seed, skip }: CompareTask, watch: TaskWatch): CompareAnswer | undefined => {
  if (watch.stopped()) return undefined;
  const begin = performance.now();
  const result = runScenario(scenario, seed, {
    skip,
    onProgress(_, work) {
      ensureRoomOffHeap();
      watch.report(work);
      return !watch.stopped();
    },
  });
  if (result === undefined) return undefined;
  const summary = summarize([result]);
  return {
    metrics: runMetrics(result, summary),
    ...(summary.censored && { censored: summary.censored }),
    incidents: runLosses(result).incidents,
    ...(result.fastForward && { sampling: result.fastForward.clients }),
    wallSeconds: (performance.now() - begin) / 1000,
  };
});
