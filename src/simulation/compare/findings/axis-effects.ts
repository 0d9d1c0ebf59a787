/**
 * The effect of each axis on one metric. An axis is judged where its effect is largest: on one *line* of the grid, whose variants differ
 * in that axis alone. It matters only if one of its pairs differs significantly, so the chance of a false claim is that of `rank.ts`.
 */
import { questionAxis } from '../axes.ts';
import { isChoice } from '../axis-role.ts';
import type { Comparison, Ranking } from '../comparison.ts';

export interface AxisEffect {
  readonly axis: number;
  /** `undecided`: no difference is significant, but the means differ by about as much as for the axis that matters most. */
  readonly verdict: 'matters' | 'undecided' | 'no difference';
  /** False if neither direction is better, or if the axis varies loads or faults, which users cannot choose. */
  readonly isRanked: boolean;
  /** The two ends of the line. If neither direction is better, `best` has the lower value. */
  readonly best: number;
  readonly worst: number;
  /** The distance between their means, in the unit of the metric. */
  readonly size: number;
  /** Whether these two differ significantly. */
  readonly isSignificant: boolean;
  /** Whether they differ in the same direction with every seed. */
  readonly isConsistent: boolean;
  /** The other variants of the line that are not significantly worse than `best`. */
  readonly tied: readonly number[];
}

/** An effect of this share of the largest is too large to be passed over, even if it is not significant. */
const SIZABLE = 0.5;
/** Two axes that share their worst variant have about the same effect. The axis that the comparison is about then comes first. */
const ABOUT_EQUAL = 0.9;

/** Without the disqualified variants. */
function linesOfAxis({ rankings, metrics, variants }: Comparison, metric: number, axis: number): Ranking[] {
  const counts = (variant: number): boolean => !variants[variant].disqualified;
  return rankings
    .filter((each) => each.metric === metrics[metric].name && each.axis === axis)
    .map((line) => ({
      ...line,
      order: line.order.filter(({ variant }) => counts(variant)),
      pairs: line.pairs.filter(({ a, b }) => counts(a) && counts(b)),
    }))
    .filter(({ pairs }) => pairs.length > 0);
}

function effectOnLine(
  { axes, variants, metrics, values }: Comparison,
  metric: number,
  line: Ranking,
  level: number,
): AxisEffect {
  const { axis, order, pairs } = line;
  const measured = order.map(({ variant }) => variant).filter((variant) => variants[variant].means[metric] !== null);
  const meanOf = (variant: number): number => variants[variant].means[metric]?.mean ?? 0;
  const [best] = measured;
  // A lower bound that lies below the best value says nothing about which of the two is worse.
  const isOpen = (variant: number): boolean =>
    variants[variant].means[metric]?.censored === true && meanOf(variant) <= meanOf(best);
  const distance = (variant: number): number => (isOpen(variant) ? 0 : Math.abs(meanOf(variant) - meanOf(best)));
  const worst = measured.reduce((a, b) => (distance(b) >= distance(a) ? b : a));
  const significant = pairs.filter(({ distinguishable, adjusted = 0 }) => distinguishable && adjusted <= level);
  const beaten = new Set(significant.flatMap(({ a, b }) => (a === best ? [b] : [])));
  return {
    axis,
    verdict: significant.length > 0 ? 'matters' : 'no difference',
    isRanked: metrics[metric].better !== 'neither' && isChoice(axes[axis]),
    best,
    worst,
    size: distance(worst),
    isSignificant: beaten.has(worst),
    isConsistent: values[best].every((run, seed) => {
      const a = run[metric];
      const b = values[worst][seed][metric];
      return a === null || b === null || (a - b) * (meanOf(best) - meanOf(worst)) > 0;
    }),
    tied: measured.filter((variant) => variant !== best && !beaten.has(variant)),
  };
}

const largest = (effects: readonly AxisEffect[]): AxisEffect | undefined =>
  effects.reduce<AxisEffect | undefined>((most, each) => (most && most.size >= each.size ? most : each), undefined);

function effectOfAxis(comparison: Comparison, metric: number, axis: number, level: number): AxisEffect | undefined {
  const lines = linesOfAxis(comparison, metric, axis).map((line) => effectOnLine(comparison, metric, line, level));
  const widest = largest(lines);
  if (widest === undefined || lines.every(({ verdict }) => verdict !== 'matters')) return widest;
  const certain = largest(lines.filter(({ isSignificant }) => isSignificant));
  return certain && certain.size >= SIZABLE * widest.size ? certain : { ...widest, verdict: 'matters' };
}

/** `level`: the largest adjusted p-value that counts. Empty if no two variants have the metric for the same seed. */
export function axisEffects(comparison: Comparison, metric: number, level: number): AxisEffect[] {
  const question = questionAxis(comparison.axes);
  const weightOf = ({ axis, size }: AxisEffect): number => (axis === question ? size / ABOUT_EQUAL : size);
  const matters = ({ verdict }: AxisEffect): number => Number(verdict === 'matters');
  const effects = comparison.axes
    .flatMap((_, axis) => effectOfAxis(comparison, metric, axis, level) ?? [])
    .sort((a, b) => matters(b) - matters(a) || weightOf(b) - weightOf(a));
  const [first] = effects;
  return effects.map((effect) =>
    matters(first) && !matters(effect) && effect.size >= SIZABLE * first.size
      ? { ...effect, verdict: 'undecided' }
      : effect,
  );
}
