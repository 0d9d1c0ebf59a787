/** The table of alert quality; undefined without alerts. */
import type { Result } from '../../measure/result.ts';
import { alertRows, nearThresholdSentence, unjudgedSentence } from '../alert-table.ts';
import { type Html, html, numbers, renderTable } from './html.ts';

export function alertsTable(result: Result): Html | undefined {
  const [all, ...each] = alertRows(result);
  if (all === undefined) return undefined;
  const note = unjudgedSentence(result.summary);
  const warning = nearThresholdSentence(result.summary);
  return html`${renderTable(
    [{ title: 'alert' }, ...numbers('fires a week', 'precision', 'recall', 'time to detect', 'time to reset')],
    each,
    all,
  )}${warning !== undefined && html`<p class="warning">${warning}</p>`}<p class="quiet">${
    note ??
    html`Precision: how many of the times that it fired were for a significant incident, one that spends a good part of the
error budget. Recall: in how many of those incidents it fired. Times are means, from the beginning of the incident and from its
end.`
  }</p>`;
}
