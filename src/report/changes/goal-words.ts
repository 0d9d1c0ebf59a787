/** What named changes and a search for remedies both say of the goal. */

import type { Comparison } from '../../simulation/compare/comparison.ts';
import { TEXT_MAX } from '../comparison/answer-words.ts';
import { goalText } from '../comparison/compared-metric.ts';
import { plain } from '../text/typeset.ts';

export const UNDECIDED_NAMED_MAX = 2;

/** How an answer begins if no change leads it as the cheapest. Empty without a goal. */
export function goalStatus({ goal, changes, interrupted }: Comparison): string {
  const unchanged = goal?.variants[0]?.verdict;
  if (unchanged === undefined) return '';
  if (unchanged === 'met') return 'The scenario already meets the goal.';
  if (unchanged === 'undecided') return 'It is undecided whether the scenario meets the goal.';
  if (changes === undefined) return 'The scenario misses the goal.';
  const occurs = (verdict: string): boolean => changes.ranked.some((change) => change.goal === verdict);
  const isOpen = interrupted || Boolean(changes.toGoal?.undecided.length);
  if (!isOpen && occurs('met')) return 'Only changes with side effects meet the goal.';
  return isOpen || occurs('undecided')
    ? 'No change is confirmed to meet the goal.'
    : 'No change that was tried meets the goal.';
}

export const cheapestSentence = ({ interrupted }: Comparison, name: string): string =>
  `Cheapest change ${interrupted ? 'so far ' : ''}that meets the goal: ${plain(name, TEXT_MAX)}.`;

/** The goal, and what may meet it for less than the answer. */
export function goalDetails(comparison: Comparison): string[] {
  const { goal, changes } = comparison;
  if (goal === undefined) return [];
  const { met = [], undecided = [] } = changes?.toGoal ?? {};
  const names = undecided.flatMap((variant) =>
    (changes?.ranked ?? []).flatMap((change) => (change.variant === variant ? plain(change.name, TEXT_MAX) : [])),
  );
  const isOpen = goal.variants[0]?.verdict === 'undecided';
  if (isOpen && met.length > 0) names.unshift('the unchanged scenario');
  const [first, second] = met.map((variant) => changes?.ranked.find((change) => change.variant === variant));
  const isAsCheap =
    second && Math.round((first?.costAddedPerYear?.mean ?? 0) - (second.costAddedPerYear?.mean ?? 0)) === 0;
  const stated = `Goal: ${goalText(comparison)}.${isAsCheap ? ` As cheap: ${plain(second.name, TEXT_MAX)}.` : ''}`;
  if (names.length === 0 || (isOpen && met.length === 0)) return [stated];
  const more = names.length > UNDECIDED_NAMED_MAX ? ` and ${names.length - UNDECIDED_NAMED_MAX} more` : '';
  const title = met.length > 0 ? 'Cheaper, but undecided' : 'Undecided';
  return [stated, `${title}: ${names.slice(0, UNDECIDED_NAMED_MAX).join('; ')}${more}.`];
}
