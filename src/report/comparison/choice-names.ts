/** Names for several variants of one condition. */

import type { Comparison } from '../../simulation/compare/comparison.ts';
import type { ConditionStandings } from '../../simulation/compare/findings/standings.ts';
import { listOf } from '../findings/cause-messages.ts';
import { plain } from '../text/typeset.ts';
import { choiceName, TEXT_MAX } from './answer-words.ts';
import { axisTitle } from './axis-words.ts';
import { seriesAxes } from './chart-data.ts';
import { valueText } from './value-words.ts';

/** The choices in which all of these variants agree. */
const sharedAxes = (comparison: Comparison, some: readonly number[]): number[] =>
  seriesAxes(comparison).filter((axis) => new Set(some.map((each) => comparison.variants[each].at[axis])).size === 1);

/** The values that the variants have in common on their choices. Empty without any. */
export const sharedChoice = (comparison: Comparison, some: readonly number[]): string =>
  choiceName(comparison, some[0], sharedAxes(comparison, some));

/** The values that these variants, and no others, have in common. Undefined if there are none. */
export function commonChoice(
  comparison: Comparison,
  some: readonly number[],
  { order }: ConditionStandings,
): string | undefined {
  const { length } = sharedAxes(comparison, some);
  const alike = order.filter(({ variant }) => sharedAxes(comparison, [...some, variant]).length === length);
  return length === 0 || alike.length > some.length ? undefined : sharedChoice(comparison, some);
}

const ALTERNATIVES_MAX = 3;

/** A few values of the only choice, as in `Write quorum = 1 or 2`. Otherwise undefined. */
export function eitherChoice(comparison: Comparison, some: readonly number[]): string | undefined {
  const [only, other] = seriesAxes(comparison);
  if (other !== undefined || some.length > ALTERNATIVES_MAX) return undefined;
  const axis = comparison.axes[only];
  const values = some.map((variant) => comparison.variants[variant].at[only]).sort((a, b) => a - b);
  const texts = values.map((value) => valueText(axis, value));
  return plain(`${axisTitle(axis)} = ${listOf(texts, 'or')}`, TEXT_MAX);
}
