/**
 * Gatling's `simulation.log` as text: tab-separated records of several types. Only `REQUEST` records are requests. They are
 * written in order of completion, and the fields before their start time differ between versions.
 */
import { foreignLine, messages } from '../messages.ts';
import { type LineParser, lineTable, padded } from '../table/line-table.ts';
import type { RecordedFile } from '../table/recorded-file.ts';
import { type Omission, RecordingError } from '../table/table.ts';
import { hasLogLine, type RecordingFormat } from './format.ts';

const SIGNATURE = /^(?:[^\t]*\t[^\t]*\t)?(?:RUN|REQUEST|USER)\t(?:[^\t]*\t){0,4}\d{13}(?:\t|$)/;
const RECORD = /^(?:[^\t]*\t[^\t]*\t)??(RUN|REQUEST|USER|GROUP|ERROR|ASSERTION)\t/;
const MILLISECONDS = /^\d{13}$/;
const END = ['start', 'end', 'status', 'message'];

/** The columns of a `REQUEST` record, newest version first. */
const VERSIONS: readonly (readonly string[])[] = [
  ['record', 'group', 'name', ...END], // 3.4 and later
  ['record', 'user', 'group', 'name', ...END], // 3.0 to 3.3
  ['record', 'scenario', 'user', 'group', 'name', ...END], // 2.2 and 2.3
  ['scenario', 'user', 'record', 'group', 'name', 'start', 'sent', 'firstByte', 'end', 'status', 'message'], // 2.0 and 2.1
];

const OTHER_RECORD: Omission = { why: 'not a REQUEST record' };

const fits = (fields: readonly string[], names: readonly string[]): boolean =>
  fields[names.indexOf('record')] === 'REQUEST' &&
  MILLISECONDS.test(fields[names.indexOf('start')] ?? '') &&
  /^(?:OK|KO)/.test(fields[names.indexOf('status')] ?? '');

/** Thousands of users may start before the first request ends, so this may read far into the file. */
const columnsOf = (file: RecordedFile): readonly string[] => {
  const records = lineTable(file, { names: [], parser: () => (line) => line.split('\t') });
  for (const { fields } of records.rows()) {
    const names = VERSIONS.find((version) => fits(fields, version));
    if (names !== undefined) return names;
  }
  throw new RecordingError(file.start, messages.noGatlingRequest());
};

export const gatling: RecordingFormat = {
  name: 'gatling',
  summary: 'requests of a load test: simulation.log of the Gatling versions that write it as text',
  source: 'gatling/gatling, LogFileDataWriter.scala; the layouts of Gatling 2 were not checked against a source',
  kind: 'timestamps',
  reading: {},
  open(file, given) {
    if (!hasLogLine(file, given, SIGNATURE)) return undefined;
    const names = columnsOf(file);
    const start = names.indexOf('start');
    // A filter on the record type can ask for other records, such as the users that start.
    const asked = given.where?.record ?? given.where?.[names.indexOf('record') + 1] ?? [];
    const parse: LineParser = (line) => {
      const type = RECORD.exec(line)?.[1];
      if (type === undefined) return undefined;
      if (type !== 'REQUEST' && !asked.includes(type)) return OTHER_RECORD;
      const fields = padded(line.split('\t'), names.length);
      return type !== 'REQUEST' || MILLISECONDS.test(fields[start]) ? fields : undefined;
    };
    const table = lineTable(file, { names, parser: () => parse, foreign: foreignLine('a Gatling log') });
    return { table, keys: () => ({ time: 'start' }) };
  },
};
