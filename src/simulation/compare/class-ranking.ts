/**
 * Ranks the submissions of a class over several scenarios by their mean place (the Borda count). Places need no common unit, so a
 * latency and a cost weigh the same. They come from means, without a test of significance.
 */
import type { UnsettledQueues } from '../../engine/measure/result.ts';
import type { Comparison, Interval, MetricInfo } from './comparison.ts';

export interface ClassScenario {
  readonly label: string;
  /** Undefined if every variant has failed. */
  readonly comparison: Comparison | undefined;
  /** The axis that has the submissions, and the student of each of their variants. */
  readonly axis: number;
  readonly students: ReadonlyMap<number, string>;
}

/** Each is worse than the one before it. */
const STATUSES = ['ranked', 'ruled out', 'not measured', 'failed'] as const;

export interface ClassResult {
  readonly status: (typeof STATUSES)[number];
  readonly value: Interval | null;
  /** Counted from 1. Tied submissions have the mean of the places that they fill. */
  readonly place: number;
  /** Present if the value counts, although it was measured while queues were still filling. */
  readonly unsettled?: UnsettledQueues;
}

/** A scenario, or one setting of its other axes. */
export interface ClassColumn {
  readonly scenario: string;
  /** Such as `rate=10/s`; empty without other axes. */
  readonly condition: string;
  /** Absent if every variant has failed. */
  readonly metric?: MetricInfo;
}

export interface RankedSubmission {
  readonly name: string;
  /** Counted from 1. Equal mean places have the same rank. */
  readonly rank: number;
  /** Every scenario weighs the same, however many columns it has. */
  readonly meanPlace: number;
  /** By column. */
  readonly results: readonly ClassResult[];
}

export interface ClassRanking {
  readonly columns: readonly ClassColumn[];
  /** The best first. */
  readonly rows: readonly RankedSubmission[];
}

type Outcome = Omit<ClassResult, 'place'>;

const FAILED: Outcome = { status: 'failed', value: null };

/** Mean places are sums of fractions, and equal ones must not differ by their rounding. */
const PLACE_DECIMALS = 9;

function outcomeOf({ variants, expectations }: Comparison, variant: number | undefined): Outcome {
  if (variant === undefined || variants[variant].failure !== undefined) return FAILED;
  const { means, disqualified, unsettled } = variants[variant];
  const isRuledOut = disqualified || expectations.some(({ missedBy }) => missedBy.includes(variant));
  const status = isRuledOut ? 'ruled out' : means[0] === null ? 'not measured' : 'ranked';
  return { status, value: means[0], ...(status === 'ranked' && unsettled && { unsettled }) };
}

/** The value of a submission that is ruled out does not count, since it may be the result of losing requests. */
function withPlaces(outcomes: readonly Outcome[], metric: MetricInfo | undefined): ClassResult[] {
  const sign = metric?.better === 'higher' ? -1 : 1;
  const loss = ({ status, value }: Outcome): number => (status === 'ranked' && value !== null ? sign * value.mean : 0);
  const order = (a: Outcome, b: Outcome): number =>
    STATUSES.indexOf(a.status) - STATUSES.indexOf(b.status) || loss(a) - loss(b) || 0;
  return outcomes.map((own) => {
    const ahead = outcomes.filter((other) => order(other, own) < 0).length;
    const tied = outcomes.filter((other) => order(other, own) === 0).length;
    return { ...own, place: ahead + (tied + 1) / 2 };
  });
}

interface FilledColumn {
  readonly column: ClassColumn;
  /** By student. */
  readonly results: readonly ClassResult[];
}

function columnsOf({ label, comparison, axis, students }: ClassScenario, names: readonly string[]): FilledColumn[] {
  if (comparison === undefined) {
    const outcomes = names.map(() => FAILED);
    return [{ column: { scenario: label, condition: '' }, results: withPlaces(outcomes, undefined) }];
  }
  const { axes, variants, metrics } = comparison;
  const conditionOf = (variant: number): string =>
    axes
      .flatMap(({ label, values }, i) =>
        i === axis || values.length === 1 ? [] : `${label}=${values[variants[variant].at[i]].text}`,
      )
      .join(', ');
  return [...new Set([...students.keys()].map(conditionOf))].map((condition) => {
    const own = [...students.keys()].filter((variant) => conditionOf(variant) === condition);
    const variantOf = new Map(own.map((variant) => [students.get(variant), variant]));
    const outcomes = names.map((name) => outcomeOf(comparison, variantOf.get(name)));
    return { column: { scenario: label, condition, metric: metrics[0] }, results: withPlaces(outcomes, metrics[0]) };
  });
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value) / values.length;

/** The first metric of each comparison decides, and must have a better direction. */
export function rankClass(scenarios: readonly ClassScenario[]): ClassRanking {
  const names = [...new Set(scenarios.flatMap(({ students }) => [...students.values()]))];
  const byScenario = scenarios.map((scenario) => columnsOf(scenario, names));
  const rows = names.map((name, student) => {
    const places = byScenario.map((columns) => mean(columns.map(({ results }) => results[student].place)));
    const results = byScenario.flat().map((column) => column.results[student]);
    return { name, meanPlace: Number(mean(places).toFixed(PLACE_DECIMALS)), results };
  });
  return {
    columns: byScenario.flat().map(({ column }) => column),
    rows: rows
      .map((row) => ({ rank: 1 + rows.filter(({ meanPlace }) => meanPlace < row.meanPlace).length, ...row }))
      .sort((a, b) => a.rank - b.rank),
  };
}
