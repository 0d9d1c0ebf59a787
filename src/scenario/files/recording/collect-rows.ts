/** The numbers of the rows that count, in the order of the file, with every problem at its place. */
import { type Micros, SECOND } from '../../../core/time.ts';
import { parseRate } from '../../../core/units/parse-quantity.ts';
import type { Reading } from '../../../workload/arrivals/reading.ts';
import type { Sentence } from '../../problems/problem.ts';
import type { Reporter } from '../../problems/reporter.ts';
import type { Span } from '../../problems/source-text.ts';
import { messages } from '../messages.ts';
import type { TableLayout } from '../table/layout.ts';
import { readRows, type TableRow } from '../table/read-rows.ts';
import type { Columns, RecordingKind } from './columns.ts';
import { createDecimalMarks, type DecimalMarks } from './decimal-marks.ts';
import { isUnclear, type TimeColumn, timeColumn } from './time-column.ts';

const RECORDING_LIMITS = {
  /** Requests, jobs or rates that are kept. */
  rows: 10_000_000,
  /** Problems reported: a wrong file is usually wrong all over. */
  problems: 10,
} as const;

/** Columns of numbers, alike in length, but for those that the file does not have. */
export interface CollectedRows {
  /** By the clock of the file; absent for counts in columns. */
  readonly clock: TimeColumn | undefined;
  /** The earliest time of all rows, those that do not count included: so that parts of a file keep step. */
  readonly earliest: Micros;
  readonly lines: number[];
  readonly times: Micros[];
  readonly rates: number[];
  readonly runtimes: Micros[];
  readonly tasks: number[];
  /** Requests in each column of counts, over all rows. */
  readonly counts: Float64Array;
  /** Rows of data, whether they count or not. */
  readonly rows: number;
}

/** Values that may be a thousand times as large, until the file says which mark it has before decimals. */
interface Open {
  readonly values: number[];
  readonly index: number;
}

export interface CollectContext {
  readonly kind: RecordingKind;
  readonly file: string;
  readonly pieces: Iterable<string>;
  readonly layout: TableLayout;
  readonly columns: Columns;
  readonly reading: Reading;
  readonly reporter: Reporter;
  /** Times that count from the start have to ascend: the file was written for this. */
  readonly ascending: boolean;
  /** `2 columns: a time …`, for rows that have others. */
  readonly expected: string;
}

const PLAIN = /^\d+(?:\.\d+)?$/;
const WITHOUT_UNIT = /^[+-]?[\d._]+(?:[eE][+-]?\d+)?$/;

