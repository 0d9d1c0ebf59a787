/** The notes that accompany the answer of a comparison. */

import { formatCount } from '../../core/units/format-quantity.ts';
import { isAmount } from '../../engine/measure/combine/combining-rules.ts';
import { DEFINITE_FAILURES, FAILED_REQUESTS } from '../../engine/measure/metrics.ts';
import { variedAxes } from '../../simulation/compare/axes.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { isFixedPrice } from '../../simulation/compare/findings/against-reference.ts';
import {
  answersByRank,
  findingsOf,
  isDecisive,
  metricIndex,
  nothingDiffers,
} from '../../simulation/compare/findings/findings.ts';
import { hasBest, leadersOf, possibleBest, variantsWith } from '../../simulation/compare/findings/standings.ts';
import { type JudgedGoal, needsSeeds } from '../../simulation/compare/goal/goal.ts';
import { UNBROKEN } from '../../simulation/compare/judge-expectations.ts';
import { seedValues } from '../../simulation/compare/pooling/seed-values.ts';
import { levelOf } from '../../simulation/compare/rank.ts';
import { stageAfter } from '../../simulation/compare/seed-stages.ts';
import { SEED_STAGES } from '../../simulation/compare/sequential.ts';
import { evaluateExpectation } from '../../simulation/expectation.ts';
import { leftOutTimeouts } from '../../simulation/expectation-warnings.ts';
import { assumptionSentences } from '../assumption-messages.ts';
import { formatFigure } from '../format.ts';
import { type IntervalNote, WHY_OPEN, withheldSentences } from '../interval-messages.ts';
import { choiceName, marginText } from './answer-words.ts';
import { quoted, titleOfMetric, variantLabel } from './axis-words.ts';
import { comparedMetric, goalText } from './compared-metric.ts';

/** `4 variants, 3 seeds each`; after an interruption `4 variants, 2 to 3 seeds each`. */
export function countVariants({ variants, method }: Pick<Comparison, 'variants' | 'method'>): string {
  if (method?.name === 'incidents') return `${formatCount(variants.length)} variants`;
  const runs = variants.map((variant) => variant.runs);
  const least = Math.min(...runs);
  const most = Math.max(...runs);
  const range = least === most ? formatCount(most) : `${formatCount(least)} to ${formatCount(most)}`;
  return `${formatCount(variants.length)} variants, ${most === 1 && least === 1 ? 'one seed' : `${range} ${most === 1 ? 'seed' : 'seeds'} each`}`;
}

/** Four times the seeds halve an interval. */
const MORE_SEEDS = 4;

/** The options that go on with an undecided comparison. Empty if nothing is undecided that more work could settle. */
export function continuationText(comparison: Comparison): string {
  const { goal, changes, interrupted, method, seeds, variants, axes, isStaged, budget = 1 } = comparison;
  const { standings, pictured } = findingsOf(comparison);
  const metric = metricIndex(comparison, pictured);
  const isRanked =
    answersByRank(comparison) && !nothingDiffers(comparison) && (hasBest(comparison, metric) || !isDecisive(standings));
  const hasOpenRank =
    isRanked &&
    standings.some(
      (each) =>
        leadersOf(each).length > 0 &&
        variantsWith(each, 'undecided').some((variant) => !variants[variant].means[metric]?.censored),
    );
  if (changes || interrupted || seeds.length < 2 || !(hasOpenRank || goal?.variants.some(needsSeeds))) return '';
  // The note on the missed failure states has its own number of runs.
  if (variants.some(({ means }) => means[metric]?.unvisitedStates)) return '';
  const isUndecided = (variant: number): boolean =>
    needsSeeds(goal?.variants[variant]) ||
    (hasOpenRank &&
      standings.some((each) => variantsWith(each, 'undecided').length > 0 && possibleBest(each).includes(variant)));
  const [openTail] = variants.flatMap(({ means }, variant) => (isUndecided(variant) && means[metric]?.openTail) || []);
  if (openTail) return `To decide the rest, use a longer duration: ${WHY_OPEN[openTail.reason]}.`;
  const repeatWith = (options: string): string => `To decide the rest, add ${options} --resume.`;
  if (method?.name === 'incidents') return repeatWith('a smaller --precision and');
  if (!isStaged || !axes.some(({ isSearched }) => isSearched))
    return repeatWith(`--runs ${MORE_SEEDS * Math.max(SEED_STAGES[0], seeds.length)}`);
  const mayGoOn = variants.some(({ runs }, variant) => needsSeeds(goal?.variants[variant]) && stageAfter(runs));
  return mayGoOn ? repeatWith(`--budget ${MORE_SEEDS * budget}`) : '';
}

