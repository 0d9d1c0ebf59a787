/** Names for several variants of one condition. */

import type { Comparison } from '../../simulation/compare/comparison.ts';
import type { ConditionStandings } from '../../simulation/compare/findings/standings.ts';
import { choiceName } from './answer-words.ts';
import { seriesAxes } from './chart-data.ts';

/** The values that these variants, and no others, have in common. Undefined if there are none. */
export function commonChoice(
  comparison: Comparison,
  some: readonly number[],
  { order }: ConditionStandings,
): string | undefined {
  const { variants } = comparison;
  const sharesWith = (variant: number, axis: number): boolean =>
    variants[variant].at[axis] === variants[some[0]].at[axis];
  const shared = seriesAxes(comparison).filter((axis) => some.every((variant) => sharesWith(variant, axis)));
  const alike = order.filter(({ variant }) => shared.every((axis) => sharesWith(variant, axis)));
  if (shared.length === 0 || alike.length > some.length) return undefined;
  return choiceName(comparison, some[0], shared);
}

/** The values that the variants have in common on their choices. Empty without any. */
export function sharedChoice(comparison: Comparison, [first, ...others]: readonly number[]): string {
  const { variants } = comparison;
  const isShared = (axis: number): boolean =>
    others.every((other) => variants[other].at[axis] === variants[first].at[axis]);
  return choiceName(comparison, first, seriesAxes(comparison).filter(isShared));
}
