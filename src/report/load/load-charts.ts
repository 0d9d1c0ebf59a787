/** The pictures of the load: the fullest services in one chart, and the others in a second. */

import { sameRank } from '../../engine/measure/overview/peak-load/measure-peak-load.ts';
import type { Result } from '../../engine/measure/result.ts';
import type { Chart, Row } from '../chart.ts';
import { firstDrawn } from '../charts/layout.ts';
import { loadMarks } from './load-marks.ts';
import { type LoadMark, loadSpec } from './load-spec.ts';
import { loadCaveat, resourceName } from './messages.ts';
import { type ShownLoad, serviceLoads } from './service-loads.ts';

/** The services of the first chart, and of both. */
export const FIRST_SERVICES = 3;
const SERVICES_MAX = 50;
const COLUMNS = ['service', 'node', 'measure', 'value', 'queue_mean', 'rank', 'start_seconds', 'end_seconds'];

/** For each rank: its requests, its CPU, and the resource of the picture if that is another. */
function rowsOf(load: ShownLoad): Row[] {
  const { service, names, use, cpu, requests, waiting, servers, startSeconds, endSeconds } = load;
  const percent = (share: number): number => Number((100 * share).toPrecision(6));
  return names.flatMap((node, i) => {
    const measures: (readonly [string, number])[] = [
      ['requests', requests[i]],
      ['CPU utilisation, %', percent(cpu[i])],
      ...(load.resource === 'CPU' ? [] : [[`${resourceName(load)}, %`, percent(use[i])] as const]),
    ];
    return measures.map(([measure, value]) => ({
      service,
      node,
      measure,
      value,
      queue_mean: waiting[i],
      rank: sameRank(i, names.length, servers) + 1,
      start_seconds: startSeconds,
      end_seconds: endSeconds,
    }));
  });
}

function captionOf(loads: readonly ShownLoad[], marks: readonly LoadMark[], result: Result): string {
  const { runs, summary } = result;
  const isOfRuns = runs.length > 1 && summary.peakLoad !== undefined;
  return [
    summary.peakLoad &&
      `Bars: the ready servers in the fullest period${isOfRuns ? ', sorted in each run and then averaged' : ''}.`,
    isOfRuns && 'Thin lines reach from the lowest run to the highest.',
    loads.some(({ leader }) => leader !== undefined) && 'Green is the leader.',
    loads.some(({ servers, use }) => servers > use.length) && 'Many servers have a bar for evenly spaced ranks.',
    loads.some(({ spread, servers }) => spread !== undefined && servers > 1) &&
      `Over time${isOfRuns ? ` (seed ${loads[0].seed})` : ''}, stronger colour means more servers at that level.`,
    marks.some(({ mark }) => mark === 'band') && 'Faults and changes are shaded.',
    (summary.skippedSeconds > 0 || (summary.fastForward?.extrapolatedSeconds ?? 0) > 0) &&
      summary.estimate === undefined &&
      'Time that was not simulated has the load of samples.',
    loadCaveat(result),
  ]
    .filter(Boolean)
    .join(' ');
}

/** The CSV file of the first chart has all services. */
export function loadCharts(result: Result): Chart[] {
  const all = serviceLoads(result);
  const chartOf = (name: string, title: string, drawn: readonly ShownLoad[], listed = drawn, remark = ''): Chart[] => {
    if (drawn.length === 0) return [];
    const { marks, height } = loadMarks(drawn, result);
    const caption = captionOf(drawn, marks, result) + remark;
    const rows = listed.flatMap(rowsOf);
    return [{ name, section: 'Load', title, caption, columns: COLUMNS, rows, spec: loadSpec(marks, height) }];
  };
  const others = all.slice(FIRST_SERVICES, SERVICES_MAX);
  const cut = firstDrawn(SERVICES_MAX, all.length, 'services');
  return [
    ...chartOf('load', 'Load on each server', all.slice(0, FIRST_SERVICES), all),
    ...chartOf('load-of-others', 'Load on the servers of the other services', others, others, cut),
  ];
}
