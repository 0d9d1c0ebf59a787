/** The criteria of the campaign, over all scenarios. */
import type { RoughBasis } from '../../src/engine/measure/estimate-result.ts';
import { estimate, mean } from '../validation/statistics.ts';
import type { ComparedScenario, Comparison } from './compare.ts';

export type RoughComparison = Comparison & { readonly basis: RoughBasis; readonly isBound: boolean };

export type Outcome = {
  readonly number: number;
  /** The leading availability of each rough answer that is printed. */
  readonly rough?: readonly RoughComparison[];
  /** Present if a check has refused the estimate. */
  readonly alarm?: 'true' | 'false';
} & (
  | ({ readonly kind: 'compared' } & ComparedScenario)
  | { readonly kind: 'refused' | 'failed'; readonly reason: string }
);

export interface Criterion {
  readonly name: string;
  readonly measured: string;
  readonly holds: boolean;
}

const COVERAGE_MIN = 0.9;
const MEAN_ERROR_MAX = 0.05;
/** The mean error is over references with at most this relative standard error. Their noise then shifts it by at most 1.6 %. */
const SHARP = 0.25;
/** An estimator must not pass by refusing what is hard. */
const REFUSED_MAX = 0.25;
const FALSE_ALARMS_MAX = 0.05;
/** This share of the rough answers must be within that factor of their references. */
const ROUGH = { share: 0.9, factor: 2 };
/** This share of all printed rough answers must have the reference within their range. */
const IN_RANGE_MIN = 0.95;
const CHANCE_BINS = [0, 0.1, 0.5, 0.9];
/** In each bin, the claimed chance may differ from the observed one by this much, and two standard errors. */
const CHANCE_ERROR_MAX = 0.05;

export const percent = (share: number): string => `${(100 * share).toFixed(1)} %`;

export function judge(outcomes: readonly Outcome[]): Criterion[] {
  const compared = outcomes.filter((outcome) => outcome.kind === 'compared');
  const comparisons = compared.flatMap((each) => each.comparisons);
  const atMost = (name: string, share: number, found: readonly Outcome[]): Criterion => ({
    name,
    measured: `${found.length} of ${outcomes.length} scenarios ${found.map(({ number }) => number).join(' ')}`.trim(),
    holds: found.length <= share * outcomes.length,
  });
  return [
    ...['time', 'requests', 'client', 'objective'].flatMap((group) => {
      const own = comparisons.filter(({ measure }) => measure.startsWith(group));
      return [coverage(group, own), meanError(group, own)];
    }),
    ...calibration(compared.flatMap(({ chance }) => chance ?? [])),
    atMost('a factor of two outside', 0, outcomes.filter(isFar)),
    atMost(
      'refused',
      REFUSED_MAX,
      outcomes.filter(({ kind }) => kind === 'refused'),
    ),
    atMost(
      'false alarms',
      FALSE_ALARMS_MAX,
      outcomes.filter(({ alarm }) => alarm === 'false'),
    ),
    roughAnswers(outcomes.flatMap(({ rough }) => rough?.find(({ isBound }) => !isBound) ?? [])),
    roughRanges(outcomes.flatMap(({ rough }) => rough ?? [])),
    atMost(
      'crashed or timed out',
      0,
      outcomes.filter(({ kind }) => kind === 'failed'),
    ),
  ];
}

/** Only references that are sharp can judge a factor of two. */
const isSharp = ({ reference, standardError }: Comparison): boolean => standardError < SHARP * reference;

export const isRoughlyWrong = (rough: Comparison): boolean =>
  isSharp(rough) &&
  (rough.claimed.mean > ROUGH.factor * rough.reference || rough.reference > ROUGH.factor * rough.claimed.mean);

/** The reference's value itself must lie in the range, so its own error counts against the answer. */
export const isOutOfRange = (rough: Comparison): boolean =>
  isSharp(rough) && (rough.reference < rough.claimed.low || rough.reference > rough.claimed.high);

