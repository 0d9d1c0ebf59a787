/** The section on the estimate of rare events: all downtime, and its largest causes. */

import type { RareDowntime } from '../../engine/measure/rare-events/rare-events-summary.ts';
import { formatMeasuredTime, formatRare } from '../format.ts';
import { rareEventsSentences, seenCauses } from '../messages.ts';
import { note, type ReportSection, type TableColumn, tableOf } from '../table.ts';

const CAUSES_MAX = 3;

const COLUMNS: readonly TableColumn<RareDowntime & { readonly cause: string }>[] = [
  ['Rare events', 'estimate', ({ cause }) => cause],
  ['unavailable', 'unavailable', ({ unavailability }) => formatRare(unavailability.mean)],
  ['95 % interval', '95 % interval', ({ unavailability }) => unavailability.ci95.map(formatRare).join(' to ')],
  ['nines', 'nines', ({ nines }) => nines?.toFixed(2) ?? ''],
  ['downtime a year', 'downtime a year', ({ downtimeSecondsPerYear }) => formatMeasuredTime(downtimeSecondsPerYear)],
];

export const rareEventsSection: ReportSection = {
  heading: 'Rare events',
  topic: 'Availability',
  blocks({ summary: { rareEvents: rare } }, medium) {
    if (rare === undefined) return [];
    const rows = [{ ...rare, cause: 'by time' }, ...seenCauses(rare).slice(0, CAUSES_MAX)];
    return [tableOf(medium, rows, COLUMNS, { nameWidth: 24 }), ...rareEventsSentences(rare).map((text) => note(text))];
  },
};
