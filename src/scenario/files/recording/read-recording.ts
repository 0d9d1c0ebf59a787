/**
 * A recorded load from a table: times of requests or jobs, or rates. One pass over the file, whose rows are forgotten as soon as
 * their numbers are taken, so that memory grows with the load and not with the file.
 */
import { mix32 } from '../../../core/hash.ts';
import { nearestName } from '../../../core/nearest-name.ts';
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Reading } from '../../../workload/arrivals/reading.ts';
import type { RecordedJobs } from '../../../workload/client.ts';
import type { Reporter } from '../../problems/reporter.ts';
import type { Span } from '../../problems/source-text.ts';
import { messages } from '../messages.ts';
import type { FileText } from '../scenario-source.ts';
import { layoutOf, type TableLayout } from '../table/layout.ts';
import { lineSource } from '../table/read-rows.ts';
import { type CollectedRows, collectRows } from './collect-rows.ts';
import { type Columns, findColumns, type RecordingKind, USUAL, wantedNames } from './columns.ts';
import type { ColumnFilter } from './row-filter.ts';
import { isTime, type TimeColumn } from './time-column.ts';

export interface Recording {
  /** Ascending, from the start of the run on. Of `rates`: where each begins. */
  readonly times: readonly Micros[];
  /** Per second, each until the next; absent for `timestamps`. */
  readonly rates?: readonly number[];
  /** Line of the file for each time; none for counts in columns. */
  readonly lines: readonly number[];
  readonly jobs?: RecordedJobs;
  readonly understood: Understood;
}

/** What was made of the file, for people. */
export interface Understood {
  readonly layout: TableLayout;
  readonly columns: Columns;
  /** Undefined for counts in columns. */
  readonly clock: TimeColumn | undefined;
  /** The earliest row by the clock of the file: microseconds since 1970, since midnight, or 0. */
  readonly origin: Micros;
  readonly rows: number;
  /** Rows that were earlier than the one before them, and have been put in order. */
  readonly disordered: number;
  /** Of what passed the filters. */
  readonly beforeStart: number;
  readonly notInShare: number;
}

export interface RecordingContext {
  /** As the scenario names it. */
  readonly file: string;
  readonly text: FileText;
  /** Where the scenario says `key` of the reading, such as `time` or `where.status`; the file's name if it does not. */
  at(key: string): Span;
  /** What to do where the file has other columns than usual. */
  readonly help: string;
  readonly reporter: Reporter;
}

/** Enough to see how a file is written: a header of Azure's traces has 7,000 characters. */
const HEAD = 131_072;

const piecesOf = (text: FileText): Iterable<string> => ('text' in text ? [text.text] : text.pieces);

/** The first lines, with a line break after each but the last. */
export const headOf = (text: FileText): string => {
  let head = '';
  for (const piece of piecesOf(text)) {
    head += piece.slice(0, HEAD);
    if (head.length >= HEAD) break;
  }
  return head.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
};

/** The order of their times, unless they have it already; rows of the same time keep theirs. */
const sortedOrder = (times: readonly Micros[]): { readonly order?: readonly number[]; readonly disordered: number } => {
  let disordered = 0;
  for (let index = 1; index < times.length; index++) if (times[index] < times[index - 1]) disordered++;
  if (disordered === 0) return { disordered };
  const order = Array.from(times, (_, index) => index).sort((a, b) => times[a] - times[b] || a - b);
  return { order, disordered };
};

const TWO_TO_32 = 4_294_967_296;

/** Each request by itself: what is left of a Poisson process is one. */
const isInShare = (index: number, share: number): boolean => share === 1 || mix32(index + 1) / TWO_TO_32 < share;

/**
 * Where a clock counts whole seconds, the requests of one come all at once, which no server has seen. Each gets a moment within
 * it, drawn evenly; the same at every reading.
 */
const spreadOut = (times: Micros[], spread: Micros) => {
  for (let from = 0; from < times.length; ) {
    const begin = Math.floor(times[from] / spread) * spread;
    let to = from;
    while (to < times.length && times[to] < begin + spread) to++;
    const moments = Float64Array.from(
      { length: to - from },
      (_, index) => mix32(mix32(from + index + 1) ^ 0x5eed) / TWO_TO_32,
    );
    moments.sort();
    for (let index = from; index < to; index++) times[index] = begin + Math.floor(moments[index - from] * spread);
    from = to;
  }
};

const arrange = (rows: CollectedRows, reading: Reading, columns: Columns, layout: TableLayout): Recording => {
  const { share = 1, start = 0 } = reading;
  const { order, disordered } = sortedOrder(rows.times);
  const origin = rows.clock === undefined || rows.clock.clock === 'start' ? 0 : rows.earliest;
  const times: Micros[] = [];
  const lines: number[] = [];
  const runtimes: Micros[] = [];
  const tasks: number[] = [];
  let beforeStart = 0;
  let notInShare = 0;
  for (let position = 0; position < rows.times.length; position++) {
    const index = order === undefined ? position : order[position];
    const time = rows.times[index] - origin - start;
    if (time < 0) beforeStart++;
    else if (!isInShare(position, share)) notInShare++;
    else {
      times.push(time);
      lines.push(rows.lines[index]);
      if (rows.runtimes.length > 0) runtimes.push(rows.runtimes[index]);
      if (rows.tasks.length > 0) tasks.push(rows.tasks[index]);
    }
  }
  if (reading.spread !== undefined) spreadOut(times, reading.spread);
  const jobs = {
    ...(rows.runtimes.length > 0 ? { runtimes } : {}),
    ...(rows.tasks.length > 0 ? { tasks } : {}),
  };
  return {
    times,
    lines,
    ...(Object.keys(jobs).length > 0 ? { jobs } : {}),
    understood: { layout, columns, clock: rows.clock, origin, rows: rows.rows, disordered, beforeStart, notInShare },
  };
};

