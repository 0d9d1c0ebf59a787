/** A worker thread of a comparison. Each task is one run, and returns only its metrics and its profile. It writes its records itself. */

import { performance } from 'node:perf_hooks';
import type { Scenario } from '../../../scenario/scenario.ts';
import { measureRun, type RunMeasurement } from '../../../simulation/compare/measure-run.ts';
import { withPluginWarnings } from '../../plugins/watch-wall-clock.ts';
import { ensureRoomOffHeap } from '../../process/memory.ts';
import { type RecordsTask, RecordWriter, type TableSizes, type WriteFailure } from '../records/record-writer.ts';
import { serveTasks, type TaskWatch } from '../threads/serve-tasks.ts';

export interface CompareTask {
  readonly scenario: Scenario;
  readonly seed: number;
  /** Whether to skip idle time. */
  readonly skip: boolean;
  /** See `measureRun`. */
  readonly diagnoses?: boolean;
  readonly isExamined?: boolean;
  readonly records?: RecordsTask | undefined;
}

export interface CompareAnswer extends RunMeasurement {
  readonly wallSeconds: number;
}

export type RecordedAnswer = CompareAnswer & { readonly records?: TableSizes };

/** Undefined when the run was stopped before its end. */
serveTasks((task: CompareTask, watch: TaskWatch): RecordedAnswer | WriteFailure | undefined => {
  if (watch.stopped()) return undefined;
  const { scenario, seed, skip, diagnoses, isExamined } = task;
  const begin = performance.now();
  const records = task.records && new RecordWriter(task.records);
  let measured: RunMeasurement | undefined;
  let written: TableSizes | undefined;
  try {
    measured = measureRun(scenario, seed, {
      skip,
      diagnoses,
      isExamined,
      records: records?.takers,
      onProgress(_, work) {
        ensureRoomOffHeap();
        watch.report(work);
        return !watch.stopped() && records?.failure === undefined;
      },
    });
  } finally {
    written = records?.close();
  }
  if (measured === undefined || records?.failure !== undefined) return records?.failure;
  const wallSeconds = (performance.now() - begin) / 1000;
  return { ...withPluginWarnings(measured), wallSeconds, ...(written && { records: written }) };
});
