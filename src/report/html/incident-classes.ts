/** The table of the classes of incidents on the page, with a link and a command for a typical incident of each. */

import type { Result } from '../../measure/result.ts';
import { classColumns, classNotes } from '../sections/estimate.ts';
import { PAGE, tableOf } from '../table.ts';
import { type Html, html, renderTable } from './html.ts';

/** A stored result is untrusted, so only this form becomes a link. */
const PLAYGROUND = /^incidents\/play\.html#scene=\d+$/;

/** `isBesideIncidents`: whether the page is in the folder that has the typical incidents. */
export function incidentClasses({ summary: { estimate } }: Result, isBesideIncidents: boolean): Html[] {
  if (estimate === undefined) return [];
  const { columns, rows } = tableOf(PAGE, estimate.classes, classColumns(PAGE));
  const replays = estimate.classes.some(({ replay }) => replay !== undefined);
  const cells = rows.map(([name, ...numbers], i) => {
    const { page = '', file } = estimate.classes[i].replay ?? {};
    const link = isBesideIncidents && PLAYGROUND.test(page) ? html`<a href="${page}">${name}</a>` : name;
    return [link, ...numbers, ...(replays ? [html`<code>fivenines run ${file}</code>`] : [])];
  });
  return [
    renderTable([...columns, ...(replays ? [{ title: 'replay', kind: 'number' } as const] : [])], cells),
    html`<p>${classNotes(estimate, PAGE).join(' ')}</p>`,
    ...(replays
      ? [html`<p class="quiet">A link plays a typical incident. Run the commands in the folder of result.json.</p>`]
      : []),
  ];
}
