/**
 * The findings of a comparison in words. Names that users choose would break sentences that are built around them, so a name always
 * stands in quotation marks, in one of a few fixed forms.
 */

import { isChosen } from '../../simulation/compare/axes.ts';
import type { Comparison, Interval } from '../../simulation/compare/comparison.ts';
import type { AxisEffect } from '../../simulation/compare/findings/axis-effects.ts';
import { type MetricCatch, subjectOf } from '../../simulation/compare/findings/catches.ts';
import {
  type ComparisonFindings,
  type ComparisonWinner,
  findingsOf,
  type MetricFindings,
  metricIndex,
} from '../../simulation/compare/findings/findings.ts';
import { UNBROKEN } from '../../simulation/compare/judge-expectations.ts';
import { changeSentence } from '../changes/change-headline.ts';
import { capitalized } from '../metric-title.ts';
import { remedyDetails, remedyHeadline } from '../remedies/messages.ts';
import { plain } from '../text/typeset.ts';
import { axisName, lowerCased, quoted, valueLabel, valueText, variantLabel } from './axis-words.ts';
import { columnFormat } from './column-format.ts';
import { comparedMetric } from './compared-metric.ts';
import { variedAxes } from './figure-layout.ts';

/** Whole sentences. */
export interface ComparisonAnswer {
  /** The largest effect, with its numbers. */
  readonly headline: string;
  /** What speaks against the winner. Empty if nothing does. */
  readonly caveat: string;
  /** Ties, the other axes, and what was examined for a catch. */
  readonly details: readonly string[];
}

/** A longer list of names would be unreadable. */
const NAMES_MAX = 3;
const TEXT_MAX = 160;
/** A smaller ratio says less than the two values do. */
const RATIO_WORTH_SAYING = 1.5;
/** A title that counts things, such as `ready servers` or `messages per operation`. */
const PLURAL = /^(\w+ )?\w+[^s\W]s( (per|that|of|from|lost)\b|$)/;

export function answerOf(
  comparison: Comparison,
  findings: ComparisonFindings = findingsOf(comparison),
): ComparisonAnswer {
  const { changes, variants, remedies } = comparison;
  const { metrics, winner } = findings;
  const only = (headline: string): ComparisonAnswer => ({ headline, caveat: '', details: [] });
  if (remedies !== undefined) {
    const headline = remedyHeadline(comparison, remedies);
    return { headline, caveat: caveatOf(comparison, findings), details: remedyDetails(comparison, remedies) };
  }
  if (nothingDiffers(comparison))
    return only('No metric differs between the variants: the varied setting has no effect in these runs.');
  const last = metrics.findLast(({ outcome }) => outcome !== 'unmeasured');
  const hasDisqualified = variants.some(({ disqualified }) => disqualified);
  if (last === undefined && hasDisqualified) return only(qualifiedSentence(comparison, findings.pictured));
  if (last === undefined) return only('None of the requested metrics was measured in two variants with the same seed.');
  const caveat = caveatOf(comparison, findings);
  const noCatch = winner && caveat === '' ? noCatchSentence(comparison, winner) : [];
  if (changes !== undefined && variants.some(({ runs }) => runs > 1)) {
    const details = winner ? [fromBaseline(comparison, winner.variant), ...noCatch] : [];
    return { headline: changeSentence(comparison, changes), caveat, details };
  }
  const pictured = metrics.find(({ metric }) => metric === findings.pictured) ?? last;
  const others = metrics
    .filter((each) => each !== pictured && each.outcome !== 'effect' && each.outcome !== 'unmeasured')
    .map((each) => noEffectSentence(comparison, each, false));
  const opening = pictured.outcome === 'effect' ? [] : [noEffectSentence(comparison, pictured, true)];
  const lead = pictured.outcome === 'no difference' ? leadSentence(comparison, pictured.effects[0]) : [];
  const [effect, ...details] = last.outcome === 'effect' ? effectSentences(comparison, last, winner) : [];
  const headline = [...opening, ...(effect === undefined ? [] : [effect])].join(' ');
  return {
    headline: hasDisqualified ? `Among the variants that meet the expectations, ${lowerCased(headline)}` : headline,
    caveat,
    details: [...lead, ...others, ...details, ...noCatch],
  };
}

