/** The section on the cost of planned changes. */

import type { ChangeSummary, Result } from '../../engine/measure/result.ts';
import { type DowntimeBasis, downtimeBasis } from '../downtime-basis.ts';
import { atLeast, formatMeasuredTime, formatRate } from '../format.ts';
import { capitalized } from '../metric-title.ts';
import { note, type ReportBlock, type ReportSection, type TableColumn, tableOf } from '../table.ts';

/** The changes that a terminal shows. */
const ROWS_MAX = 6;

export const changesSection: ReportSection = {
  heading: 'Changes',
  topic: 'Incidents',
  blocks(result, medium) {
    const changes = Object.values(result.summary.changes ?? {});
    if (changes.length === 0) return [];
    const { per, scaleMean } = downtimeBasis(result);
    const columns: TableColumn<ChangeSummary>[] = [
      ['Changes', 'change', ({ what }) => what],
      // A change that is not over would have taken longer.
      ['took', 'took', ({ outcomes, seconds }) => atLeast('not over' in outcomes, formatMeasuredTime(seconds.mean))],
      ['failed requests', 'failed requests', ({ lostRequests }) => medium.count(scaleMean(lostRequests.mean))],
      [
        'downtime',
        'downtime',
        ({ downSeconds }) => (downSeconds === undefined ? '' : formatMeasuredTime(scaleMean(downSeconds.mean))),
      ],
      [
        'machine time',
        'machine time',
        ({ machineHours }) => formatMeasuredTime(3600 * scaleMean(machineHours.mean)),
        'optional',
      ],
    ];
    const table = tableOf(medium, changes, columns, { nameWidth: 26, rowsMax: ROWS_MAX });
    const undone = undoneNotes(result);
    if (medium.isPage) return [table, ...undone, note(CHANGE_NOTE, 'quiet')];
    return [table, per !== 'in the run' && note(`Amounts ${per}. ${DURING}`), ...undone.slice(0, ROWS_MAX)];
  },
};

/** Such as "Releases of web: 52 per run, 5.2 bad, 5.2 rolled back (1.4 by an operator)." */
function seriesSentence({ what, occurrences }: ChangeSummary, { title, scaleMean }: DowntimeBasis): string[] {
  if (occurrences === undefined) return [];
  const { count, bad, rolledBack, reverted, skipped } = occurrences;
  const part = ({ mean }: { readonly mean: number }, text: string): string =>
    mean === 0 ? '' : text.replace('#', formatRate(scaleMean(mean)));
  return [
    `${capitalized(what)}: ${title(formatRate(scaleMean(count.mean)))}${part(bad, ', # bad')}` +
      `${part(rolledBack, ', # rolled back')}${part(reverted, ' (# by an operator)')}` +
      `${part(skipped, '; # more skipped because another was in progress')}.`,
  ];
}

/** The counts of each series, and what became of each change that was not done in all runs. */
function undoneNotes(result: Result): ReportBlock[] {
  const { runs } = result;
  const { changes = {} } = result.summary;
  const series = Object.values(changes).flatMap((change) => seriesSentence(change, downtimeBasis(result)));
  const undone = Object.values(changes).flatMap(({ what, outcomes, waitsFor }: ChangeSummary) =>
    Object.entries(outcomes).flatMap(([outcome, times]) => {
      if (outcome === 'done') return [];
      const where = runs.length === 1 ? '' : ` in ${times} of ${runs.length} runs`;
      const why = outcome === 'not over' && waitsFor !== undefined ? `: ${waitsFor}` : '';
      const text = `${capitalized(what)} was ${outcome === 'not over' ? 'still in progress at the end' : outcome}${where}${why}.`;
      // The picture of the harm shows when the release that caused it ended.
      const isShown =
        outcome === 'rolled back' && times === runs.length && result.causes?.causes[0]?.mechanism === 'release';
      return [note(text, outcome === 'superseded' || isShown ? undefined : 'notice')];
    }),
  );
  return [...series.map((text) => note(text)), ...undone];
}

const DURING = 'Losses are those during the change, whatever their cause.';

const CHANGE_NOTE = `${DURING} Failures of a bad version count for its release, also after it. Machine hours: of extra servers and replicas, or of machines out of service.`;
