/** How the reader's own algorithm has done, in a sentence. It claims a win or a loss only where the difference is significant. */
import { quoted, variantLabel } from '../../report/comparison/axis-words.ts';
import { comparedMetric } from '../../report/comparison/compared-metric.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';

export interface OwnStanding {
  readonly text: string;
  readonly isWin: boolean;
}

/** `own`: its variants. Undefined if there are several, or if the first metric does not rank them. */
export function standingOf(comparison: Comparison, own: readonly number[]): OwnStanding | undefined {
  const { rankings, metrics, variants, expectations } = comparison;
  const [variant] = own;
  const line = rankings.find(({ metric }) => metric === metrics[0].name);
  const places = line?.order.find((each) => each.variant === variant)?.places;
  if (own.length !== 1 || line === undefined || !places || metrics[0].better === 'neither') return undefined;
  const { format } = comparedMetric(comparison, 0);
  const meanOf = (each: number): string => {
    const value = variants[each].means[0];
    return value === null ? 'none' : format.mean(value);
  };
  const missed = expectations.find(({ missedBy, undecidedBy = [] }) => [...missedBy, ...undecidedBy].includes(variant));
  if (missed !== undefined)
    return { text: `Yours has ${meanOf(variant)}, but does not meet ${missed.expression}.`, isWin: false };
  const rival = line.order.find((each) => each.variant !== variant)?.variant ?? variant;
  const against = `${meanOf(variant)}, against ${meanOf(rival)} for ${quoted(variantLabel(comparison, rival))}`;
  const [first, last] = places;
  if (last === 1) return { text: `Yours beats them all: ${against}.`, isWin: true };
  if (first === 1) return { text: `Yours is not clearly different from the best: ${against}.`, isWin: false };
  const place = first === last ? first : `${first} to ${last}`;
  return { text: `Yours is in place ${place} of ${line.order.length}: ${against}.`, isWin: false };
}
