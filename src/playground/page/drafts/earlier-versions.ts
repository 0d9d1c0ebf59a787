/** What stands below every editor: the list from which the student gets an earlier text back, and a warning if nothing is stored. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { EarlierVersion, EditorDraft } from '../../drafts/editor-draft.ts';
import { changeBetween } from '../../text-change.ts';
import { onSingleClick } from '../single-click.ts';

const NOT_STORED = html`<p class="warning" role="alert">This browser does not store your work: its storage is full or forbidden, or was cleared. Save your text as a file before you leave.</p>`;

/** The first line of `text` that differs from `other`. */
function differingLine(text: string, other: string): string {
  const [from] = changeBetween(text, other);
  const lines = text.slice(text.slice(0, from).lastIndexOf('\n') + 1).trim();
  return (lines || text.trim()).split('\n')[0];
}

function entry(draft: EditorDraft, { text, time }: EarlierVersion): TemplateResult {
  const when = time === 0 ? 'Undated' : new Date(time).toLocaleString([], { dateStyle: 'short', timeStyle: 'short' });
  return html`<li><details><summary>${when} <code>${differingLine(text, draft.text)}</code></summary><pre>${text}</pre></details>
    <button @click=${onSingleClick(() => draft.replace(text))}>Restore</button></li>`;
}

function list(draft: EditorDraft): TemplateResult | typeof nothing {
  const { earlier } = draft;
  if (earlier.length === 0) return nothing;
  return html`<details class="versions"><summary>Earlier versions (${earlier.length})</summary><ul>${earlier.map((version) => entry(draft, version))}</ul></details>`;
}

export const earlierVersions = (draft: EditorDraft): TemplateResult =>
  html`${draft.store.isStored ? nothing : NOT_STORED}${guard([draft, draft.store.versions], () => list(draft))}`;
