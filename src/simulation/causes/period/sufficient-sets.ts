/**
 * Divides a loss among the *sufficient sets* of the involved sources. A set is sufficient if a run that has only its sources loses more than
 * its smaller sets explain. So a source is never said to cause a loss alone unless it has done so.
 */

import { sum } from '../../../engine/measure/aggregate-runs.ts';
import {
  type Contrast,
  difference,
  isInDoubt,
  MATERIAL,
  type MeasuredEffect,
  type Removed,
  stands,
} from '../evidence.ts';
import { ascending, except, type LossPart } from './loss-part.ts';
import type { PeriodInquiry } from './period-inquiry.ts';
import { divideShared } from './shared-loss.ts';

/** Its effect is what it loses beyond its subsets. */
interface SufficientSet extends MeasuredEffect {
  readonly set: readonly number[];
  readonly contrast: Contrast;
}

/** The smaller ones first, without the empty one. */
const subsetsOf = (all: readonly number[]): number[][] =>
  Array.from({ length: (1 << all.length) - 1 }, (_, i) => all.filter((__, bit) => ((i + 1) >> bit) & 1)).sort(
    (a, b) => a.length - b.length,
  );

/** The first contrast minus the others, with each experiment once. */
function subtract(first: Contrast, others: readonly Contrast[]): Contrast {
  const terms = [...first, ...others.flat().map(([factor, removed]) => [-factor, removed] as const)];
  const byExperiment = new Map<string, readonly [number, Removed]>();
  for (const [factor, removed] of terms)
    byExperiment.set(removed.join(), [factor + (byExperiment.get(removed.join())?.[0] ?? 0), removed]);
  return [...byExperiment.values()].filter(([factor]) => factor !== 0);
}

/** What a run leaves out that has only `kept` of the involved sources, and none of the others. */
const allButOf = (inquiry: PeriodInquiry, involved: readonly number[], kept: readonly number[]): number[] => [
  ...inquiry.allBut(involved),
  ...except(involved, kept),
];

/** Undefined while an experiment is missing. All missing ones are asked for at once. */
function findSets(inquiry: PeriodInquiry, involved: readonly number[]): SufficientSet[] | undefined {
  const found: SufficientSet[] = [];
  let isComplete = true;
  for (const set of subsetsOf(ascending(involved))) {
    const alone = difference(allButOf(inquiry, involved, set), allButOf(inquiry, involved, []));
    const smaller = found.filter((other) => except(other.set, set).length === 0);
    const contrast = subtract(
      alone,
      smaller.map((other) => other.contrast),
    );
    const effect = inquiry.effect(contrast, set.length === 1 ? set : []);
    if (effect === undefined) isComplete = false;
    else if (stands(effect)) found.push({ ...effect, set, contrast });
  }
  return isComplete ? found : undefined;
}

/**
 * A set is *masked* as far as its loss stays without one of its sources, because another set then causes it. `own` is the rest, which only
 * this set causes.
 */
function splitMasked(inquiry: PeriodInquiry, { set, amount, verdict }: SufficientSet, isOnly: boolean) {
  const marginals = set.map((source) => inquiry.marginal(source));
  const needed = Math.max(0, Math.min(amount, ...marginals.map((effect) => effect?.amount ?? 0)));
  const isMasked = !isOnly && amount - needed >= MATERIAL * inquiry.loss;
  const own = !isMasked ? amount : marginals.every(stands) ? needed : 0;
  return { set, own, covers: amount - own, isClose: verdict === 'close' || (own > 0 && marginals.some(isInDoubt)) };
}

/** `total`: what the involved sources lose. Undefined while an experiment is missing, and if no set is sufficient. */
export function sufficientParts(
  inquiry: PeriodInquiry,
  involved: readonly number[],
  total: number,
): LossPart[] | undefined {
  const found = findSets(inquiry, involved);
  if (!found?.length) return undefined;
  const sets = found.map((each) => splitMasked(inquiry, each, found.length === 1));
  const separate = sets.map(
    ({ set, own, isClose }): LossPart => ({ basis: 'experiment', sets: [set], amount: own, isClose }),
  );
  const masked = sets.filter(({ covers }) => covers > 0);
  const shared = total - sum(sets.map(({ own }) => own));
  if (masked.length === 0 || shared <= 0) return separate;
  const isClose = masked.some((each) => each.isClose);
  const lossOfOnly = (kept: readonly number[]): number => inquiry.lossWithout(allButOf(inquiry, involved, kept)) ?? 0;
  const parts = divideShared(masked, shared, lossOfOnly);
  return [...separate, ...parts.map((part): LossPart => ({ ...part, basis: 'experiment', isClose }))];
}
