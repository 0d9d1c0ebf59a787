/** Worker groups in reports: a row for each, and their writes to the storage in a Perfetto trace. */
import { downtimeBasis } from '../../../report/downtime-basis.ts';
import { formatMeasuredTime, timeText } from '../../../report/format.ts';
import type { KindReport } from '../../../report/kind-report.ts';
import { named, note, quantileTable, type TableColumn, tableOf } from '../../../report/table.ts';
import { pidOf } from '../../../report/trace/tracks.ts';
import { leadersChart } from './leaders.ts';

export const workerGroupReport: KindReport = {
  section: {
    heading: 'Elections',
    position: 10,
    charts: [leadersChart],
    blocks(result, medium) {
      const groups = named(result.summary.elections);
      if (groups.length === 0) return [];
      const { scaleMean } = downtimeBasis(result);
      const count = (mean: number): string => medium.count(scaleMean(mean));
      const columns: TableColumn<(typeof groups)[number]>[] = [
        ['Leaders', 'group', ({ name }) => name],
        ['elected', 'elections', ({ elections }) => count(elections.mean)],
        ['no leader', 'without a leader', ({ leaderless }) => formatMeasuredTime(scaleMean(leaderless.mean))],
        ['two leaders', 'two leaders', ({ twoLeaders }) => formatMeasuredTime(scaleMean(twoLeaders.mean)), 'optional'],
        ['takeover', null, ({ takeover }) => (takeover.count === 0 ? '' : timeText(takeover, 'mean'))],
        ['writes', 'writes', ({ writes }) => count(writes.mean)],
        ['refused', 'rejected by fencing', ({ refusedWrites }) => count(refusedWrites.mean), 'optional'],
        ['stale', 'stale writes', ({ staleWrites }) => count(staleWrites.mean)],
      ];
      const takeovers = groups.flatMap(({ name, takeover }) =>
        takeover.count > 0 ? [[`${name}: crash to next leader`, takeover] as const] : [],
      );
      return [
        tableOf(medium, groups, columns, { nameWidth: 14, rowsMax: 6 }),
        quantileTable(medium, 'time', takeovers),
        medium.isPage &&
          note('A write is stale if it took effect after one of a later leader, which it overwrote.', 'quiet'),
        ...groups.flatMap(({ name, takeover }) => [
          takeover.censored !== undefined && note(`${name} had no leader at the end of a run.`, 'warning'),
        ]),
      ];
    },
  },
  trace: {
    events: {
      'storage-write'({ node, service, token, taken }, ts, { tracks }) {
        const tid = tracks.serviceTid(service) + 1;
        const name = taken ? 'writes' : 'write refused';
        const instant = { ph: 'i', s: 't', pid: pidOf(node), tid, cat: 'storage', ts, args: { token }, name };
        return [...tracks.nameThread(node, tid, `${service}: role`), instant];
      },
    },
  },
};