/** For variants that have no rival left. */
function qualifiedSentence(comparison: Comparison, metric: string): string {
  const index = metricIndex(comparison, metric);
  const left = comparison.variants.flatMap(({ runs, disqualified, means }, variant) => {
    if (runs === 0 || disqualified) return [];
    const value = means[index] && ` (${metricWords(comparison, metric)}: ${valuesOf(comparison, metric, [variant])})`;
    return `${quoted(variantLabel(comparison, variant))}${value ?? ''}`;
  });
  return `Only ${inRow(left, 'and')} ${left.length === 1 ? 'meets' : 'meet'} the expectations.`;
}

/** The whole answer as one paragraph. */
export function answerSentence(comparison: Comparison): string {
  const { headline, caveat, details } = answerOf(comparison);
  return [headline, caveat, ...details].filter(Boolean).join(' ');
}

/** Bit for bit, in every run of every variant. */
const nothingDiffers = ({ variants, values }: Comparison): boolean =>
  variants.every(({ runs }) => runs > 0) &&
  values.every((runs) => runs.every((run, seed) => run.every((figure, at) => figure === values[0][seed][at])));

const inRow = (names: readonly string[], word: string): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${word} ${names.at(-1)}`;

const metricWords = (comparison: Comparison, metric: string): string =>
  plain(lowerCased(comparedMetric(comparison, metricIndex(comparison, metric)).title), TEXT_MAX);

const axisWords = ({ axes }: Comparison, axis: number): string => plain(axisName(axes[axis]), TEXT_MAX);

const valueName = ({ axes, variants }: Comparison, axis: number, variant: number): string =>
  quoted(valueText(axes[axis].values[variants[variant].at[axis]]));

/** `, at “Fan-out: 100”`; empty if no other axis is varied. */
function settingOf(comparison: Comparison, axis: number, variant: number): string {
  const { axes, variants } = comparison;
  const others = variedAxes(comparison).filter((other) => other !== axis);
  const labels = others.map((other) => valueLabel(axes[other], variants[variant].at[other]));
  return others.length === 0 ? '' : `, at ${quoted(labels.join(', '))}`;
}

/** The values as the picture has them, or with more digits if they would read the same. */
function valuesOf(comparison: Comparison, metric: string, some: readonly number[]): string[] {
  const index = metricIndex(comparison, metric);
  const { unit, format } = comparedMetric(comparison, index);
  const values = some.map((variant) => comparison.variants[variant].means[index] as Interval);
  const texts = values.map(format.mean);
  return new Set(texts).size === texts.length ? texts : values.map(columnFormat(unit, values).mean);
}

/** `, 11 times as much`, for the second of two variants. */
function ratioOf(comparison: Comparison, metric: string, { best, worst }: AxisEffect): string {
  const index = metricIndex(comparison, metric);
  const [a, b] = [best, worst].map((variant) => comparison.variants[variant].means[index] as Interval);
  const ratio = b.mean / a.mean;
  if (!(ratio >= RATIO_WORTH_SAYING && ratio < Infinity) || a.censored) return '';
  return `, ${b.censored ? 'at least ' : ''}${Number(ratio.toPrecision(2))} times as much`;
}

/** `best is “a” (1 s), worst is “b” (3 s, 3 times as much), at “c”`. */
function ends(comparison: Comparison, metric: string, effect: AxisEffect): string {
  const { axis, best, worst, isRanked } = effect;
  const [first, second] = valuesOf(comparison, metric, [best, worst]);
  const [a, b] = [best, worst].map((variant) => valueName(comparison, axis, variant));
  const ratio = ratioOf(comparison, metric, effect);
  const where = settingOf(comparison, axis, best);
  return isRanked && effect.verdict === 'matters'
    ? `best is ${a} (${first}), worst is ${b} (${second}${ratio})${where}`
    : `from ${first} with ${a} to ${second} with ${b}${where}`;
}

function noEffectSentence(comparison: Comparison, found: MetricFindings, withValues: boolean): string {
  const { metric, outcome, effects } = found;
  const words = metricWords(comparison, metric);
  if (outcome === 'same') {
    const [value] = valuesOf(comparison, metric, [effects[0].best]);
    return `Every variant has the same ${words} (${value}).`;
  }
  if (outcome === 'cut off') {
    const { whyCensored } = comparedMetric(comparison, metricIndex(comparison, metric));
    return `The variants cannot be ranked by ${words}: values are only lower bounds, because ${whyCensored}.`;
  }
  const range = withValues ? `: it ranges ${ends(comparison, metric, effects[0])}` : '';
  return comparison.variants.every(({ runs }) => runs < 2)
    ? `One seed cannot distinguish a real difference in ${words} from chance${range}.`
    : `No clear difference in ${words}${range}.`;
}

/** A difference that every seed shows is worth saying, even where the seeds are too few for the test. */
function leadSentence(comparison: Comparison, { axis, best, worst, isRanked, isConsistent }: AxisEffect): string[] {
  const { runs } = comparison.variants[best];
  if (!isConsistent || !isRanked || runs < 2 || comparison.method?.name === 'incidents') return [];
  const [a, b] = [best, worst].map((variant) => valueName(comparison, axis, variant));
  return [`${a} is ahead of ${b} with ${runs === 2 ? 'both' : `all ${runs}`} seeds, which may still be chance.`];
}

/** The first is the headline. */
function effectSentences(
  comparison: Comparison,
  { metric, effects }: MetricFindings,
  winner?: ComparisonWinner,
): string[] {
  const words = metricWords(comparison, metric);
  const [first, ...others] = effects;
  const depends = `${capitalized(words)} ${PLURAL.test(words) ? 'depend' : 'depends'}${others.length > 0 ? ' most' : ''}`;
  const withVerdict = (wanted: AxisEffect['verdict']): AxisEffect[] =>
    others.filter(({ verdict }) => verdict === wanted);
  const lesser = withVerdict('matters');
  const also = (effect: AxisEffect): string =>
    `It also depends on ${axisWords(comparison, effect.axis)}: ${ends(comparison, metric, effect)}.`;
  // If the largest effect is that of a load or a fault, the headline also needs the choice that the reader has.
  const choice = [first, ...lesser].find(({ isRanked }) => isRanked);
  const headline = `${depends} on ${axisWords(comparison, first.axis)}: ${ends(comparison, metric, first)}.`;
  const without = withVerdict('no difference').map(({ axis }) => axisWords(comparison, axis));
  const ofChoice = choice === undefined || choice === first ? [] : [also(choice)];
  const ofWinner = winner && choice ? winnerSentences(comparison, metric, choice, winner, effects) : undefined;
  return [
    [headline, ...ofChoice, ...(ofWinner?.corrections ?? [])].join(' '),
    ...tieSentence(comparison, choice ?? first),
    ...lesser.filter((effect) => effect !== choice).map(also),
    ...withVerdict('undecided').map(
      (effect) =>
        `The effect of ${axisWords(comparison, effect.axis)} is not significant yet: ${ends(comparison, metric, effect)}.`,
    ),
    ...(without.length > 0 ? [`No clear difference comes from ${inRow(without, 'or')}.`] : []),
    ...(ofWinner?.confirmations ?? []),
  ];
}

function tieSentence(
  comparison: Comparison,
  { axis, best, worst, tied, isRanked, isSignificant }: AxisEffect,
): string[] {
  const name = (variant: number): string => valueName(comparison, axis, variant);
  if (!isSignificant) return [`The difference between ${name(best)} and ${name(worst)} is not significant yet.`];
  if (!isRanked || tied.length === 0) return [];
  const more = tied.length > NAMES_MAX ? [`${tied.length - NAMES_MAX} more`] : [];
  return [`Not clearly worse than ${name(best)}: ${inRow([...tied.slice(0, NAMES_MAX).map(name), ...more], 'and')}.`];
}

/** `corrections`: another variant is better than the best of the headline's line, so they belong into the headline. */
function winnerSentences(
  comparison: Comparison,
  metric: string,
  { axis, best }: AxisEffect,
  { variant, interaction }: ComparisonWinner,
  effects: readonly AxisEffect[],
): { corrections: string[]; confirmations: string[] } {
  const { axes, variants } = comparison;
  const corrections: string[] = [];
  const confirmations: string[] = [];
  const others = effects.filter((effect) => effect.axis !== axis && effect.verdict === 'matters');
  if (interaction?.kind === 'reversal') {
    const other = interaction.variant;
    const changed = variedAxes(comparison).filter((i) => i !== axis && variants[other].at[i] !== variants[best].at[i]);
    const names = changed.map((i) => axisWords(comparison, i));
    const [value] = valuesOf(comparison, metric, [other]);
    corrections.push(
      `The winner depends on ${inRow(names, 'and')}: best is ${valueName(comparison, axis, other)} (${value})${settingOf(comparison, axis, other)}.`,
    );
  } else if (interaction?.kind === 'none' && others.length > 0) {
    const names = others.map((effect) => axisWords(comparison, effect.axis));
    confirmations.push(`Nothing clearly beats ${valueName(comparison, axis, best)} for any ${inRow(names, 'or')}.`);
  }
  if (others.some((effect) => isChosen(axes[effect.axis].path))) {
    const [value] = valuesOf(comparison, metric, [variant]);
    const sentences = variant === best ? confirmations : corrections;
    sentences.push(`The best combination is ${quoted(variantLabel(comparison, variant))} (${value}).`);
  }
  return { corrections, confirmations };
}

function fromBaseline(comparison: Comparison, variant: number): string {
  const { name } = comparison.metrics[0];
  const [before, after] = valuesOf(comparison, name, [0, variant]);
  return `It takes ${metricWords(comparison, name)} from ${before} to ${after}.`;
}

function catchClause(comparison: Comparison, winner: number, { metric, rival }: MetricCatch): string {
  const [own, other] = valuesOf(comparison, metric, [winner, rival]);
  const against = `against ${other} for ${quoted(variantLabel(comparison, rival))}`;
  if (metric === 'availability.requests') return `loses more requests (${own} succeed, ${against})`;
  if (metric === 'cost.perYear') return `costs more (${own} a year, ${against})`;
  return `is worse in ${metricWords(comparison, metric)} (${own}, ${against})`;
}

function caveatOf(comparison: Comparison, { winner, metrics }: ComparisonFindings): string {
  const metric = metricIndex(comparison, metrics[metrics.length - 1].metric);
  const isIncomplete = comparison.variants.some(({ means }) => means[metric]?.unvisitedStates !== undefined);
  const doubt = isIncomplete ? ['The runs missed failure states that may change the answer.'] : [];
  if (winner === undefined) return doubt.join('');
  const clauses = [
    ...winner.missed.map((expression) =>
      expression === UNBROKEN.expression ? 'violates an invariant' : `misses ${plain(expression, TEXT_MAX)}`,
    ),
    // The headline of a remedy has its cost.
    ...winner.catches
      .filter(({ metric }) => !comparison.remedies || metric !== 'cost.perYear')
      .map((each) => catchClause(comparison, winner.variant, each)),
  ];
  const name = quoted(variantLabel(comparison, winner.variant));
  return [...(clauses.length > 0 ? [`The catch: ${name} ${inRow(clauses, 'and')}.`] : []), ...doubt].join(' ');
}

function noCatchSentence(comparison: Comparison, { checked }: ComparisonWinner): string[] {
  const subjects = checked.map((name) => {
    const subject = subjectOf(comparison.metrics[metricIndex(comparison, name)]);
    return subject === name ? metricWords(comparison, name) : subject;
  });
  return subjects.length === 0 ? [] : [`No catch was found in ${inRow([...new Set(subjects)], 'or')}.`];
}
