/** A thread of `simulate-all.ts`: one run a task. It also makes the samples of `estimate-all.ts` and the experiments of `run-experiments.ts`. */

import { performance } from 'node:perf_hooks';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { FinishedRun } from '../../../simulation/assemble-result.ts';
import { needsLossTimes } from '../../../simulation/causes/cause-search.ts';
import {
  type ExperimentOutcome,
  type ExperimentTask,
  runExperiment,
} from '../../../simulation/causes/run-experiment.ts';
import { runScenario } from '../../../simulation/run-scenario.ts';
import { type SampleTask, trySample } from '../../../simulation/shortcuts/incidents/sample/run-sample.ts';
import {
  type PictureTask,
  simulatePicture,
} from '../../../simulation/shortcuts/incidents/summarize/picture-estimate.ts';
import { openTraceFile, type TraceFile, type TraceOutcome, type TraceRequest } from '../../files/trace-file.ts';
import { withPluginWarnings } from '../../plugins/watch-wall-clock.ts';
import { ensureRoomOffHeap } from '../../process/memory.ts';
import { hashContents } from '../determinism/hash-contents.ts';
import { type RecordsTask, RecordWriter, type TableSizes, type WriteFailure } from '../records/record-writer.ts';
import { serveTasks, type TaskWatch } from '../threads/serve-tasks.ts';
import type { TimedSample } from './estimate-all.ts';
import { sendSlowRunNotices } from './slow-run-notices.ts';

export interface SimulateTask {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly timeline: boolean;
  /** Whether to skip idle time. */
  readonly skip: boolean;
  /** Whether to hash the contents of messages. */
  readonly contents?: boolean;
  readonly trace: TraceRequest | undefined;
  /**
   * Shared with the main thread: the simulated time, in microseconds, at which the trace will be full, if that is too
   * early.
   */
  readonly traceFullAt: Float64Array;
  /** The name of the channel for `sendSlowRunNotices`, if there is a listener. */
  readonly slowRuns: string | undefined;
  readonly records?: RecordsTask | undefined;
}

/** undefined when the run was stopped before its end. */
export type SimulateAnswer = TracedRun | WriteFailure | undefined;

export interface TracedRun extends FinishedRun {
  readonly trace: TraceOutcome | undefined;
  readonly records?: TableSizes;
}

export interface ExperimentOrder {
  readonly experiment: ExperimentTask;
  readonly skip: boolean;
}

export interface TimedExperiment extends ExperimentOutcome {
  readonly wallSeconds: number;
}

serveTasks(
  (
    task: SimulateTask | ExperimentOrder | { readonly sample: SampleTask } | { readonly picture: PictureTask },
    watch: TaskWatch,
  ) => {
    if ('experiment' in task) return simulateExperiment(task, watch);
    if ('picture' in task) return simulatePicture(task.picture);
    return 'sample' in task ? simulateSample(task.sample) : simulateRun(task, watch);
  },
);

/** A sample is short, so it is never stopped: its thread is ended. */
function simulateSample(task: SampleTask): TimedSample {
  const begin = performance.now();
  const outcome = trySample(task);
  return { outcome, wallSeconds: (performance.now() - begin) / 1000 };
}

function simulateExperiment({ experiment, skip }: ExperimentOrder, watch: TaskWatch): TimedExperiment {
  const begin = performance.now();
  const outcome = runExperiment(experiment, {
    skip,
    onProgress(_, work) {
      ensureRoomOffHeap();
      watch.report(work);
      return true;
    },
  });
  return { ...outcome, wallSeconds: (performance.now() - begin) / 1000 };
}

function simulateRun(task: SimulateTask, watch: TaskWatch): SimulateAnswer {
  if (watch.stopped()) return undefined;
  let trace: TraceFile | undefined;
  const records = task.records && new RecordWriter(task.records);
  const begin = performance.now();
  try {
    if (task.trace !== undefined) {
      trace = openTraceFile(task.trace, task.scenario, (fullAt) => {
        task.traceFullAt[0] = fullAt;
      });
    }
    const contents = task.contents ? hashContents() : undefined;
    const result = runScenario(task.scenario, task.seed, {
      timeline: task.timeline,
      overview: task.timeline,
      lossTimes: needsLossTimes(task.scenario, task.seed),
      skip: task.skip,
      records: records?.takers,
      watch(observations) {
        trace?.watch(observations);
        contents?.watch(observations);
      },
      onSlowRun: task.slowRuns === undefined ? undefined : sendSlowRunNotices(task.slowRuns, task.seed),
      onProgress(_, work) {
        ensureRoomOffHeap();
        watch.report(work);
        return !watch.stopped() && records?.failure === undefined;
      },
    });
    const written = records?.close();
    if (result === undefined || records?.failure !== undefined) {
      trace?.discard();
      return records?.failure;
    }
    const traced = trace?.close();
    const wallSeconds = (performance.now() - begin) / 1000;
    return {
      result: withPluginWarnings(result),
      wallSeconds,
      ...(contents && { contents: contents.digest() }),
      trace: traced,
      ...(written && { records: written }),
    };
  } catch (error) {
    trace?.discard();
    records?.close();
    const { code, syscall, message } = error as NodeJS.ErrnoException;
    if (task.trace === undefined || code === undefined || syscall === undefined) throw error;
    return { unwritable: { code, message, path: task.trace.file } };
  }
}
