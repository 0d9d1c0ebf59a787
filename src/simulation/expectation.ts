/** Expectations against results. Parsing is in `compile/compile-expectations.ts`. */

import { isCensored as isLowerBound } from '../engine/measure/censored-metrics.ts';
import { isAmount } from '../engine/measure/combine/combining-rules.ts';
import { availabilityValue } from '../engine/measure/intervals/estimate-availability.ts';
import { AVAILABILITY_MEASURES, type AvailabilityMeasure } from '../engine/measure/intervals/run-losses.ts';
import { isLeftOutBySkipping } from '../engine/measure/metric-families.ts';
import { metricInfo } from '../engine/measure/metric-info.ts';
import { addAvailability, lookUpMetric, metricsOf } from '../engine/measure/metrics.ts';
import { metricsAtBounds, type ObjectiveSummary, objectiveMetrics } from '../engine/measure/objective/objective.ts';
import type { AvailabilityEstimate, ExpectationOutcome, Summary } from '../engine/measure/result.ts';
import { judgedLatencies } from '../engine/measure/timed-out-latency.ts';
import type { Expectation } from '../scenario/scenario.ts';

const HOLDS: Readonly<Record<Expectation['operator'], (value: number, wanted: number) => boolean>> = {
  '<': (value, wanted) => value < wanted,
  '<=': (value, wanted) => value <= wanted,
  '==': (value, wanted) => value === wanted,
  '!=': (value, wanted) => value !== wanted,
  '>=': (value, wanted) => value >= wanted,
  '>': (value, wanted) => value > wanted,
};

/** The names that `summarize` needs for the expectations. */
export const metricsNamedBy = (expectations: readonly Expectation[]): string[] =>
  expectations.map(({ metric }) => metric);

/** An expectation about what was never measured is missed: its value is null. `isCensored`: the value is a lower bound. */
export const evaluateExpectation = (
  expectation: Expectation,
  lookUp: (metric: string) => number | undefined,
  isCensored = false,
): ExpectationOutcome => {
  const { expression, metric, operator, value: wanted } = expectation;
  const value = lookUp(metric);
  if (value === undefined || Number.isNaN(value)) return { expression, value: null, pass: false };
  const pass = HOLDS[operator](value, wanted);
  if (!isCensored) return { expression, value, pass };
  const isOpen = [Math.max(value, wanted), Infinity].some((larger) => HOLDS[operator](larger, wanted) !== pass);
  return { expression, value, pass: pass && !isOpen, censored: true, ...(isOpen && { undecided: true }) };
};

/** The values of metrics that expectations and comparisons use. An amount is per run, and a latency counts the requests that timed out. */
export function judgedValues(summary: Summary, runs: number): (metric: string) => number | undefined {
  const latencies = judgedLatencies(summary);
  const metrics = metricsOf(summary);
  return (metric) => {
    const value = latencies.get(metric)?.value ?? metrics.get(metric) ?? lookUpMetric(summary, metric);
    return value !== undefined && isAmount(metric) ? value / runs : value;
  };
}

/**
 * For a metric without a confidence interval. `runs`: those of which the summary has the totals. Until version 0.8.0 a limit applied to
 * such a total, so a file whose limit only the total meets still passes.
 */
export function evaluateMetric(expectation: Expectation, summary: Summary, runs = 1): ExpectationOutcome {
  const { metric } = expectation;
  if (isLeftOutBySkipping(summary, metric))
    return { ...evaluateExpectation(expectation, () => undefined), skipped: true };
  const latency = judgedLatencies(summary).get(metric);
  const isCensored = latency?.isCensored ?? isLowerBound(summary, metric);
  const dividedBy = (count: number): ExpectationOutcome =>
    evaluateExpectation(expectation, judgedValues(summary, count), isCensored);
  const outcome = dividedBy(runs);
  if (latency !== undefined) return { ...outcome, withTimeouts: true };
  if (!isAmount(metric) || !outcome.value) return outcome;
  const ofTotal = dividedBy(1);
  return ofTotal.pass && !outcome.pass ? { ...ofTotal, totalOfRuns: runs } : { ...outcome, isPerRun: true };
}

/**
 * Whether the outages that the runs missed would change the answer to an expectation about the downtime, as they can for one about
 * the availability `time`. `seconds`: the duration of a run.
 */
export const dependsOnMissedOutages = (
  { metric, operator, value: limit }: Expectation,
  time: AvailabilityEstimate | undefined,
  seconds: number,
): boolean =>
  metric === 'downtime.seconds' &&
  time?.corrected !== undefined &&
  new Set([time.mean, time.corrected.mean].map((share) => HOLDS[operator]((1 - share) * seconds, limit))).size > 1;

