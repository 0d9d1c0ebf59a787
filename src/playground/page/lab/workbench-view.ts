/** The tabs of a lab's editor, with what belongs to each text: its problems, its buttons, and how the algorithm has done. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { FunctionName } from '../../../algorithms/one-function/one-function.ts';
import { holdNumbers } from '../../../report/format.ts';
import type { TextProblem } from '../../lab/read-lab.ts';
import { COMMON_NOTES, STARTERS } from '../../lab/starters.ts';
import { earlierVersions } from '../drafts/earlier-versions.ts';
import { ignoreClosed } from '../engine-client.ts';
import { download } from './download.ts';
import type { LabSession } from './lab-session.ts';
import type { Tab, Workbench } from './workbench.ts';

const PROBLEMS_MAX = 5;

/** The file in which the command line finds the algorithm under the name that it has in the lab. */
export const ownFileName = ({ plan }: LabSession): string =>
  `${(plan?.kind === 'runs' && plan.own?.name) || 'mine'}.js`;

export function problemLine(bench: Pick<Workbench, 'editor'>, problem: TextProblem): TemplateResult {
  const { line, message, isWarning } = problem;
  const place = html`<button @click=${() => bench.editor()?.goTo(problem)}>Line ${line}</button>: `;
  const text = line === undefined ? message.replace(/^./, (letter) => letter.toUpperCase()) : message;
  return html`<p class="problem ${isWarning ? 'open' : 'bad'}">${line === undefined ? nothing : place}${text}</p>`;
}

export const printedLines = (lines: readonly string[]): TemplateResult | typeof nothing =>
  lines.length === 0 ? nothing : html`<pre class="output" tabindex="0" aria-label="Output">${lines.join('\n')}</pre>`;

export const fieldList = (fields: Readonly<Record<string, string>>): TemplateResult =>
  html`<dl>${Object.entries(fields).map(([field, meaning]) => html`<dt><code>${field}</code></dt><dd>${meaning}</dd>`)}</dl>`;

const restoreButton = (bench: Workbench, tab: Tab, label: string): TemplateResult =>
  html`<button ?disabled=${!bench.draft(tab).isEdited} @click=${() => bench.restore(tab)}>${label}</button>`;

function verdict(lab: LabSession, bench: Workbench, name: FunctionName): TemplateResult {
  const { codeProblem, ranCode } = bench;
  const standing = lab.plan?.kind === 'runs' ? lab.results?.standing : undefined;
  if (codeProblem !== undefined) return problemLine(bench, codeProblem);
  if (ranCode === undefined || (!lab.isBusy && lab.plan?.kind === 'runs' && !lab.plan.own))
    return html`<p class="quiet">Run it, and it is ranked beside the others as “Mine”.</p>`;
  if (lab.isBusy) return html`<p class="quiet">Running …</p>`;
  if (lab.plan?.kind !== 'runs') return html`<p class="bad">The lab cannot run this comparison.</p>`;
  return html`<p class="standing ${standing?.isWin ? 'good' : ''}">${holdNumbers(standing?.text ?? 'Yours has run. The results have it beside the others.')}
    ${ranCode === bench.draft(name).text ? nothing : html`<span class="quiet">You have changed the code since.</span>`}</p>`;
}

function algorithmPanel(lab: LabSession, bench: Workbench, name: FunctionName): TemplateResult {
  const { subject, fields, notes } = STARTERS[name];
  return html`<div class="tools"><button class="forward" title="Ctrl-Enter" @click=${() => bench.run(name).catch(ignoreClosed)}>Run</button>
      ${download(`Download ${ownFileName(lab)}`, ownFileName(lab), () => bench.draft(name).text)}${restoreButton(bench, name, 'Back to the starter')}</div>
    ${earlierVersions(bench.draft(name))}
    <div class="said" role="status">${verdict(lab, bench, name)}</div>
    ${printedLines(bench.output)}
    <details class="fields" open><summary>${subject} has</summary>
      ${fieldList(fields)}
      <p>${notes} ${COMMON_NOTES}</p></details>`;
}

const scenarioPanel = (lab: LabSession, bench: Workbench): TemplateResult =>
  html`<div class="tools">${download('Download this text', bench.original.name, () => bench.draft('scenario').text)}${restoreButton(bench, 'scenario', 'Back to the original')}</div>
    ${earlierVersions(bench.draft('scenario'))}
    <div class="said" role="status">${bench.scenarioProblems.slice(0, PROBLEMS_MAX).map((problem) => problemLine(bench, problem))}</div>
    <p class="hint">A change runs the comparison again. Ctrl-Space lists the keys and values that fit at the cursor, with their meaning.
    ${lab.spec.own ? nothing : 'To write an algorithm, let compare.vary list values for the balancer, autoscaler or policy of a service.'}</p>`;

/** The editor loads after the first results, so that it does not delay them. Until then its text stands in its place. */
export function workbenchView(lab: LabSession, bench: Workbench): TemplateResult {
  if (!bench.isOpen) {
    const edit = html`<button id="edit-scenario" @click=${() => bench.turnTo('scenario')}>Edit the scenario</button>`;
    return html`<div class="workbench">${bench.hasEditor ? edit : nothing}${earlierVersions(bench.draft('scenario'))}</div>`;
  }
  const { tab } = bench;
  const tabs: readonly Tab[] = lab.spec.own ? [lab.spec.own.functionName, 'scenario'] : ['scenario'];
  const editor = lab.results !== undefined || !lab.isBusy ? bench.editor() : undefined;
  const button = (one: Tab): TemplateResult =>
    html`<button role="tab" id="edit-${one}" aria-controls="workbench" aria-selected=${one === tab} @click=${() => bench.turnTo(one)}>${one === 'scenario' ? 'Scenario' : STARTERS[one].tab}</button>`;
  return html`<div class="workbench"><div class="tabs" role="tablist">${tabs.map(button)}</div>
    <div id="workbench" role="tabpanel" aria-labelledby="edit-${tab}">${editor?.element ?? html`<pre class="waiting">${bench.draft(tab).text}</pre>`}
      ${tab === 'scenario' ? scenarioPanel(lab, bench) : algorithmPanel(lab, bench, tab)}</div></div>`;
}
