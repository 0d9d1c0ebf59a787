/** The period to which a report refers all its amounts. It is that of the headline: a year, or the mean run. */

import { toSeconds, YEAR } from '../core/time.ts';
import type { Result } from '../engine/measure/result.ts';
import { availabilityOf } from './findings/availability-finding.ts';
import { formatMeasuredTime, formatRate, formatWhole } from './format.ts';

export interface DowntimeBasis {
  readonly isYearly: boolean;
  /** Follows an amount. */
  readonly per: 'a year' | 'per run' | 'in the run';
  /** Adds `per` to an amount or to the title of a column, unless there is only one run. */
  title(amounts: string): string;
  /** Converts the total of all runs. */
  scale(total: number): number;
  /** Converts the mean of a run. Only for amounts that grow with time, unlike a peak. */
  scaleMean(mean: number): number;
  /** Converts and formats the seconds of all runs. */
  format(seconds: number): string;
  /** Converts and formats a count of all runs. */
  count(total: number): string;
}

export function downtimeBasis(result: Result): DowntimeBasis {
  const { virtualSeconds } = result.summary;
  const { durationSeconds } = result.scenario;
  const isYearly = availabilityOf(result)?.per === 'year';
  const seconds = isYearly ? toSeconds(YEAR) : durationSeconds;
  const scale = (total: number): number => (virtualSeconds > 0 ? (total * seconds) / virtualSeconds : total);
  const per = isYearly ? 'a year' : result.runs.length === 1 ? 'in the run' : 'per run';
  return {
    isYearly,
    per,
    title: (amounts) => (per === 'in the run' ? amounts : `${amounts} ${per}`),
    scale,
    scaleMean: (mean) => (isYearly ? (mean * seconds) / durationSeconds : mean),
    format: (total) => formatMeasuredTime(scale(total)),
    count: (total) => (isYearly ? formatRate : formatWhole)(scale(total)),
  };
}
