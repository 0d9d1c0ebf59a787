/** The measured side of an expectation, as text. */

import { toSeconds, YEAR } from '../core/time.ts';
import type { ExpectationOutcome, Result } from '../engine/measure/result.ts';
import { isYearly } from './findings/availability-finding.ts';
import { atLeast, formatAvailability, formatCount, formatMeasuredTime, formatRate, formatSeconds } from './format.ts';
import { besideLimit } from './near-limits.ts';

/** How the values of one unit are written: usually, and close to their limit. */
interface Notation {
  usual(value: number): string;
  near(value: number, limit: number): string;
}

/** Only an availability is rounded down. */
const SHARE: Notation = {
  usual: (share) =>
    share > 0.5 && share <= 1 ? formatAvailability(share) : `${Number((100 * share).toPrecision(share > 1 ? 4 : 3))} %`,
  near: (share, limit) => `${besideLimit(share, limit, 0.01, 2)} %`,
};
const TIME: Notation = {
  usual: formatMeasuredTime,
  near: (seconds, limit) =>
    seconds < 1 ? `${besideLimit(seconds, limit, 0.001, 3)} ms` : `${besideLimit(seconds, limit, 1, 2)} s`,
};
/** A time has three digits, and its unit can differ from that of a limit which is as close as this share. */
const TIME_ROUNDING = 0.005;
const NUMBER: Notation = {
  usual: (value) =>
    Number.isInteger(value) || value >= 1000 ? formatCount(value) : String(Number(value.toPrecision(6))),
  near: (value, limit) => besideLimit(value, limit, 1, 6),
};
const MEAN_COUNT: Notation = { usual: formatRate, near: (count, limit) => besideLimit(count, limit, 1, 1) };

/**
 * The value of an expectation in the unit that its own right-hand side is written in: `99.9987 %`, `2.31 s`, `0`. It gets more digits
 * if it would read like its limit. `expression` as written (`failover.p99 < 4s`), `value` in result units; null when there was nothing to measure.
 */
export function formatMetric(expression: string, value: number | null, limit?: number, isPerRun = false): string {
  if (value === null || !Number.isFinite(value)) return 'not measured';
  const bound = /[<>=!]=?\s*(.+)$/.exec(expression)?.[1] ?? '';
  const isTime = /\d\s*(us|µs|ms|s|m|min|h|d|w|y)\s*$/.test(bound);
  const { usual, near } = bound.trim().endsWith('%') ? SHARE : isTime ? TIME : isPerRun ? MEAN_COUNT : NUMBER;
  if (limit === undefined) return usual(value);
  if (value === limit && /^[\d.]+ *[a-zµ%]+$/.test(bound)) return bound.replace(/ *([a-zµ%])/, ' $1');
  const isNear = isTime ? Math.abs(value - limit) <= TIME_ROUNDING * limit : usual(value) === usual(limit);
  return isNear ? near(value, limit) : usual(value);
}

/** The period of an amount. It needs no words if the report has only one run, and scales nothing to a year. */
function periodOfRun(result: Result): string {
  const { durationSeconds } = result.scenario;
  if (durationSeconds === toSeconds(YEAR)) return ' a year';
  if (isYearly(result) || result.summary.estimate) return ` in ${formatSeconds(durationSeconds)}`;
  return result.runs.length > 1 ? ' per run' : '';
}

export function formatOutcome(outcome: ExpectationOutcome, result: Result): string {
  const { expression, value, limit, isPerRun, totalOfRuns } = outcome;
  const period = isPerRun ? periodOfRun(result) : totalOfRuns ? ` (total of ${formatCount(totalOfRuns)} runs)` : '';
  const measured = qualified(formatMetric(expression, value, limit, isPerRun) + period, outcome, result);
  return outcome.withinInterval ? `${measured}, limit within the 95 % interval` : measured;
}

function qualified(measured: string, outcome: ExpectationOutcome, { rough, summary }: Result): string {
  const { expression, value, undecided, censored, withTimeouts } = outcome;
  if (outcome.skipped) return 'needs --no-skip';
  if (withTimeouts) return `${atLeast(censored, measured)} with timeouts`;
  if (censored) return `≥ ${measured}, cut off`;
  if (undecided !== true) return measured;
  if (value === null) return 'no interval';
  const hasMissedStates = /^(availability|downtime)\./.test(expression) && summary.estimate === undefined;
  return `${measured}, ${rough ? 'not checked' : hasMissedStates ? 'states missed' : 'sample too small'}`;
}
