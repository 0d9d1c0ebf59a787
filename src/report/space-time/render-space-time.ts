/**
 * A counterexample as one HTML file that needs nothing else and runs nothing: a space–time diagram with the narrative
 * beside it, each line numbered as in the diagram. Its content security policy forbids scripts and requests.
 */
import { playLink, renderDocument } from '../html/document.ts';
import { type Html, html } from '../html/html.ts';
import { PAGE_STYLE } from '../html/page-style.ts';
import { STATE_COLOURS } from '../theme.ts';
import { drawSpaceTime, kindColours } from './draw.ts';
import type { SpaceTime } from './space-time.ts';

export interface DiagramHeading {
  /** What the page is: `a counterexample`. */
  readonly kind: string;
  readonly isValid: boolean;
  /** Stands above the diagram. */
  readonly summary?: Html;
}

export async function renderSpaceTime(
  diagram: SpaceTime,
  version: string,
  heading: DiagramHeading = { kind: 'a counterexample', isValid: false },
): Promise<string> {
  return renderDocument({
    title: diagram.title,
    style: PAGE_STYLE + SPACE_TIME_STYLE,
    content: html`<header><p class="eyebrow">fivenines ${version}, ${heading.kind}</p>
<h1>${diagram.title}</h1>
<p class="verdict ${heading.isValid ? 'good' : 'bad'}">${diagram.detail}</p>
${diagram.command && html`<pre>${diagram.command}</pre>`}${diagram.play && playLink(diagram.play)}</header>${heading.summary}
<div class="story">
<section class="diagram">${routineSwitch(diagram)}${legend(diagram)}${drawSpaceTime(diagram)}</section>
<section>${narrative(diagram)}</section>
</div>`,
    footer: `Written by fivenines ${version}. ${diagram.isUntimed ? 'Steps run down, and any time may pass between two of them.' : 'Time runs down and is not to scale: long waits are shortened.'}`,
  });
}

function routineSwitch({ messages }: SpaceTime): Html | undefined {
  const count = messages.filter(({ routine }) => routine).length;
  if (count === 0) return undefined;
  return html`<label class="switch"><input type="checkbox" id="routine"> show ${count} ${count === 1 ? 'message' : 'messages'} that changed nothing</label>`;
}

function legend({ messages, states }: SpaceTime): Html {
  const told = new Set(messages.filter(({ routine }) => !routine).map(({ kind }) => kind));
  const kinds = [...kindColours(messages)].filter(([kind]) => told.has(kind));
  const line = (colour: string): Html =>
    html`<svg width="18" height="8" aria-hidden="true"><path d="M0 4h12" stroke="${colour}" stroke-width="2"/><path d="M18 4l-7 -3v6z" fill="${colour}"/></svg>`;
  const box = (colour: string): Html =>
    html`<svg width="10" height="10" aria-hidden="true"><rect width="10" height="10" fill="${colour}"/></svg>`;
  const seen = new Set(states.map(({ state }) => state));
  const shown = (['leader', 'candidate', 'pre-candidate', 'down', 'paused'] as const).filter((state) =>
    seen.has(state),
  );
  return html`<ul class="legend">${shown.map((state) => html`<li>${box(STATE_COLOURS[state])}${state}</li>`)}${kinds.map(([kind, colour]) => html`<li>${line(colour)}${kind}</li>`)}</ul>`;
}

function narrative({ events, isUntimed }: SpaceTime): Html {
  const lines = events.map(
    ({ time, text, tone }, i) =>
      html`<li id="line-${i + 1}" class="${tone}"><a href="#mark-${i + 1}">${i + 1}</a>${!isUntimed && html`<time>${(time / 1e6).toFixed(3)} s</time>`}<span>${text}</span></li>`,
  );
  return html`<ol class="lines">${lines}</ol>`;
}

