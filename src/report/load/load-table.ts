/** The table of the load: one row of measured numbers for each service, the fullest first. */

import { sameRank } from '../../engine/measure/overview/peak-load/measure-peak-load.ts';
import type { Result } from '../../engine/measure/result.ts';
import { type Medium, type ReportTable, type TableColumn, tableOf } from '../table.ts';
import {
  hasBusiest,
  percentOf,
  periodText,
  resourceName,
  seedOf,
  serversText,
  usePercent,
  workOf,
} from './messages.ts';
import { failedServices, type ShownLoad, serviceLoads } from './service-loads.ts';

const BLOCKS = '▁▂▃▄▅▆▇█';
const SPARK_MAX = 8;

/** A service without `load` lost requests, but has no counters. */
export interface LoadRow {
  readonly service: string;
  readonly load?: ShownLoad;
}

/** The `fullest` services, and any other that lost requests. */
export function loadRows(result: Result, fullest = Number.POSITIVE_INFINITY): LoadRow[] {
  const loads = serviceLoads(result);
  const failed = failedServices(result);
  if (loads.length === 0) return [];
  return [
    ...loads.flatMap((load, i) =>
      i < fullest || failed.includes(load.service) ? { service: load.service, load } : [],
    ),
    ...failed.flatMap((service) => (loads.some((load) => load.service === service) ? [] : { service })),
  ];
}

function sparkOf({ use }: ShownLoad): string {
  const length = Math.min(SPARK_MAX, use.length);
  const blockOf = (value: number): string => BLOCKS[Math.max(0, Math.round(BLOCKS.length * value) - 1)];
  return Array.from({ length }, (_, i) => blockOf(use[sameRank(i, length, use.length)])).join('');
}

/** The page has the bars in its pictures. A terminal has no room for the name of the busiest server. */
export function loadTable(rows: readonly LoadRow[], result: Result, medium: Medium): ReportTable {
  const measured = (cell: (load: ShownLoad) => string) => (row: LoadRow) => (row.load ? cell(row.load) : '');
  const ofSeveral = (cell: (load: ShownLoad) => string) => measured((load) => (load.servers > 1 ? cell(load) : ''));
  const hasSeveral = rows.some(({ load }) => load !== undefined && load.servers > 1);
  const isTimed = rows.some(({ load }) => load !== undefined && !load.isThroughout);
  const seed = rows[0].load && seedOf(rows[0].load, result);
  const ofSeed = seed === undefined ? '' : ` (seed ${seed})`;
  /** Beside the bars of real utilizations, the shares of an idle service would make it look the fullest. */
  const looksFuller = (load: ShownLoad): boolean =>
    load.resource === 'requests' && rows[0].load?.resource !== 'requests';
  const resource = ({ service, load }: LoadRow): string => {
    if (load === undefined) return 'not measured';
    const name = resourceName(load, workOf(result, service));
    const { fullest } = load;
    return medium.isPage && load.resource === 'requests'
      ? `${name} (${resourceName(fullest)} ${usePercent(fullest.use)})`
      : name;
  };
  const ofAll: TableColumn<LoadRow>[] = [
    ['Mean', 'Mean', ofSeveral((load) => percentOf(load, load.mean))],
    ['Least', 'Least', ofSeveral((load) => percentOf(load, load.use[load.use.length - 1]))],
  ];
  return tableOf(medium, rows, [
    ['Load', 'Load on', ({ service }) => service],
    ['Servers', 'Servers', measured(serversText)],
    [hasSeveral ? '' : null, null, ofSeveral((load) => (looksFuller(load) ? '' : sparkOf(load))), 'text'],
    ['Resource', 'Resource', resource, 'text'],
    ['Busiest', 'Busiest', measured((load) => percentOf(load, load.use[0]))],
    ...(hasSeveral ? ofAll : []),
    [isTimed ? `Period${ofSeed}` : null, null, measured((load) => periodText(load).replace(/^from /, '')), 'text'],
    [
      null,
      `Where and when${ofSeed}`,
      measured((load) => (hasBusiest(load) ? `${load.names[0]}, ` : '') + periodText(load)),
      'text',
    ],
  ]);
}
