/** The warnings about values and expectations that mean less than their reader may think. */

import { formatCount } from '../core/units/format-quantity.ts';
import { metricInfo } from '../engine/measure/metric-info.ts';
import { DEFINITE_FAILURES, FAILED_REQUESTS, metricsOf } from '../engine/measure/metrics.ts';
import { splitPercentile, valuesNeededFor } from '../engine/measure/percentiles.ts';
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

/** The simulated values of a time. Undefined if the summary has no count of them. */
function sampleSizeOf(time: string, summary: Summary): number | undefined {
  for (const [client, operations] of Object.entries(summary.latency)) {
    for (const [operation, { count, simulated = count }] of Object.entries(operations))
      if (time === `latency.${client}.${operation}`) return simulated;
  }
  return metricsOf(summary).get(`${time}.count`);
}

/** For an unusual percentile that no simulated value lies beyond. The tables show that for the usual ones, with a dash. */
function smallSampleWarning({ expression, metric }: Expectation, summary: Summary): string | undefined {
  const split = splitPercentile(metric);
  if (split === undefined || summary.otherPercentiles?.[metric] === undefined) return undefined;
  const size = sampleSizeOf(split.of, summary);
  const needed = valuesNeededFor(split.percentile);
  if (!size || size >= needed) return undefined;
  const skips = summary.skippedSeconds > 0 || summary.fastForward !== undefined || summary.estimate !== undefined;
  return `the expectation ${expression} rests on ${formatCount(size)} simulated values, but its percentile needs at least ${formatCount(needed)}. Use ${skips ? '--no-skip, or ' : ''}more runs`;
}

/** Sentences without a full stop. `runs`: those of which the summary has the totals. */
export function expectationWarnings(
  expectations: readonly Expectation[],
  outcomes: readonly ExpectationOutcome[],
  summary: Summary,
  runs: number,
): string[] {
  const unknown = (summary.availability.requests?.unknown ?? 0) / runs;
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
      smallSampleWarning(expectation, summary) ?? [],
    ].flat();
  });
}