/** An expectation about the objective is undecided if the error of the sample could change the answer. */
export function evaluateObjective(expectation: Expectation, objective: ObjectiveSummary): ExpectationOutcome {
  const against = (metrics: Readonly<Record<string, number | undefined>>): ExpectationOutcome =>
    evaluateExpectation(expectation, (metric) => metrics[metric.slice('objective.'.length)]);
  const metrics = objectiveMetrics(objective);
  const measured = against(metrics);
  const isOpen = metricsAtBounds(objective).some((bound) => against({ ...metrics, ...bound }).pass !== measured.pass);
  return isOpen ? { ...measured, pass: false, undecided: true } : measured;
}

/** The measure whose mean, interval, nines or yearly downtime a metric is; undefined for any other metric. */
export function measureOfMetric(metric: string): AvailabilityMeasure | undefined {
  const name = /^availability\.(\w+)(\.(mean|nines|downtimeSecondsPerYear|ci95\.(lo|hi)))?$/.exec(metric)?.[1];
  return AVAILABILITY_MEASURES.find((measure) => measure === name);
}

/**
 * An expectation about an availability. It is undecided if it is about an interval that is withheld, or if the answer changes
 * when the failure states that the runs missed are counted.
 */
export function evaluateAvailability(
  expectation: Expectation,
  measure: AvailabilityMeasure,
  estimate: AvailabilityEstimate,
): ExpectationOutcome {
  const against = (value: AvailabilityEstimate): ExpectationOutcome => {
    const metrics = new Map<string, number>();
    addAvailability(metrics, `availability.${measure}`, value);
    return evaluateExpectation(expectation, (metric) => metrics.get(metric));
  };
  const measured = against(estimate);
  const { corrected } = estimate;
  const isOpen = measured.value === null || (corrected && against({ ...corrected, ci95: null }).pass !== measured.pass);
  return isOpen ? { ...measured, pass: false, undecided: true } : measured;
}

function evaluate(expectation: Expectation, summary: Summary, runs: number): ExpectationOutcome {
  const measure = measureOfMetric(expectation.metric);
  const estimate = measure && summary.availability[measure];
  if (measure && estimate) return evaluateAvailability(expectation, measure, estimate);
  if (summary.objective && expectation.metric.startsWith('objective.'))
    return evaluateObjective(expectation, summary.objective);
  const outcome = evaluateMetric(expectation, summary, runs);
  const isOpen = dependsOnMissedOutages(expectation, summary.availability.time, summary.virtualSeconds / runs);
  return isOpen ? { ...outcome, pass: false, undecided: true } : outcome;
}

/** An expectation can also be missed because a value is better than its author thought. */
export function isHarm(
  { metric, operator, value: wanted }: Expectation,
  { pass, undecided, value }: ExpectationOutcome,
): boolean {
  if (pass || undecided || value === null || operator === '!=') return false;
  const isTooHigh = operator === '==' ? value > wanted : operator.startsWith('<');
  return metricInfo(metric).better === (isTooHigh ? 'lower' : 'higher');
}

/** The ends of the 95 % interval of a percentile, an availability or estimated stale reads, in the unit of the expectation. Empty without one. */
function endsOf(expectation: Expectation, { percentiles, availability, stores = {} }: Summary): readonly number[] {
  const store = Object.keys(stores).find((name) => expectation.metric === `stores.${name}.staleReads`);
  if (store !== undefined) return stores[store].staleReads?.estimate?.share ?? [];
  const { ci95, openTail } = percentiles?.[expectation.metric] ?? {};
  if (openTail) return [openTail.low, Infinity];
  const measure = measureOfMetric(expectation.metric);
  if (measure === undefined) return ci95 ?? [];
  return (availability[measure]?.ci95 ?? []).flatMap(
    (end) => evaluateAvailability(expectation, measure, { ...availabilityValue(end), ci95: null }).value ?? [],
  );
}

/** `runs`: those of which the summary has the totals. An estimate stands for the runs of its scenario. */
export const evaluateAll = (
  expectations: readonly Expectation[],
  summary: Summary,
  runs: number,
): ExpectationOutcome[] =>
  expectations.map((expectation) => {
    const { operator, value: limit } = expectation;
    const measured = { ...evaluate(expectation, summary, runs), limit };
    const atEnds = new Set(endsOf(expectation, summary).map((end) => HOLDS[operator](end, limit)));
    const outcome = atEnds.size > 1 && !measured.undecided ? { ...measured, withinInterval: true as const } : measured;
    return isHarm(expectation, outcome) ? { ...outcome, metric: expectation.metric } : outcome;
  });
