/**
 * Locust's statistics history. `Requests/s` is a moving average that lags by several seconds, so the load is taken from the
 * cumulative request count, which is exact.
 */
import { messages } from '../messages.ts';
import { columnOf } from '../table/table.ts';
import { openByHeader, type RecordingFormat } from './format.ts';

/** Since Locust 1.0, and before. */
const CUMULATIVE = ['Total Request Count', '# requests'];

export const locust: RecordingFormat = {
  name: 'locust',
  summary: 'rates of a load test: FILE_stats_history.csv of locust --csv FILE',
  source: 'Locust, stats.py; the columns before version 1.0 were not checked against a source',
  kind: 'rates',
  reading: { time: 'Timestamp', rate: CUMULATIVE[0], values: 'cumulative', where: { Name: ['Aggregated'] } },
  open(file, given) {
    const table = openByHeader(file, given, ['Timestamp', 'Type', 'Name', 'Requests/s'], true)?.table;
    if (table === undefined) return undefined;
    const rate = CUMULATIVE.find((name) => columnOf(name, table.names) !== undefined);
    return {
      table: { ...table, series: ['Type', 'Name'].map((name) => columnOf(name, table.names) ?? 0) },
      keys: () => (rate === undefined ? { rate: 'Requests/s', values: undefined } : { rate }),
      warning: rate === undefined && given.rate === undefined ? messages.movingAverage(CUMULATIVE[0]) : undefined,
    };
  },
};
