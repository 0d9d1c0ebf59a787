/** The answer of a comparison in one line, from a few fixed forms. Names that users choose stand in quotation marks, as labels. */
import { listed } from '../../core/list-text.ts';
import { variedAxes } from '../../simulation/compare/axes.ts';
import type { Comparison, Interval } from '../../simulation/compare/comparison.ts';
import { isHarmMetric } from '../../simulation/compare/findings/catches.ts';
import { slotIndices } from '../../simulation/compare/findings/claims.ts';
import {
  choiceKey,
  findingsOf,
  isDecisive,
  metricIndex,
  widestCondition,
} from '../../simulation/compare/findings/findings.ts';
import { type ConditionStandings, hasBest, leadersOf } from '../../simulation/compare/findings/standings.ts';
import { UNBROKEN } from '../../simulation/compare/judge-expectations.ts';
import { changeSentence } from '../changes/change-headline.ts';
import { remedyDetails, remedyHeadline } from '../remedies/messages.ts';
import { plain } from '../text/typeset.ts';
import { axisName, quoted, valueText, variantLabel } from './axis-words.ts';
import { seriesAxes } from './chart-data.ts';
import { columnFormat } from './column-format.ts';
import { comparedMetric, requirementsText } from './compared-metric.ts';
import { variantNames } from './messages.ts';
import { lowerCased, sentences } from './picture-view.ts';

/** Whole sentences. */
export interface ComparisonAnswer {
  readonly headline: string;
  /** Violations, lost data, contradicted claims and what speaks against the winner. Empty if there is nothing. */
  readonly caveat: string;
  /** The numbers that have no room in the headline, or what a search for remedies adds. */
  readonly details: readonly string[];
}

/** A longer list of names would be unreadable. */
const NAMES_MAX = 3;
const TEXT_MAX = 160;
/** Two lines of a page. */
const HEADLINE_MAX = 135;

export function answerOf(comparison: Comparison): ComparisonAnswer {
  const { changes, variants, remedies } = comparison;
  const caveat = caveatOf(comparison);
  if (remedies)
    return { headline: remedyHeadline(comparison, remedies), caveat, details: remedyDetails(comparison, remedies) };
  const ofChanges = changes && variants.some(({ runs }) => runs > 1) && !nothingDiffers(comparison);
  const written = writtenHeadline(comparison) ?? (ofChanges ? changeSentence(comparison, changes) : undefined);
  const parts = written === undefined ? generatedHeadline(comparison) : [written];
  const details = parts.length > 1 && sentences(...parts).length > HEADLINE_MAX ? parts.splice(-1) : [];
  return { headline: sentences(...parts), caveat, details };
}

/** The whole answer as one paragraph. */
export function answerSentence(comparison: Comparison): string {
  const { headline, caveat, details } = answerOf(comparison);
  return sentences(headline, ...details, caveat);
}

/** The author's answer. Undefined if the runs contradict a claim, or lack a value for a slot. */
function writtenHeadline(comparison: Comparison): string | undefined {
  const { writtenAnswer, variants, interrupted } = comparison;
  if (interrupted || findingsOf(comparison).claims?.some(({ verdict }) => verdict === 'contradicted')) return undefined;
  const parts = writtenAnswer?.parts.map((part) => {
    if (typeof part === 'string') return plain(part, Infinity);
    const { metric, variant } = slotIndices(comparison, part);
    const value = variants[variant]?.means[metric];
    return value ? comparedMetric(comparison, metric).format.mean(value) : undefined;
  });
  return parts?.includes(undefined) ? undefined : parts?.join('');
}

/** Bit for bit, in every run of every variant. */
const nothingDiffers = ({ variants, values }: Comparison): boolean =>
  variants.every(({ runs }) => runs > 0) &&
  values.every((runs) => runs.every((run, seed) => run.every((figure, at) => figure === values[0][seed][at])));

const titleOf = (comparison: Comparison, metric: number): string =>
  plain(comparedMetric(comparison, metric).title, TEXT_MAX);

