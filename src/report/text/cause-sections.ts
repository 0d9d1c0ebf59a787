/** The services of a system, and its downtime and lost requests by service, cause and fault source, in a terminal. */

import { formatShare } from '../../core/units/format-quantity.ts';
import type { CauseGroup, CauseTable } from '../../engine/measure/causes/attribution.ts';
import { measurementsOf } from '../../engine/measure/metric-families.ts';
import type { Incident, Result, Summary } from '../../engine/measure/result.ts';
import { amountOf } from '../../simulation/causes/loss-record.ts';
import { downtimeBasis } from '../downtime-basis.ts';
import { formatAvailability } from '../format.ts';
import { downtimeSentence } from '../messages.ts';
import { byServiceAndCause, hasSeveralCalledServices, roughShare } from '../system/messages.ts';
import { lostRequests } from '../verdict.ts';
import { noteLines, type Paint, plain, type Section, tableSection } from './typeset.ts';

const ROWS_MAX = 5;
const GROUPS_MAX = 4;
const SERVICES_MAX = 8;
const NAME_WIDTH = 48;

interface Row {
  readonly name: string;
  readonly amount: number;
  /** A count, or the incidents themselves where one can be in several rows. */
  readonly incidents?: number | readonly Incident[];
}

const incidentCount = (rows: readonly Row[]): number =>
  rows.reduce((total, { incidents }) => total + (typeof incidents === 'number' ? incidents : 0), 0) +
  new Set(rows.flatMap(({ incidents }) => (typeof incidents === 'object' ? incidents : []))).size;

/** The largest rows, one row for the rest, and the total. `cells` gives the columns between the name and the share. */
function shareTable(
  paint: Paint,
  heading: readonly string[],
  rows: readonly Row[],
  rest: string,
  cells: (rows: readonly Row[]) => string[],
): Section {
  const line = (name: string, of: readonly Row[]): string[] => [
    plain(name, NAME_WIDTH),
    ...cells(of),
    formatShare(amountOf(of) / amountOf(rows)),
  ];
  const others = rows.slice(ROWS_MAX);
  const [first] = others;
  const othersName = first !== undefined && others.length === 1 ? first.name : `${others.length} other ${rest}`;
  return tableSection(paint, heading, [
    ...rows.slice(0, ROWS_MAX).map((row) => line(row.name, [row])),
    ...(others.length > 0 ? [line(othersName, others)] : []),
    ...(rows.length > 1 ? [line('all', rows)] : []),
  ]);
}

/** `By service: db 70 %, web 30 %.` */
function grouping(title: string, groups: readonly Row[]): string {
  const rest = groups.slice(GROUPS_MAX);
  const shown = [
    ...groups.slice(0, GROUPS_MAX),
    ...(rest.length > 0 ? [{ name: 'others', amount: amountOf(rest) }] : []),
  ];
  const parts = shown.map(({ name, amount }) => `${plain(name, 40)} ${formatShare(amount / amountOf(groups))}`);
  return `By ${title}: ${parts.join(', ')}.`;
}

/** Many sources, such as the crashes of a year, are given by kind. */
const sourcesOf = ({ bySource, bySourceKind }: CauseTable): readonly CauseGroup[] =>
  bySource.length <= GROUPS_MAX
    ? bySource
    : bySourceKind.map((group) => (group.name === 'none' ? { ...group, name: 'no fault' } : group));

/** The groupings that a table by service and cause does not show at a glance. */
const groupings = (table: CauseTable): string[] =>
  table.rows.length === 1
    ? []
    : [
        grouping('service', table.byService),
        grouping('cause', table.byCause),
        grouping('source at the time', sourcesOf(table)),
      ];

/** An incident counts for every service and cause that has a part in it. */
function downtimeRows({ runs }: Result, table: CauseTable): Row[] {
  const all = runs.flatMap(({ incidents }) => incidents);
  return byServiceAndCause(table).map(({ name, amount, service, cause }) => ({
    name,
    amount,
    incidents: all.filter(({ segments }) => segments.some((part) => part.service === service && part.cause === cause)),
  }));
}

