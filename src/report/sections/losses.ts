/** Which service failed and how, and the longest incidents. The first screen has the totals and the measured causes. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { type Attribution, NO_SOURCE } from '../../engine/measure/causes/attribution.ts';
import type { Incident, Result, Summary } from '../../engine/measure/result.ts';
import { LISTED_MAX } from '../charts/incidents.ts';
import { downtimeBasis } from '../downtime-basis.ts';
import { atLeast, formatMeasuredTime, formatSeconds } from '../format.ts';
import { roughShare } from '../system/messages.ts';
import { note, type ReportSection, type TableColumn, tableOf } from '../table.ts';
import { lostRequests } from '../verdict.ts';

const ROWS_MAX = 12;
const SOURCES_MAX = 2;
const ERRORS_MAX = 6;
const TERMINAL_INCIDENTS = 3;

/** The losses of all runs by one service and symptom. */
interface Loss {
  readonly name: string;
  readonly sources: Attribution[];
  seconds: number;
  requests: number;
}

/** The largest first. Results of version 0.1.0 have only the symptoms of their downtime. */
function lossesOf({ causes, downtime }: Summary): Loss[] {
  if (causes === undefined)
    return downtime.map(({ cause, seconds }) => ({ name: cause, sources: [], seconds, requests: 0 }));
  const losses = new Map<string, Loss>();
  for (const [amount, { rows }] of [
    ['seconds', causes.downtime],
    ['requests', causes.lostRequests],
  ] as const) {
    for (const row of rows) {
      const name = `${row.service}: ${row.cause}`;
      const loss = getOrCreate(losses, name, () => ({ name, sources: [], seconds: 0, requests: 0 }));
      loss[amount] += row.amount;
      loss.sources.push(row);
    }
  }
  const shareOf = ({ seconds, requests }: Loss): number =>
    Math.max(seconds / causes.downtime.total || 0, requests / causes.lostRequests.total || 0);
  return [...losses.values()].sort((a, b) => shareOf(b) - shareOf(a));
}

/** What exceeds `ROWS_MAX` is one row, so the table still adds up. */
function withRest(losses: readonly Loss[]): readonly Loss[] {
  if (losses.length <= ROWS_MAX) return losses;
  const rest = losses.slice(ROWS_MAX - 1);
  const total = (amount: 'seconds' | 'requests'): number => rest.reduce((sum, loss) => sum + loss[amount], 0);
  const others = { name: `${rest.length} others`, sources: [], seconds: total('seconds'), requests: total('requests') };
  return [...losses.slice(0, ROWS_MAX - 1), others];
}

/** Many sources, such as the crashes of a year, are given by kind: which of several like servers crashed is chance. */
function sourcesText({ sources }: Loss): string {
  if (sources.every(({ sourceKind }) => sourceKind === NO_SOURCE.sourceKind)) return '';
  const names = new Set(sources.map(({ source }) => source));
  const kinds = sources.map(({ source, sourceKind }) => (sourceKind === NO_SOURCE.sourceKind ? source : sourceKind));
  return [...(names.size <= SOURCES_MAX ? names : new Set(kinds))].join(', ');
}

function errorsSentence(summary: Summary): string | undefined {
  const errors = lostRequests(summary);
  if (errors.length === 0) return undefined;
  const parts = errors.map(({ reason, share }) => (errors.length === 1 ? reason : `${reason} (${roughShare(share)})`));
  const rest = errors.length > ERRORS_MAX ? `; ${errors.length - ERRORS_MAX} more in result.json` : '';
  return `What the clients saw: ${parts.slice(0, ERRORS_MAX).join('; ')}${rest}.`;
}

export const lossesSection: ReportSection = {
  heading: 'Where it failed',
  topic: 'Incidents',
  blocks(result, medium) {
    const losses = lossesOf(result.summary);
    const { title, format, count } = downtimeBasis(result);
    // The amounts of a single row are the totals.
    const hasAmounts = losses.length > 1;
    const columns: TableColumn<Loss>[] = [
      [null, 'service and symptom', ({ name }) => name],
      [null, 'during', sourcesText, 'text'],
      [null, hasAmounts ? title('downtime') : null, ({ seconds }) => format(seconds), 'optional'],
      [null, hasAmounts ? title('failed requests') : null, ({ requests }) => count(requests), 'optional'],
    ];
    return [tableOf(medium, withRest(losses), columns), note(errorsSentence(result.summary))];
  },
};

interface ListedIncident extends Incident {
  readonly seed: number;
  /** The seeds of all runs that have the same incident, as those of a scripted fault do. */
  readonly seeds: Set<number>;
}

/** The longest first. An incident that recurs in other runs is listed once, with its longest occurrence. */
function distinctIncidents({ runs }: Result): ListedIncident[] {
  const all = runs
    .flatMap(({ incidents, seed }) => incidents.map((incident) => ({ ...incident, seed })))
    .sort((a, b) => b.downSeconds - a.downSeconds || a.seed - b.seed);
  const distinct = new Map<string, ListedIncident>();
  for (const incident of all) {
    const key = [incident.cause, incident.trigger, Math.round(incident.startSeconds)].join('\n');
    getOrCreate(distinct, key, () => ({ ...incident, seeds: new Set<number>() })).seeds.add(incident.seed);
  }
  return [...distinct.values()];
}

const phase = (seconds: number | undefined): string => (seconds === undefined ? '' : formatMeasuredTime(seconds));

export const incidentsSection: ReportSection = {
  heading: 'Longest incidents',
  topic: 'Incidents',
  blocks(result, medium) {
    const incidents = distinctIncidents(result).slice(0, LISTED_MAX);
    if (incidents.length === 0) return [];
    const runs = result.runs.length;
    const seedTitle = runs > 1 ? 'seed' : null;
    const hasZones = Object.keys(result.summary.availability.time?.byZone ?? {}).length !== 1;
    const { title, count } = downtimeBasis(result);
    const columns: TableColumn<ListedIncident>[] = [
      [
        'Longest incidents',
        'incident',
        ({ cause, trigger }) => (trigger === undefined ? cause : `${cause}, after ${trigger}`),
      ],
      ['began at', 'began at', ({ startSeconds }) => formatSeconds(startSeconds)],
      ['downtime', 'downtime', ({ censored, downSeconds }) => atLeast(censored, formatMeasuredTime(downSeconds))],
      [null, 'detection', ({ detectionSeconds }) => phase(detectionSeconds)],
      [null, 'election', ({ electionSeconds }) => phase(electionSeconds)],
      [null, 'recovery', ({ recoverySeconds }) => phase(recoverySeconds)],
      [null, 'noticed after', ({ noticedSeconds }) => phase(noticedSeconds)],
      [null, 'resolved after', ({ resolvedSeconds }) => phase(resolvedSeconds)],
      [null, hasZones ? 'zones' : null, ({ zones }) => zones.join(', '), 'text'],
      [seedTitle, seedTitle, ({ seed }) => String(seed)],
      [null, 'recurs in', ({ seeds }) => (seeds.size > 1 ? `${seeds.size} of ${runs} runs` : '')],
    ];
    const isAll = runs === 1 && incidents.length === result.summary.incidents;
    return [
      tableOf(medium, incidents, columns, { nameWidth: 44, rowsMax: TERMINAL_INCIDENTS }),
      !isAll && note(`${title('Incidents')}: ${count(result.summary.incidents)}.`),
    ];
  },
};
