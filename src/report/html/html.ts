/**
 * A tagged template for HTML: what is interpolated is escaped, unless it is itself `Html`. Everything that a scenario's
 * author wrote reaches the page through here, so that forgetting to escape is not possible.
 */

import { replaceHidden } from '../../core/sanitize-text.ts';
import { holdNumbers } from '../format.ts';
import type { ReportBlock, ReportTable, TableNote } from '../table.ts';

export interface Html {
  readonly html: string;
}

export type Part = Html | string | number | readonly Part[] | undefined | false;

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/**
 * Fit for text and for quoted attributes. Control characters, bidirectional overrides among them, are dropped, but not
 * what keeps words apart.
 */
export function escapeHtml(text: string): string {
  const visible = replaceHidden(text, (character) => (/[\n\t\u2028\u2029]/.test(character) ? character : ''));
  return visible.replace(/[&<>"']/g, (character) => ENTITIES[character]);
}

function toHtml(part: Part): string {
  if (part === undefined || part === false) return '';
  if (typeof part === 'string') return escapeHtml(part);
  if (typeof part === 'number') return String(part);
  return 'html' in part ? part.html : part.map(toHtml).join('');
}

export function html(strings: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return { html: strings.reduce((text, string, i) => text + toHtml(parts[i - 1]) + string) };
}

/** Text that is HTML already and is trusted: our own drawings, scripts and style. */
export const trusted = (text: string): Html => ({ html: text });

export interface Column {
  readonly title: Part;
  /** `number`: right-aligned, never wrapped. Default `text`. */
  readonly kind?: 'number' | 'text' | 'mark';
}

/** Columns of numbers. */
export const numbers = (...titles: readonly string[]): Column[] => titles.map((title) => ({ title, kind: 'number' }));

/** A table that scrolls by itself when the screen is narrow. */
export function renderTable(columns: readonly Column[], rows: readonly (readonly Part[])[]): Html {
  const kindOf = (i: number): string => columns[i].kind ?? 'text';
  const cells = (row: readonly Part[]): Html =>
    html`<tr>${row.map((cell, i) => html`<td class="${kindOf(i)}">${cell}</td>`)}</tr>`;
  return html`<div class="scroll"><table><thead><tr>${columns.map(
    (column, i) => html`<th scope="col" class="${kindOf(i)}">${column.title}</th>`,
  )}</tr></thead><tbody>${rows.map(cells)}</tbody></table></div>`;
}

/** A section folds away a table with more rows than this, and likewise its notes on single services. */
const OPEN_ROWS_MAX = 20;
const OPEN_NOTES_MAX = 8;

export const folded = (summary: string, content: Part): Html =>
  html`<details><summary>${summary}</summary>${content}</details>`;

/** A line has room for this many labelled values. More are set in columns. */
const FACTS_IN_LINE = 8;
/** A phone has room for this many columns. It shows each row of a wider table as a paragraph of labelled values. */
const NARROW_COLUMNS = 3;

const isBlank = (cell: Part): boolean => cell === undefined || cell === '' || cell === '—';

/** A table of a run's report, without its empty columns. A single row becomes its name and a line of labelled values. */
function renderRows(all: readonly Column[], rows: readonly (readonly Part[])[], hasTotal = false): Html {
  const shown = all
    .map(({ title, kind = 'text' }, i) => ({ title, kind, i }))
    .filter(({ i }) => i === 0 || rows.some((row) => !isBlank(row[i])));
  if (rows.length === 1) {
    const facts = shown.slice(1).map(({ title, i }) => html`<div><dt>${title}</dt> <dd>${rows[0][i]}</dd></div>`);
    return html`<div class="facts${facts.length > FACTS_IN_LINE && ' many'}"><b>${rows[0][0]}</b> <dl>${facts}</dl></div>`;
  }
  const cells = (row: readonly Part[]): Html =>
    html`<tr>${shown.map(({ title, kind, i }) => html`<td class="${kind}"${i > 0 && !isBlank(row[i]) && html` data-label="${title}"`}>${row[i]}</td>`)}</tr>`;
  const titles = shown.map(({ title, kind }) => html`<th scope="col" class="${kind}">${title}</th>`);
  return html`<div class="scroll${shown.length > NARROW_COLUMNS && ' wide'}"><table><thead><tr>${titles}</tr></thead><tbody>${rows
    .slice(hasTotal ? 1 : 0)
    .map(cells)}</tbody>${hasTotal && html`<tfoot>${cells(rows[0])}</tfoot>`}</table></div>`;
}

function renderBlock(block: ReportTable | TableNote, mayFold: boolean): Html[] {
  if ('rows' in block) {
    const { columns, rows, hasTotal } = block;
    if (rows.length === 0) return [];
    const table = renderRows(columns, rows, hasTotal);
    const isFolded = mayFold && rows.length > OPEN_ROWS_MAX;
    return [isFolded ? folded(`Table: ${columns[0].title} (${rows.length} rows)`, table) : table];
  }
  const { text, tone, subject } = block;
  const style = (tone === 'quiet' || tone === 'warning') && html` class="${tone}"`;
  return [html`<p${style}>${subject !== undefined && html`<strong>${subject}</strong>: `}${holdNumbers(text)}</p>`];
}

/** A table without rows is left out. The first table and all warnings stay in sight, however many services there are. */
export function renderBlocks(all: readonly ReportBlock[]): Html[] {
  const blocks = all.filter((block) => block !== false && block !== undefined);
  const first = blocks.find((block) => 'rows' in block && block.rows.length > 0);
  const render = (some: typeof blocks): Html[] => some.flatMap((block) => renderBlock(block, block !== first));
  const notes = blocks.filter((block) => 'text' in block && block.subject !== undefined && block.tone === undefined);
  if (notes.length <= OPEN_NOTES_MAX) return render(blocks);
  return [...render(blocks.filter((block) => !notes.includes(block))), folded('Notes on each service', render(notes))];
}

/** A table that only the page shows, with one row for each item. A column holds numbers unless it names another kind. */
export function renderItems<Item>(
  items: readonly Item[],
  columns: readonly (readonly [title: string | false, cell: (item: Item) => Part, kind?: Column['kind']])[],
): Html {
  const shown = columns.filter(([title]) => title !== false);
  const rows = items.map((item) => shown.map(([, cell]) => cell(item)));
  return renderRows(
    shown.map(([title, , kind = 'number']) => ({ title, kind })),
    rows,
  );
}

/** The id of the section with this heading. */
export const anchorOf = (heading: string): string => `section-${heading.toLowerCase().replace(/[^a-z0-9]+/g, '-')}`;

/** A section that opens on request. The sections of a page stand together in an element of the class `sections`. */
export const foldedSection = (title: string, content: Part, isOpen = false): Html =>
  html`<details class="section" id="${anchorOf(title)}"${isOpen && html` open`}><summary><h2>${title}</h2></summary><section>${content}</section></details>`;
