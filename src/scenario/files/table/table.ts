/** Every recording is read as a table, whatever its syntax: delimited text, log lines, JSON or XML. */

import type { Sentence } from '../../problems/problem.ts';
import type { Span } from '../../problems/source-text.ts';
import { redact, shownCell } from './redact.ts';

export interface Table {
  /** Undefined if the file has no header and no known format. */
  readonly names: readonly string[] | undefined;
  /** Where messages about the whole table point. */
  readonly header: Span;
  /** Between fields. With a comma, the decimal mark is known to be the point. */
  readonly separator: string;
  /** Rows may have more fields than there are names. */
  readonly ragged?: boolean;
  /** An empty cell is a missing sample, not a mistake. */
  readonly sparse?: boolean;
  /** The rows come from one JSON document, and `TableRow.line` is their ordinal number. */
  readonly document?: boolean;
  /** Columns that identify the time series to which a row belongs. */
  readonly series?: readonly number[];
  /** Non-blank rows, from the start of the file at each call. Throws `RecordingError` at a row that cannot be parsed. */
  rows(): Iterable<TableRow>;
}

export interface TableRow {
  /** Not trimmed. */
  readonly fields: readonly string[];
  /** The line on which the row begins, from 1. */
  readonly line: number;
  /** Set if the row holds no data. */
  readonly omitted?: Omission;
  /** Locates a field, or the whole row. Slow: for messages only. */
  readonly locate: (row: TableRow, field?: number) => Span;
}

export interface Omission {
  readonly why: string;
  /** Set if the row may have been a request. */
  readonly warning?: (rows: number) => Sentence;
}

/** Ends the reading of a recording. `readRecording` reports it. */
export class RecordingError extends Error {
  readonly span: Span;
  readonly sentence: Sentence;

  constructor(span: Span, sentence: Sentence) {
    super(sentence.message);
    this.span = span;
    this.sentence = sentence;
  }
}

export const spanOfRow = (row: TableRow, field?: number): Span => row.locate(row, field);

/** Finds a row again by reading the table up to it. */
export const spanOfLine = (table: Table, line: number): Span => {
  for (const row of table.rows()) if (row.line === line) return spanOfRow(row);
  return table.header;
};

/** Points at a cell of a line of the file `name`. The rest of the line is redacted. */
export const cellSpan = (name: string, line: number, text: string, start: number, end: number): Span => ({
  source: {
    name,
    text: redact(text.slice(0, start)) + shownCell(text.slice(start, end)) + redact(text.slice(end)),
    lineStarts: [0],
    firstLine: line,
  },
  start,
  end,
});

/** Points at a line without quoting it. */
export const wholeLine = (name: string, line: number): Span => cellSpan(name, line, '', 0, 0);

/** Tools and people respell names: `metric_name`, `Metric Name` and `metricName` are the same column. */
export const plainName = (name: string): string => name.toLowerCase().replace(/(?<=\p{L})[ _](?=\p{L})/gu, '');

/** The index of a column, from 0: by its name, or by its number from 1 if no column has that name. */
export const columnOf = (name: string, header: readonly string[] | undefined): number | undefined => {
  const exact = header?.indexOf(name) ?? -1;
  if (exact !== -1) return exact;
  const plain = plainName(name);
  const alike = header?.findIndex((field) => plainName(field) === plain) ?? -1;
  if (alike !== -1) return alike;
  return isPosition(name) && (header === undefined || Number(name) <= header.length) ? Number(name) - 1 : undefined;
};

export const isPosition = (name: string): boolean => /^[1-9]\d{0,5}$/.test(name);
