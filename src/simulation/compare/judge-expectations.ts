/** Checks the file's expectations against each variant, over all its seeds, as `fivenines run` does. */

import type { ExpectationOutcome } from '../../engine/measure/result.ts';
import type { Expectation } from '../../scenario/scenario.ts';
import {
  dependsOnMissedOutages,
  evaluateAvailability,
  evaluateExpectation,
  isHarm,
  measureOfMetric,
} from '../expectation.ts';
import type { EstimateOfMetric } from './availability-intervals.ts';
import type { Comparison } from './comparison.ts';
import { type CombinableRun, variantValues } from './pooling/variant-values.ts';
import type { RunTable } from './run-table.ts';

/** Expected of every scenario, whether its file says so or not. */
export const UNBROKEN: Expectation = {
  expression: 'violations == 0',
  metric: 'violations',
  operator: '==',
  value: 0,
};

/** For a metric other than an availability. An amount is per run. Undefined if no run has the metric. */
export function evaluateMean(
  expectation: Expectation,
  runs: readonly (CombinableRun | undefined)[],
  availabilities: EstimateOfMetric | undefined,
): ExpectationOutcome | undefined {
  const { mean } = variantValues(runs)(expectation.metric);
  if (mean === null) return undefined;
  const outcome = evaluateExpectation(expectation, () => mean.mean, mean.censored);
  const seconds = runs.find(Boolean)?.metrics.virtualSeconds ?? 0;
  return dependsOnMissedOutages(expectation, availabilities?.('availability.time'), seconds)
    ? { ...outcome, pass: false, undecided: true }
    : outcome;
}

/** Leaves out the expectations about metrics that no variant has. `estimates` is by variant. See `CompareSpec.disqualify`. */
export function judgeExpectations(
  expectations: readonly Expectation[],
  table: RunTable,
  estimates: readonly EstimateOfMetric[],
  disqualify?: boolean,
): Comparison['expectations'] {
  const all = [UNBROKEN, ...expectations.filter(({ expression }) => expression !== UNBROKEN.expression)];
  return all.flatMap((expectation) => {
    const measure = measureOfMetric(expectation.metric);
    const name = measure === undefined ? expectation.metric : `availability.${measure}`;
    if (!table.some((runs) => runs.some((run) => run?.metrics[name] !== undefined))) return [];
    const outcomes = table.map((runs, variant) => {
      const estimate = estimates[variant]?.(name);
      if (measure !== undefined) return estimate && evaluateAvailability(expectation, measure, estimate);
      return evaluateMean(expectation, runs, estimates[variant]);
    });
    const missedBy = outcomes.flatMap((outcome, variant) =>
      outcome?.pass === false && !outcome.undecided ? [variant] : [],
    );
    const undecidedBy = outcomes.flatMap((outcome, variant) => (outcome?.undecided ? [variant] : []));
    const unmetBy = outcomes.flatMap((outcome, variant) =>
      outcome?.pass === false && (disqualify || isHarm(expectation, outcome)) ? [variant] : [],
    );
    const isRequired = disqualify !== false || expectation === UNBROKEN;
    return {
      expression: expectation.expression,
      missedBy,
      ...(undecidedBy.length > 0 && { undecidedBy }),
      ...(isRequired && unmetBy.length > 0 && { requirement: { metric: name, unmetBy } }),
    };
  });
}

/** Those of the variants that `ran` which do not meet every expectation. Empty if none of them does, since none is then ahead. */
export function disqualifiedOf(expectations: Comparison['expectations'], ran: readonly number[]): Set<number> {
  const missing = ran.filter((variant) =>
    expectations.some(({ missedBy, undecidedBy = [] }) => missedBy.includes(variant) || undecidedBy.includes(variant)),
  );
  return new Set(missing.length < ran.length ? missing : []);
}