/** What the page of a counterexample adds to the report's style: two columns where there is room, ink for the diagram. */
const SPACE_TIME_STYLE = `
main { max-width: 84rem; }
.story { display: grid; gap: 2rem 3rem; margin-top: 2rem; }
@media (min-width: 64rem) {
  .story { grid-template-columns: minmax(0, max-content) minmax(24rem, 1fr); align-items: start; }
}
.story > * { min-width: 0; margin-top: 0; }
@media (min-width: 64rem) { .space-time { zoom: 1.4; } .story .legend, .story .switch { max-width: 34rem; } }
.diagram { overflow-x: auto; margin: 0; }
.space-time { display: block; font: 11px/1 "IBM Plex Sans", system-ui, -apple-system, "Segoe UI", Roboto, sans-serif; }
.space-time text { fill: currentColor; }
.space-time .name { font-size: 13px; font-weight: 600; text-anchor: middle; }
.space-time .when, .space-time .term { text-anchor: end; fill: var(--quiet); font-size: 10px; font-variant-numeric: tabular-nums; }
.space-time .lane { stroke: var(--line); }
.space-time .gap { stroke: var(--quiet); stroke-dasharray: 1 5; opacity: 0.6; }
.space-time .fault { opacity: 0.13; }
.space-time .down { fill: var(--paper); stroke-dasharray: 3 2; }
.space-time .state.follower, .space-time .state.learner { opacity: 0.35; }
.space-time .message { stroke-width: 1.2; }
.space-time .message.late line { stroke-dasharray: 5 2; }
.space-time .message.copy line { stroke-dasharray: 2 2; }
.space-time .message.under-way line { opacity: 0.5; }
.space-time .routine { opacity: 0.4; display: none; }
.story:has(#routine:checked) .routine { display: inline; }
.space-time .cross { stroke-width: 2; fill: none; }
.space-time .badge circle { fill: var(--card); stroke: var(--quiet); }
.space-time .badge text { font-size: 9px; text-anchor: middle; font-variant-numeric: tabular-nums; }
.space-time .badge.fault { opacity: 1; }
.space-time .badge.fault circle { stroke: var(--bad); }
.space-time .badge.violation circle { fill: var(--bad); stroke: var(--bad); }
.space-time .badge.violation text { fill: var(--card); font-weight: 700; }
.space-time .break { stroke: var(--bad); stroke-width: 1.5; }
.space-time a:target circle, .space-time a:focus-visible circle { stroke: var(--accent); stroke-width: 3; }
.lines { list-style: none; margin: 0; padding: 0; font-size: 0.9375rem; line-height: 1.5; }
.lines li { display: grid; grid-template-columns: 1.9rem 4.4rem 1fr; gap: 0 0.5rem; padding: 0.28rem 0.35rem; border-radius: 5px; }
.lines li:not(:has(time)) { grid-template-columns: 1.9rem 1fr; }
.lines li:target { background: var(--wash); }
.lines a { color: var(--quiet); text-decoration: none; text-align: right; font-variant-numeric: tabular-nums; }
.lines a:hover { color: var(--accent); text-decoration: underline; }
.lines time { color: var(--quiet); font-variant-numeric: tabular-nums; white-space: nowrap; }
.lines .fault span { color: var(--bad); }
.lines .violation { background: var(--wash); font-weight: 600; margin-top: 0.5rem; }
.lines .violation span { color: var(--bad); white-space: pre-line; }
.legend { display: flex; flex-wrap: wrap; gap: 0.2rem 1.1rem; margin: 0 0 0.8rem; padding: 0; list-style: none; font-size: 0.8125rem; color: var(--quiet); }
.legend svg { vertical-align: -1px; margin-right: 0.4em; }
.switch { font-size: 0.8125rem; display: block; margin-bottom: 0.8rem; }
@media (max-width: 30rem) {
  .lines li { grid-template-columns: 1.6rem 1fr; }
  .lines span { grid-column: 2; }
}
`;