/** Steps that lie before the start are over by then, but for the last of them. */
const arrangeRates = (
  steps: readonly { readonly at: Micros; readonly rate: number; readonly line: number }[],
  start: Micros,
): { readonly times: Micros[]; readonly rates: number[]; readonly lines: number[]; readonly beforeStart: number } => {
  const after = steps.findIndex(({ at }) => at > start);
  const first = Math.max(0, (after === -1 ? steps.length : after) - 1);
  const kept = start === 0 ? steps : steps.slice(first);
  return {
    times: kept.map(({ at }) => Math.max(0, at - start)),
    rates: kept.map(({ rate }) => rate),
    lines: kept.map(({ line }) => line),
    beforeStart: steps.length - kept.length,
  };
};

/** Rates by time; undefined after reporting two for the same one. */
const ratesOf = (
  rows: CollectedRows,
  reading: Reading,
  report: (line: number, before: number) => void,
): { readonly at: Micros; readonly rate: number; readonly line: number }[] | undefined => {
  const { order } = sortedOrder(rows.times);
  const origin = rows.clock?.clock === 'start' ? 0 : rows.earliest;
  const steps: { at: Micros; rate: number; line: number }[] = [];
  // In a file that was drawn by hand, a second rate for a time is an upright edge.
  const drawn = rows.clock?.clock === 'start' && Object.keys(reading).length === 0;
  for (let position = 0; position < rows.times.length; position++) {
    const index = order === undefined ? position : order[position];
    const at = rows.times[index] - origin;
    const before = steps[steps.length - 1];
    if (before?.at === at && !drawn) {
      if (reading.sum !== true) {
        report(rows.lines[index], before.line);
        return undefined;
      }
      before.rate += rows.rates[index];
    } else steps.push({ at, rate: rows.rates[index], line: rows.lines[index] });
  }
  return steps;
};

const reportFilter = (filter: ColumnFilter, wanted: readonly string[], { file, at, reporter }: RecordingContext) => {
  const seen = [...filter.seen].filter((value) => value !== '');
  const nearest = wanted.length === 1 ? nearestName(wanted[0], seen) : undefined;
  reporter.report(at(`where.${filter.column}`), messages.noRowPasses(file, filter.column, wanted, seen, nearest));
};

/** Undefined after reporting what is wrong, with line and column in the file where it has one. */
export const readRecording = (
  kind: RecordingKind,
  reading: Reading,
  context: RecordingContext,
): Recording | undefined => {
  const { file, text, at, help, reporter } = context;
  const head = headOf(text);
  const layout = layoutOf(
    head,
    wantedNames(kind, reading, (field) => isTime(field, reading)),
    reading.separator,
  );
  const headerLine = head.split('\n', layout.header?.line || 1).at(-1) ?? '';
  const columns = findColumns(kind, reading, { file, layout, headerLine, at, help, reporter });
  if (columns === undefined) return undefined;
  const usual = kind === 'rates' ? [USUAL.time, USUAL.rate] : [USUAL.time];
  const plain = Object.keys(reading).length === 0;
  const expected = plain
    ? `${usual.length === 1 ? 'one column' : `${usual.length} columns`}: ${usual.map(({ what }) => what).join('; ')}`
    : `${columns.width === Number.POSITIVE_INFINITY || columns.width === columns.needed ? columns.needed : `${columns.needed} to ${columns.width}`} columns`;
  const pieces = piecesOf(text);
  const rows = collectRows({
    kind,
    file,
    pieces,
    layout,
    columns,
    reading,
    reporter,
    ascending: plain,
    expected: plain && layout.header === undefined ? `${expected}; ${help}` : expected,
  });
  if (rows === undefined) return undefined;
  if (rows.rows === 0) {
    reporter.report(
      { source: lineSource(file, head.split('\n', 1)[0], 1), start: 0, end: 0 },
      messages.csvEmpty(expected),
    );
    return undefined;
  }
  const left = columns.filters.reduce((sum, filter) => sum + filter.left, 0);
  if (left === rows.rows) {
    // The filter that the most rows came to is told last: the others had let them pass.
    const last = columns.filters.findLast((filter) => filter.left > 0);
    if (last !== undefined) reportFilter(last, reading.where?.[last.column] ?? [], context);
    return undefined;
  }
  const recording = arrange(rows, reading, columns, layout);
  if (kind === 'timestamps') return recording;
  const { share = 1, start = 0, per = SECOND } = reading;
  const steps =
    columns.counts === undefined
      ? ratesOf(rows, reading, (line, before) => {
          reporter.report(
            { source: lineSource(file, lineAt(text, line), line), start: 0, end: 1 },
            messages.sameTime(before),
          );
        })
      : // What is counted ends with the last column.
        [...Array.from(rows.counts, (count) => (count * SECOND) / per), 0].map((rate, index) => ({
          at: index * per,
          rate,
          line: 0,
        }));
  if (steps === undefined) return undefined;
  const { times, rates, lines, beforeStart } = arrangeRates(steps, start);
  const understood = { ...recording.understood, beforeStart, notInShare: 0 };
  return { times, lines, rates: share === 1 ? rates : rates.map((rate) => rate * share), understood };
};

/** A line of the file, read again: only messages need it. */
export const lineAt = (text: FileText, line: number): string => {
  let number = 1;
  let rest = '';
  for (const piece of piecesOf(text)) {
    const lines = (rest + piece).split(/\r\n|\n|\r(?!\n|$)/);
    if (number + lines.length - 1 > line) return lines[line - number].replace(/^\uFEFF/, '');
    rest = lines[lines.length - 1];
    number += lines.length - 1;
  }
  return line === number ? rest : '';
};