export const valuesSentence = ({ pooling }: Comparison): string =>
  pooling
    ? 'Shares and percentiles cover all runs together, and counts are means per run.'
    : 'Values are means per run.';

/** How the values are counted and tested. */
export function statisticsSentences(comparison: Comparison): string {
  if (comparison.seeds.length < 2) return 'One seed cannot show which differences are real: use more with --runs.';
  const level = `${100 * levelOf(comparison)} %${comparison.isStaged ? ' in each stage' : ''}`;
  if (!answersByRank(comparison))
    return `${valuesSentence(comparison)} A value meets or fails the goal only with its whole interval${comparison.isStaged ? ', widened to 99 % for the stages of seeds' : ''}.`;
  const metric = metricIndex(comparison, findingsOf(comparison).pictured);
  if (
    comparison.variants.every((_, variant) =>
      isFixedPrice(comparison.metrics[metric], seedValues(comparison, metric, variant)),
    )
  )
    return 'Prices are exact.';
  const margins = new Set(findingsOf(comparison).standings.map(({ margin }) => marginText(margin)));
  return `${valuesSentence(comparison)} Each variant is tested against the best, at a level of ${level}. A tie is a gap known to be below ${[...margins].join(' or ')}.`;
}

const NAMES_MAX = 2;

/** For use after a colon. */
export function variantNames(comparison: Comparison, some: readonly number[]): string {
  if (some.length === comparison.variants.length) return 'every variant';
  const choices = new Set(some.map((variant) => choiceName(comparison, variant)));
  const alike = [...comparison.variants.keys()].filter((variant) => choices.has(choiceName(comparison, variant)));
  // What holds for a choice in every condition needs no conditions.
  const names =
    alike.length === some.length
      ? [...choices]
      : some.map((variant) => choiceName(comparison, variant, variedAxes(comparison.axes)));
  return names.length > NAMES_MAX ? `${some.length} of ${comparison.variants.length} variants` : names.join('; ');
}

/**
 * The picture of a ranking shows who misses a requirement, and the answer who violates an invariant. Conditions are not ranked, so
 * there a miss is a warning. Most candidates for remedies miss what the scenario misses.
 */
function expectationNotes(comparison: Comparison): IntervalNote[] {
  if (comparison.remedies || !answersByRank(comparison)) return [];
  const { pictured, boundaries } = findingsOf(comparison);
  const isShown = comparison.changes || boundaries || hasBest(comparison, metricIndex(comparison, pictured));
  return comparison.expectations.flatMap(({ expression, missedBy, undecidedBy, requirement }) => [
    ...(missedBy.length > 0 && expression !== UNBROKEN.expression
      ? [
          {
            text: `Misses ${expression}: ${variantNames(comparison, missedBy)}.`,
            isWarning: !isShown && requirement !== undefined,
          },
        ]
      : []),
    ...(undecidedBy
      ? [{ text: `May miss ${expression}: ${variantNames(comparison, undecidedBy)}.`, isWarning: true }]
      : []),
  ]);
}

/** A ranking rules variants out by their means, and ignores the objective. A boundary has its own verdicts. */
function goalNotes(comparison: Comparison): IntervalNote[] {
  const { goal, changes, expectations } = comparison;
  if (goal === undefined || changes) return [];
  const noteOn = (text: string, applies: (judged: JudgedGoal, variant: number) => boolean): IntervalNote[] => {
    const some = goal.variants.flatMap((each, variant) => (each && applies(each, variant) ? variant : []));
    return some.length === 0
      ? []
      : [{ text: `${text} the goal (${goalText(comparison)}): ${variantNames(comparison, some)}.`, isWarning: true }];
  };
  const unmeasured = noteOn('Not measured against', (each) => each.verdict === 'undecided' && !needsSeeds(each));
  if (!answersByRank(comparison)) return unmeasured;
  const noted = expectations.flatMap(({ undecidedBy = [] }) => undecidedBy);
  const missed = expectations.flatMap(({ missedBy }) => missedBy);
  return [
    ...unmeasured,
    ...noteOn('May miss', (each, variant) => needsSeeds(each) && !noted.includes(variant)),
    ...noteOn('Misses', ({ verdict }, variant) => verdict === 'missed' && !missed.includes(variant)),
  ];
}

