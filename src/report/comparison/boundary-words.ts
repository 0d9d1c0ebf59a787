/** The boundaries of a goal in words. */

import { axisQuantity, variedAxes } from '../../simulation/compare/axes.ts';
import { isChoice } from '../../simulation/compare/axis-role.ts';
import type { Axis, Comparison } from '../../simulation/compare/comparison.ts';
import type { GoalBoundaries, GoalBoundary } from '../../simulation/compare/findings/boundaries.ts';
import { directionOf } from '../../simulation/compare/findings/boundaries.ts';
import { metricIndex } from '../../simulation/compare/findings/findings.ts';
import type { GoalVerdict } from '../../simulation/compare/goal/goal.ts';
import { plain } from '../text/typeset.ts';
import { axisNames, choiceName, rangeOf, TEXT_MAX } from './answer-words.ts';
import { axisName, axisTitle, variantLabel } from './axis-words.ts';
import { goalText } from './compared-metric.ts';
import { lowerCased } from './picture-view.ts';
import { valueText } from './value-words.ts';

/** A goal about latency alone can be met by rejecting requests. That is said below this availability. */
const AVAILABLE_MIN = 0.99;

const settingOf = ({ axes, variants }: Comparison, axis: number, variant: number): string =>
  plain(valueText(axes[axis], variants[variant].at[axis]), TEXT_MAX);

/** `4 to 7, 12`: the stretches of a line that have the verdict. */
export function valuesWith(comparison: Comparison, { at, variants }: GoalBoundary, verdict: GoalVerdict): string {
  const has = (i: number): boolean => comparison.goal?.variants[variants[i]]?.verdict === verdict;
  const parts = variants.map((variant, i) => {
    if (!has(i) || (has(i - 1) && has(i + 1))) return '';
    return `${has(i - 1) ? ' to ' : ', '}${settingOf(comparison, at.indexOf(-1), variant)}`;
  });
  return parts.join('').slice(', '.length);
}

/** Where a line meets the goal: `from 9`, `up to 200/s`, `at 5 to 10`. */
function whereMet(comparison: Comparison, line: GoalBoundary): string {
  const { shape, met, at } = line;
  if (met !== undefined && line.overBudget === undefined)
    return `${shape} ${settingOf(comparison, at.indexOf(-1), met)}`;
  if (shape !== 'nowhere') return `at ${valuesWith(comparison, line, 'met')}`;
  return valuesWith(comparison, line, 'undecided') === '' ? 'nowhere' : 'nowhere for sure';
}

/** The last variant that meets the goal towards its boundary. If all do, it is the end of the range. */
export const edgeOf = (boundaries: GoalBoundaries, { shape, met, variants }: GoalBoundary): number | undefined =>
  shape === 'everywhere' ? variants.at(directionOf(boundaries) === 'up to' ? -1 : 0) : met;

/** `whereMet` for a cell: `9 or more`, `200/s or less`, `5 to 10`. */
export function valuesMet(comparison: Comparison, boundaries: GoalBoundaries, line: GoalBoundary): string {
  const { shape, at, overBudget } = line;
  const met = edgeOf(boundaries, line);
  const direction = shape === 'everywhere' ? directionOf(boundaries) : shape;
  if (shape === 'nowhere')
    return valuesWith(comparison, line, 'undecided') === '' ? 'none of those tried' : 'none confirmed';
  if (met === undefined || direction === undefined || overBudget !== undefined)
    return valuesWith(comparison, line, 'met');
  return `${settingOf(comparison, at.indexOf(-1), met)} or ${direction === 'from' ? 'more' : 'less'}`;
}

export const lineLabel = (comparison: Comparison, { at, variants }: GoalBoundary): string =>
  variantLabel(
    comparison,
    variants[0],
    variedAxes(comparison.axes).filter((axis) => at[axis] >= 0),
  );

/** `Fewest servers that meet the goal`, `Highest offered load that meets the goal`. */
export function boundaryTitle(axis: Axis, shape: 'from' | 'up to'): string {
  const name = plain(lowerCased(axisName(axis)), TEXT_MAX);
  const isPlural = /[^s]s$/.test(name) && axis.values.every(({ text }) => /^\d+$/.test(text));
  if (isPlural) return `${shape === 'from' ? 'Fewest' : 'Most'} ${name} that meet the goal`;
  return `${shape === 'from' ? 'Lowest' : 'Highest'} ${name} that meets the goal`;
}

