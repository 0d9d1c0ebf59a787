/** The tasks of a hunt: to learn about its subject, to run a handful of trials, or to shrink one finding. Each is a pure function. */

import { setImmediate } from 'node:timers/promises';
import { isGuided, type Trial } from '../../../search/hunt/campaign.ts';
import { withCanary } from '../../../search/hunt/canary.ts';
import {
  type DiscoveredMessages,
  discoverMessageKinds,
  NO_MESSAGES,
} from '../../../search/hunt/discover-message-kinds.ts';
import { satisfiesFaultModel } from '../../../search/hunt/enforce-fault-model.ts';
import type { Finding } from '../../../search/hunt/finding.ts';
import { CannotHunt } from '../../../search/hunt/general/hunted-scenario.ts';
import { measureScenario } from '../../../search/hunt/general/measure-scenario.ts';
import { bugKeyOf } from '../../../search/hunt/general/shrink-general-plan.ts';
import type { HuntSpace } from '../../../search/hunt/hunt-space.ts';
import { findHunted } from '../../../search/hunt/hunted-algorithm.ts';
import type { Plan } from '../../../search/hunt/plan.ts';
import type { PlanOutcome } from '../../../search/hunt/plan-outcome.ts';
import { buildPlan } from '../../../search/hunt/plan-source.ts';
import { huntedRunOptions, satisfiesRestrictions } from '../../../search/hunt/restrictions.ts';
import { runPlan } from '../../../search/hunt/run-plan.ts';
import { describeShape } from '../../../search/hunt/shrink/describe-shape.ts';
import { shrinkViolation } from '../../../search/hunt/shrink/shrink-violation.ts';
import { type TriedCounts, watchTried } from '../../../search/hunt/tried.ts';
import type { TaskWatch } from '../threads/serve-tasks.ts';
import type { HuntThreads } from './hunt-threads.ts';

export interface LearnTask {
  readonly type: 'learn';
  readonly space: Omit<HuntSpace, keyof DiscoveredMessages>;
}

/** Reports how many trials have been run. */
export interface TrialsTask {
  readonly type: 'run';
  readonly space: HuntSpace;
  readonly trials: readonly Trial[];
}

export interface RanTrial {
  readonly outcome: PlanOutcome;
  /** Absent for a run that never ended. */
  readonly plan?: Plan;
}

/** Reports how many candidates have been tried. */
export interface ShrinkTask {
  readonly type: 'shrink';
  readonly space: HuntSpace;
  readonly finding: Finding;
  /** Whether any smaller plan will do that breaks the same property. */
  readonly fromScratch: boolean;
  /** Candidates that never end, by number. Shrinking is deterministic: they come up again in the same places. */
  readonly endless: readonly number[];
  /** Candidates at most; absent: as many as shrinking takes. */
  readonly budget?: number;
  /** When shrinking stops, as `Date.now()` counts. Absent: never. */
  readonly deadline?: number;
}

export interface ShrinkAnswer {
  readonly plan: Plan;
  /** Answers with the same shape are one group. */
  readonly shape: string;
  /** The violation in the shrunk run. */
  readonly detail: string;
  readonly atSeconds: number;
  /** Runs that shrinking took. */
  readonly tried: number;
  /** False where it was cut short. */
  readonly complete: boolean;
}

export type HuntTask = LearnTask | TrialsTask | ShrinkTask;

/** By the type of the task. `run`: of all trials, in their order. */
export interface HuntAnswers {
  readonly learn: (DiscoveredMessages & Pick<HuntSpace, 'scenario'>) | { readonly problem: string };
  readonly run: readonly RanTrial[];
  readonly shrink: ShrinkAnswer;
}

export type HuntAnswer = HuntAnswers[keyof HuntAnswers];

export const work = (task: HuntTask, watch: TaskWatch): HuntAnswer =>
  withCanary(task.space, () => {
    if (task.type === 'learn') return learn(task);
    return task.type === 'run' ? runTrials(task, watch) : shrinkFinding(task, watch);
  });

/** Runs the tasks in the calling thread, where nothing can end a run that hangs. */
export const INLINE_THREAD: HuntThreads = {
  run(task) {
    // The caller's event loop gets a turn, for a test runner's messages and its timeout.
    const answer = setImmediate().then(() => work(task, { report() {}, stopped: () => false }));
    return { answer, progress: () => performance.now() };
  },
  stop() {},
  async close() {},
};

function learn({ space }: LearnTask): HuntAnswers['learn'] {
  if (space.scenario === undefined) return discoverMessageKinds(space);
  try {
    return { ...NO_MESSAGES, scenario: measureScenario(space.protocol, space.scenario) };
  } catch (error) {
    if (error instanceof CannotHunt) return { problem: error.message };
    throw error;
  }
}

/** All of them, whatever stops meanwhile: the campaign goes on behind the last run that has none missing before it. */
function runTrials({ space, trials }: TrialsTask, watch: TaskWatch): readonly RanTrial[] {
  const options = { ...huntedRunOptions(space.restrictions), coversBranches: isGuided(space) };
  // All plans first: a run evicts the generator's code from the CPU's caches.
  const plans = trials.map((trial) => buildPlan(space, trial));
  return plans.map((plan, i) => {
    let tried: TriedCounts | undefined;
    const outcome = runPlan(plan, {
      ...options,
      watch(trace) {
        tried = watchTried(trace);
      },
    });
    watch.report(i + 1);
    return { outcome: { ...outcome, tried }, plan };
  });
}

function shrinkFinding(task: ShrinkTask, watch: TaskWatch): ShrinkAnswer {
  const { space, finding, fromScratch, endless, budget, deadline = Number.POSITIVE_INFINITY } = task;
  const run = huntedRunOptions(space.restrictions);
  const { property } = finding.violation;
  const protocol = findHunted(space.protocol);
  let begun = 0;
  const { plan, tried, complete } = shrinkViolation(finding.plan, property, {
    admits: (candidate) =>
      protocol !== undefined &&
      satisfiesRestrictions(candidate, space.restrictions) &&
      satisfiesFaultModel(candidate, space, protocol),
    shouldStop: () => watch.stopped() || Date.now() >= deadline,
    fromScratch,
    endless,
    run,
    onTried: () => watch.report(++begun),
    ...(budget === undefined ? {} : { budget }),
  });
  const violation = runPlan(plan, run).violations.find((each) => each.property === property) ?? finding.violation;
  const { detail, atSeconds } = violation;
  return {
    plan,
    shape: bugKeyOf({ plan, violation }) ?? describeShape(plan, property),
    detail,
    atSeconds,
    tried,
    complete,
  };
}
