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
