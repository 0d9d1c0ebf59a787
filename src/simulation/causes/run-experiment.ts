/** One experiment of a search for causes. Worker threads and the library both call this. */

import type { Kernel } from '../../engine/kernel/kernel.ts';
import { availabilityOfMeasure, type LossMeasure } from '../../engine/measure/causes/measured-causes.ts';
import type { RunAnswer } from '../../engine/measure/defaults-result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { answerOfRun } from '../defaults/evidence.ts';
import { type RunOptions, runScenario } from '../run-scenario.ts';
import { completedRun, type EarlyEnd, watchQuiet } from './early-end.ts';
import { examinedPartOf, type LossRecord, lossRecordOf } from './loss-record.ts';

export interface ExperimentTask {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly measure: LossMeasure;
  /** The run is stopped at its first report of progress after this many events. */
  readonly eventsMax: number;
  readonly earlyEnd?: EarlyEnd | undefined;
}

export interface ExperimentOutcome {
  readonly events: number;
  /** Absent if the run was stopped. */
  readonly record?: LossRecord;
  /** Absent if the run was stopped or has ended early. */
  readonly answer?: RunAnswer;
}

/** Every experiment of a round must be recorded before the next round is taken. */
export interface ExperimentSearch<Task extends ExperimentTask> {
  rounds(): Generator<readonly Task[], void, void>;
  record(experiment: Task, outcome: ExperimentOutcome): void;
}

/** A run that has reached its end may take this many times `eventsMax` for its last requests. Without timeouts, they can take long. */
const TO_FINISH = 2;

export function runExperiment(
  { scenario, seed, measure, eventsMax, earlyEnd }: ExperimentTask,
  { skip, onProgress }: Pick<RunOptions, 'skip' | 'onProgress'> = {},
): ExperimentOutcome {
  let kernel: Kernel | undefined;
  let isQuiet: (() => boolean) | undefined;
  const events = (): number => kernel?.events ?? 0;
  const result = runScenario(scenario, seed, {
    skip,
    overview: availabilityOfMeasure(measure) !== 'time',
    watch(trace, own) {
      kernel = own;
      isQuiet = earlyEnd && watchQuiet(trace, own, earlyEnd);
    },
    endsNow: () => isQuiet?.() === true,
    onProgress: (share, work) =>
      onProgress?.(share, work) !== false && events() <= (share < 1 ? 1 : TO_FINISH) * eventsMax,
  });
  if (result === undefined) return { events: events() };
  const stop = kernel?.now ?? Infinity;
  const isEarly = earlyEnd !== undefined && stop < scenario.duration;
  const examined = isEarly ? completedRun(result, stop, earlyEnd) : examinedPartOf(result, measure, scenario.expect);
  const record = lossRecordOf(examined, measure);
  // Without a timeout, the time after the measured period can be most of the work.
  const work = scenario.clients.some(({ timeout }) => timeout === Infinity) ? events() : result.events;
  return { events: work, ...(record && { record }), ...(!isEarly && { answer: answerOfRun(result) }) };
}
