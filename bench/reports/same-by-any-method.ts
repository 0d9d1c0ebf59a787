/**
 * The second general test: a summary does not depend on the method. The reference is one run that simulates every event. Its
 * verdicts, amounts per run, rows and pictures must agree with those of each other method, beyond the chance that `sameMetrics` allows.
 */
import { toSeconds } from '../../src/core/time.ts';
import { sum } from '../../src/engine/measure/aggregate-runs.ts';
import { lookUpMetric } from '../../src/engine/measure/metrics.ts';
import type { Result } from '../../src/engine/measure/result.ts';
import { findingsOf } from '../../src/report/findings/findings.ts';
import { type Metrics, sameMetrics } from '../combinations/properties/equivalence.ts';
import type { Finding } from '../combinations/properties/finding.ts';
import type { Subject } from './generate.ts';
import { expectationOn, makeRuns, resultOf, rowsOf, scenarioWith, summaryOf } from './make-reports.ts';
import { readExpectation, readNumber } from './printed.ts';
import { harmBins } from './properties/harms.ts';

interface Method {
  readonly runs: number;
  /** A multiple of the scenario's duration. */
  readonly length: number;
  readonly skip: boolean;
  readonly fastForward: 'always' | 'never';
}

const REFERENCE: Method = { runs: 1, length: 1, skip: false, fastForward: 'never' };
const METHODS: Readonly<Record<string, Method>> = {
  '--runs 3': { ...REFERENCE, runs: 3 },
  'four times the duration': { ...REFERENCE, length: 4, skip: true },
  'skipped idle time': { ...REFERENCE, skip: true },
  '--fast-forward': { ...REFERENCE, skip: true, fastForward: 'always' },
};

const AMOUNTS = ['errors', 'errors.timeout', 'downtime.seconds', 'incidents', 'availability.requests.ok'];
/** Limits as multiples of the reference's amount with the first seed. */
const FACTORS = [0.5, 2];
/** A picture is compared by its harm in each of so many equal parts of the run. */
const PARTS = 4;
/** These rows have the longest or the largest of something, which grows with the duration of a steady scenario. */
const EXTREMES = /^(Longest|Duration of failures|Time to recover|Backlog)/;

/** The part of the harm of each row of the picture that lies in each part of the run. */
function picturesOf(result: Result): [string, number][] {
  const width = result.scenario.durationSeconds / PARTS;
  return [...harmBins(result)].flatMap(([measure, bins]) =>
    Array.from({ length: PARTS }, (_, part): [string, number] => {
      const own = bins.filter(({ startSeconds, endSeconds }) => {
        return Math.floor((startSeconds + endSeconds) / 2 / width) === part;
      });
      return [`picture of ${measure}, part ${part + 1}`, sum(own.map(({ amount }) => amount))];
    }),
  );
}

/** The numbers of a summary by name. `growth`: the factor by which this method must raise the amounts, which is divided out. */
function numbersOf(result: Result, growth: number, limits: readonly Limit[]): Metrics {
  const summary = summaryOf(result);
  const { harms, causes } = findingsOf(result);
  const verdicts = limits.flatMap((limit, i): [string, number][] => {
    const line = readExpectation(summary, result.expectations[i].expression);
    return [
      [`verdict of ${limit.metric} < ${limit.value}`, Number(line?.mark === '✓')],
      [`amount of ${limit.metric}`, (readNumber(line?.measured ?? '')?.value ?? 0) / growth],
    ];
  });
  const rows = rowsOf(result).flatMap(({ label, value }): [string, number][] => {
    const isAmount = !EXTREMES.test(label) && !/%|median/.test(value);
    // The longest incident is called an outage if the answer is about another harm.
    return [[`row ${label.replace('outage', 'incident')}`, (readNumber(value)?.value ?? 0) / (isAmount ? growth : 1)]];
  });
  return new Map([
    ...verdicts,
    ...rows,
    ...picturesOf(result).map(([name, amount]): [string, number] => [name, amount / growth]),
    [`worst harm ${harms[0]?.metric}`, 1],
    ['share of the harm without a fault', sum(causes.map(({ sources, share }) => (sources?.length ? 0 : share)))],
  ]);
}

interface Limit {
  readonly metric: string;
  readonly value: number;
}

function isComparable(name: string, { runs, length }: Method, { course }: Subject): boolean {
  const label = name.replace(/^row /, '');
  // One run has no interval.
  if (runs > 1) return label !== '95 % interval';
  if (length === 1) return true;
  // Healthy time after the faults lowers every share, adds to the steady losses, and leaves the incidents as they are.
  return course === 'steady' ? !EXTREMES.test(label) : EXTREMES.test(label) && label !== 'Duration of failures';
}

export function sameByAnyMethod(subject: Subject): Finding[] {
  const { source, course } = subject;
  const written = scenarioWith(source);
  const resultBy = ({ runs, length, skip, fastForward }: Method, seed: number, expect: readonly string[]): Result => {
    const duration = `${length * toSeconds(written.duration)}s`;
    const scenario = scenarioWith(source, { runs, duration, fastForward, expect, seed });
    return resultOf(scenario, makeRuns(scenario, skip));
  };
  const { summary } = resultBy(REFERENCE, written.seed, []);
  const limits = AMOUNTS.flatMap((metric) => {
    const amount = lookUpMetric(summary, metric) ?? 0;
    return amount > 0 ? FACTORS.map((factor) => ({ metric, value: factor * amount })) : [];
  });
  const sideOf = (method: Method): ((turn: number) => Metrics) => {
    const growth = course === 'steady' ? method.length : 1;
    const expect = limits.map(({ metric, value }) => expectationOn(metric, '<', growth * value));
    const known: Metrics[] = [];
    // The runs of one turn share no seed with those of another.
    return (turn) => (known[turn] ??= numbersOf(resultBy(method, written.seed + 10 * turn, expect), growth, limits));
  };
  const reference = sideOf(REFERENCE);
  return Object.entries(METHODS).flatMap(([name, method]) =>
    sameMetrics(`a summary is the same with ${name}`, [reference, sideOf(method)], 0, (number) =>
      isComparable(number, method, subject),
    ),
  );
}
