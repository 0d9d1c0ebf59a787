/** How good alerts were, as the terminal and the page show it: a row for all that page, and one for each. */
import { formatShare } from '../core/units/format-quantity.ts';
import type { AlertSummary, Quantiles, Result, Summary } from '../measure/result.ts';
import { formatRate, formatSeconds } from './format.ts';

const share = (value: number | undefined): string => (value === undefined ? '' : formatShare(value));
const mean = (times: Quantiles | undefined): string =>
  times === undefined || times.count === 0 ? '' : formatSeconds(times.mean);

/** Its name, how often it fires a week, precision, recall, time to detect and to reset. Empty where nobody watched. */
export function alertFigures({ summary: { alerts } }: Result, separator?: string): string[][] {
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

/** Why there is no more to say about alerts than how often they fire; undefined where there is. */
export function unjudgedSentence({ alerts, availability }: Summary): string | undefined {
  if (alerts === undefined || availability.time !== undefined) return undefined;
  return 'The scenario has no probe, so there are no known incidents to check the alerts against.';
}