/** Two values as the picture has them, or with more digits if they would read the same. */
function valuesOf(comparison: Comparison, metric: number, pair: readonly number[]): string[] {
  const { unit, format } = comparedMetric(comparison, metric);
  const values = pair.map((variant) => comparison.variants[variant].means[metric] as Interval);
  const [first, second] = values.map(format.mean);
  return first === second ? values.map(columnFormat(unit, values).mean) : [first, second];
}

/** `6.2 s to 6.5 s`, or one value. */
function rangeOf(comparison: Comparison, metric: number, some: readonly number[]): string {
  const { format } = comparedMetric(comparison, metric);
  const values = some
    .flatMap((variant) => comparison.variants[variant].means[metric] ?? [])
    .sort((a, b) => a.mean - b.mean);
  return [...new Set([values[0], values[values.length - 1]].map(format.mean))].join(' to ');
}

const choiceName = (comparison: Comparison, variant: number): string =>
  quoted(variantLabel(comparison, variant, seriesAxes(comparison)));

/** The variants of one condition that are measured and meet the requirements. */
const contenders = ({ order }: ConditionStandings): number[] =>
  order.flatMap(({ variant, place }) => (place === 'unmet' || place === 'unmeasured' ? [] : variant));

/** Sentences, of which the last has the numbers. */
function generatedHeadline(comparison: Comparison): string[] {
  const { pictured, standings, metrics } = findingsOf(comparison);
  const metric = metricIndex(comparison, pictured);
  const title = titleOf(comparison, metric);
  const all = standings.flatMap(contenders);
  if (standings.every(({ order }) => order[0].place === 'unmeasured'))
    return ['None of the requested metrics was measured.'];
  if (all.length === 0) return [`No variant meets the requirements: ${requirementsText(comparison)}.`];
  if (nothingDiffers(comparison))
    return ['No metric differs between the variants: the varied setting has no effect in these runs.'];
  if (standings.every((each) => leadersOf(each).length === 0)) {
    const { whyCensored } = comparedMetric(comparison, metric);
    return [
      `The variants cannot be ranked by ${lowerCased(title)}: values are only lower bounds, because ${whyCensored}.`,
    ];
  }
  const range = `${title}: ${rangeOf(comparison, metric, all)}.`;
  if (comparison.variants.every(({ runs }) => runs < 2)) return ['One seed cannot rank the variants.', range];
  const isRanked = hasBest(comparison, metric);
  if (!isDecisive(standings))
    return [`No clear difference${standings.length > 1 ? ' between the choices' : ''}.`, range];
  const tiedFirst =
    metric > 0 && metrics[0].outcome !== 'unmeasured' ? [`${titleOf(comparison, 0)}: no clear difference.`] : [];
  if (!isRanked) return [...tiedFirst, `${title}: ${endsOf(comparison, metric, all)}.`];
  const widest = widestCondition(standings);
  const always = leadersOf(widest).filter((variant) =>
    leadsEverywhere(comparison, choiceKey(comparison, widest, variant)),
  );
  if (always.length === 0) return [...tiedFirst, ...changingWinner(comparison, title)];
  const names = always.length > 1 ? tieNames(comparison, always, widest) : choiceName(comparison, always[0]);
  const subject = standings.length > 1 ? `${title} at ${settingOf(comparison, widest)}` : title;
  const [own, against] = leadOf(comparison, metric, widest, always);
  // A later metric does not break the tie in the first. It is a fact for the reader to weigh.
  if (tiedFirst.length > 0) return [...tiedFirst, `${subject}: ${own} for ${names}${against}.`];
  const hasContrast = always.length === 1 || standings.length > 1;
  return [verdictOf(comparison, names, always.length > 1), `${subject}: ${own}${hasContrast ? against : ''}.`];
}

