/** What planned changes cost: undefined where there were none. */
import type { Result } from '../../measure/result.ts';
import { CHANGE_COLUMNS, CHANGE_NOTE, changeRows, undoneSentences } from '../change-table.ts';
import { type Html, html, renderTable } from './html.ts';

export function changesTable(result: Result): Html | undefined {
  const rows = changeRows(result);
  if (rows.length === 0) return undefined;
  return html`${renderTable(
    [{ title: 'change' }, ...CHANGE_COLUMNS.map((title) => ({ title, kind: 'number' as const }))],
    rows,
  )}${undoneSentences(result).map((text) => html`<p>${text}</p>`)}<p class="quiet">${CHANGE_NOTE}</p>`;
}
