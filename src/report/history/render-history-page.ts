/**
 * The verdict on a history as one HTML file that needs nothing else, under a content security policy that forbids every
 * request. Histories are untrusted: everything in them goes through `html`, and nothing of them through the script.
 */
import type { Model } from '../../engine/verify/linearizability/model.ts';
import type { Refutation } from '../../engine/verify/linearizability/verdict.ts';
import { formatCount } from '../format.ts';
import { renderDocument } from '../html/document.ts';
import { type Html, html } from '../html/html.ts';
import { PAGE_STYLE } from '../html/page-style.ts';
import { plain } from '../text/typeset.ts';
import { drawTimeline } from './draw-timeline.ts';
import {
  type ExplainedHistory,
  hingeSentence,
  ignoredSentence,
  STOP_REASONS,
  startPhrase,
  whereSentence,
} from './explain-history.ts';
import { type FailureTimeline, failureTimeline, linesOfOperation } from './failure-timeline.ts';

/** Operations on the page: more cannot be taken in, and would make it slow. */
const ROWS_MAX = 300;
const TEXT_MAX = 400;

const MARKS = { linearizable: '✓ Linearizable', 'not-linearizable': '✗ Not linearizable', unknown: 'Unknown' } as const;

/** `script`: the bundle of `report/browser/history-page.ts`. */
export async function renderHistoryPage(checked: ExplainedHistory, version: string, script: string): Promise<string> {
  const { file, model, operations, ignored = 0, verdict, initial, hinges = [] } = checked;
  const good = verdict.verdict === 'linearizable' ? 'good' : 'bad';
  return renderDocument({
    title: `${plain(file, 200)}: ${MARKS[verdict.verdict]}`,
    style: PAGE_STYLE + HISTORY_STYLE,
    content: html`<header><p class="eyebrow">fivenines ${version}, linearizability</p>
<h1>${plain(file, 200)}</h1>
<p class="verdict"><span class="${good}">${MARKS[verdict.verdict]}</span></p>
<p class="quiet">${formatCount(operations.length)} operations, checked against the model ${model.name}${startPhrase(initial)}: ${model.summary}.${ignored > 0 && ` ${ignoredSentence(ignored)}.`}</p>
${hinges.map((hinge) => html`<p>${hingeSentence(hinge, verdict.verdict)}</p>`)}
</header>
${verdict.verdict === 'unknown' ? html`<p>${STOP_REASONS[verdict.reason]}${verdict.partition === '' ? '' : ` at ${plain(verdict.partition)}`}.</p>` : undefined}
${verdict.verdict === 'not-linearizable' ? explanation(verdict.counterexample, model) : undefined}`,
    footer: `Written by fivenines ${version}.`,
    scripts: [script],
  });
}

function explanation(counterexample: Refutation, model: Model): Html {
  const timeline = failureTimeline(counterexample, ROWS_MAX);
  const [prefix, ...others] = counterexample.prefixes;
  const clip = (text: string): string => plain(text, TEXT_MAX);
  const refused = prefix?.stuck.map((operation) => clip(model.describe(operation))) ?? [];
  return html`<section><h2>Why</h2>
<p>${whereSentence(counterexample, model, clip)}</p>
${prefix !== undefined && html`<p>The longest prefix that can be ordered has ${prefix.order.length} operations and ends in the state: <code>${clip(prefix.state)}</code>.${refused.length > 0 && html` Then ${refused.slice(0, 5).map((text, i) => html`${i > 0 ? ', ' : ''}<code class="bad">${text}</code>`)} cannot come next.`}</p>`}
${others.length > 0 && html`<p>Other prefixes of that length end in: ${others.map(({ state }, i) => html`${i > 0 ? '; ' : ''}<code>${clip(state)}</code>`)}.</p>`}
</section>
<section><h2>Timeline</h2>
<p class="legend">One lane for each process; bars run from call to return, events in their order, not to scale. The path is the prefix. Filled: cannot come next. Dashed: not in the prefix, and it need not be.</p>
<div class="scroll">${drawTimeline(timeline, model)}</div>
<p class="legend" id="chosen" aria-live="polite"></p>
${table(timeline, model)}
</section>`;
}

const WORDS = { placed: 'placed', stuck: 'cannot come next', unplaced: 'not placed' } as const;

function table({ rows, omitted }: FailureTimeline, model: Model): Html {
  return html`<div class="scroll"><table><thead><tr><th class="number">Order</th><th>Process</th><th>Operation</th><th>Outcome</th><th class="number">Lines</th><th></th></tr></thead>
<tbody>${rows
    .map((row, i) => ({ ...row, i }))
    .reverse()
    .map(({ operation, place, placement, i }) => {
      const outcome = operation.outcome === 'info' ? 'unknown' : operation.outcome;
      return html`<tr class="${placement}" data-row="${i}"><td class="number">${place ?? '–'}</td><td>p${operation.process}</td><td class="text"><code>${plain(model.describe(operation), TEXT_MAX)}</code></td><td>${outcome}</td><td class="number">${linesOfOperation(operation)}</td><td>${WORDS[placement]}</td></tr>
`;
    })}</tbody></table></div>
${omitted > 0 && html`<p class="quiet">${formatCount(omitted)} more before these</p>`}`;
}

/** The style of the timeline, beside the style of every page. */
const HISTORY_STYLE = `
.history { display: block; font: 0.75rem ui-monospace, "SF Mono", Menlo, Consolas, monospace; }
.history text { fill: var(--ink); }
.history text.lane { fill: var(--quiet); }
.history line.lane { stroke: var(--line); }
.history rect { fill: var(--wash); stroke: var(--quiet); }
.history .placed rect { stroke: var(--good); }
.history .stuck rect { fill: var(--bad); stroke: var(--bad); }
.history .stuck text { fill: var(--paper); font-weight: 600; }
.history .unplaced rect { stroke-dasharray: 4 3; }
.history .operation { cursor: pointer; outline: none; }
.history .operation:focus rect, .history .operation:hover rect { stroke-width: 2.5; }
.history polyline.path { fill: none; stroke: var(--good); stroke-width: 2; opacity: 0.75; pointer-events: none; }
.history circle.path { fill: var(--good); pointer-events: none; }
tr.stuck td { color: var(--bad); }
tr.chosen td { background: var(--wash); }
.legend { font-size: 0.875rem; color: var(--quiet); }
`;