/** For a metric or axes that have no best value. */
function endsOf(comparison: Comparison, metric: number, some: readonly number[]): string {
  const meanOf = (variant: number): number => comparison.variants[variant].means[metric]?.mean ?? 0;
  const sorted = some.toSorted((a, b) => meanOf(a) - meanOf(b));
  const ends = [sorted[0], sorted[sorted.length - 1]];
  const [low, high] = valuesOf(comparison, metric, ends).map(
    (value, i) => `${value} for ${quoted(variantLabel(comparison, ends[i]))}`,
  );
  return `from ${low} to ${high}`;
}

/** `“A” and “B”`, `the 3 with “A”`, or `6 of 9`. */
function tieNames(comparison: Comparison, tied: readonly number[], { order }: ConditionStandings): string {
  const { variants } = comparison;
  const sharesWith = (variant: number, axis: number): boolean =>
    variants[variant].at[axis] === variants[tied[0]].at[axis];
  const shared = seriesAxes(comparison).filter((axis) => tied.every((variant) => sharesWith(variant, axis)));
  const alike = order.filter(({ variant }) => shared.every((axis) => sharesWith(variant, axis)));
  if (shared.length > 0 && alike.length === tied.length)
    return `the ${tied.length} variants with ${quoted(variantLabel(comparison, tied[0], shared))}`;
  const isShort = tied.length <= NAMES_MAX && seriesAxes(comparison).length === 1;
  return isShort
    ? listed(tied.map((variant) => choiceName(comparison, variant)))
    : `${tied.length} of ${order.length} variants`;
}

/** `44 ms` and `, against 66 ms for “B”`, where that is the worst of those that are significantly behind. */
function leadOf(
  comparison: Comparison,
  metric: number,
  condition: ConditionStandings,
  leaders: readonly number[],
): [own: string, against: string] {
  const worst = condition.order.findLast(({ place }) => place === 'behind')?.variant;
  const own = rangeOf(comparison, metric, leaders);
  if (worst === undefined) return [own, ''];
  const [best, other] = valuesOf(comparison, metric, [leaders[0], worst]);
  // The name of a single axis of quantities has been said with the best value.
  const [axis, second] = seriesAxes(comparison);
  const text = valueText(comparison.axes[axis].values[comparison.variants[worst].at[axis]]);
  const name = second === undefined && /^\d.*\D/.test(text) ? quoted(text) : choiceName(comparison, worst);
  return [leaders.length === 1 ? best : own, `, against ${other} for ${name}`];
}

const conditionAxes = (comparison: Comparison): number[] =>
  variedAxes(comparison.axes).filter((axis) => !seriesAxes(comparison).includes(axis));

const axisNames = ({ axes }: Comparison, some: readonly number[]): string =>
  listed(some.map((axis) => quoted(axisName(axes[axis]))));

/** The values of a condition. Those of several axes, and plain numbers, need the names of their axes. */
function settingOf(comparison: Comparison, { at, order }: ConditionStandings): string {
  const [axis, second] = conditionAxes(comparison);
  const text = valueText(comparison.axes[axis].values[at[axis]]);
  const isClear = second === undefined && /\D/.test(text);
  return quoted(isClear ? text : variantLabel(comparison, order[0].variant, conditionAxes(comparison)));
}

/** The conditions that have leaders, with the keys of their choices. */
const ledConditions = (comparison: Comparison) =>
  findingsOf(comparison)
    .standings.map((each) => ({
      ...each,
      keys: leadersOf(each).map((variant) => choiceKey(comparison, each, variant)),
    }))
    .filter(({ keys }) => keys.length > 0);

const leadsEverywhere = (comparison: Comparison, key: string): boolean =>
  findingsOf(comparison).standings.every((each) => {
    const leaders = leadersOf(each);
    return leaders.length === 0 || leaders.some((variant) => choiceKey(comparison, each, variant) === key);
  });

