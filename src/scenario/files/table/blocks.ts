/**
 * Cuts a long text into blocks of whole records, so that a CSV parser can process a file incrementally. A line break
 * within quotes does not end a record. Line breaks become LF, and a byte order mark is dropped.
 */

import { cellSpan, type TableRow, wholeLine } from './table.ts';

export interface Block {
  readonly text: string;
  /** The number of the block's first line, from 1. */
  readonly line: number;
  /** The block ends within quotes that are never closed, or not within `RECORD_MAX`. */
  readonly unclosed: boolean;
}

/** UTF-16 code units: large enough that calls cost nothing, small enough for the caches. */
const BLOCK = 262_144;
/** A record longer than this has a quote that is never closed. */
const RECORD_MAX = 8_388_608;

const LF = 10;
const QUOTE = 34;

/** Where the last whole record of `text` ends; 0 if there is none. */
const endOfRecords = (text: string, quoted: boolean, separator: string): number => {
  if (!quoted || !text.includes('"')) return text.lastIndexOf('\n') + 1;
  const mark = separator.charCodeAt(0);
  let end = 0;
  let inside = false;
  for (let at = 0, before = LF; at < text.length; at++) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      // In the middle of a field, a quote is an ordinary character. Within quotes, two quotes stand for one.
      if (inside) inside = false;
      else inside = before === LF || before === mark || before === QUOTE || before === 32;
    } else if (code === LF && !inside) end = at + 1;
    before = code;
  }
  return end;
};

const countLines = (text: string): number => {
  let lines = 0;
  for (let at = text.indexOf('\n'); at !== -1; at = text.indexOf('\n', at + 1)) lines++;
  return lines;
};

/** Regroups `pieces` into blocks. `quoted`: line breaks may occur within quotes. */
export function* blocksOf(pieces: Iterable<string>, quoted: boolean, separator: string): Generator<Block> {
  let rest = '';
  let line = 1;
  let first = true;
  for (const piece of smaller(pieces)) {
    rest += first ? piece.replace(/^\uFEFF/, '') : piece;
    first = false;
    if (rest.length < BLOCK) continue;
    // A CR at the very end may be half of a line break.
    const whole = rest.endsWith('\r') ? rest.length - 1 : rest.length;
    const text = rest.slice(0, whole).replace(/\r\n?/g, '\n');
    const end = endOfRecords(text, quoted, separator);
    rest = text.slice(end) + rest.slice(whole);
    if (end > 0) {
      const block = text.slice(0, end);
      yield { text: block, line, unclosed: false };
      line += countLines(block);
    } else if (rest.length > RECORD_MAX) {
      yield { text: rest, line, unclosed: true };
      return;
    }
  }
  if (rest !== '') yield { text: rest.replace(/\r\n?/g, '\n'), line, unclosed: false };
}

function* smaller(pieces: Iterable<string>): Generator<string> {
  for (const piece of pieces) {
    for (let from = 0; from < piece.length; from += BLOCK) yield piece.slice(from, from + BLOCK);
  }
}

/** The range of a field within its line; the whole line if the field spans several lines or is escaped. */
const rangeOf = (line: string, fields: readonly string[], index: number): readonly [number, number] | undefined => {
  let from = 0;
  for (let each = 0; each <= index && each < fields.length; each++) {
    const start = line.indexOf(fields[each], from);
    if (start === -1) return undefined;
    const text = fields[each].trim();
    const leading = text === '' ? 0 : fields[each].indexOf(text);
    if (each === index) return [start + leading, start + leading + Math.max(1, text.length)];
    from = start + fields[each].length + 1;
  }
  return undefined;
};

/** `TableRow.locate` for the rows of a block of the file `name`. */
export const locatorIn =
  (name: string, block: Block): TableRow['locate'] =>
  (row, field) => {
    const text = block.text.split('\n', row.line - block.line + 1)[row.line - block.line] ?? '';
    const range = field === undefined ? undefined : rangeOf(text, row.fields, field);
    return range === undefined ? wholeLine(name, row.line) : cellSpan(name, row.line, text, ...range);
  };
