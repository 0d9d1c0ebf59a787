/**
 * Makes the samples of an estimate by incidents on worker threads, which stay warm from round to round. A sample is known by a hash of
 * what it simulates, so the journal serves any later command that needs it, and variants share the samples in which they do not differ.
 */

import type { Scenario } from '../../../scenario/scenario.ts';
import {
  type EstimateGoal,
  type Estimations,
  isObstacle,
  planEstimates,
} from '../../../simulation/shortcuts/incidents/plan-estimates.ts';
import type { Sampling } from '../../../simulation/shortcuts/incidents/sample/incident-sampler.ts';
import type { SampleAnswer, SampleTask } from '../../../simulation/shortcuts/incidents/sample/run-sample.ts';
import type { Estimation } from '../../../simulation/shortcuts/incidents/summarize/estimation.ts';
import type {
  PictureOutcome,
  PictureTask,
} from '../../../simulation/shortcuts/incidents/summarize/picture-estimate.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { digestOf, openFinishedRuns, type Simulator, simulatorKey } from '../journal/finished-runs.ts';
import { openWorkerPool } from '../threads/worker-pool.ts';
import { simulateModule } from './simulate-all.ts';

type SimulatePicture = (task: PictureTask) => Promise<PictureOutcome>;

export interface EstimateOptions extends Simulator {
  readonly goal: EstimateGoal;
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** The folder of samples.jsonl, and whether to take up what it has. Absent: no journal. */
  readonly journal?: { readonly folder: OutputFolder; readonly resume: boolean };
  /** Called when a round begins and after each sample, with the samples of all rounds so far. */
  readonly onProgress?: (finished: number, planned: number) => void;
  /** Called once the estimates are complete, to simulate their pictures on the threads that are warm by then. */
  readonly draw?: (estimations: readonly Estimation[], simulate: SimulatePicture) => Promise<void>;
}

export interface EstimatedAll {
  /** Undefined if the signal interrupted it. */
  readonly estimations: Estimations | undefined;
  readonly finished: number;
  /** The samples that came from the journal. */
  readonly resumed: number;
}

export interface TimedSample {
  readonly outcome: SampleAnswer;
  readonly wallSeconds: number;
}

export async function estimateAll(scenarios: readonly Scenario[], options: EstimateOptions): Promise<EstimatedAll> {
  const { value, ...counts } = await followOnWorkers(
    planEstimates(scenarios, options.goal),
    options,
    async (estimations, simulate) => {
      if (!isObstacle(estimations)) await options.draw?.(estimations, simulate);
    },
  );
  return { estimations: value, ...counts };
}

/** Makes the samples of any plan. `value` is undefined if the signal interrupted it. */
export async function followOnWorkers<Value>(
  plan: Sampling<Value>,
  options: Omit<EstimateOptions, 'goal'>,
  finish?: (value: Value, simulate: SimulatePicture) => Promise<void>,
): Promise<Omit<EstimatedAll, 'estimations'> & { readonly value: Value | undefined }> {
  const { jobs, plugins, signal, version, engine, onProgress } = options;
  let step = plan.next([]);
  if (step.done && finish === undefined) return { value: step.value, finished: 0, resumed: 0 };
  const key = simulatorKey(options);
  const journal =
    options.journal &&
    openFinishedRuns<TimedSample & { readonly sample: string }>({
      folder: options.journal.folder,
      name: 'samples.jsonl',
      resume: options.journal.resume,
      keys: [key],
      about: { fivenines: 'samples', version, engine },
      nameOf: ({ sample }) => sample,
    });
  const pool = openWorkerPool<{ sample: SampleTask } | { picture: PictureTask }, TimedSample | PictureOutcome>(
    simulateModule,
    { threads: jobs, plugins, sharesThreads: true },
  );
  const outcomes = new Map<string, Promise<SampleAnswer>>();
  let finished = 0;
  let resumed = 0;
  const simulate = async (task: SampleTask, sample: string): Promise<SampleAnswer> => {
    const known = journal?.find(key, sample);
    if (known !== undefined) resumed++;
    // A known sample is awaited too, so that it counts as planned before it counts as finished.
    const done = (await (known ??
      pool.run({ sample: task }, `the sample with seed ${task.scenario.seed}`).answer)) as TimedSample;
    if (done.outcome !== undefined) journal?.append(key, { ...done, sample });
    onProgress?.(++finished, outcomes.size);
    return done.outcome;
  };
  const outcomeOf = (task: SampleTask): Promise<SampleAnswer> => {
    const sample = digestOf(task);
    const outcome = outcomes.get(sample) ?? simulate(task, sample);
    outcomes.set(sample, outcome);
    return outcome;
  };
  const aborted = new Promise<undefined>((resolve) => {
    if (signal.aborted) resolve(undefined);
    signal.addEventListener('abort', () => resolve(undefined), { once: true });
  });
  try {
    while (!step.done) {
      const round = Promise.all(step.value.map(outcomeOf));
      onProgress?.(finished, outcomes.size);
      const answers = await Promise.race([aborted, round]);
      if (answers === undefined) return { value: undefined, finished, resumed };
      step = plan.next(answers);
    }
    const simulatePicture: SimulatePicture = (picture) =>
      pool.run({ picture }, 'a picture of the estimate').answer as Promise<PictureOutcome>;
    const isDone = await Promise.race([aborted, finish?.(step.value, simulatePicture).then(() => true) ?? true]);
    return { value: isDone ? step.value : undefined, finished, resumed };
  } finally {
    await pool.close();
  }
}