/** `names`: of the choices that lead in every condition. */
function verdictOf(comparison: Comparison, names: string, isTie: boolean): string {
  const { standings } = findingsOf(comparison);
  const led = ledConditions(comparison);
  const rank = isTie ? 'Tie' : led.every(({ keys }) => keys.length === 1) ? 'Best' : 'Best or tied';
  const [{ order }] = standings;
  if (standings.length === 1) {
    const isAlone = order.slice(1).every(({ place }) => place === 'unmet');
    return isAlone ? `Only ${names} meets the requirements.` : `${rank}: ${names}.`;
  }
  const conditions = conditionAxes(comparison);
  const everywhere = conditions.length === 1 ? `at every ${axisNames(comparison, conditions)}` : 'in every condition';
  return `${rank} ${led.length < standings.length ? 'wherever there is a winner' : everywhere}: ${names}.`;
}

function changingWinner(comparison: Comparison, title: string): string[] {
  const conditions = conditionAxes(comparison);
  const led = ledConditions(comparison);
  // Pairs of conditions that differ in one axis, and have no leader in common.
  const flips = led.flatMap((a, i) =>
    led.slice(i + 1).flatMap((b) => {
      const changed = conditions.filter((axis) => a.at[axis] !== b.at[axis]);
      return changed.length === 1 && !a.keys.some((key) => b.keys.includes(key)) ? { a, b, axis: changed[0] } : [];
    }),
  );
  const along = conditions.filter((axis) => flips.length === 0 || flips.some((flip) => flip.axis === axis));
  const clear = flips.filter(({ a, b }) => a.keys.length === 1 && b.keys.length === 1);
  const example = clear.findLast(({ a }) => a === clear[0].a);
  const winners =
    example &&
    [example.a, example.b].map(
      (each) => `${choiceName(comparison, each.order[0].variant)} at ${settingOf(comparison, each)}`,
    );
  return [
    `${title}: the winner changes with ${axisNames(comparison, along)}.`,
    ...(winners ? [`Best: ${winners.join('; ')}.`] : []),
  ];
}

/** The candidates for remedies mostly have the harms of the scenario, so only those of the best one are said. */
function caveatOf(comparison: Comparison): string {
  const { metrics, variants, remedies, changes } = comparison;
  const { winner, pictured, claims = [] } = findingsOf(comparison);
  const harms = (remedies ? [] : metrics).flatMap((info, metric) => {
    const some = isHarmMetric(info)
      ? variants.flatMap(({ means }, variant) => (means[metric]?.mean ? variant : []))
      : [];
    if (some.length === 0) return [];
    if (info.name === 'violations') return `An invariant is violated by ${variantNames(comparison, some)}.`;
    return `${titleOf(comparison, metric)}: ${rangeOf(comparison, metric, some)} a run with ${variantNames(comparison, some)}.`;
  });
  const missed = changes
    ? (winner?.missed ?? []).filter((expression) => remedies || expression !== UNBROKEN.expression)
    : [];
  // The headline of a remedy has its cost, and an author's answer may be about another variant than the winner.
  const catches = (writtenHeadline(comparison) === undefined ? (winner?.catches ?? []) : [])
    .map(({ metric, rival }) => ({ metric: metricIndex(comparison, metric), rival }))
    .filter(({ metric }) => (remedies ? metrics[metric].unit !== 'money' : !isHarmMetric(metrics[metric])))
    .slice(0, changes ? undefined : 1)
    .map(({ metric, rival }) => {
      const [own, other] = valuesOf(comparison, metric, [winner?.variant ?? rival, rival]);
      return `${lowerCased(titleOf(comparison, metric))} ${own}, against ${other} for ${choiceName(comparison, rival)}`;
    });
  const clauses = [...missed.map((expression) => `it misses ${plain(expression, TEXT_MAX)}`), ...catches];
  const isIncomplete = variants.some(({ means }) => means[metricIndex(comparison, pictured)]?.unvisitedStates);
  return sentences(
    ...harms,
    ...claims.map(
      ({ text, verdict }) =>
        verdict === 'contradicted' && `The runs contradict the file's claim ${plain(text, TEXT_MAX)}.`,
    ),
    winner &&
      clauses.length > 0 &&
      `The catch of ${quoted(variantLabel(comparison, winner.variant))}: ${clauses.join('; ')}.`,
    isIncomplete && 'The runs missed failure states that may change the answer.',
  );
}
