/** The table of repair phases and actions; undefined without repair rules. */
import type { Result } from '../../measure/result.ts';
import { actionsSentence, REPAIR_COLUMNS, repairRows } from '../repair-table.ts';
import { type Html, html, renderTable } from './html.ts';

export function repairTable({ summary: { repair }, runs }: Result): Html | undefined {
  if (repair === undefined) return undefined;
  const rows = repairRows(repair, runs.length);
  return html`${
    rows.length > 0 &&
    renderTable([{ title: '' }, ...REPAIR_COLUMNS.map((title) => ({ title, kind: 'number' as const }))], rows)
  }<p>${actionsSentence(repair)}</p>
<p class="quiet">Noticing: the failure was not yet detected. Deciding: it was detected, but the repair waited for a grace period, a
budget or the operator's response. Doing: the repair was in progress. No repair: a leader was being elected, or no node was
broken.</p>`;
}
