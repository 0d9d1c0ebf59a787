/** The warnings about values and expectations that mean less than their reader may think. */

import { formatCount } from '../core/units/format-quantity.ts';
import { metricInfo } from '../engine/measure/metric-info.ts';
import { DEFINITE_FAILURES, FAILED_REQUESTS } from '../engine/measure/metrics.ts';
import type { ExpectationOutcome, Summary } from '../engine/measure/result.ts';
import type { Expectation } from '../scenario/scenario.ts';

/** A limit that is no round number is written with two decimals, and a size in whole bytes. */
const STEPS_PER_UNIT = 100;

/** The expectations that ask of one run what this one asks of the total of `runs`. */
export function limitsPerRun({ metric, operator, value }: Expectation, runs: number): string {
  const { unit } = metricInfo(metric);
  const steps = unit === 'bytes' ? 1 : STEPS_PER_UNIT;
  const suffix = unit === 'bytes' ? 'B' : unit === 'seconds' ? 's' : '';
  const stepsPerRun = (steps * value) / runs;
  const below = Math.floor(stepsPerRun) / steps + suffix;
  const above = Math.ceil(stepsPerRun) / steps + suffix;
  return operator === '==' && below !== above
    ? `${metric} >= ${below} and ${metric} <= ${above}`
    : `${metric} ${operator === '>=' && below !== above ? '>' : operator} ${below}`;
}

/** `unknown`: the requests of a run that have an unknown outcome. */
export const leftOutTimeouts = (unknown: number): string =>
  `${unknown < 10 ? Number(unknown.toPrecision(2)) : formatCount(Math.round(unknown))} timeouts or lost connections per run`;

/** A range that reaches this multiple of its estimate leaves it rough. */
const ROUGH = 1.5;

/** For the stores whose sample leaves the stale reads of skipped time rough, or an expectation about them open. */
export function staleSampleWarnings(
  expectations: readonly Expectation[],
  outcomes: readonly ExpectationOutcome[],
  { stores = {} }: Summary,
): string[] {
  return Object.entries(stores).flatMap(([name, { staleReads }]) => {
    if (staleReads?.estimate === undefined) return [];
    const { sampled, share } = staleReads.estimate;
    const isOpen = expectations.some(
      ({ metric }, i) => metric === `stores.${name}.staleReads` && outcomes[i].withinInterval,
    );
    if (!isOpen && share[1] <= ROUGH * staleReads.mean) return [];
    const [low, high] = share.map((end) => Number((100 * end).toPrecision(2)));
    return `the stale reads of ${name} in skipped time are estimated from ${formatCount(sampled)} simulated reads, so ${low} to ${high} % of all reads may be stale. --no-skip counts every read`;
  });
}

/** Sentences without a full stop. `runs`: those of which the summary has the totals. */
export function expectationWarnings(
  expectations: readonly Expectation[],
  outcomes: readonly ExpectationOutcome[],
  { availability }: Summary,
  runs: number,
): string[] {
  const unknown = (availability.requests?.unknown ?? 0) / runs;
  return expectations.flatMap((expectation, i) => {
    const { expression, metric } = expectation;
    const isByTotal = outcomes[i].pass && outcomes[i].totalOfRuns !== undefined;
    return [
      isByTotal
        ? `only the total of ${runs} runs meets ${expression}, but a limit applies to one run. Write ${limitsPerRun(expectation, runs)}`
        : [],
      metric === DEFINITE_FAILURES && unknown > 0
        ? `the expectation ${expression} leaves out ${leftOutTimeouts(unknown)}. To count all failed requests, use ${FAILED_REQUESTS}`
        : [],
    ].flat();
  });
}
