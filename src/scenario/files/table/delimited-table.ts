/** CSV and its relatives as a table. Papa Parse splits the fields, one block of the file at a time. */
import Papa from 'papaparse';
import { CUT_OFF, messages } from '../messages.ts';
import { type Block, blocksOf, locatorIn } from './blocks.ts';
import { type TableLayout, tidy } from './layout.ts';
import { type RecordedFile, withoutComments } from './recorded-file.ts';
import { RecordingError, spanOfRow, type Table, type TableRow, wholeLine } from './table.ts';

const isBlank = (fields: readonly string[]): boolean =>
  !(fields[0].charCodeAt(0) > 32) && fields.every((field) => field.trim() === '');

const linesWithin = (fields: readonly string[]): number =>
  fields.reduce((sum, field) => sum + (field.includes('\n') ? field.split('\n').length - 1 : 0), 0);

/** Files that were concatenated or appended to repeat their header. */
const repeats = (fields: readonly string[], names: readonly string[] | undefined): boolean =>
  names !== undefined && fields.length === names.length && names.every((name, at) => name === fields[at].trim());

const parseBlock = (block: Block, separator: string) => {
  const text = tidy(withoutComments(block.text), separator);
  const { data, errors } = Papa.parse<string[]>(text, { delimiter: separator, newline: '\n' });
  const error = errors.find(({ type }) => type === 'Quotes');
  if (error === undefined) return { data, broken: block.unclosed ? 0 : -1, unclosed: true };
  return { data, broken: error.row ?? 0, unclosed: error.code === 'MissingQuotes' };
};

function* rowsOf(file: RecordedFile, layout: TableLayout, logged: boolean): Generator<TableRow> {
  const { separator, firstLine, names } = layout;
  let width = 0;
  for (const block of blocksOf(file.pieces, separator !== ' ', separator)) {
    const { data, broken, unclosed } = parseBlock(block, separator);
    const locate = locatorIn(file.name, block);
    const quoted = block.text.includes('"');
    const unterminated = logged && !block.unclosed && !block.text.endsWith('\n') ? data.length - 1 : -1;
    let next = block.line;
    for (let index = 0; index < data.length; index++) {
      const fields = data[index];
      const row = { fields, line: next, locate };
      next += quoted ? 1 + linesWithin(fields) : 1;
      const isLastLine = index === unterminated && next === row.line + 1;
      if (isLastLine && (index === broken || (fields.length < width && !isBlank(fields)))) {
        yield { ...row, omitted: CUT_OFF };
      } else if (index === broken) {
        throw new RecordingError(spanOfRow(row), messages.badQuote(unclosed));
      } else if (row.line >= firstLine && !isBlank(fields) && !repeats(fields, names)) {
        width = fields.length;
        yield row;
      }
    }
  }
}

/** `logged`: a program wrote the file row by row, so an incomplete last line means that the file was cut off. */
export const delimitedTable = (file: RecordedFile, layout: TableLayout, logged = false): Table => ({
  names: layout.names,
  header: wholeLine(file.name, layout.top.number),
  separator: layout.separator,
  ragged: layout.separator === ' ',
  rows: () => rowsOf(file, layout, logged),
});
