/** Text in a terminal: its colours, how long it may be, lines and columns. */

import stringWidth from 'string-width';
import { replaceHidden } from '../../core/sanitize-text.ts';
import { holdNumbers, releaseNumbers } from '../format.ts';
import type { ReportBlock, ReportTable } from '../table.ts';

const CODES = { bold: 1, dim: 2, red: 31, green: 32, yellow: 33 } as const;

export type Paint = (style: keyof typeof CODES, text: string) => string;

export const createPaint =
  (color: boolean): Paint =>
  (style, text) =>
    color ? `\u001b[${CODES[style]}m${text}\u001b[0m` : text;

const ASCII = /^[ -~]*$/;
/** What people see as one character, however many it is made of. */
const SEEN = new Intl.Segmenter('en', { granularity: 'grapheme' });
/** Marks can be piled up on a letter without end; the longest emojis take less. */
const UNITS_MAX = 20;
const NAME_WIDTH = 60;

/**
 * Text from a scenario made fit for a terminal: nothing hidden that could move the cursor, and not too long. `limit`:
 * columns. What is cut ends with an ellipsis, and between characters.
 */
export function plain(text: string, limit = NAME_WIDTH): string {
  if (text.length <= limit && ASCII.test(text)) return text;
  const safe = replaceHidden(text);
  let columns = 0;
  let end = 0;
  for (const { segment, index } of SEEN.segment(safe)) {
    columns += segment.length > UNITS_MAX ? Infinity : stringWidth(segment);
    if (columns > limit) return `${safe.slice(0, end)}…`;
    if (columns < limit) end = index + segment.length;
  }
  return safe;
}

/** A sentence in lines of at most `width` columns, but for longer words; numbers stay whole, and with their units. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of holdNumbers(text).split(' ')) {
    if (line !== '' && stringWidth(line) + 1 + stringWidth(word) > width) {
      lines.push(line);
      line = word;
    } else line = line === '' ? word : `${line} ${word}`;
  }
  return [...lines, line].map(releaseNumbers);
}

export type Alignment = 'left' | 'right';

const SEPARATOR = '  ';

/** Rows of cells as lines of aligned columns. Widths are those in a terminal; the last column is not padded. */
export function align(rows: readonly (readonly string[])[], alignments: readonly Alignment[]): string[] {
  const widths = alignments.map((_, column) =>
    rows.reduce((widest, row) => Math.max(widest, stringWidth(row[column] ?? '')), 0),
  );
  return rows.map((row) =>
    alignments
      .map((alignment, column) => {
        const cell = row[column] ?? '';
        const padding = ' '.repeat(widths[column] - stringWidth(cell));
        return alignment === 'left' ? cell + padding : padding + cell;
      })
      .join(SEPARATOR)
      .trimEnd(),
  );
}

/** Further lines are indented, or they would read as rows. A line ends at a comma if it can, since the next cell follows it. */
function wrapCell(cell: string, width: number): string[] {
  if (stringWidth(cell) <= width) return wrapName(cell, width);
  const room = width - SEPARATOR.length;
  const [first] = wrapName(cell, room);
  const comma = first.lastIndexOf(', ') + 1;
  const rest = wrapName(plain(cell, NOTE_WIDTH).slice(comma + 1), room);
  const lines = comma > 0 && rest.length === 1 ? [first.slice(0, comma), ...rest] : wrapName(cell, room);
  return lines.map((line, i) => (i === 0 ? line : SEPARATOR + line));
}

/** A narrower column would have a word in each line. */
const COLUMN_MIN = 12;

/**
 * An indented table within `width`: headings wrap first, and then the widest cells of text. `styleOf` colours a cell of the body.
 */
export function fittedTable(
  { columns, rows }: ReportTable,
  paint: Paint,
  width: number,
  styleOf?: (row: number, column: number) => Parameters<Paint>[0] | undefined,
): string[] {
  const titles = columns.map(({ title }) => plain(title, NOTE_WIDTH));
  const widest = (texts: readonly string[]): number => Math.max(0, ...texts.map((text) => stringWidth(text)));
  const ofBody = columns.map((_, i) =>
    widest([...titles[i].split(' '), ...rows.map((row) => plain(row[i], NOTE_WIDTH))]),
  );
  const widths = ofBody.map((own, i) => Math.max(own, stringWidth(titles[i])));
  const ofText = ofBody.map((own, i) => (columns[i].kind === 'text' ? Math.min(own, COLUMN_MIN) : own));
  for (const least of [ofBody, ofText]) {
    while (widths.reduce((sum, each) => sum + each + SEPARATOR.length, 0) > width) {
      const spare = widths.map((each, i) => each - least[i]);
      if (Math.max(...spare) <= 0) break;
      widths[spare.indexOf(Math.max(...spare))]--;
    }
  }
  const lines = [titles, ...rows].flatMap((cells, row) => {
    const wrapped = cells.map((cell, i) =>
      cell === '' ? [] : row === 0 ? wrapName(cell, widths[i]) : wrapCell(cell, widths[i]),
    );
    const depth = Math.max(...wrapped.map(({ length }) => length));
    return Array.from({ length: depth }, (_, line) =>
      wrapped.map((own, i) => {
        // Headings end in one line, and cells begin in one.
        const text = own[row === 0 ? line - depth + own.length : line] ?? '';
        const style = row === 0 ? 'dim' : styleOf?.(row - 1, i);
        return style && text ? paint(style, text) : text;
      }),
    );
  });
  return align(
    lines,
    columns.map(({ kind }) => (kind === 'text' ? 'left' : 'right')),
  ).map((line) => `  ${line}`);
}

