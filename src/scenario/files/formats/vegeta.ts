/** The results of `vegeta attack` after `vegeta encode`. They are in order of completion; `timestamp` is the start of a request. */
import { delimitedTable } from '../table/delimited-table.ts';
import { jsonLinesTable } from '../table/json-table.ts';
import { layoutWithoutHeader } from '../table/layout.ts';
import type { RecordingFormat } from './format.ts';

const NAMES = 'timestamp code latency bytes_out bytes_in error body attack seq method url headers'.split(' ');
const ROW = /^\d{19},\d{1,3},\d+,\d+,\d+,/;
const SOURCE = 'tsenart/vegeta, lib/results.go';

export const vegetaCsv: RecordingFormat = {
  name: 'vegeta',
  summary: 'requests of a load test: vegeta encode --to csv',
  source: SOURCE,
  kind: 'timestamps',
  reading: { time: 'timestamp' },
  open: (file) =>
    ROW.test(file.lines[0]?.text ?? '')
      ? { table: { ...delimitedTable(file, layoutWithoutHeader(file, ',', NAMES), true), ragged: true } }
      : undefined,
};

export const vegetaJson: RecordingFormat = {
  name: 'vegeta-json',
  summary: 'requests of a vegeta load test as JSON Lines: vegeta encode --to json',
  source: SOURCE,
  kind: 'timestamps',
  reading: { time: 'timestamp' },
  open(file) {
    const first = file.lines[0]?.text ?? '';
    const matches = ['timestamp', 'code', 'latency', 'bytes_out'].every((key) => first.includes(`"${key}"`));
    const table = matches ? jsonLinesTable(file, ['timestamp']) : undefined;
    return table && { table };
  },
};
