/** Compares the variants by their incidents, where that method applies. */

import { assembleComparison } from '../../compare/assemble-comparison.ts';
import { estimatedAvailabilities, estimatedRuns, withoutSeedsNeeded } from '../../compare/estimated-runs.ts';
import type { ChosenMethod } from '../../measure/result.ts';
import { USUAL_GOAL } from '../../simulation/incidents/plan-estimates.ts';
import { currentBuild } from '../command-line.ts';
import { estimateWithProgress } from '../method-option.ts';
import type { CompareCall, RanVariants } from './run-variants.ts';

/** Returns the sequential method instead, if the samples show that an estimate would be wrong. Undefined if it was interrupted. */
export async function estimateVariants(call: CompareCall): Promise<RanVariants | ChosenMethod | undefined> {
  const { args, plan, label, folder, signal } = call;
  const { scenarios, context, jobs, plugins, precision = USUAL_GOAL.precision } = plan;
  const estimations = await estimateWithProgress(label, args, scenarios, {
    ...{ ...currentBuild(), jobs, plugins, signal, skip: true },
    goal: { ...USUAL_GOAL, precision, hasBaseline: context.changes !== undefined },
    journal: { folder, resume: args.resume },
  });
  if (estimations === undefined) return undefined;
  if (typeof estimations === 'string') return { name: 'sequential', reason: estimations };
  const runs = estimations.flatMap(estimatedRuns);
  const availabilities = estimations.map(estimatedAvailabilities);
  const comparison = assembleComparison(runs, { ...context, scenarios, availabilities, interrupted: false });
  return {
    comparison: withoutSeedsNeeded(comparison),
    finished: runs.length,
    needed: runs.length,
    workersDiffer: false,
  };
}