/** For a comparison that ranks by the definite failures, or limits them. */
function timeoutNotes(comparison: Comparison): IntervalNote[] {
  const { metrics, variants, goal } = comparison;
  const isUsed =
    metrics[metricIndex(comparison, DEFINITE_FAILURES)]?.asked ||
    goal?.parts.some(({ metric }) => metric === DEFINITE_FAILURES);
  const unknown = metricIndex(comparison, 'availability.requests.unknown');
  const most = variants.reduce((largest, { means }) => Math.max(largest, means[unknown]?.mean ?? 0), 0);
  if (!isUsed || most === 0) return [];
  const advice = metrics.some(({ name, precedes }) => precedes && name === findingsOf(comparison).pictured)
    ? `The ranking is by all failed requests. To change that, name both metrics: ${DEFINITE_FAILURES}, then ${FAILED_REQUESTS}.`
    : `${FAILED_REQUESTS} counts all failed requests.`;
  return [{ text: `Definite failures leave out up to ${leftOutTimeouts(most)}. ${advice}`, isWarning: true }];
}

/** `run` passes a limit that only the total of its runs meets, and a comparison does not. */
function totalNotes(comparison: Comparison): IntervalNote[] {
  const { goal, variants, method } = comparison;
  if (method?.name === 'incidents') return [];
  return (goal?.parts ?? []).flatMap((part) => {
    const metric = metricIndex(comparison, part.metric);
    const isMet = (factor: (runs: number) => number): boolean =>
      variants.some(({ means, runs }) => {
        const mean = means[metric]?.mean;
        return evaluateExpectation(part, () => mean && mean * factor(runs)).pass;
      });
    return isAmount(part.metric) && isMet((runs) => runs) && !isMet(() => 1)
      ? {
          text: `The limit of ${part.expression} applies to one run, and not to the total of all seeds.`,
          isWarning: true,
        }
      : [];
  });
}

const claimNotes = (comparison: Comparison): IntervalNote[] =>
  (findingsOf(comparison).claims ?? []).flatMap(({ text, verdict }) =>
    verdict === 'undecided' ? { text: `The runs cannot confirm the file's claim ${text}.`, isWarning: true } : [],
  );

/** What belongs next to the answer. */
export const answerNotes = (comparison: Comparison): IntervalNote[] => [
  ...assumptionSentences(comparison.scenario.assumptions, "the baseline's").map((text) => ({ text, isWarning: true })),
  ...claimNotes(comparison),
  ...expectationNotes(comparison),
  ...goalNotes(comparison),
  ...timeoutNotes(comparison),
  ...totalNotes(comparison),
  ...failureNotes(comparison),
  ...neverAnsweredNotes(comparison),
  ...referenceNotes(comparison),
  ...(comparison.remedies
    ? []
    : [...censoredNotes(comparison), ...openTailNotes(comparison), ...withheldVariantNotes(comparison)]
  ).filter(({ isWarning }) => isWarning || answersByRank(comparison)),
  ...extrapolationNotes(comparison),
  ...methodNotes(comparison),
];

const failureNotes = (comparison: Comparison): IntervalNote[] =>
  comparison.variants.flatMap(({ failure }, variant) =>
    failure === undefined
      ? []
      : {
          text: `${quoted(variantLabel(comparison, variant))} failed, and is not ranked: ${failure.split('\n')[0]}`,
          isWarning: true,
        },
  );

const neverAnsweredNotes = (comparison: Comparison): IntervalNote[] =>
  comparison.variants.flatMap(({ neverAnswered }, variant) =>
    neverAnswered ? { text: `${quoted(variantLabel(comparison, variant))}: ${neverAnswered}.`, isWarning: true } : [],
  );

const censoredNotes = (comparison: Comparison): IntervalNote[] =>
  comparison.metrics.flatMap(({ asked }, metric) => {
    const { variants } = comparison;
    const some = [...variants.keys()].filter((variant) => asked && variants[variant].means[metric]?.censored);
    if (some.length === 0) return [];
    const { title, whyCensored } = comparedMetric(comparison, metric);
    const text = `${title} is only a lower bound, because ${whyCensored}: ${variantNames(comparison, some)}.`;
    return [{ text, isWarning: false }];
  });

function openTailNotes(comparison: Comparison): IntervalNote[] {
  const metric = metricIndex(comparison, findingsOf(comparison).pictured);
  return Object.entries(WHY_OPEN).flatMap(([reason, why]) => {
    const some = comparison.variants.flatMap(({ means }, variant) =>
      means[metric]?.openTail?.reason === reason ? variant : [],
    );
    if (some.length === 0) return [];
    const text = `${comparedMetric(comparison, metric).title} has no upper bound, because ${why}: ${variantNames(comparison, some)}.`;
    return { text, isWarning: false };
  });
}

/** A reference curve that is this many times above or below all results probably has another unit. */
const REFERENCE_RATIO_MAX = 30;

