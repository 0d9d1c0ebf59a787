/** Which columns of a table a recording uses, and where they stand. */
import { nearestName } from '../../../core/nearest-name.ts';
import type { Reading } from '../../../workload/arrivals/reading.ts';
import type { Reporter } from '../../problems/reporter.ts';
import type { Span } from '../../problems/source-text.ts';
import { messages } from '../messages.ts';
import { columnOf, type TableLayout, type WantedNames } from '../table/layout.ts';
import { lineSource } from '../table/read-rows.ts';
import { type ColumnFilter, columnFilter } from './row-filter.ts';

export type RecordingKind = 'timestamps' | 'rates';

/** What columns are called unless the scenario says otherwise, and what they hold. */
export const USUAL = {
  time: { name: 'time', what: 'a time in seconds or with a unit' },
  rate: { name: 'rate', what: 'a rate per second or with a unit' },
} as const;

export interface Columns {
  /** From 0; -1 where it is not used. */
  readonly time: number;
  readonly rate: number;
  readonly runtime: number;
  readonly end: number;
  readonly tasks: number;
  /** The first of the columns with counts, and how many they are. */
  readonly counts?: { readonly first: number; readonly length: number };
  readonly filters: readonly ColumnFilter[];
  /** Fields that a row needs at least, and may have at most. */
  readonly needed: number;
  readonly width: number;
}

const RANGE = /^(.+?)\s*\.\.\s*(.+)$/;

/** `1..1440` → its ends. */
const endsOfCounts = (counts: string): readonly [string, string] => {
  const [, first = counts, last = counts] = RANGE.exec(counts) ?? [];
  return [first, last];
};

const isPosition = (name: string): boolean => /^[1-9]\d{0,5}$/.test(name);

/** The columns that the kind has by itself, as far as the scenario does not name others. */
const usualOf = (kind: RecordingKind, reading: Reading) => {
  if (reading.counts !== undefined) return [];
  const names = kind === 'rates' ? (['time', 'rate'] as const) : (['time'] as const);
  return names.filter((name) => reading[name] === undefined).map((name) => USUAL[name]);
};

/** What tells the header from the first row. */
export const wantedNames = (kind: RecordingKind, reading: Reading, isTime: (text: string) => boolean): WantedNames => {
  const { time, rate, runtime, end, tasks, counts, where = {} } = reading;
  const named = [time, rate, runtime, end, tasks, ...Object.keys(where)].filter((name) => name !== undefined);
  const words = named.filter((name) => !isPosition(name));
  const usual = usualOf(kind, reading).map(({ name }) => name);
  // Numbers name columns of counts, and elsewhere positions: only words tell that a row holds names.
  const names = [
    ...words,
    ...(words.length === named.length ? usual : []),
    ...(counts === undefined ? [] : endsOfCounts(counts)),
  ];
  const at = time !== undefined && isPosition(time) ? Number(time) - 1 : 0;
  return {
    names,
    isRow(fields) {
      if (counts !== undefined) return false;
      if (isTime(fields[at] ?? '')) return true;
      // A header has no digits to start with, unless one of its names is known.
      const known = fields.some((field) => names.some((name) => name.toLowerCase() === field.toLowerCase()));
      return !known && fields.some((field) => /^[\d+#.-]/.test(field));
    },
    isValue: isTime,
  };
};

const headerSpan = (file: string, { header }: TableLayout, line: string): Span => {
  const source = lineSource(file, line, header?.line || 1);
  return { source, start: line.length - line.trimStart().length, end: Math.max(1, line.trimEnd().length) };
};

export interface ColumnsContext {
  readonly file: string;
  readonly layout: TableLayout;
  /** Text of the header. */
  readonly headerLine: string;
  /** Where the scenario names a column: `time`, `where.status`. */
  at(key: string): Span;
  /** What to do where a file has other columns. */
  readonly help: string;
  readonly reporter: Reporter;
}

/** Undefined after reporting the columns that there are not. */
export const findColumns = (
  kind: RecordingKind,
  reading: Reading,
  { file, layout, headerLine, at, help, reporter }: ColumnsContext,
): Columns | undefined => {
  const names = layout.header?.names;
  let complete = true;
  const find = (name: string | undefined, key: string): number => {
    if (name === undefined) return -1;
    const found = columnOf(name, names);
    if (found !== undefined) return found;
    complete = false;
    const nearest = names && nearestName(name, names);
    reporter.report(
      at(key),
      names === undefined ? messages.noHeader(file, name) : messages.noColumn(file, name, nearest, names),
    );
    return -1;
  };
  const usual = usualOf(kind, reading);
  const missing = names === undefined ? [] : usual.filter(({ name }) => columnOf(name, names) === undefined);
  if (missing.length > 0 && names !== undefined) {
    const sentence = messages.csvHeader(
      missing.map(({ name }) => name),
      names,
      usual,
      help,
    );
    reporter.report(headerSpan(file, layout, headerLine), sentence);
    return undefined;
  }
  const place = (key: 'time' | 'rate', position: number): number => {
    if (reading[key] !== undefined) return find(reading[key], key);
    return names === undefined ? position : (columnOf(USUAL[key].name, names) ?? -1);
  };
  const counted = reading.counts !== undefined;
  const time = counted ? -1 : place('time', 0);
  const rate = counted || kind !== 'rates' ? -1 : place('rate', 1);
  const [runtime, end, tasks] = (['runtime', 'end', 'tasks'] as const).map((key) => find(reading[key], key));
  const filters = Object.entries(reading.where ?? {}).map(([name, values]) =>
    columnFilter(name, find(name, `where.${name}`), values),
  );
  const ends = reading.counts === undefined ? [] : endsOfCounts(reading.counts).map((name) => find(name, 'counts'));
  if (!complete) return undefined;
  if (ends.length > 0 && ends[1] < ends[0]) {
    reporter.report(at('counts'), messages.countsBackwards(reading.counts ?? ''));
    return undefined;
  }
  const counts = ends.length === 0 ? undefined : { first: ends[0], length: ends[1] - ends[0] + 1 };
  const needed = 1 + Math.max(time, rate, runtime, end, tasks, ...ends, ...filters.map(({ at: column }) => column));
  // Without any names, a row that has more than its columns is likely to have decimal commas.
  const plain = usual.length === (kind === 'rates' ? 2 : 1) && filters.length === 0;
  const open = layout.log || layout.separator === ' ' || (names === undefined && !plain);
  const width = open ? Number.POSITIVE_INFINITY : (names?.length ?? usual.length);
  return { time, rate, runtime, end, tasks, counts, filters, needed, width };
};
