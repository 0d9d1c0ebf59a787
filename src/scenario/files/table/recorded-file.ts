/** The text of a recording, with its first lines at hand for recognising its format. */
import type { Span } from '../../problems/source-text.ts';
import type { FileText } from '../scenario-source.ts';
import { wholeLine } from './table.ts';

export interface NumberedLine {
  readonly text: string;
  /** From 1. */
  readonly number: number;
}

export interface RecordedFile {
  /** As messages show it. */
  readonly name: string;
  /** The whole text; can be iterated more than once. */
  readonly pieces: Iterable<string>;
  /** The beginning of the text, with LF line ends and without a byte order mark. */
  readonly head: string;
  /** The first lines that are neither blank nor comments. */
  readonly lines: readonly NumberedLine[];
  /** The first of `lines`. */
  readonly start: Span;
}

/** UTF-16 code units. A line of vegeta's JSON holds a whole response body. */
const HEAD_LENGTH = 1_048_576;
const HEAD_LINES = 1_000;

/** `#REF!,5` is a row with a spreadsheet error in it, not a comment. */
const COMMENT = /^[ \t]*"?#(?!REF|VALUE|NUM|NULL|N\/A|DIV\/0|NAME).*$/gm;
const HAS_COMMENT = /^[ \t]*"?#/m;

/** Comments become empty lines, so that the other lines keep their numbers. */
export const withoutComments = (text: string): string => (HAS_COMMENT.test(text) ? text.replace(COMMENT, '') : text);

const piecesOf = (text: FileText): Iterable<string> => ('text' in text ? [text.text] : text.pieces);

export const recordedFile = (name: string, text: FileText): RecordedFile => {
  const pieces = piecesOf(text);
  let raw = '';
  for (const piece of pieces) {
    raw += piece.slice(0, HEAD_LENGTH - raw.length);
    if (raw.length >= HEAD_LENGTH) break;
  }
  const head = raw.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const lines = head
    .split('\n', HEAD_LINES)
    .map((line, index) => ({ text: withoutComments(line), number: index + 1 }))
    .filter((line) => /[^\s,;|"]/.test(line.text));
  const [first = { text: '', number: 1 }] = lines;
  return { name, pieces, head, lines, start: wholeLine(name, first.number) };
};