function lineSentences(comparison: Comparison, axis: number, line: GoalBoundary): string[] {
  const { shape, met, missed, variants } = line;
  const swept = comparison.axes[axis];
  const title = plain(axisTitle(swept), TEXT_MAX);
  const setting = (variant: number): string => settingOf(comparison, axis, variant);
  const open = valuesWith(comparison, line, 'undecided');
  const undecided = open === '' ? [] : [`Undecided: ${open}.`];
  const tried = `Range of ${lowerCased(title)}: ${setting(variants[0])} to ${setting(variants[variants.length - 1])}.`;
  if (shape === 'everywhere') return ['All variants meet the goal.', tried];
  if (shape === 'nowhere') return [`No variant ${open === '' ? '' : 'clearly '}meets the goal.`, tried, ...undecided];
  if (shape === 'not monotonic' || met === undefined) {
    const where = `holds ${whereMet(comparison, line)}, and fails at ${valuesWith(comparison, line, 'missed')}`;
    return [
      `${title}: the goal ${where}.`,
      'The verdicts are not monotonic, so there is no single boundary.',
      ...undecided,
    ];
  }
  const fails = missed === undefined ? '' : `fails ${shape === 'from' ? 'up to' : 'from'} ${setting(missed)}`;
  // An unfinished search may still find a better value.
  if (comparison.interrupted || !isChoice(swept))
    return [`${title}: the goal holds ${whereMet(comparison, line)}${fails && `, and ${fails}`}.`, ...undecided];
  return [
    `${boundaryTitle(swept, shape)}: ${setting(met)}${swept.isSearched ? '' : ' (of those tried)'}.`,
    ...undecided,
  ];
}

function gridSentences(comparison: Comparison, boundaries: GoalBoundaries): string[] {
  const { axis, lines } = boundaries;
  const { axes, variants } = comparison;
  const title = plain(axisTitle(axes[axis]), TEXT_MAX);
  const countOf = (test: (line: GoalBoundary) => boolean, text: string): string[] =>
    lines.some(test) ? [`In ${lines.filter(test).length} of ${lines.length} cases, ${text}.`] : [];
  const undecided = countOf((line) => valuesWith(comparison, line, 'undecided') !== '', 'some values are undecided');
  const unordered = countOf(({ shape }) => shape === 'not monotonic', 'the verdicts are not monotonic');
  const places = lines.map((line) => whereMet(comparison, line));
  if (new Set(places).size === 1)
    return [`${title}: in every case, the goal holds ${places[0]}.`, ...undecided, ...unordered];

  const numberOf = ({ met = 0 }: GoalBoundary): number =>
    axisQuantity(axes[axis])?.numbers[variants[met].at[axis]] ?? 0;
  const bounded = lines.filter(({ met }) => met !== undefined).sort((a, b) => numberOf(a) - numberOf(b));
  const ends = new Set(
    [...bounded.slice(0, 1), ...bounded.slice(-1)].map(({ met = 0 }) => settingOf(comparison, axis, met)),
  );
  const others = axisNames(
    comparison,
    variedAxes(axes).filter((other) => other !== axis),
  );
  const direction = directionOf(boundaries);
  return [
    direction && bounded.length === lines.length
      ? `${boundaryTitle(axes[axis], direction)}: ${[...ends].join(' to ')}${axes[axis].isSearched ? '' : ' (of those tried)'}, depending on the ${others}.`
      : `${direction ? boundaryTitle(axes[axis], direction) : title}: it depends on the ${others}.`,
    ...countOf(({ shape }) => shape === 'nowhere', 'no value meets the goal'),
    ...undecided,
    ...unordered,
  ];
}

export function boundarySentences(comparison: Comparison, boundaries: GoalBoundaries): string[] {
  const { axis, lines } = boundaries;
  const found = lines.length === 1 ? lineSentences(comparison, axis, lines[0]) : gridSentences(comparison, boundaries);
  const dear = new Set(
    lines.flatMap(({ overBudget }) => (overBudget === undefined ? [] : settingOf(comparison, axis, overBudget))),
  );
  const budget = dear.size === 1 ? [`The budget is exceeded at ${[...dear][0]}.`] : [];
  return [...found, ...budget, `Goal: ${goalText(comparison)}.`];
}

/** Names the variant that meets the goal while it loses the most requests. Undefined if none loses many, or if the goal allows that. */
export function lossWithinGoal(comparison: Comparison): string | undefined {
  const { goal, variants } = comparison;
  if (goal === undefined || goal.parts.some(({ metric }) => /^(availability|objective|errors)\b/.test(metric)))
    return undefined;
  const metric = metricIndex(comparison, 'availability.requests');
  const shareOf = (variant: number): number =>
    goal.variants[variant]?.verdict === 'met' ? (variants[variant].means[metric]?.mean ?? 1) : 1;
  const worst = [...variants.keys()].reduce((a, b) => (shareOf(b) < shareOf(a) ? b : a));
  if (shareOf(worst) >= AVAILABLE_MIN) return undefined;
  return `Meets the goal, but answers only ${rangeOf(comparison, metric, [worst])} of the requests: ${choiceName(comparison, worst, variedAxes(comparison.axes))}.`;
}
