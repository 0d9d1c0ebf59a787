/** Checks what the author of a file claims against the runs. */
import type { AnswerSlot, WrittenClaim } from '../../../scenario/compare-spec.ts';
import { evaluateExpectation } from '../../expectation.ts';
import type { Comparison } from '../comparison.ts';
import { LEVEL } from '../rank.ts';
import { differenceTo, type SeedValues } from './against-reference.ts';
import { hasBest, seedValues, standingsOf } from './standings.ts';

/** `undecided`: the means agree with the claim, but the runs cannot confirm it, or a value is missing. */
export type ClaimVerdict = 'holds' | 'undecided' | 'contradicted';

/** The metric is −1 if no variant measured it. */
export const slotIndices = (
  { variants, metrics }: Comparison,
  slot: AnswerSlot,
): { metric: number; variant: number } => ({
  metric: metrics.findIndex(({ name }) => name === slot.metric),
  variant: variants.findIndex(({ at }) => at.every((value, axis) => value === slot.at[axis])),
});

function valuesOf(comparison: Comparison, slot: AnswerSlot, factor = 1): SeedValues {
  const { metric, variant } = slotIndices(comparison, slot);
  const { mean, values } =
    metric < 0 || variant < 0 ? { mean: null, values: [] } : seedValues(comparison, metric, variant);
  return {
    mean: mean && { ...mean, mean: factor * mean.mean },
    values: values.map((value) => value && factor * value),
  };
}

/** A claim is made before the runs, so its test needs no correction for other tests. */
export function judgeClaim(comparison: Comparison, claim: WrittenClaim): ClaimVerdict {
  const { metric, variant } = slotIndices(comparison, claim.left);
  const left = valuesOf(comparison, claim.left);
  const { mean } = left;
  if (mean === null) return 'undecided';
  if (claim.kind === 'best') {
    const order = standingsOf(comparison, metric).flatMap((each) => each.order);
    const place = order.find((each) => each.variant === variant)?.place;
    if (!hasBest(comparison, metric) || place === 'behind' || place === 'unmet') return 'contradicted';
    return place === 'best' ? 'holds' : 'undecided';
  }
  if (claim.kind === 'bound') {
    const { text: expression, operator, value } = claim;
    const expectation = { expression, metric: claim.left.metric, operator, value };
    const { pass, undecided } = evaluateExpectation(expectation, () => mean.mean, mean.censored);
    return undecided ? 'undecided' : pass ? 'holds' : 'contradicted';
  }
  const right = valuesOf(comparison, claim.right, claim.kind === 'order' ? claim.factor : 1);
  const raw = differenceTo(comparison.metrics[metric], right, left);
  if (raw === undefined || (raw.isSignOpen && (mean.censored || right.mean?.censored))) return 'undecided';
  if (claim.kind === 'tie') return raw.p <= LEVEL ? 'contradicted' : raw.difference.runs > 1 ? 'holds' : 'undecided';
  const agrees = claim.operator === '<' ? raw.difference.mean < 0 : raw.difference.mean > 0;
  return !agrees ? 'contradicted' : raw.p <= LEVEL ? 'holds' : 'undecided';
}
