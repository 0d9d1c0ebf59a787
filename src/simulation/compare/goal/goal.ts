/** The *goal* of a comparison is what the file's `expect` and `objective` ask for. Unlike an expectation, it is judged with its interval. */

import { exp } from '../../../core/maths/exp.ts';
import { gammaQuantile } from '../../../core/maths/gamma-quantile.ts';
import { ln } from '../../../core/maths/ln.ts';
import { pow } from '../../../core/maths/pow.ts';
import { studentTQuantile } from '../../../core/maths/student-t-quantile.ts';
import { createRunningMoments } from '../../../core/statistics/running-moments.ts';
import { toSeconds, YEAR } from '../../../core/time.ts';
import { isCensored } from '../../../engine/measure/censored-metrics.ts';
import { evenlyWeighted } from '../../../engine/measure/combine/combine-runs.ts';
import { isMaximum } from '../../../engine/measure/combine/combining-rules.ts';
import type { RareFault } from '../../../engine/measure/combine/rare-faults.ts';
import { sharesAbove } from '../../../engine/measure/combine/run-times.ts';
import { availabilityValue } from '../../../engine/measure/intervals/estimate-availability.ts';
import { metricInfo } from '../../../engine/measure/metric-info.ts';
import { isPercentile, type Percentile, rankOf, splitPercentile } from '../../../engine/measure/percentiles.ts';
import type { ExpectationOutcome } from '../../../engine/measure/result.ts';
import type { Expectation, Scenario } from '../../../scenario/scenario.ts';
import { formatOf } from '../../../scenario/service-formats.ts';
import { evaluateAvailability, evaluateExpectation, measureOfMetric } from '../../expectation.ts';
import { missesOf } from '../../harms-in-order.ts';
import { meanOf } from '../../shortcuts/incidents/sums.ts';
import type { EstimateOfMetric } from '../availability-intervals.ts';
import { evaluateMean, UNBROKEN } from '../judge-expectations.ts';
import { RESOLUTION } from '../paired-difference.ts';
import { mayExceed } from '../pooling/open-tail.ts';
import type { SeedValues } from '../pooling/seed-values.ts';
import { type CombinableRun, variantValues } from '../pooling/variant-values.ts';

export type GoalVerdict = 'met' | 'undecided' | 'missed';

export interface JudgedGoal {
  /** `missed` if any part is, and `met` if all are. */
  readonly verdict: GoalVerdict;
  /** `isMetByMean` tells a search on which side of an undecided value to go on. */
  readonly parts: readonly {
    readonly verdict: GoalVerdict;
    readonly isMetByMean: boolean;
    readonly isUnmeasured?: true;
  }[];
}

export interface ComparisonGoal {
  /** The last one is that no invariant is violated. */
  readonly parts: readonly Expectation[];
  /** By variant. Null for one without runs. */
  readonly variants: readonly (JudgedGoal | null)[];
}

/** What was measured of one variant. */
export interface GoalEvidence {
  readonly runs: readonly CombinableRun[];
  readonly rareFaults?: readonly RareFault[];
  readonly availabilities: EstimateOfMetric;
}

/** An expectation such as `errors > 0` describes what the file is to show, and is no goal. */
function isWish({ metric, operator, value }: Expectation): boolean {
  const { better, unit } = metricInfo(metric);
  if (operator === '!=') return false;
  if (operator === '==') return better === 'higher' ? unit === 'share' && value === 1 : value === 0;
  return better !== (operator.startsWith('<') ? 'higher' : 'lower');
}

/** The share that each objective asks for, by the prefix of its metrics. */
function objectivesOf({ objective, services }: Scenario): Map<string, number> {
  const ofServices = services.flatMap((service) => formatOf(service).objective?.(service) ?? []);
  const all = objective ? [{ prefix: 'objective', share: objective.share }, ...ofServices] : ofServices;
  return new Map(all.map(({ prefix, share }) => [prefix, share]));
}

