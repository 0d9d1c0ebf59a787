/** The state of every node after a step, with what the step has changed. Each role has a table, with a column for each node. */

import { html, nothing, type TemplateResult } from 'lit-html';
import type { DrawnFields, NodeSnapshot, Walkthrough } from '../../walkthrough/walkthrough.ts';
import { logCell } from '../parts/log-cell.ts';
import type { ValuePrinter } from './value-printer.ts';

/** The row of a state that is no record. */
const WHOLE = 'state';

export function stateTables(walk: Walkthrough, step: number, values: ValuePrinter): TemplateResult[] {
  const roles = new Set(walk.nodes.map(({ role }) => role));
  const nodesOf = (role: string): number[] => [...walk.nodes.keys()].filter((node) => walk.nodes[node].role === role);
  return [...roles].map((role) => table(walk, step, values, nodesOf(role)));
}

/** Undefined unless the log is a list of terms. The earlier log shows only if it has lost entries. */
function logChange(
  { log = '', committed = '' }: DrawnFields,
  values: ValuePrinter,
  was: NodeSnapshot,
  is: NodeSnapshot,
): TemplateResult | undefined {
  const numberAt = (index: number | undefined): number => (index === undefined ? 0 : Number(values.text(index)));
  const [before, after] = [was, is].map(({ state }) =>
    values.items(values.fields(state)?.get(log) ?? -1)?.map(numberAt),
  );
  if (!before || !after || ![...before, ...after].every(Number.isInteger)) return undefined;
  const boxes = (terms: readonly number[], { state }: NodeSnapshot): TemplateResult[] =>
    terms.map((term, i) => {
      const isCommitted = i < numberAt(values.fields(state)?.get(committed));
      return logCell(
        String(term),
        term,
        isCommitted,
        `entry ${i + 1} of term ${term}${isCommitted ? ', committed' : ''}`,
      );
    });
  const now = after.length === 0 ? html`<span class="quiet">empty</span>` : boxes(after, is);
  if (before.some((term, i) => term !== after[i])) return html`${boxes(before, was)} <mark>→</mark> ${now}`;
  return html`${now} ${after.length > before.length ? html`<mark>${after.length - before.length} new</mark>` : nothing}`;
}

function table(walk: Walkthrough, step: number, values: ValuePrinter, nodes: readonly number[]): TemplateResult {
  const { after, before = walk.steps[step - 1]?.after ?? after, node: acting } = walk.steps[step];
  const fieldsOf = (state: number): ReadonlyMap<string, number> => values.fields(state) ?? new Map([[WHOLE, state]]);
  // The rows are those of all steps, so that they stay in place.
  const all = walk.steps.flatMap((each) => nodes.map((node) => each.after[node]));
  const names = new Set([...new Set(all.map(({ state }) => state))].flatMap((state) => [...fieldsOf(state).keys()]));
  const head = (node: number): TemplateResult => {
    const { status } = after[node];
    return html`<th scope="col" class=${node === acting ? 'is-acting' : ''}>${walk.nodes[node].name}${status === 'up' ? '' : ` (${status})`}</th>`;
  };
  const row = (name: string, cell: (was: NodeSnapshot, is: NodeSnapshot) => unknown): TemplateResult =>
    html`<tr><th scope="row">${name}</th>${nodes.map((node) => html`<td class=${after[node].status === 'down' ? 'is-stale' : ''}>${cell(before[node], after[node])}</td>`)}</tr>`;
  const fieldRow = (name: string): TemplateResult =>
    row(
      name,
      (was, is) =>
        (name === walk.draws?.log && logChange(walk.draws, values, was, is)) ||
        values.change(fieldsOf(was.state).get(name), fieldsOf(is.state).get(name)),
    );
  const diskRow = (name: string, part: 'records' | 'writes'): TemplateResult | typeof nothing =>
    all.some((each) => values.text(each[part]) !== '[]')
      ? row(name, (was, is) => values.change(was[part], is[part]))
      : nothing;
  return html`<div class="scroll"><table><thead><tr><th></th>${nodes.map(head)}</tr></thead>
    <tbody>${[...names].map(fieldRow)}${diskRow('on its disk', 'records')}${diskRow('unsynced writes', 'writes')}</tbody></table></div>
    ${names.has(walk.draws?.log ?? '') ? html`<p class="walk-key">A box is an entry, with its term. ${walk.draws?.committed && `It is filled once that ${walk.nodes[nodes[0]].role} counts it as committed.`}</p>` : nothing}`;
}