export function downtimeSection(result: Result, paint: Paint, width: number): Section {
  const { summary } = result;
  const { availability, downtime, causes } = summary;
  if (availability.time === undefined && availability.requests === undefined) return [];
  if (downtime.length === 0) {
    return [`${paint('bold', 'Downtime')}  ${availability.time ? 'none seen' : 'not measured: no client is a probe'}`];
  }
  const table = causes?.downtime;
  const isTiered = table !== undefined && hasSeveralCalledServices(summary);
  const rows = isTiered
    ? downtimeRows(result, table)
    : downtime.map(({ cause, seconds, incidents }) => ({ name: plain(cause, 24), amount: seconds, incidents }));
  const notes = isTiered
    ? groupings(table)
    : table === undefined
      ? []
      : [grouping('source at the time', sourcesOf(table))];
  // An estimate has its incidents in a table of their own.
  const counts = summary.estimate === undefined;
  const { format, count, per } = downtimeBasis(result);
  return [
    ...shareTable(
      paint,
      ['Downtime', counts ? 'incidents' : '', per === 'in the run' ? 'total' : per, 'share'],
      rows,
      'causes',
      (of) => [counts ? count(incidentCount(of)) : '', format(amountOf(of))],
    ),
    ...[...notes, downtimeSentence(result)].flatMap((text) => noteLines(text, paint, width)),
  ];
}

/** What the clients of a store are told while it is down. The causes of its downtime say more. */
const WHILE_DOWN = new Set(['timeout', 'not-leader', 'leadership-lost', 'disconnected']);

/** With several services the rows are services and causes. With one they are the errors that its clients saw. */
export function lostRequestsSection(result: Result, paint: Paint, width: number): Section {
  const { summary } = result;
  const { count, per } = downtimeBasis(result);
  const table = summary.causes?.lostRequests;
  const isTiered = table !== undefined && hasSeveralCalledServices(summary);
  const hasServers = measurementsOf(summary).some(({ family }) => family.attempts !== undefined);
  const isExplained = !isTiered && !hasServers && summary.downtime.length > 0;
  if (isExplained && Object.keys(summary.errors).every((reason) => WHILE_DOWN.has(reason))) return [];
  const errors = lostRequests(summary).map(({ reason, requests }) => ({ name: plain(reason, 40), amount: requests }));
  if (errors.length === 0) return [];
  const ofOne =
    table === undefined ? [] : [grouping('cause', table.byCause), grouping('source at the time', sourcesOf(table))];
  const notes = isTiered ? [...groupings(table), grouping('error', errors)] : ofOne;
  const heading = ['Failed requests', per === 'in the run' ? 'requests' : per, 'share'];
  const [rows, rest] = isTiered ? [byServiceAndCause(table), 'causes'] : [errors, 'reasons'];
  return [
    ...shareTable(paint, heading, rows, rest, (of) => [count(amountOf(of))]),
    ...notes.flatMap((text) => noteLines(text, paint, width)),
  ];
}

/** A table of the services if there are several. */
export function servicesSection(summary: Summary, paint: Paint): Section {
  if (!hasSeveralCalledServices(summary)) return [];
  const share = (value: number | undefined): string => (value === undefined ? '' : roughShare(value));
  const isProbed = summary.availability.time !== undefined;
  const services = Object.entries(summary.system?.services ?? {});
  // Where not all fit, those that lose the most are shown.
  if (services.length > SERVICES_MAX)
    services.sort(([, a], [, b]) => b.downtimeShare - a.downtimeShare || b.lostShare - a.lostShare);
  const rows = services
    .slice(0, SERVICES_MAX)
    .map(([name, service]) => [
      plain(name, 18),
      service.availability === undefined ? '' : formatAvailability(service.availability),
      ...[service.utilization, service.slotUtilization].map(share),
      ...(isProbed ? [share(service.downtimeShare)] : []),
      share(service.lostShare),
    ]);
  if (services.length > SERVICES_MAX) rows.push([`… ${services.length - SERVICES_MAX} more`]);
  const heading = ['Services', 'availability', 'CPU', 'slots', ...(isProbed ? ['downtime'] : []), 'failed requests'];
  return [
    ...tableSection(paint, heading, rows),
    paint('dim', '  A loss counts against the service that caused it, and not its callers.'),
  ];
}
