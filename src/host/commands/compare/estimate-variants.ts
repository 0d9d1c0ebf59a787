/** Compares the variants of a long scenario by their incidents. */

import type { ChosenMethod } from '../../../engine/measure/result.ts';
import { assembleComparison } from '../../../simulation/compare/assemble-comparison.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import {
  estimatedAvailabilities,
  estimatedRuns,
  roughAvailabilities,
  withoutSeedsNeeded,
} from '../../../simulation/compare/estimated-runs.ts';
import { withRunNotes } from '../../../simulation/compare/run-notes.ts';
import { isObstacle, USUAL_GOAL } from '../../../simulation/shortcuts/incidents/plan-estimates.ts';
import { missingClasses } from '../../../simulation/shortcuts/incidents/rough/rough-loss.ts';
import { pilotSizes } from '../../../simulation/shortcuts/incidents/sample/allocate.ts';
import type { Estimation } from '../../../simulation/shortcuts/incidents/summarize/estimation.ts';
import { summarizeEstimate } from '../../../simulation/shortcuts/incidents/summarize/summarize-estimate.ts';
import { currentBuild } from '../parts/command-line.ts';
import { estimateWithProgress } from '../parts/method-option.ts';
import { earlyComparison } from './early-comparisons.ts';
import { subjectsOfPlan } from './plan-comparison.ts';
import type { CompareCall } from './run-variants.ts';
import { withDefaultsOfEstimates } from './test-defaults.ts';

/**
 * Returns the sequential method instead, if the samples show that an estimate would be wrong. After an interruption, it returns the rough
 * comparison, or undefined if there is none yet.
 */
export async function estimateVariants(call: CompareCall): Promise<Comparison | ChosenMethod | undefined> {
  const { args, plan, folder, signal, early } = call;
  const { scenarios, context, jobs, plugins, precision = USUAL_GOAL.precision } = plan;
  let rough = (): Comparison | undefined => undefined;
  const onRound = (unchecked: readonly Estimation[]): void => {
    // Lower bounds cannot be ranked.
    if (unchecked.some((estimation) => missingClasses(estimation).length > 0)) return;
    rough = () => ({ ...comparisonOf(call, unchecked, true), isRough: true });
    // A single sample of a class shows no variance, so it can neither establish a difference nor rule one out.
    if (unchecked.every(hasPilotSamples)) early.offer(() => earlyComparison(call, rough()));
  };
  const estimations = await estimateWithProgress(call, scenarios, {
    ...currentBuild(),
    jobs,
    plugins,
    signal,
    skip: true,
    goal: { ...USUAL_GOAL, precision, hasBaseline: context.changes !== undefined, onRound },
    ...(args.report && { journal: { folder, resume: args.resume } }),
  });
  if (estimations === undefined) return rough();
  if (isObstacle(estimations)) return { name: 'sequential', ...estimations };
  return withDefaultsOfEstimates(call, comparisonOf(call, estimations, false), subjectsOfPlan(plan), estimations);
}

function hasPilotSamples(estimation: Estimation): boolean {
  const sizes = pilotSizes(estimation);
  return estimation.strata.every(({ key, samples }) => samples.length >= (sizes.get(key) ?? 0));
}

function comparisonOf({ plan }: CompareCall, estimations: readonly Estimation[], isRough: boolean): Comparison {
  const { scenarios, context } = plan;
  const runs = estimations.flatMap(estimatedRuns);
  const comparison = assembleComparison(runs, {
    ...context,
    scenarios,
    availabilities: estimations.map(isRough ? roughAvailabilities : estimatedAvailabilities),
    baselineCauses: scenarios[0].assumed?.length ? summarizeEstimate(estimations[0]).causes : undefined,
    interrupted: isRough,
  });
  return withRunNotes(withoutSeedsNeeded(comparison), runs, new Map(), scenarios);
}
