/**
 * What a comparison found, as plain data. The page, the lab, the terminal and comparison.json all present these findings.
 * Variants and axes are indices into those of the comparison.
 */
import { isChosen } from '../axes.ts';
import type { Comparison } from '../comparison.ts';
import { LEVEL } from '../rank.ts';
import { type AxisEffect, axisEffects, type Interaction, interactionOf } from './axis-effects.ts';
import { catchesOf, type WinnerCatches } from './catches.ts';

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
  /** The requested metrics in their order, up to the first one that has an effect. */
  readonly metrics: readonly MetricFindings[];
  /** The metric of the first picture: the first one that varies. */
  readonly pictured: string;
  /** The best variant by the last of `metrics`. Absent if no choice matters. */
  readonly winner?: ComparisonWinner;
}

export interface ComparisonWinner extends WinnerCatches {
  readonly variant: number;
  /** Absent in a comparison of changes, and if only one axis is varied. */
  readonly interaction?: Interaction;
}

/** A later metric is a second chance for a false claim. The later metrics therefore share this smaller level. */
const LEVEL_OF_LATER_METRICS = 0.01;

export function findingsOf(comparison: Comparison): ComparisonFindings {
  const asked = comparison.metrics.flatMap((info, metric) => (info.asked ? [metric] : []));
  const metrics: MetricFindings[] = [];
  for (const metric of comparison.changes === undefined ? asked : [0]) {
    const level = metrics.some(varies) ? LEVEL_OF_LATER_METRICS / (asked.length - 1) : LEVEL;
    const found = metricFindings(comparison, metric, level);
    metrics.push(found);
    if (found.outcome === 'effect') break;
  }
  const pictured = metrics.find(varies) ?? metrics.find(({ outcome }) => outcome === 'same');
  const winner = comparison.changes ? bestChange(comparison) : bestVariant(comparison, metrics.at(-1));
  return { metrics, pictured: pictured?.metric ?? comparison.metrics[0].name, ...(winner && { winner }) };
}

export const metricIndex = ({ metrics }: Pick<Comparison, 'metrics'>, metric: string): number =>
  metrics.findIndex(({ name }) => name === metric);

/** The index of the metric that is shown first. */
export const defaultMetric = (comparison: Comparison): number =>
  metricIndex(comparison, findingsOf(comparison).pictured);

const varies = ({ outcome }: MetricFindings): boolean => outcome !== 'same' && outcome !== 'unmeasured';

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
  const isSame = pairs.every(({ difference: { mean, ci95 } }) => mean === 0 && (ci95 === null || ci95[0] === ci95[1]));
  return found(isSame ? 'same' : 'no difference');
}

function bestChange(comparison: Comparison): ComparisonWinner | undefined {
  const best = comparison.changes?.ranked.find(({ significant, gain }) => significant && (gain?.mean ?? 0) > 0);
  return best && { variant: best.variant, ...catchesOf(comparison, 0, best.variant, [0]) };
}

/** Its rivals are the variants that meet the same load and faults. */
function bestVariant(comparison: Comparison, found: MetricFindings | undefined): ComparisonWinner | undefined {
  const choices = found?.effects.filter(({ verdict, isRanked }) => verdict === 'matters' && isRanked) ?? [];
  if (found === undefined || choices.length === 0) return undefined;
  const { axes, variants, metrics } = comparison;
  const metric = metricIndex(comparison, found.metric);
  const [choice] = choices;
  const alternatives = [...variants.keys()].filter(
    (variant) =>
      !variants[variant].disqualified &&
      variants[variant].at.every(
        (value, axis) => isChosen(axes[axis].path) || value === variants[choice.best].at[axis],
      ),
  );
  const score = (variant: number): number => {
    const value = variants[variant].means[metric];
    if (value === null || value.censored) return -Infinity;
    return metrics[metric].better === 'higher' ? value.mean : -value.mean;
  };
  const variant =
    choices.length === 1
      ? choice.best
      : alternatives.reduce((best, other) => (score(other) > score(best) ? other : best), choice.best);
  const rivals = alternatives.filter((other) => other !== variant);
  const interaction = interactionOf(comparison, metric, choice);
  return { variant, ...(interaction && { interaction }), ...catchesOf(comparison, metric, variant, rivals) };
}