/** Empty if the file has no goal. Variants share their expectations, but may differ in their objectives. */
export function goalOf(expect: readonly Expectation[], scenarios: readonly Scenario[]): Expectation[] {
  const parts = expect.filter((each) => isWish(each) && each.metric !== UNBROKEN.metric);
  const objectives = scenarios.map(objectivesOf);
  for (const [prefix, share] of objectives[0] ?? []) {
    const attained = `${prefix}.attained`;
    const used = `${prefix}.budgetUsed`;
    const shares = new Set(objectives.map((each) => each.get(prefix)));
    const isStated = ({ metric }: Expectation): boolean =>
      prefix === 'objective' ? metric.startsWith('objective.') : [attained, used, missesOf(attained)].includes(metric);
    if (shares.has(undefined) || expect.some(isStated)) continue;
    const expression = `${attained} >= ${Number((100 * share).toPrecision(12))}%`;
    parts.push(
      shares.size === 1
        ? { expression, metric: attained, operator: '>=', value: share }
        : { expression: `${used} <= 100%`, metric: used, operator: '<=', value: 1 },
    );
  }
  return parts.length === 0 ? [] : [...parts, UNBROKEN];
}

/** The metric of a comparison that a part limits, and the limit in its unit. Nines and yearly downtime limit an availability. */
export function limitOf({ metric, value }: Expectation): { readonly metric: string; readonly value: number } {
  const measure = measureOfMetric(metric);
  if (measure === undefined) return { metric, value };
  const limited = `availability.${measure}`;
  if (metric.endsWith('.nines')) return { metric: limited, value: 1 - pow(10, -value) };
  return { metric: limited, value: metric.endsWith('PerYear') ? 1 - value / toSeconds(YEAR) : value };
}

type Bounds = readonly [low: number, high: number];

function studentBounds(values: readonly number[], level: number): Bounds {
  const moments = createRunningMoments();
  for (const value of values) moments.record(value);
  const { count, mean, standardDeviation } = moments;
  const half =
    count < 2 ? Infinity : (studentTQuantile(1 - level / 2, count - 1) * standardDeviation) / Math.sqrt(count);
  return [mean - half, mean + half];
}

/** An overloaded system varies too widely for Student's interval. Its mean is still at least its geometric mean, which varies less. */
function boundsOfMean(values: readonly number[], level: number): Bounds {
  const [low, high] = studentBounds(values, level);
  if (values.length < 2 || low === high || values.some((value) => value <= 0)) return [low, high];
  return [Math.max(low, exp(studentBounds(values.map(ln), level)[0])), high];
}

/** `incidents`: if the loss comes from this few, their Poisson error counts even where the seeds happen to agree. */
function boundsOfShare(shares: readonly number[], level: number, incidents = 0): Bounds {
  const losses = shares.map((share) => 1 - share);
  const [least, most] = boundsOfMean(losses, level);
  const byCount = incidents && (meanOf(losses, Number) * gammaQuantile(incidents + 1, 1 - level / 2)) / incidents;
  return [Math.max(0, 1 - Math.max(most, byCount)), Math.min(1, 1 - least)];
}

/** Widens the 95 % interval of an availability as Student's would widen. */
function atLevel(mean: number, [low, high]: Bounds, runs: number, level: number): Bounds {
  const freedom = Math.max(1, runs - 1);
  const factor = studentTQuantile(1 - level / 2, freedom) / studentTQuantile(0.975, freedom);
  // The least loss shrinks by a ratio, since it cannot pass zero.
  const leastLoss = high < 1 ? (1 - mean) * pow((1 - high) / (1 - mean), factor) : 0;
  return [Math.max(0, mean - factor * (mean - low)), 1 - leastLoss];
}

/**
 * "p99 < 200 ms" means that less than 1 % of the requests take longer, so that share is tested. This decides a distant limit even if the
 * percentile has no upper bound.
 */
