/** The objective and its error budget; undefined without an objective. */
import type { Result } from '../../measure/result.ts';
import { OBJECTIVE_COLUMNS, objectiveRow, objectiveSentence } from '../objective-table.ts';
import { type Html, html, numbers, renderTable } from './html.ts';

export function objectiveTable({ summary: { objective } }: Result): Html | undefined {
  if (objective === undefined) return undefined;
  const table = renderTable([{ title: 'objective' }, ...numbers(...OBJECTIVE_COLUMNS)], [objectiveRow(objective)]);
  return html`${table}<p>${objectiveSentence(objective)}</p>
<p class="quiet">The budget is the number of requests that may be bad in one run. Skipped and extrapolated requests count.</p>`;
}