function roughRanges(all: readonly RoughComparison[]): Criterion {
  const sharp = all.filter(isSharp);
  const counted = (own: readonly Comparison[]): string =>
    `${own.filter((each) => !isOutOfRange(each)).length} of ${own.length}`;
  const ranges = sharp.filter(({ isBound }) => !isBound);
  const widths = ranges.map(({ claimed }) => claimed.high / claimed.low).sort((a, b) => a - b);
  return {
    name: 'ranges of rough answers',
    measured: `${counted(sharp)} have the reference; without bounds ${counted(ranges)}, whose median spans a factor of ${widths[widths.length >> 1]?.toFixed(1)}`,
    holds: sharp.filter(isOutOfRange).length <= (1 - IN_RANGE_MIN) * sharp.length,
  };
}

/** `all`: the first of each scenario that is no bound. */
function roughAnswers(all: readonly RoughComparison[]): Criterion {
  const sharp = all.filter(isSharp);
  const counted = (own: readonly Comparison[]): string =>
    `${own.filter((each) => !isRoughlyWrong(each)).length} of ${own.length}`;
  const chained = sharp.filter(({ basis }) => basis === 'chained run');
  return {
    name: 'rough answers',
    measured: `${counted(sharp)} within a factor of two; from chained runs ${counted(chained)}`,
    holds: sharp.filter(isRoughlyWrong).length <= (1 - ROUGH.share) * sharp.length,
  };
}

const isFar = (outcome: Outcome): boolean =>
  outcome.kind === 'compared' && outcome.comparisons.some(({ verdict }) => verdict === 'far');

/** What shows a planted error: the criteria and scenarios that fail only with it. A crash does not count. */
export function evidenceOf(planted: readonly Outcome[], correct: readonly Outcome[]): string[] {
  const failures = (outcomes: readonly Outcome[]): string[] => [
    ...judge(outcomes.filter((_, i) => planted[i].kind === 'compared' && correct[i].kind === 'compared')).flatMap(
      ({ name, holds }) => (holds ? [] : name),
    ),
    ...outcomes.filter(isFar).map(({ number }) => `scenario ${number}`),
  ];
  const known = new Set(failures(correct));
  return failures(planted).filter((failure) => !known.has(failure));
}

function coverage(group: string, comparisons: readonly Comparison[]): Criterion {
  const resolved = comparisons.filter(({ verdict }) => verdict !== 'unresolved');
  const share = mean(resolved.map(({ verdict }) => Number(verdict === 'covers')));
  return {
    name: `${group}: coverage`,
    measured: `${percent(share)} of ${resolved.length}, and ${comparisons.length - resolved.length} unresolved`,
    holds: share >= COVERAGE_MIN,
  };
}

/** Errors are relative to the mean of both values, so that half and double count alike. */
function meanError(group: string, comparisons: readonly Comparison[]): Criterion {
  const sharp = comparisons.filter(isSharp);
  const errors = sharp.map(({ claimed, reference }) => (2 * (claimed.mean - reference)) / (claimed.mean + reference));
  const { value, standardError = 0 } = estimate(errors);
  const noise = mean(sharp.map((each) => each.standardError / each.reference));
  return {
    name: `${group}: mean error`,
    measured: `${percent(value)} ± ${percent(standardError)} of ${sharp.length}; unsigned ${percent(mean(errors.map(Math.abs)))}, with references to ± ${percent(noise)}`,
    holds: Math.abs(value) < MEAN_ERROR_MAX,
  };
}

function calibration(chances: readonly NonNullable<ComparedScenario['chance']>[]): Criterion[] {
  return CHANCE_BINS.flatMap((from, bin) => {
    const own = chances.filter(({ claimed }) => CHANCE_BINS.findLast((start) => start <= claimed) === from);
    if (own.length < 2) return [];
    const { value, standardError = 0 } = estimate(own.map(({ claimed, observed }) => observed - claimed));
    const claimed = mean(own.map((each) => each.claimed));
    return {
      name: `chances of ${100 * from} to ${100 * (CHANCE_BINS[bin + 1] ?? 1)} %`,
      measured: `claimed ${percent(claimed)}, observed ${percent(claimed + value)} ± ${percent(standardError)} in ${own.length} scenarios`,
      holds: Math.abs(value) <= CHANCE_ERROR_MAX + 2 * standardError,
    };
  });
}
