/** What a lab shows of a comparison, as plain data. */

import { variantLabel } from '../../report/comparison/axis-words.ts';
import { comparedMetric } from '../../report/comparison/compared-metric.ts';
import { figureLayout } from '../../report/comparison/figure-layout.ts';
import { answerOf, type ComparisonAnswer } from '../../report/comparison/headline.ts';
import { answerNotes, missedSentences, statisticsSentences } from '../../report/comparison/messages.ts';
import { comparisonPictures } from '../../report/pictures/comparison-pictures.ts';
import type { AnyPicture } from '../../report/pictures/picture.ts';
import { SERIES_COLOURS } from '../../report/print/series-style.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { findingsOf } from '../../simulation/compare/findings/findings.ts';
import { type OwnStanding, standingOf } from './standing.ts';

export interface LabResults {
  readonly answer: ComparisonAnswer;
  readonly warnings: readonly string[];
  readonly statistics: readonly string[];
  /** The metric of the answer for every variant. */
  readonly first: AnyPicture;
  /** The others. If `hasMechanism`, the first of them shows how the answer comes about. */
  readonly pictures: readonly AnyPicture[];
  readonly hasMechanism: boolean;
  /** The variants that the animation shows at first. Fewer than two if no more have runs. */
  readonly pair: readonly number[];
  readonly standing?: OwnStanding;
  readonly metrics: readonly string[];
  /** By variant, with a cell for each of `metrics`. */
  readonly rows: readonly {
    readonly name: string;
    readonly hasRuns: boolean;
    readonly cells: readonly (readonly [mean: string, margin: string])[];
  }[];
}

/** A series keeps its colour when others are unticked. */
function withFixedStyles(
  picture: AnyPicture,
  comparison: Comparison,
  ticked: readonly (readonly number[])[],
): AnyPicture {
  const values = ticked[figureLayout(comparison, -1).seriesAxis];
  if (values === undefined || Math.max(...values) >= SERIES_COLOURS.length) return picture;
  const restyled = <Mark extends { readonly style: number | string }>(mark: Mark): Mark =>
    typeof mark.style === 'string' || mark.style < 0 ? mark : { ...mark, style: values[mark.style] };
  return 'bars' in picture
    ? { ...picture, bars: picture.bars.map(restyled) }
    : { ...picture, lines: picture.lines.map(restyled) };
}

/** The reader's algorithm and its best rival, or else the worst variant and the best. */
function pairOf(comparison: Comparison, own: readonly number[]): number[] {
  const { metrics, pictured } = findingsOf(comparison);
  const [effect] = metrics.find(({ metric }) => metric === pictured)?.effects ?? [];
  const hasRuns = (variant: number): boolean => comparison.variants[variant].runs > 0;
  const lines = comparison.rankings
    .filter(({ metric }) => metric === pictured)
    .map(({ order }) => order.map(({ variant }) => variant).filter(hasRuns));
  const mine = own.find(hasRuns);
  const isWanted = (line: readonly number[]): boolean =>
    mine === undefined
      ? line.includes(effect?.best) && line.includes(effect?.worst)
      : line.includes(mine) && line.some((variant) => !own.includes(variant));
  const order = lines.find(isWanted) ?? lines[0] ?? [...comparison.variants.keys()].filter(hasRuns);
  const best = order.find((variant) => variant !== mine);
  const pair = mine === undefined ? [order.at(-1), best] : [best, mine];
  return [...new Set(pair)].filter((variant) => variant !== undefined);
}

/** `ticked`: see `tickedValues`. `own`: the variants with the reader's algorithm. */
export function labResults(
  comparison: Comparison,
  ticked: readonly (readonly number[])[],
  own: readonly number[],
): LabResults {
  const { first, all, main } = comparisonPictures(comparison);
  const asked = comparison.metrics.flatMap((info, metric) => (info.asked ? comparedMetric(comparison, metric) : []));
  const notes = (areWarnings: boolean): string[] =>
    answerNotes(comparison).flatMap(({ text, isWarning }) => (isWarning === areWarnings ? text : []));
  const others = [...new Set([main ?? [], all].flat())].filter(({ name }) => name !== first.name);
  return {
    answer: answerOf(comparison),
    warnings: [...missedSentences(comparison), ...notes(true)],
    statistics: [statisticsSentences(comparison), ...notes(false)],
    first: withFixedStyles(first, comparison, ticked),
    pictures: others.map((picture) => withFixedStyles(picture, comparison, ticked)),
    hasMechanism: main !== undefined,
    pair: pairOf(comparison, own),
    standing: standingOf(comparison, own),
    metrics: asked.map(({ title }) => title),
    rows: comparison.variants.map(({ means, runs, failure }, variant) => ({
      name: variantLabel(comparison, variant),
      hasRuns: runs > 0,
      cells: asked.map(({ format }, metric) => {
        const value = means[metric];
        return value === null
          ? [failure ? 'failed' : runs === 0 ? '…' : 'none', '']
          : [format.mean(value), format.margin(value)];
      }),
    })),
  };
}
