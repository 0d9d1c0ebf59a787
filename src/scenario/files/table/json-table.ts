/** JSON as a table: an object on each line (JSON Lines), or the records of one document. Columns are paths such as `data.time`. */
import type { Span } from '../../problems/source-text.ts';
import { messages } from '../messages.ts';
import { lineTable } from './line-table.ts';
import type { RecordedFile } from './recorded-file.ts';
import { cellSpan, RecordingError, type Table, type TableRow } from './table.ts';

export type JsonRecord = Readonly<Record<string, unknown>>;

/** A document is parsed as a whole. UTF-16 code units. */
const DOCUMENT_LENGTH_MAX = 256 * 1024 * 1024;
const PATH_DEPTH_MAX = 8;
/** This many records give the names of the columns. */
const NAMING_RECORDS = 1_000;

export const isRecord = (value: unknown): value is JsonRecord =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The value at a path; undefined if there is none. */
export const valueAt = (value: unknown, ...path: readonly string[]): unknown =>
  path.reduce((parent, key) => (isRecord(parent) && Object.hasOwn(parent, key) ? parent[key] : undefined), value);

export const listAt = (value: unknown, ...path: readonly string[]): readonly unknown[] | undefined => {
  const found = valueAt(value, ...path);
  return Array.isArray(found) ? found : undefined;
};

export const cellOf = (value: unknown): string =>
  value === undefined || typeof value === 'object' ? '' : String(value);

const pathsOf = (record: JsonRecord, above = '', depth = 0): string[] =>
  Object.entries(record).flatMap(([key, value]) => {
    if (isRecord(value)) return depth < PATH_DEPTH_MAX ? pathsOf(value, `${above}${key}.`, depth + 1) : [];
    return Array.isArray(value) ? [] : [above + key];
  });

/** Records need not have the same keys. */
const namesOf = (records: readonly unknown[]): string[] => [
  ...new Set(records.slice(0, NAMING_RECORDS).flatMap((record) => (isRecord(record) ? pathsOf(record) : []))),
];

const fieldReader = (names: readonly string[]): ((record: unknown) => string[]) => {
  const paths = names.map((name) => name.split('.'));
  return (record) => names.map((name, at) => cellOf(valueAt(record, name) ?? valueAt(record, ...paths[at])));
};

const parseLine = (line: string): JsonRecord | undefined => {
  if (!/^\s*\{/.test(line)) return undefined;
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
};

/**
 * Undefined unless the first line is a JSON object. `known` is set for a known format: these columns exist even if the first
 * lines lack them, and the file may be cut off.
 */
export const jsonLinesTable = (file: RecordedFile, known?: readonly string[]): Table | undefined => {
  if (parseLine(file.lines[0]?.text ?? '') === undefined) return undefined;
  const names = [...new Set([...namesOf(file.lines.map(({ text }) => parseLine(text))), ...(known ?? [])])];
  const fieldsOf = fieldReader(names);
  const parse = (line: string): string[] | undefined => {
    const record = parseLine(line);
    return record && fieldsOf(record);
  };
  return lineTable(file, { names, parser: () => parse, strict: known === undefined });
};

export interface JsonDocument {
  readonly value: unknown;
  /** The first occurrence of a text in the document; its beginning if there is none. */
  find(text: string): Span;
}

export const startsAsJson = ({ head }: RecordedFile): boolean => /^\s*(?:\{|\[\s*\{)/.test(head);

const spanAt = (name: string, text: string, offset: number, length: number): Span => {
  let line = 1;
  let begin = 0;
  const breaks = /\r\n?|\n/g;
  for (let match = breaks.exec(text); match !== null && breaks.lastIndex <= offset; match = breaks.exec(text)) {
    line++;
    begin = breaks.lastIndex;
  }
  // The whole document may be one line.
  const rest = /^[^\r\n]*/.exec(text.slice(offset, offset + 200))?.[0] ?? '';
  return cellSpan(name, line, text.slice(begin, offset + rest.length), offset - begin, offset - begin + length);
};

/** V8 gives a position, or else quotes the ten characters on either side of an unexpected token. */
const offsetOfError = (text: string, message: string): number => {
  const position = /at position (\d+)/.exec(message)?.[1];
  if (position !== undefined) return Number(position);
  const [, cut, context] = /, (\.\.\.)?"(.*)"(?:\.\.\.)? is not valid JSON$/s.exec(message) ?? [];
  return context === undefined ? text.length : Math.max(0, text.indexOf(context)) + (cut === undefined ? 0 : 10);
};

/** Throws `RecordingError` if the file is not valid JSON. */
export const readJsonDocument = (file: RecordedFile): JsonDocument => {
  let joined = '';
  for (const piece of file.pieces) {
    joined += piece;
    if (joined.length > DOCUMENT_LENGTH_MAX) throw new RecordingError(file.start, messages.documentTooLarge());
  }
  const text = joined.replace(/^\uFEFF/, '').trimEnd();
  const find = (wanted: string): Span =>
    text.includes(wanted) ? spanAt(file.name, text, text.indexOf(wanted), wanted.length) : file.start;
  try {
    return { value: JSON.parse(text), find };
  } catch (error) {
    const offset = offsetOfError(text, (error as Error).message);
    const span = spanAt(file.name, text, Math.min(offset, text.length - 1), 1);
    throw new RecordingError(span, offset >= text.length ? messages.jsonCutOff() : messages.badJson());
  }
};

/** `records` yields the fields of each row. */
export const documentTable = (
  file: RecordedFile,
  document: JsonDocument,
  names: readonly string[],
  records: () => Iterable<readonly string[]>,
): Table => {
  const locate: TableRow['locate'] = ({ fields }, field = 0) =>
    document.find(fields[field] || (fields.find(Boolean) ?? ''));
  function* rows(): Generator<TableRow> {
    let line = 0;
    for (const fields of records()) yield { fields, line: ++line, locate };
  }
  return { names, header: { ...file.start, end: 1 }, separator: ',', document: true, rows };
};

/** A row for each of `records`, with the columns `names`, or with all that the records have. */
export const recordsTable = (
  file: RecordedFile,
  document: JsonDocument,
  records: readonly unknown[],
  names: readonly string[] = namesOf(records),
): Table => {
  const fieldsOf = fieldReader(names);
  return documentTable(file, document, names, function* () {
    for (const record of records) yield fieldsOf(record);
  });
};

/** JSON in no known format: JSON Lines, a list of objects, or an object with one such list. */
export const anyJsonTable = (file: RecordedFile): Table | undefined => {
  const lines = jsonLinesTable(file);
  if ((lines !== undefined && file.lines.length > 1) || !startsAsJson(file)) return lines;
  const document = readJsonDocument(file);
  const lists = [document.value, ...(isRecord(document.value) ? Object.values(document.value) : [])].filter(
    (value): value is unknown[] => Array.isArray(value) && isRecord(value[0]),
  );
  if (lists.length === 1) return recordsTable(file, document, lists[0]);
  if (lines !== undefined) return lines;
  throw new RecordingError(file.start, messages.unknownJson());
};
