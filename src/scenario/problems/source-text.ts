/** A text that problems can point into: the scenario file, a CSV file it names, the value of an override. */

import { lastIndex } from '../../core/first-index.ts';

export interface SourceText {
  /** As messages show it. */
  readonly name: string;
  readonly text: string;
  /** Offsets at which lines begin, ascending; the first is 0. */
  readonly lineStarts: readonly number[];
  /** For an excerpt: the line of the whole text at which it begins, from 1. */
  readonly firstLine?: number;
}

/** A range in a source: offsets in UTF-16 code units, `end` exclusive. */
export interface Span {
  readonly source: SourceText;
  readonly start: number;
  readonly end: number;
}

/** Indexes the lines of `text`; LF, CRLF and a lone CR end a line, as in YAML 1.2 §5.4. */
export const sourceText = (name: string, text: string): SourceText => {
  const lineStarts = [0];
  for (let offset = 0; offset < text.length; offset++) {
    const code = text.charCodeAt(offset);
    if (code === 10 || (code === 13 && text.charCodeAt(offset + 1) !== 10)) lineStarts.push(offset + 1);
  }
  return { name, text, lineStarts };
};

export interface Position {
  /** From 1. */
  readonly line: number;
  /** From 1, in UTF-16 code units. */
  readonly column: number;
}

/**
 * The line and column of `offset`, which is clamped to the text. By binary search in the line index.
 */
export const positionAt = (source: SourceText, offset: number): Position => {
  const target = Math.max(0, Math.min(offset, source.text.length));
  const starts = source.lineStarts;
  const index = lastIndex(starts, (start) => start <= target);
  return { line: index + 1, column: target - starts[index] + 1 };
};

/** The text of a line (from 1), without its line break. */
export const lineText = (source: SourceText, line: number): string => {
  const start = source.lineStarts[line - 1];
  const end = source.lineStarts[line] ?? source.text.length;
  return source.text.slice(start, end).replace(/[\r\n]+$/, '');
};