/** Labelled lines are easier to read than wrapped cells, and so are worth this many more lines. */
const RECORD_EXTRA_LINES = 2;
/** A table with more lines for each row is harder to read than any list. */
const ROW_LINES_MAX = 3;

/** If a table with several columns of text would wrap, each cell gets a line with its heading as the label. */
export function tableOrRecords(table: ReportTable, paint: Paint, width: number): string[] {
  const fitted = fittedTable(table, paint, width);
  const hasOneText = table.columns.slice(1).every(({ kind }) => kind === 'number');
  const isWrapped = fitted.length > table.rows.length + 1;
  const isCramped = fitted.length > ROW_LINES_MAX * table.rows.length;
  if (table.columns.length > 1 && (!isWrapped || (hasOneText && !isCramped))) return fitted;
  const labels = table.columns.map(({ title }, i) => (i === 0 ? title : SEPARATOR + title));
  const labelWidth = Math.max(...labels.map(({ length }) => length)) + SEPARATOR.length;
  const linesOf = (cell: string, i: number): string[] =>
    (cell === '' ? [] : wrapName(cell, Math.max(COLUMN_MIN, width - labelWidth - 2))).map(
      (text, line) => `  ${paint('dim', (line === 0 ? labels[i] : '').padEnd(labelWidth))}${text}`,
    );
  const records = table.rows.flatMap((row) => row.flatMap(linesOf));
  return isCramped || records.length <= fitted.length + RECORD_EXTRA_LINES ? records : fitted;
}

/** Ends with a line feed. */
export const joinSections = (sections: readonly Section[]): string =>
  `${sections.flatMap((section) => (section.length > 0 ? section.join('\n') : [])).join('\n\n')}\n`;

/** A heading line and rows, aligned under it. */
export type Section = readonly string[];

/**
 * Parts of the summary in a terminal. The first cell of the heading names the section; the first column of the rows is
 * indented.
 */
export function tableSection(
  paint: Paint,
  heading: readonly string[],
  rows: readonly (readonly string[])[],
  alignments: readonly Alignment[] = heading.map((_, column) => (column === 0 ? 'left' : 'right')),
): Section {
  const indented = rows.map((row) => [`  ${row[0]}`, ...row.slice(1)]);
  const [first, ...rest] = align([heading, ...indented], alignments);
  const name = heading[0];
  return [paint('bold', name) + paint('dim', first.slice(name.length)), ...rest];
}

/** Each table with its notes is one section. */
export function typesetBlocks(blocks: readonly ReportBlock[], paint: Paint, width: number): Section[] {
  const sections: string[][] = [];
  let nameWidth: number | undefined;
  for (const block of blocks) {
    if (!block) continue;
    if ('rows' in block) {
      nameWidth = block.nameWidth;
      sections.push([...typesetTable(block, paint)]);
      continue;
    }
    const { text, tone, subject } = block;
    const whole = `${subject === undefined ? '' : `${plain(subject, nameWidth)}: `}${plain(text, NOTE_WIDTH)}`;
    const style = tone === 'notice' || tone === 'warning' ? 'yellow' : 'dim';
    sections.at(-1)?.push(...wrap(whole, width - 2).map((line) => paint(style, `  ${line}`)));
  }
  return sections;
}

const NOTE_WIDTH = 800;

/** Cuts the names of rows. A name that would then read like another one, apart from its number, continues on further lines. */
function withShortNames(rows: ReportTable['rows'], width = NAME_WIDTH): string[][] {
  const cut = rows.map(([name]) => plain(name, width));
  const starts = cut.map((name) => name.replace(/^\d+\. |…$/g, ''));
  return rows.flatMap(([name, ...cells], row) => {
    const isAmbiguous = cut[row].endsWith('…') && starts.some((start, i) => i !== row && start.startsWith(starts[row]));
    if (!isAmbiguous) return [[cut[row], ...cells]];
    return wrapName(name, width - 2).map((piece, i) => (i === 0 ? [piece, ...cells] : [`  ${piece}`]));
  });
}

/** A name in lines of at most `width` columns. */
export const wrapName = (name: string, width: number): string[] =>
  wrap(plain(name, NOTE_WIDTH), width).flatMap((line) => inPieces(line, width));

/** Breaks a word that is wider than `width` columns, after its dots if it is the path of a setting. */
function inPieces(word: string, width: number): string[] {
  const pieces = [''];
  const parts = word
    .split(/(?<=\.)(?=\D)/)
    .flatMap((part) => (stringWidth(part) <= width ? part : Array.from(SEEN.segment(part), ({ segment }) => segment)));
  for (const segment of parts) {
    if (stringWidth(pieces[pieces.length - 1] + segment) > width) pieces.push('');
    pieces[pieces.length - 1] += segment;
  }
  return pieces;
}

function typesetTable({ columns, rows, nameWidth, rowsMax = rows.length }: ReportTable, paint: Paint): Section {
  const titles = columns.map(({ title }) => plain(title));
  if (rows.length === 0) return [paint('bold', titles[0])];
  const shown = withShortNames(rows.slice(0, rowsMax), nameWidth);
  if (rows.length > rowsMax) shown.push([`… ${rows.length - rowsMax} more`]);
  return tableSection(
    paint,
    titles,
    shown,
    columns.map(({ kind }) => (kind === 'text' ? 'left' : 'right')),
  );
}

/** A note beneath a table, for what its values do not say. */
export const noteLines = (text: string | undefined, paint: Paint, width: number): string[] =>
  text === undefined ? [] : wrap(plain(text, NOTE_WIDTH), width - 2).map((line) => paint('dim', `  ${line}`));
