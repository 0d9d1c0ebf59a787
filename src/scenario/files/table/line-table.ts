/** A log as a table. Each line is parsed alone, so a damaged line cannot affect the next one. */
import { CUT_OFF, messages } from '../messages.ts';
import { blocksOf, locatorIn } from './blocks.ts';
import type { RecordedFile } from './recorded-file.ts';
import { type Omission, RecordingError, spanOfRow, type Table, type TableRow } from './table.ts';

/** The fields of a line; the reason why it is no request; or undefined if the line does not have the format. */
export type LineParser = (line: string) => readonly string[] | Omission | undefined;

export interface LineSyntax {
  readonly names: readonly string[];
  /** Called for each pass over the file, so that a parser can keep state. */
  parser(): LineParser;
  /** Receives lines that begin with `#`, which are comments otherwise. */
  readonly directives?: boolean;
  /** How a line without the format is reported. Without it, such a line is an error. */
  readonly foreign?: Omission;
  /** A last line without the format and without a line break is an error too, not the place where the file was cut off. */
  readonly strict?: boolean;
}

/** Returned by a parser for a line that needs no mention. */
export const IGNORED: Omission = { why: '' };
const NO_FIELDS: readonly string[] = [];

function* rowsOf(file: RecordedFile, { parser, directives, foreign, strict }: LineSyntax): Generator<TableRow> {
  const parse = parser();
  let found = false;
  for (const block of blocksOf(file.pieces, false, ' ')) {
    const locate = locatorIn(file.name, block);
    const lines = block.text.split('\n');
    for (let index = 0; index < lines.length; index++) {
      const text = lines[index].trimStart();
      if (text === '' || (text.startsWith('#') && !directives)) continue;
      const line = block.line + index;
      const parsed = block.unclosed ? undefined : parse(text);
      if (Array.isArray(parsed)) {
        found = true;
        yield { fields: parsed, line, locate };
      } else if (parsed !== IGNORED) {
        const row = { fields: NO_FIELDS, line, locate };
        if (block.unclosed) throw new RecordingError(spanOfRow(row), messages.lineTooLong());
        // A block ends with a line break unless the file ends without one.
        const omitted =
          (parsed as Omission | undefined) ?? (found && !strict && index === lines.length - 1 ? CUT_OFF : foreign);
        if (omitted === undefined) throw new RecordingError(spanOfRow(row), messages.notJsonLine());
        yield { ...row, omitted };
      }
    }
  }
}

export const lineTable = (file: RecordedFile, syntax: LineSyntax): Table => ({
  names: syntax.names,
  header: file.start,
  separator: ',',
  ragged: true,
  rows: () => rowsOf(file, syntax),
});

const FIELD = /"((?:[^"\\]|\\.)*)(?:"|\\?$)|[^ \t]+/g;

/** Appends the space-separated fields of `text`. Quotes are escaped by a backslash; an unclosed one ends with the line. */
export const splitLogLine = (text: string, fields: string[] = []): string[] => {
  FIELD.lastIndex = 0;
  for (let match = FIELD.exec(text); match !== null; match = FIELD.exec(text)) {
    const quoted = match[1];
    fields.push(quoted === undefined ? match[0] : quoted.includes('\\"') ? quoted.replaceAll('\\"', '"') : quoted);
  }
  return fields;
};

/** Fills a row that was cut short with empty fields. */
export const padded = (fields: string[], length: number): string[] => {
  while (fields.length < length) fields.push('');
  return fields;
};
