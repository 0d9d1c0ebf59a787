/** The branches that there are, and the text of the one that is shown: what was done is in it. */

import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { live } from 'lit-html/directives/live.js';
import { download } from '../../report/browser/parts/download.ts';
import { type Branch, divergenceOf, titleOf } from './branch.ts';
import { earlierVersions } from './drafts/earlier-versions.ts';
import { runEdit } from './fork.ts';
import { formatTime } from './format-time.ts';
import type { Show } from './show.ts';

/** Pixels of a line of the text, as the style has it. */
const LINE = 20;

/** The branches there are, and where each parts from the one that it began in. */
export function branchList(show: Show): TemplateResult | typeof nothing {
  if (show.branches.length < 2) return nothing;
  const part = (branch: Branch): string => {
    const parting = branch.parent && divergenceOf(branch, branch.parent);
    if (parting === undefined) return '';
    const { a, b, time } = parting;
    if (a !== undefined && a.text === b?.text)
      return `diverges at ${formatTime(time)}: “${a.text}” at ${formatTime(a.time)} instead of ${formatTime(b.time)}`;
    const there = b === undefined ? 'nothing more' : `“${b.text}”`;
    return `diverges at ${formatTime(time)}: “${a?.text ?? 'nothing more'}” instead of ${there}`;
  };
  return html`<ul class="futures" aria-label="Futures">${show.branches.map(
    (branch) =>
      html`<li><button aria-pressed=${branch === show.current} @click=${() => show.turnTo(branch)}>${titleOf(branch)}</button>${branch.action?.line === undefined ? nothing : html` <code>${branch.action.line}</code>`} <span class="quiet">${part(branch)}</span></li>`,
  )}</ul>`;
}

/** The text of the run: what was done is in it. */
export function scenario(show: Show): TemplateResult {
  const { script, opened } = show.current!;
  const draft = show.draft();
  const { text, isEdited } = draft;
  const save = (): void =>
    download(script.name.replace(/^.*\//, '').replace(/(\.ya?ml)?$/, '.yaml'), 'text/yaml', draft.text);
  const first = new Set(show.branches[0].script.text.split('\n'));
  const own = text.split('\n').flatMap((line, i) => (first.has(line) ? [] : [i]));
  return html`<div class="scenario">
    ${(isEdited ? show.problems : []).map(({ line, message, expected }) => html`<p class="bad">line ${line}: ${message}${expected === undefined ? '' : `; expected ${expected}`}</p>`)}
    <div class="paper"><svg class="marks" aria-hidden="true" height=${text.split('\n').length * LINE}>${own.map((i) => svg`<rect width="100%" y=${i * LINE} height=${LINE}></rect>`)}</svg>
    <textarea spellcheck="false" aria-label="Scenario" rows="20" .value=${live(text)} @scroll=${scrollMarks} @input=${(event: Event) => draft.type((event.target as HTMLTextAreaElement).value)}></textarea></div>
    <p class="actions"><button class="action" ?disabled=${!isEdited} @click=${() => runEdit(show)}>Run the changed text</button><button class="action" @click=${save}>Save</button>
      <button class="action" ?disabled=${!isEdited} @click=${() => draft.replace(draft.original)}>Discard the change</button></p>
    ${earlierVersions(draft)}
    <p class="quiet">This scenario includes all your actions. Save it to repeat the run on the command line: <code>fivenines run FILE --seed ${opened.seed} --runs 1 --no-skip</code></p></div>`;
}

/** The marks lie behind the text. */
function scrollMarks({ target }: Event): void {
  const area = target as HTMLTextAreaElement;
  const marks = area.previousElementSibling as SVGElement;
  marks.style.transform = `translateY(${-area.scrollTop}px)`;
}
