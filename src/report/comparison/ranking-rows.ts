/** A ranking as rows of text: the places that each variant may have, and its difference from the first row. */

import type { Comparison, PairedDifference, RankedVariant, Ranking } from '../../simulation/compare/comparison.ts';
import { byPlace } from '../../simulation/compare/rank.ts';
import { formatCount } from '../format.ts';
import { valueText } from './axis-words.ts';
import { type ColumnFormat, columnFormat } from './column-format.ts';

export interface RankingRow {
  /** `1`, or `2–4` if it is not significantly different from others. */
  readonly place: string;
  readonly name: string;
  /** The mean, and its interval as `ColumnFormat.margin` writes it. */
  readonly mean: string;
  readonly interval: string;
  /** The difference from the first row. Empty in that row, and without a seed in common. */
  readonly difference: string;
  /** Half of its interval, with ±; empty where there is none. */
  readonly margin: string;
  /** Whether that difference is significant and, if not, how many more seeds that would take. */
  readonly told: string;
}

export const DIRECTIONS = { lower: 'lower is better', higher: 'higher is better', neither: 'smallest first' };

export function rankingRows({ axes, variants, metrics }: Comparison, ranking: Ranking): RankingRow[] {
  const { axis, order, pairs } = ranking;
  const metric = metrics.findIndex(({ name }) => name === ranking.metric);
  const ranked = byPlace(order);
  const format = columnFormat(
    metrics[metric].unit,
    variants.map(({ means }) => means[metric]),
  );
  const [{ variant: first }] = ranked;
  const byOther = new Map<number, PairedDifference>();
  for (const pair of pairs) {
    if (pair.a === first) byOther.set(pair.b, pair);
    else if (pair.b === first) byOther.set(pair.a, pair);
  }
  return ranked.map(({ variant, places }) => {
    const pair = byOther.get(variant);
    const { at, means, disqualified, failure } = variants[variant];
    const value = means[metric];
    return {
      place: placeOf(places),
      name: `${valueText(axes[axis].values[at[axis]])}${disqualified ? ' (disqualified)' : ''}`,
      mean: value !== null ? format.mean(value) : failure === undefined ? 'none' : 'failed',
      interval: value === null ? '' : format.margin(value),
      ...(pair === undefined ? { difference: '', margin: '', told: '' } : against(format, pair, first)),
    };
  });
}

function placeOf(places: RankedVariant['places']): string {
  if (places === null) return '–';
  const [first, last] = places;
  return first === last ? String(first) : `${first}–${last}`;
}

function against(
  format: ColumnFormat,
  { a, difference, distinguishable, seedsNeeded }: PairedDifference,
  first: number,
): Pick<RankingRow, 'difference' | 'margin' | 'told'> {
  const { mean, ci95 } = difference;
  if (mean === 0 && (ci95 === null || ci95[0] === 0)) return { difference: 'the same', margin: '', told: 'no' };
  const further =
    seedsNeeded === null ? 'no' : `+${formatCount(seedsNeeded, ' ')} ${seedsNeeded === 1 ? 'seed' : 'seeds'}`;
  return {
    difference: format.difference({ ...difference, mean: a === first ? -mean : mean }),
    margin: format.differenceMargin(difference),
    told: distinguishable ? 'yes' : ci95 === null ? 'not tested' : further,
  };
}