function referenceNotes(comparison: Comparison): IntervalNote[] {
  return (comparison.references ?? []).flatMap(({ metric: name, file, curves }) => {
    const metric = metricIndex(comparison, name);
    const results = comparison.variants.flatMap(({ means }) => means[metric]?.mean || []);
    return curves.flatMap(({ label, points }) => {
      const given = points.flatMap(([, value]) => value || []);
      if (results.length === 0 || given.length === 0) return [];
      const [ours, theirs] = [results, given].map((values) => values.toSorted((a, b) => a - b)[values.length >> 1]);
      if (Math.max(ours / theirs, theirs / ours) < REFERENCE_RATIO_MAX) return [];
      const { unit } = comparison.metrics[metric];
      const text = `The curve ${quoted(label)} of ${file} lies around ${formatFigure(unit, theirs)}, and the results around ${formatFigure(unit, ours)}. Check its unit, and write it in the header, as in “theory (ms)” or “paper (%)”.`;
      return [{ text, isWarning: true }];
    });
  });
}

function methodNotes({ method }: Comparison): IntervalNote[] {
  if (method === undefined) return [];
  const how = method.name === 'incidents' ? 'Estimated by incidents' : 'The scenario runs sequentially';
  return [{ text: `${how}, because ${method.reason}.`, isWarning: false }];
}

function isExtrapolated({ metrics, variants }: Comparison): boolean {
  const extrapolated = metrics.findIndex(({ name }) => name === 'extrapolatedSeconds');
  return variants.some(({ means }) => (means[extrapolated]?.mean ?? 0) > 0);
}

/** A long scenario has a note on its method instead, and its whole runs are out of reach. */
export const extrapolationSentences = (comparison: Comparison): string[] =>
  comparison.method === undefined && isExtrapolated(comparison)
    ? ['Steady time was extrapolated; --no-fast-forward turns that off.']
    : [];

/** A comparison keeps only the metrics of its runs, so this cannot name the alerts. */
function extrapolationNotes(comparison: Comparison): IntervalNote[] {
  const hasAlerts = comparison.metrics.some(({ name, asked }) => asked && name.startsWith('alerts.'));
  const ofAlerts =
    'Time was extrapolated. A latency alert near its threshold can then fire several times more or less often than it would. ' +
    'Use --no-fast-forward to compare such alerts.';
  const texts = hasAlerts && isExtrapolated(comparison) ? [ofAlerts] : extrapolationSentences(comparison);
  return texts.map((text) => ({ text, isWarning: false }));
}

/** Why variants have no interval for the first availability that was asked for: a note for each reason, with its worst case. */
function withheldVariantNotes(comparison: Comparison): IntervalNote[] {
  const { metrics, variants, expectations } = comparison;
  const isOpen = (name: string): boolean =>
    expectations.some((each) => each.undecidedBy && each.expression.startsWith(name));
  const metric = metrics.findIndex(
    ({ name, asked }, at) => (asked || isOpen(name)) && variants.some(({ means }) => means[at]?.withheld !== undefined),
  );
  const withheldOf = (variant: number) => variants[variant].means[metric]?.withheld;
  return (['unvisited-states', 'few-incidents', 'no-incident'] as const).flatMap((reason) => {
    const some = [...variants.keys()].filter((variant) => withheldOf(variant)?.reason === reason);
    const isAside =
      comparison.hasDefaultMetrics &&
      reason === 'no-incident' &&
      findingsOf(comparison).pictured !== metrics[metric]?.name;
    if (some.length === 0 || isAside) return [];
    const worst = some.reduce((a, b) => ((withheldOf(b)?.moreRuns ?? 0) > (withheldOf(a)?.moreRuns ?? 0) ? b : a));
    const example =
      some.length > 1 && reason !== 'no-incident' ? [`For example ${quoted(variantLabel(comparison, worst))}:`] : [];
    const reasons = [...example, ...withheldSentences(variants[worst].means[metric] ?? {})];
    const names = some.length === variants.length ? 'any variant' : variantNames(comparison, some);
    const text = `${titleOfMetric({ metrics }, metrics[metric].name)} has no interval for: ${names}. ${reasons.join(' ')}`;
    // The caveat of the answer names these variants, if it is by this metric.
    const briefText = findingsOf(comparison).pictured === metrics[metric].name ? '' : text;
    return [{ text, isWarning: reason === 'unvisited-states', briefText }];
  });
}

/** Empty without `--until`. */
export function untilSentence({ until, metrics }: Comparison): string {
  if (until === undefined) return '';
  const { unit } = metrics.find(({ name }) => name === until.metric)!;
  const widest = until.widest === null ? '' : ` (widest: ± ${formatFigure(unit, until.widest)})`;
  return `${until.reached ? 'Every' : 'Not every'} interval of ${until.metric} is at most ± ${formatFigure(unit, until.halfWidth)}${widest}.`;
}