function isPercentileClear(own: SeedValues, percentile: Percentile, limit: number, level: number): boolean {
  const tail = 1 - rankOf(percentile);
  const [least, most] = boundsOfMean(sharesAbove(own.times ?? [], limit), level);
  if ((own.mean?.mean ?? 0) <= limit) return most < tail && !mayExceed(own, limit);
  const values = own.values.filter((value) => value !== null);
  return least > tail || (values.every((value) => value > limit) && boundsOfMean(values, level)[0] > limit);
}

/** The outcome at the mean, and then those at the ends of its interval. */
function outcomesOf(
  part: Expectation,
  { runs, availabilities, rareFaults }: GoalEvidence,
  level: number,
): ExpectationOutcome[] {
  const { metric } = limitOf(part);
  const { unit, better } = metricInfo(metric);
  const own = variantValues(runs, rareFaults)(metric);
  const values = evenlyWeighted(own).filter((value) => value !== null);
  const at = (value: number | undefined): ExpectationOutcome =>
    evaluateExpectation(part, () => value, own.mean?.censored);
  if (own.mean === null && part === UNBROKEN) return [at(0)];
  // A latency is absent if every request failed. Another metric, such as a failover time, may just have had no occasion.
  if (own.mean === null) return [{ ...at(undefined), ...(!metric.startsWith('latency.') && { undecided: true }) }];

  const measure = measureOfMetric(metric);
  const estimate = availabilities(metric);
  if (measure !== undefined && estimate !== undefined) {
    const measured = evaluateAvailability(part, measure, estimate);
    if (limitOf(part).value === 1) return [measured];
    const { mean, ci95, withheld } = estimate;
    const ends = ci95 ? atLevel(mean, ci95, values.length, level) : boundsOfShare(values, level, withheld?.incidents);
    return [measured, ...ends.map((end) => evaluateAvailability(part, measure, { ...availabilityValue(end), ci95 }))];
  }

  const measured = evaluateMean(part, runs, availabilities) as ExpectationOutcome;
  const isExact = part.operator === '==' || part.value === 0 || isMaximum(metric);
  if (isExact) return [measured];
  const { mean } = own.mean;
  const blurred = splitPercentile(metric) ? [mean * (1 - RESOLUTION), mean * (1 + RESOLUTION)] : [];
  if (isPercentile(own.over))
    return [measured, ...(isPercentileClear(own, own.over, part.value, level) ? blurred : [0, Infinity]).map(at)];
  const ends = (unit === 'share' && better === 'higher' ? boundsOfShare : boundsOfMean)(values, level);
  return [measured, ...[...ends, ...blurred].map(at)];
}

/** A part is met or missed only if that holds over its whole interval, whose confidence is 1 − `level`. */
export function judgeGoal(goal: readonly Expectation[], evidence: GoalEvidence, level: number): JudgedGoal {
  const parts = goal.map((part): JudgedGoal['parts'][number] => {
    const outcomes = outcomesOf(part, evidence, level);
    const [{ pass, value }] = outcomes;
    const isBound = outcomes[0].undecided === true && evidence.runs.every((run) => isCensored(run, part.metric));
    const isUnmeasured = isBound || (value === null && outcomes.length === 1);
    const isSure = outcomes.every((each) => each.pass === pass && !each.undecided);
    return {
      verdict: isSure ? (pass ? 'met' : 'missed') : 'undecided',
      isMetByMean: pass,
      ...(isUnmeasured && { isUnmeasured }),
    };
  });
  return goalFromParts(parts);
}

export function goalFromParts(parts: JudgedGoal['parts']): JudgedGoal {
  const worst = (['missed', 'undecided'] as const).find((verdict) => parts.some((each) => each.verdict === verdict));
  return { verdict: worst ?? 'met', parts };
}

/** Whether more seeds may decide it. They do not give a variant a metric that it lacks, or that every run cuts off. */
export const needsSeeds = (goal: JudgedGoal | null | undefined): boolean =>
  goal?.verdict === 'undecided' &&
  goal.parts.some(({ verdict, isUnmeasured }) => verdict === 'undecided' && !isUnmeasured);