/** Undefined after reporting what is wrong. */
export const collectRows = (context: CollectContext): CollectedRows | undefined => {
  const { kind, file, pieces, layout, columns, reading, reporter, ascending, expected } = context;
  const marks: DecimalMarks = createDecimalMarks(layout.separator, reading.decimal);
  const { counts: countColumns, filters } = columns;
  const perSecond = SECOND / (reading.per ?? SECOND);
  const lines: number[] = [];
  const times: Micros[] = [];
  const rates: number[] = [];
  const runtimes: Micros[] = [];
  const tasks: number[] = [];
  const counts = new Float64Array(countColumns?.length ?? 0);
  const open: Open[] = [];
  let openMark: '.' | ',' | undefined;
  let question: { readonly span: Span; readonly text: string } | undefined;
  let clock: TimeColumn | undefined;
  let earliest = Number.POSITIVE_INFINITY;
  let rows = 0;
  let problems = 0;

  const report = (row: TableRow, field: number | undefined, sentence: Sentence) => {
    problems++;
    reporter.report(row.span(field), sentence);
  };

  /** The text of a number with its marks read; `values` is where it is about to be put. */
  const plainText = (row: TableRow, field: number, values: number[]): string | undefined => {
    const text = row.fields[field].trim();
    if (PLAIN.test(text) && (marks.known() === '.' || !text.includes('.'))) return text;
    const read = marks.read(text);
    if (read.contradicts || (read.open !== undefined && openMark !== undefined && read.open !== openMark)) {
      report(row, field, messages.mixedMarks(text));
      return undefined;
    }
    if (read.open !== undefined) {
      openMark = read.open;
      question ??= { span: row.span(field), text };
      open.push({ values, index: values.length });
    }
    return read.text;
  };

  const readTime = (row: TableRow, field: number, values: Micros[], silent = false): Micros => {
    const written = row.fields[field].trim();
    if (clock === undefined) {
      const found = timeColumn(marks.read(written).text, reading.unit, reading.dates);
      // A row that does not count, and has no time, says nothing of the others.
      if (silent && Number.isNaN(found.read(written))) return Number.NaN;
      clock = found;
    }
    const text =
      clock.clock === 'start' || clock.clock === 'unix' ? (silent ? written : plainText(row, field, values)) : written;
    if (text === undefined) return Number.NaN;
    const time = clock.read(text);
    if (Number.isNaN(time) && !silent) {
      report(row, field, clock.why(text));
      // One answer settles all of them.
      if (isUnclear(text, reading)) problems = RECORDING_LIMITS.problems;
    }
    return time;
  };

  const readRate = (row: TableRow, field: number): number => {
    const text = plainText(row, field, rates);
    if (text === undefined) return Number.NaN;
    if (PLAIN.test(text)) return Number(text) * perSecond;
    const bare = WITHOUT_UNIT.test(text);
    const parsed = parseRate(bare ? `${text}/s` : text);
    if (parsed.ok) return bare ? parsed.value * perSecond : parsed.value;
    report(row, field, messages.csvValue(parsed.message));
    return Number.NaN;
  };

  /** A whole number ≥ 0, in which any mark parts thousands. */
  const readCount = (row: TableRow, field: number): number => {
    const written = row.fields[field].trim();
    if (written === '') return 0;
    const text = /^\d+$/.test(written)
      ? written
      : written.replace(/(?<=\d)[.,'\u2019 \u00a0\u202f](?=\d{3}(?!\d))/g, '');
    const value = /^\d+(?:\.0*)?$/.test(text) ? Number(text) : Number.NaN;
    if (Number.isNaN(value)) report(row, field, messages.notACount(written));
    return value;
  };

  const readTasks = (row: TableRow): number => {
    const count = readCount(row, columns.tasks);
    if (count === 0) report(row, columns.tasks, messages.noTasks());
    return count;
  };

  const readRuntime = (row: TableRow, started: Micros): Micros => {
    if (columns.end !== -1) {
      const ended = readTime(row, columns.end, runtimes);
      if (ended < started) report(row, columns.end, messages.endsBeforeStart());
      return ended - started;
    }
    const text = plainText(row, columns.runtime, runtimes);
    if (text === undefined) return Number.NaN;
    const column = timeColumn('0', reading.runtimeUnit ?? reading.unit, undefined);
    const length = column.read(text);
    if (Number.isNaN(length)) report(row, columns.runtime, column.why(text));
    return length;
  };

  const take = (row: TableRow) => {
    if (countColumns !== undefined) {
      for (let index = 0; index < countColumns.length; index++)
        counts[index] += readCount(row, countColumns.first + index);
      return;
    }
    const time = readTime(row, columns.time, times);
    if (time < earliest) earliest = time;
    if (ascending && clock?.clock !== 'unix' && clock?.clock !== 'date' && time < times[times.length - 1]) {
      report(row, columns.time, messages.csvOrder(lines[lines.length - 1], clock?.clock === 'day'));
    }
    if (columns.rate !== -1) rates.push(readRate(row, columns.rate));
    if (columns.runtime !== -1 || columns.end !== -1) runtimes.push(readRuntime(row, time));
    if (columns.tasks !== -1) tasks.push(readTasks(row));
    times.push(time);
    lines.push(row.line);
  };

  const visit = (row: TableRow): boolean => {
    const { fields } = row;
    rows++;
    if (
      fields.length < columns.needed ||
      (fields.length > columns.width && fields.slice(columns.width).some((field) => field.trim() !== ''))
    ) {
      report(row, undefined, messages.csvColumns(fields.length, expected));
      return problems < RECORDING_LIMITS.problems;
    }
    const against = filters.find(({ at, passes }) => !passes(fields[at]));
    if (against === undefined) take(row);
    else {
      against.left++;
      // Where it counts from the first row, that is one of the whole file.
      if (columns.time !== -1 && (clock === undefined || clock.clock !== 'start')) {
        const time = readTime(row, columns.time, times, true);
        if (time < earliest) earliest = time;
      }
    }
    if (times.length <= RECORDING_LIMITS.rows) return problems < RECORDING_LIMITS.problems;
    report(row, undefined, messages.csvTooManyRows(RECORDING_LIMITS.rows));
    return false;
  };

  readRows(file, pieces, layout, visit, (row, problem) => report(row, undefined, messages.badRow(problem)));
  if (problems > 0) return undefined;
  if (question !== undefined && marks.known() === undefined) {
    reporter.report(question.span, messages.thousandsOrDecimals(question.text, ascending ? { kind, file } : undefined));
    return undefined;
  }
  // A mark that is not the decimal one parted thousands.
  if (marks.known() !== openMark) for (const { values, index } of open) values[index] *= 1000;
  return { clock, earliest, lines, times, rates, runtimes, tasks, counts, rows };
};
