/** One metric for every variant, sorted, as plain data. Availability, cost and the other requested metrics stand beside it where they vary. */
import { isChosen } from '../../simulation/compare/axes.ts';
import type { Comparison, Interval } from '../../simulation/compare/comparison.ts';
import { sideMetrics } from '../../simulation/compare/findings/catches.ts';
import { type ComparisonFindings, metricIndex } from '../../simulation/compare/findings/findings.ts';
import { variantLabel } from '../comparison/axis-words.ts';
import { comparedMetric } from '../comparison/compared-metric.ts';
import { variantStyles } from '../comparison/variant-styles.ts';
import type { BarPicture, PictureBar } from './picture.ts';

/** With more variants, the picture has the best ones and the worst ones. */
const BARS = { most: 40, worst: 10 };
const COLUMNS_MAX = 3;
/** Availabilities above this would all have the same bar, so the bars show what they lack. */
const NEAR_ONE = 0.9;

const DIRECTIONS = { lower: ', lower is better', higher: ', higher is better', neither: '' };

/** Best first, within each setting of the loads and faults. */
function sortedVariants({ axes, variants, metrics }: Comparison, metric: number): number[] {
  const hasChoice = axes.some(({ path, values }) => values.length > 1 && isChosen(path));
  const conditions = axes.flatMap(({ path }, axis) => (hasChoice && !isChosen(path) ? [axis] : []));
  const sign = metrics[metric].better === 'higher' ? -1 : 1;
  const keysOf = (variant: number): number[] => {
    const { at, means, disqualified } = variants[variant];
    const value = means[metric];
    return [
      ...conditions.map((axis) => at[axis]),
      value === null ? 2 : Number(disqualified === true),
      Number(value?.censored === true),
      sign * (value?.mean ?? 0),
    ];
  };
  const keys = variants.map((_, variant) => keysOf(variant));
  return [...variants.keys()].sort((a, b) => keys[a].map((key, i) => key - keys[b][i]).find(Boolean) ?? a - b);
}

export function barPicture(comparison: Comparison, { pictured, winner }: ComparisonFindings): BarPicture {
  const { variants } = comparison;
  const metric = metricIndex(comparison, pictured);
  const { title, unit, better, counts, whyCensored, format } = comparedMetric(comparison, metric);
  const sorted = sortedVariants(comparison, metric);
  const shown =
    sorted.length > BARS.most ? sorted.toSpliced(BARS.most - BARS.worst, sorted.length - BARS.most) : sorted;
  const values = variants.flatMap(({ means }) => means[metric] ?? []);
  const showsLack = unit === 'share' && better === 'higher' && values.every(({ mean }) => mean > NEAR_ONE && mean <= 1);
  const lengthOf = ({ mean, ci95 }: Interval): PictureBar['length'] => {
    const [low, high] = ci95 ?? [mean, mean];
    return showsLack ? [1 - mean, 1 - high, 1 - low] : [mean, low, high];
  };
  const columns = sideMetrics(comparison, metric)
    .map((index) => {
      const side = comparedMetric(comparison, index);
      const texts = variants.map(({ means }) => (means[index] ? side.format.mean(means[index]) : '—'));
      return { ...side, texts, isCatch: winner?.catches.some((each) => each.metric === side.name) === true };
    })
    .filter(({ texts }) => new Set(texts.filter((_, variant) => variants[variant].failure === undefined)).size > 1);
  const kept = columns.toSorted((a, b) => Number(b.isCatch) - Number(a.isCatch)).slice(0, COLUMNS_MAX);
  const styles = variantStyles(comparison, metric);
  const bars = shown.map((variant): PictureBar => {
    const value = variants[variant].means[metric];
    const label = variantLabel(comparison, variant);
    const { runs, failure, disqualified } = variants[variant];
    const text = value ? format.mean(value) : failure ? 'failed' : runs === 0 ? '…' : 'none';
    const [low = null, high = null] = value?.ci95 ?? [];
    return {
      variant,
      label: disqualified ? `${label} (disqualified)` : label,
      style: disqualified ? -1 : styles[variant],
      length: value && lengthOf(value),
      text,
      detail: `${label}: ${text} ${value === null ? '' : format.margin(value)}`.trimEnd(),
      cells: kept.map(({ texts, isCatch }) => ({
        text: texts[variant],
        isCatch: isCatch && variant === winner?.variant,
      })),
      row: {
        variant: label,
        metric: pictured,
        mean: value?.mean ?? null,
        low,
        high,
        unit,
        censored: value?.censored === true,
      },
    };
  });
  const caption = [
    showsLack && 'Bars show what is missing to 100 %.',
    values.some(({ ci95 }) => ci95 !== null) && 'Thin lines are 95 % intervals.',
    variants.some(({ disqualified }) => disqualified) && 'A disqualified variant does not meet an expectation.',
    counts,
    values.some(({ censored }) => censored) && `≥ marks a lower bound, because ${whyCensored}.`,
    shown.length < sorted.length &&
      `The first ${BARS.most - BARS.worst} and the last ${BARS.worst} of ${sorted.length} variants are shown.`,
  ];
  return {
    name: 'ranking',
    title: `${title}${DIRECTIONS[better]}`,
    caption: caption.filter(Boolean).join(' '),
    columns: kept.map((column) => column.title),
    bars,
  };
}
