/** A protocol lab on the page: the verdict with its counterexample, and beside it the editor, the properties and the hints. */
import { html, nothing, type TemplateResult } from 'lit-html';
import { formatCount } from '../../../core/units/format-quantity.ts';
import { describeEffort, describeFinding, describeVerdict, NO_PROOF } from '../../../search/protocols/lab/messages.ts';
import { earlierVersions } from '../drafts/earlier-versions.ts';
import { download } from '../lab/download.ts';
import { fieldList, printedLines, problemLine } from '../lab/workbench-view.ts';
import type { RuleLabSession } from './rule-lab-session.ts';

const FILE_NAME = 'mine.js';
const MARKS = { passed: ['good', '✓'], broken: ['bad', '✗'], inconclusive: ['open', '?'] } as const;

const headline = (tone: string, text: string): TemplateResult => html`<p class="answer ${tone}">${text}</p>`;
const note = (text: string): TemplateResult => html`<p class="details">${text}</p>`;

function verdict({ lab, search }: RuleLabSession): TemplateResult {
  switch (search.state) {
    case 'idle':
      return note(
        `Your rule has not been tested yet. The search runs the protocol up to ${formatCount(lab.runs)} times ${lab.conditions}. If a run violates a property, you can step through it here.`,
      );
    case 'searching':
      return headline('', search.isShrinking ? 'The search has found a violation, and shortens it …' : 'Searching …');
    case 'stopped':
      return html`${headline('open', 'You have stopped the search, so there is no verdict.')}
        ${note(search.isShrinking ? 'It had found a violation.' : `It had found nothing in ${formatCount(search.runs)} of ${formatCount(lab.runs)} runs.`)}`;
    case 'failed':
      return headline('bad', '✗ Your code could not be tested, so there is no verdict.');
    case 'judged': {
      const { judged } = search;
      const [tone, mark] = MARKS[judged.verdict];
      const effort = `${describeEffort(judged.report)} ${judged.verdict === 'passed' ? NO_PROOF : ''}`;
      return html`${headline(tone, `${mark} ${describeVerdict(judged)}`)}
        ${note(judged.verdict === 'broken' ? describeFinding(judged.report) : effort)}`;
    }
  }
}

/** What follows the verdict. It is not read out. */
function evidence(session: RuleLabSession): TemplateResult | typeof nothing {
  const { lab, search } = session;
  if (search.state === 'searching')
    return html`<progress aria-label="Runs" max=${lab.runs} value=${search.runs}></progress>${note(`${formatCount(search.runs)} of ${formatCount(lab.runs)} runs`)}`;
  if (search.state === 'failed')
    return html`<div class="workbench said">${problemLine(session, search.problem)}
      ${search.given.length === 0 ? nothing : html`<p class="quiet">${lab.rule.name} was called with:</p><pre>${search.given.join('\n')}</pre>`}</div>`;
  if (search.state !== 'judged') return nothing;
  if (search.judged.verdict !== 'passed' || !lab.explanation) return html`${search.view?.element}`;
  return html`<h2>The standard answer, and why it works</h2>${lab.explanation.split(/\n\s*\n/).map((text) => html`<p>${text}</p>`)}`;
}

function propertyList({ lab, search }: RuleLabSession): TemplateResult {
  const judged = search.state === 'judged' ? search.judged : undefined;
  const item = ([name, label]: [string, string]): TemplateResult => {
    const isBroken = judged?.verdict === 'broken' && judged.walkthrough.property === name;
    const [tone, mark] = isBroken ? MARKS.broken : judged?.verdict === 'passed' ? MARKS.passed : ['', '○'];
    return html`<li class=${tone}><span>${mark}</span>${label}</li>`;
  };
  return html`<ul class="properties" aria-label="Properties">${Object.entries(lab.properties).map(item)}</ul>
    ${judged?.verdict === 'broken' ? html`<p class="hint">○ Undecided: the search ends at the first violation.</p>` : nothing}`;
}

function hints(session: RuleLabSession): TemplateResult {
  const { hints: all = [] } = session.lab;
  const { hintsShown } = session;
  const more = html`<button @click=${() => session.update({ hintsShown: session.hintsShown + 1 })}>${hintsShown === 0 ? 'A hint' : 'Another hint'} (${hintsShown + 1} of ${all.length})</button>`;
  return html`<ol class="hints" aria-live="polite">${all.slice(0, hintsShown).map((text) => html`<li>${text}</li>`)}</ol>${hintsShown < all.length ? more : nothing}`;
}

function rulePanel(session: RuleLabSession): TemplateResult {
  const { lab, search, draft, ranText } = session;
  const { text } = draft;
  const run = (): void => {
    session.run();
    // On a phone the verdict stands above the editor.
    document.querySelector('.rule-verdict')?.scrollIntoView({ block: 'nearest' });
  };
  return html`${session.editor()?.element ?? html`<pre class="waiting">${text}</pre>`}
    <div class="tools"><button class="forward" title="Ctrl-Enter" @click=${run}>Try to break it</button>
      ${download(`Download ${FILE_NAME}`, FILE_NAME, () => draft.text)}
      <button ?disabled=${!draft.isEdited} @click=${() => draft.replace(draft.original)}>Back to the starter</button></div>
    ${earlierVersions(draft)}
    ${search.state === 'idle' || ranText === text ? nothing : html`<p class="edited">You have changed the code since the last search.</p>`}
    ${printedLines(session.output)}${propertyList(session)}${hints(session)}
    <details class="fields" open><summary>What ${lab.rule.name} gets</summary>${fieldList(lab.fields ?? {})}
      <p>The arguments are copies. Each node has its own variables outside the function, and a crash loses them. console.log prints here.</p></details>
    <details class="fields"><summary>On the command line</summary><p>The downloaded file gets the same verdict:</p>
      <pre>npx fivenines grade ${lab.argument} ${FILE_NAME}</pre></details>`;
}

const protocolPanel = ({ lab, editors }: RuleLabSession): TemplateResult[] =>
  lab.sources.map(
    ({ name, text }, i) =>
      html`<p class="hint">${name}</p>${editors?.sources[i].element ?? html`<pre class="waiting">${text}</pre>`}`,
  );

export function ruleLabView(session: RuleLabSession): TemplateResult {
  const { search, showsProtocol } = session;
  const tab = (isProtocol: boolean, label: string): TemplateResult =>
    html`<button role="tab" aria-controls="workbench" aria-selected=${isProtocol === showsProtocol} @click=${() => session.update({ showsProtocol: isProtocol })}>${label}</button>`;
  return html`<div class="lab rule-lab ${showsProtocol ? 'is-reading' : ''}" data-search=${search.state}>
    <div class="lab-picture"><div class="rule-verdict"><div role="status">${verdict(session)}</div>
      ${search.state === 'searching' ? html`<button class="action" @click=${() => session.stop()}>Stop</button>` : nothing}</div>${evidence(session)}</div>
    <div class="lab-side"><div class="workbench"><div class="tabs" role="tablist">${tab(false, 'Your rule')}${tab(true, 'The whole protocol')}</div>
      <div id="workbench" role="tabpanel">${showsProtocol ? protocolPanel(session) : rulePanel(session)}</div></div></div></div>`;
}
