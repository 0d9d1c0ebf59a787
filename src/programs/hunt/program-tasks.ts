/** The tasks of a hunt of a program. Each is a pure function, so it does not matter which thread runs it. */

import type { TaskWatch } from '../../campaigns/threads/serve-tasks.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { ProgramSpec } from '../../kinds/program/program-spec.ts';
import { ProgramError } from '../bundle/bundle-program.ts';
import { drawProgramPlan } from './draw-program-plan.ts';
import { findingTrace } from './explain-finding.ts';
import { measureStartup } from './measure-startup.ts';
import type { ProgramPlan, ProgramSpace } from './program-plan.ts';
import { type ProgramOutcome, runProgramPlan } from './run-program-plan.ts';
import { type FailedPlan, shrinkProgramPlan } from './shrink-program-plan.ts';

export type ProgramTask =
  | { readonly type: 'measure'; readonly service: ProgramSpec }
  | { readonly type: 'run'; readonly space: ProgramSpace; readonly seed: number; readonly runs: readonly number[] }
  | { readonly type: 'shrink'; readonly space: ProgramSpace; readonly found: FailedPlan };

/** By the type of the task. */
export interface ProgramAnswers {
  readonly measure: { readonly startup: Micros } | { readonly problem: string };
  /** Fewer than were asked for, if the task was stopped. */
  readonly run: readonly (ProgramOutcome & { readonly plan: ProgramPlan })[];
  readonly shrink: FailedPlan & { readonly trace: string };
}

export type ProgramAnswer = ProgramAnswers[keyof ProgramAnswers];

export function performProgramTask(task: ProgramTask, { stopped }: Pick<TaskWatch, 'stopped'>): ProgramAnswer {
  if (task.type === 'measure') return measure(task.service);
  const { space } = task;
  if (task.type === 'shrink') {
    const shrunk = shrinkProgramPlan(space, task.found, stopped);
    return { ...shrunk, trace: findingTrace(space, shrunk) };
  }
  return task.runs.flatMap((run) => {
    if (stopped()) return [];
    const plan = drawProgramPlan(space, Math.floor(randomStream(task.seed, `hunt/run/${run}`)() * 2 ** 31));
    return { ...runProgramPlan(space, plan), plan };
  });
}

function measure(service: ProgramSpec): ProgramAnswers['measure'] {
  try {
    return { startup: measureStartup(service) };
  } catch (error) {
    if (error instanceof ProgramError) return { problem: error.message };
    throw error;
  }
}
