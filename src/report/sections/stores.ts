/** The section on the copies of stores. A single store is not named, and a store with consensus has rows only if one of its metrics is above 0. */
import { isCensored } from '../../engine/measure/censored-metrics.ts';
import { STORE_METRICS, type StoreFigure } from '../../engine/measure/replication/store-metrics.ts';
import { downtimeBasis } from '../downtime-basis.ts';
import { atLeast, formatFigure } from '../format.ts';
import { note, type ServiceSection, type TableColumn, tableOf } from '../table.ts';

/** The metrics that grow with the length of a run. */
const AMOUNTS: readonly string[] = ['lostWrites', 'singleCopySeconds'] satisfies StoreFigure[];

export const storesSection: ServiceSection = {
  heading: 'Copies',
  position: 60,
  blocks(result, medium) {
    const { summary, runs } = result;
    const { scaleMean } = downtimeBasis(result);
    const stores = Object.entries(summary.stores ?? {}).filter(
      ([, metrics]) => 'singleCopySeconds' in metrics || Object.values(metrics).some(({ mean }) => mean > 0),
    );
    const rows = stores.flatMap(([store, metrics]) =>
      Object.entries(metrics)
        .filter(([name, { mean }]) => mean > 0 || (!medium.isPage && name !== 'snapshotLag'))
        .map(([name, { mean, ci95 }]) => {
          const { title, unit } = STORE_METRICS[name as StoreFigure];
          const format = (ofRun: number): string => {
            const value = AMOUNTS.includes(name) ? scaleMean(ofRun) : ofRun;
            return unit === 'count' ? medium.count(Math.round(10 * value) / 10) : formatFigure(unit, value);
          };
          return {
            store: stores.length > 1 ? store : '',
            title,
            mean: atLeast(isCensored(summary, `stores.${store}.${name}`), format(mean)),
            interval: ci95?.map(format).join(' to ') ?? '',
          };
        }),
    );
    const interval = runs.length > 1 ? '95 % interval' : null;
    const columns: TableColumn<(typeof rows)[number]>[] = [
      ['Copies', null, ({ store, title }) => `${store} ${title}`.trim()],
      [null, stores.length > 1 ? 'store' : null, ({ store }) => store],
      [null, 'metric', ({ title }) => title, 'text'],
      ['value', 'value', ({ mean }) => mean],
      [interval, interval, (row) => row.interval],
    ];
    const loops = stores
      .filter(([, { snapshotLag }]) => snapshotLag?.mean)
      .map(([store]) =>
        note(
          `A replica of ${store} installs one snapshot after another, and does not catch up with the log.`,
          'warning',
        ),
      );
    const lags = stores
      .filter(([store]) => isCensored(summary, `stores.${store}.catchUpSeconds`))
      .map(([store]) => note(`A replica of ${store} had not caught up at the end of a run.`, 'notice'));
    return rows.length === 0 ? [] : [tableOf(medium, rows, columns, { nameWidth: 40 }), ...loops, ...lags];
  },
};
