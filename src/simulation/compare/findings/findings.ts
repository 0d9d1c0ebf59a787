/**
 * What a comparison found, as plain data. The page, the lab, the terminal and comparison.json all present these findings.
 * Variants and axes are indices into those of the comparison.
 */
import type { Comparison } from '../comparison.ts';
import { LEVEL } from '../rank.ts';
import { type AxisEffect, axisEffects } from './axis-effects.ts';
import { catchesOf, type WinnerCatches } from './catches.ts';
import { type ClaimVerdict, judgeClaim } from './claims.ts';
import { type ConditionStandings, hasBest, isSame, leadersOf, standingsOf } from './standings.ts';

export interface MetricFindings {
  readonly metric: string;
  /**
   * `same`: all variants have the same value, seed by seed. `cut off`: values that may be the best are only lower bounds.
   * `effect`: at least one difference is significant.
   */
  readonly outcome: 'unmeasured' | 'same' | 'cut off' | 'no difference' | 'effect';
  /** For each varied axis: those that matter first, and then by the size of their effect. */
  readonly effects: readonly AxisEffect[];
}

export interface ComparisonFindings {
  /** The requested metrics in their order, up to the one that answers. */
  readonly metrics: readonly MetricFindings[];
  /** The metric that answers: the first one in which the choices differ, or else the first that was measured. */
  readonly pictured: string;
  /** By that metric. */
  readonly standings: readonly ConditionStandings[];
  /** The best variant of the condition in which the choice matters most. Absent if it has none, or a tie. */
  readonly winner?: ComparisonWinner;
  /** Absent if the file has none. */
  readonly claims?: readonly { readonly text: string; readonly verdict: ClaimVerdict }[];
}

export interface ComparisonWinner extends WinnerCatches {
  readonly variant: number;
  /** Present if there are several conditions. `reversal`: `variant` leads in one in which the winner's choice is behind. */
  readonly interaction?: { readonly kind: 'none' } | { readonly kind: 'reversal'; readonly variant: number };
}

/** A later metric is a second chance for a false claim. The later metrics therefore share this smaller level. */
const LEVEL_OF_LATER_METRICS = 0.01;

const known = new WeakMap<Comparison, ComparisonFindings>();

export function findingsOf(comparison: Comparison): ComparisonFindings {
  const findings = known.get(comparison) ?? find(comparison);
  known.set(comparison, findings);
  return findings;
}

function find(comparison: Comparison): ComparisonFindings {
  const { changes, writtenAnswer, claims } = comparison;
  const asked = comparison.metrics.flatMap((info, metric) => (info.asked ? [metric] : []));
  const tried: { found: MetricFindings; standings: ConditionStandings[] }[] = [];
  for (const metric of changes || writtenAnswer ? [0] : asked) {
    const hadChance = tried.some(({ found }) => found.outcome !== 'same' && found.outcome !== 'unmeasured');
    const level = hadChance ? LEVEL_OF_LATER_METRICS / (asked.length - 1) : LEVEL;
    const standings = standingsOf(comparison, metric, level);
    tried.push({ found: metricFindings(comparison, metric, level), standings });
    if (isDecisive(standings)) break;
  }
  const { found, standings } =
    tried.find((each) => isDecisive(each.standings)) ??
    tried.find((each) => each.standings.some(({ order }) => order[0].place !== 'unmeasured')) ??
    tried[0];
  const metric = metricIndex(comparison, found.metric);
  const winner = changes ? bestChange(comparison) : bestVariant(comparison, metric, standings);
  return {
    metrics: tried.map((each) => each.found),
    pictured: found.metric,
    standings,
    ...(winner && { winner }),
    ...(claims && { claims: claims.map((claim) => ({ text: claim.text, verdict: judgeClaim(comparison, claim) })) }),
  };
}

/** Whether any variant is ahead of another. Otherwise a later metric answers. */
export const isDecisive = (standings: readonly ConditionStandings[]): boolean =>
  standings.some(({ order }) => order.some(({ place }) => place === 'behind' || place === 'unmet' || place === 'best'));

export const metricIndex = ({ metrics }: Pick<Comparison, 'metrics'>, metric: string): number =>
  metrics.findIndex(({ name }) => name === metric);

function metricFindings(comparison: Comparison, metric: number, level: number): MetricFindings {
  const { name } = comparison.metrics[metric];
  const effects = axisEffects(comparison, metric, level);
  const pairs = comparison.rankings.flatMap((ranking) => (ranking.metric === name ? ranking.pairs : []));
  const found = (outcome: MetricFindings['outcome']): MetricFindings => ({ metric: name, outcome, effects });
  if (effects.length === 0) return found('unmeasured');
  if (effects[0].verdict === 'matters') return found('effect');
  const [best, worst] = [effects[0].best, effects[0].worst].map(
    (variant) => comparison.variants[variant].means[metric],
  );
  if (best?.censored || (worst?.censored && effects[0].size === 0)) return found('cut off');
  return found(pairs.every(({ difference }) => isSame(difference)) ? 'same' : 'no difference');
}

function bestChange(comparison: Comparison): ComparisonWinner | undefined {
  const best = comparison.changes?.ranked.find(({ significant, gain }) => significant && (gain?.mean ?? 0) > 0);
  return best && { variant: best.variant, ...catchesOf(comparison, 0, best.variant, [0]) };
}

/** The condition in which the choice matters most: that with the largest significant difference, or else the one that rules out most. */
export function widestCondition(standings: readonly ConditionStandings[]): ConditionStandings {
  const widthOf = ({ order }: ConditionStandings): number =>
    order.reduce(
      (most, { place, difference }) => Math.max(most, place === 'behind' ? Math.abs(difference?.mean ?? 0) : 0),
      0,
    );
  const led = standings.filter((each) => leadersOf(each).length > 0);
  const unmetIn = ({ order }: ConditionStandings): number => order.filter(({ place }) => place === 'unmet').length;
  return led.toSorted((a, b) => widthOf(b) - widthOf(a) || unmetIn(b) - unmetIn(a))[0] ?? standings[0];
}

/** A text that two variants share if they differ only in their conditions. */
export const choiceKey = ({ variants }: Comparison, { at }: ConditionStandings, variant: number): string =>
  variants[variant].at.filter((_, axis) => at[axis] < 0).join();

/** The best variant of one condition, with its catches. Undefined in a tie. */
export function winnerIn(
  comparison: Comparison,
  metric: number,
  { order }: ConditionStandings,
): ComparisonWinner | undefined {
  const [{ variant, place }, ...others] = order;
  if (place !== 'best' || !hasBest(comparison, metric)) return undefined;
  const rivals = others.flatMap((other) => (other.place === 'unmet' ? [] : other.variant));
  return { variant, ...catchesOf(comparison, metric, variant, rivals) };
}

function bestVariant(
  comparison: Comparison,
  metric: number,
  standings: readonly ConditionStandings[],
): ComparisonWinner | undefined {
  const condition = widestCondition(standings);
  const winner = winnerIn(comparison, metric, condition);
  if (winner === undefined) return undefined;
  const key = choiceKey(comparison, condition, winner.variant);
  const reversed = standings.find(({ order }) =>
    order.some((each) => each.place === 'behind' && choiceKey(comparison, condition, each.variant) === key),
  );
  const interaction = reversed
    ? ({ kind: 'reversal', variant: reversed.order[0].variant } as const)
    : ({ kind: 'none' } as const);
  return { ...winner, ...(standings.length > 1 && { interaction }) };
}
