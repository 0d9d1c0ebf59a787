/** The defaults that decide a comparison, in words. */

import type { RepeatedLeaders } from '../../engine/measure/defaults-result.ts';
import { variedAxes } from '../../simulation/compare/axes.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { changesLeaders } from '../../simulation/compare/defaults/judge-defaults.ts';
import { listOf } from '../findings/cause-messages.ts';
import { DEFAULT_LABEL, decidingText, TOGETHER_LABEL, togetherText } from '../findings/default-messages.ts';
import { choiceName, conditionAxes, titleOf } from './answer-words.ts';
import { lowerCased, sentences } from './picture-view.ts';

const NAMED_MAX = 3;

function leadersSentence(comparison: Comparison, leaders: RepeatedLeaders): string {
  const { before, after, metric, seeds } = leaders;
  const named = (some: readonly number[]): string =>
    some.length > NAMED_MAX
      ? `${some.length} variants`
      : listOf(
          some.map((variant) => choiceName(comparison, variant)),
          'and',
        );
  const index = comparison.metrics.findIndex(({ name }) => name === metric);
  const conditions = conditionAxes(comparison);
  const basis = [
    lowerCased(index < 0 ? metric : titleOf(comparison, index)),
    conditions.length > 0 && choiceName(comparison, after[0], conditions),
    `${seeds} seeds`,
  ];
  const evidence = `(${basis.filter(Boolean).join(', ')})`;
  if (!changesLeaders({ leaders })) return `The best is still ${named(after)} ${evidence}.`;
  const former = before.length === 1 ? `, and not ${named(before)}` : '';
  return `The winner changes: the best ${after.length > 1 ? 'are' : 'is'} then ${named(after)}${former} ${evidence}.`;
}

/** They stand directly below the answer. */
export function defaultNotes(comparison: Comparison): string[] {
  const { deciding = [], together } = comparison.defaults ?? {};
  const names = deciding.map(({ variant }) =>
    variant === undefined ? undefined : choiceName(comparison, variant, variedAxes(comparison.axes)),
  );
  const rows = deciding.map((each, i) =>
    sentences(
      `${DEFAULT_LABEL} ${decidingText(each, names[i])}.`,
      each.leaders !== undefined && leadersSentence(comparison, each.leaders),
    ),
  );
  return together === undefined ? rows : [...rows, `${TOGETHER_LABEL}, ${togetherText(together, names[0])}.`];
}
