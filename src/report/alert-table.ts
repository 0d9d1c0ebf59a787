/** The table of alert quality, for the terminal and the page: one row for all paging alerts, and one for each alert. */
import { formatShare } from '../core/units/format-quantity.ts';
import type { AlertSummary, Quantiles, Result, Summary } from '../measure/result.ts';
import { formatRate, formatSeconds } from './format.ts';

const share = (value: number | undefined): string => (value === undefined ? '' : formatShare(value));
const mean = (times: Quantiles | undefined): string =>
  times === undefined || times.count === 0 ? '' : formatSeconds(times.mean);

/**
 * Each row has the name, firings per week, precision, recall, and times to detect and to reset. Empty without alerts.
 */
export function alertRows({ summary: { alerts } }: Result, separator?: string): string[][] {
  if (alerts === undefined) return [];
  const rowOf = (name: string, { perWeek, precision, recall, timeToDetect, timeToReset }: AlertSummary): string[] => [
    name,
    formatRate(perWeek.mean, separator),
    ...[precision, recall].map(share),
    ...[timeToDetect, timeToReset].map(mean),
  ];
  return [
    rowOf('all paging alerts', alerts.pages),
    ...Object.entries(alerts.byName).map(([name, alert]) => rowOf(name, alert)),
  ];
}

/** Explains why only the firing rate of alerts is known; undefined if more is known. */
export function unjudgedSentence({ alerts, availability }: Summary): string | undefined {
  if (alerts === undefined || availability.time !== undefined) return undefined;
  return 'The scenario has no probe, so there are no known incidents to check the alerts against.';
}

/** A longer list would be unreadable. */
const NAMES_MAX = 5;

/** A warning about the latency alerts whose firings depend on the error of the fast-forward's samples; undefined if there are none. */
export function nearThresholdSentence({ fastForward, virtualSeconds }: Summary): string | undefined {
  const all = Object.entries(fastForward?.alertsNearThreshold ?? {});
  if (all.length === 0) return undefined;
  const names = all
    .slice(0, NAMES_MAX)
    .map(([name, seconds]) => `${name} (${formatShare(seconds / virtualSeconds)} of the time)`);
  if (all.length > NAMES_MAX) names.push(`${all.length - NAMES_MAX} more`);
  return (
    'Latency alerts near their thresholds can fire several times more or less often in extrapolated time than they would: ' +
    `${names.join(', ')}. Use --no-fast-forward to count their firings.`
  );
}
