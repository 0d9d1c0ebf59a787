import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { termColour } from '../../term-colour.ts';
import { type CallBar, type DiagramLayout, type StatusSpan, statusSpans } from '../../walkthrough/layout.ts';
import { callWords, stepNumber } from '../../walkthrough/messages.ts';
import type { Walkthrough, WalkthroughMessage } from '../../walkthrough/walkthrough.ts';
import { neededAt, ruleCalls } from './decisions.ts';

const TERM_LABEL_STEPS = 4;
const NAME_LENGTH_MAX = 14;
/** How much of its way a message goes that is lost, and one that is not delivered. */
const SHARE = { lost: 0.85, undelivered: 0.45 };

type Point = readonly [x: number, y: number];

/** The end of a name has the node's number. */
const shortName = (name: string): string =>
  name.length > NAME_LENGTH_MAX ? `${name.slice(0, NAME_LENGTH_MAX - 4)}…${name.slice(-3)}` : name;

export const namesWidth = (walk: Walkthrough): number =>
  8 + 7.2 * Math.max(callWords(walk).lane.length, ...walk.nodes.map(({ name }) => shortName(name).length));

export function drawNames(walk: Walkthrough, { y, height, bars }: DiagramLayout, step: number): TemplateResult {
  const names = walk.nodes.map(
    ({ name }, node) =>
      svg`<text class=${walk.steps[step].node === node ? 'is-acting' : ''} y=${y(node) + 4}>${shortName(name)}</text>`,
  );
  const calls = bars.length === 0 ? nothing : svg`<text y=${bars[0].y}>${callWords(walk).lane}</text>`;
  return html`<svg class="walk-names" width=${namesWidth(walk)} height=${height} aria-hidden="true">${names}${calls}</svg>`;
}

const between = ([x1, y1]: Point, [x2, y2]: Point, share: number): Point => [
  x1 + (x2 - x1) * share,
  y1 + (y2 - y1) * share,
];

/** Two strokes that point at `tip`, from the direction of `tail`. */
function arrowHead([x1, y1]: Point, [x2, y2]: Point): string {
  const angle = Math.atan2(y1 - y2, x1 - x2);
  const barb = (turn: number): string => `${x2 + 8 * Math.cos(angle + turn)} ${y2 + 8 * Math.sin(angle + turn)}`;
  return `M${barb(0.4)}L${x2} ${y2}L${barb(-0.4)}`;
}

const cross = ([x, y]: Point): string => `M${x - 4} ${y - 4}l8 8m0 -8l-8 8`;

const dot = ([x, y]: Point, isTimeout: boolean, isNow = false): TemplateResult =>
  svg`<circle class="walk-dot ${isTimeout ? 'is-timeout' : ''} ${isNow ? 'is-now' : ''}" cx=${x} cy=${y} r=${isNow ? 6 : isTimeout ? 4 : 2.5} />`;

function ruleMark([x, y]: Point, isNeeded: boolean, r = isNeeded ? 11 : 7): TemplateResult {
  return svg`<path class="walk-rule ${isNeeded ? 'is-needed' : ''}" d="M${x - r} ${y}l${r} ${-r}l${r} ${r}l${-r} ${r}z" />`;
}

const statusLine = ({ status, term }: StatusSpan, path: string): TemplateResult =>
  term === undefined
    ? svg`<path class="is-${status}" d=${path} />`
    : svg`<path class="walk-reign" stroke=${termColour(term)} d=${path} />`;

/** A label stands between two steps, and recurs, since a long diagram shows only a part of a bar. */
function termLabels({ node, term, from, to }: StatusSpan, { x, y }: DiagramLayout): TemplateResult[] {
  const count = term === undefined ? 0 : Math.ceil((to - from) / TERM_LABEL_STEPS);
  return Array.from(
    { length: count },
    (_, i) =>
      svg`<text class="walk-term" x=${x(from + i * TERM_LABEL_STEPS + 0.55)} y=${y(node) + 3.5}>term ${term}</text>`,
  );
}

/** A message that is not delivered shows only in the step that sends it, because a long run has hundreds. */
function drawMessage(message: WalkthroughMessage, { x, y, column }: DiagramLayout, now: number): TemplateResult[] {
  const { from, to, sent, text, arrivals } = message;
  const draw = (step: number, fate: string, share: number): TemplateResult => {
    const start: Point = [sent === undefined ? x(step) - column : x(sent), y(from)];
    const target: Point = [x(step), y(to)];
    // A message to its own sender would hide in the lane.
    const bend: Point = from === to ? [(start[0] + target[0]) / 2, y(to) - 34] : between(start, target, share / 2);
    const end = from === to ? target : between(start, target, share);
    const tip =
      fate === 'lost' ? svg`<path class="is-lost" d=${cross(end)} />` : svg`<path d=${arrowHead(bend, end)} />`;
    const isNow = sent === now || (step === now && fate !== 'undelivered');
    return svg`<g class="walk-arrow ${isNow ? 'is-now' : ''}"><title>${text}</title>
      <path class=${fate === 'delivered' ? '' : 'is-dashed'} d="M${start}Q${bend} ${end}" />${fate === 'undelivered' ? nothing : tip}</g>`;
  };
  if (arrivals.length === 0) return sent === now ? [draw(now + 1, 'undelivered', SHARE.undelivered)] : [];
  return arrivals.map(({ step, fate }) => draw(step, fate, fate === 'lost' ? SHARE.lost : 1));
}

function drawCall(
  { call, text, textX, ended, y }: CallBar,
  { x, column }: DiagramLayout,
  steps: number,
): TemplateResult {
  const end = ended === undefined ? steps * column : x(ended);
  return svg`<path class="walk-call ${ended === undefined ? 'is-open' : ''}" d="M${x(call.began)} ${y + 2}H${end + 0.1}" />
    <text class="walk-label is-start" x=${textX} y=${y - 4}>${text}</text>`;
}

/** The end of the faults, and the cycle or the step that violates the property. */
function drawVerdict({ steps, cycle, healedFrom }: Walkthrough, { column, height }: DiagramLayout): TemplateResult {
  const from = cycle?.from ?? steps.length - 1;
  const frame = (name: string): TemplateResult =>
    svg`<rect class=${name} x=${from * column + 1} y="1" width=${(steps.length - from) * column - 2} height=${height - 2} rx="5" />`;
  const hasHealed = healedFrom !== undefined && healedFrom < steps.length;
  return svg`${cycle ? frame('walk-cycle') : nothing}${frame('walk-broken')}
    ${hasHealed ? svg`<path class="walk-healed" d="M${healedFrom * column} 0V${height}" />` : nothing}`;
}

export function drawTrack(walk: Walkthrough, layout: DiagramLayout, now: number): TemplateResult {
  const { x, y, column, width, height, labels, bars } = layout;
  const { steps, messages, cycle } = walk;
  const edge = (step: number): number => (step === 0 ? 0 : x(step));
  const spans = statusSpans(walk);
  const lanes = spans.map((span) => statusLine(span, `M${edge(span.from)} ${y(span.node)}H${edge(span.to)}`));
  const marks = steps.map(({ node, type }, step) => {
    const isBroken = cycle === undefined && step === steps.length - 1;
    const number = svg`<text class=${isBroken ? 'is-broken' : ''} x=${x(step)} y="15">${isBroken ? '✗ ' : ''}${stepNumber(walk, step)}</text>`;
    if (node === undefined) return number;
    if (neededAt(walk, step)) return svg`${number}${ruleMark([x(step), y(node)], true)}`;
    return svg`${number}${ruleCalls(walk, step).length > 0 ? ruleMark([x(step), y(node)], false) : nothing}${dot([x(step), y(node)], type === 'timeout', step === now)}`;
  });
  return html`<svg width=${width} height=${height} role="img" aria-label="Space–time diagram. The list of all steps has the same in words.">
    <rect class="walk-now" x=${now * column} width=${column} height=${height} rx="5" />${drawVerdict(walk, layout)}
    ${lanes}${messages.map((message) => drawMessage(message, layout, now))}${marks}${spans.map((span) => termLabels(span, layout))}
    ${labels.map(({ step, text, y: line }) => svg`<text class="walk-label is-${steps[step].type}" x=${x(step)} y=${line}>${text}</text>`)}
    ${bars.map((bar) => drawCall(bar, layout, steps.length))}</svg>`;
}

/** Leaders, downtime and faults of the whole run, above the slider. */
export function drawOverview(walk: Walkthrough): TemplateResult {
  const { nodes, steps } = walk;
  const spans = statusSpans(walk)
    .filter(({ status }) => status !== 'up')
    .map((span) => statusLine(span, `M${span.from} ${span.node + 0.5}H${span.to}`));
  const faults = steps.flatMap(({ type, node }, step) =>
    type === 'fault' ? svg`<path class="is-fault" d="M${step} ${node}v1" />` : [],
  );
  if (spans.length + faults.length === 0) return html``;
  return html`<svg viewBox="0 0 ${steps.length - 1} ${nodes.length}" preserveAspectRatio="none" aria-hidden="true"><title>Leaders, downtime and faults of the whole run</title>${spans}${faults}</svg>`;
}

/** It has only the marks that the diagram uses. */
export function drawKey(walk: Walkthrough): TemplateResult {
  const { steps, messages, calls, cycle, healedFrom = steps.length } = walk;
  const statuses = new Set(statusSpans(walk).map(({ status }) => status));
  const leader = statusSpans(walk).find(({ status }) => status === 'leader');
  const fates = new Set(messages.flatMap(({ arrivals }) => arrivals.map(({ fate }) => fate)));
  const line = (name: string): TemplateResult => svg`<path class=${name} d="M0 6H20" />`;
  const box = svg`<rect class="walk-broken" x="5" y="1" width="10" height="10" rx="2" />`;
  const entries: readonly (readonly [isUsed: boolean, mark: TemplateResult, meaning: string])[] = [
    [leader !== undefined, leader ? statusLine(leader, 'M0 6H20') : svg``, 'leader'],
    [statuses.has('down'), line('is-down'), 'down'],
    [statuses.has('paused'), line('is-paused'), 'paused'],
    [steps.some(({ type }) => type === 'timeout'), dot([10, 6], true), 'timeout'],
    [
      steps.some((_, step) => ruleCalls(walk, step).length > 0 && !neededAt(walk, step)),
      ruleMark([10, 6], false),
      'your rule decides',
    ],
    [Boolean(walk.needed?.length), ruleMark([10, 6], true, 8), 'a decision that leads to the violation'],
    [fates.has('lost'), svg`<path class="is-lost" d=${cross([10, 6])} />`, 'lost message'],
    [
      fates.has('copy') || messages.some(({ arrivals }) => arrivals.length === 0),
      svg`<g class="walk-arrow">${line('is-dashed')}</g>`,
      fates.has('copy') ? 'duplicate, or still in flight' : 'still in flight',
    ],
    [
      calls.some(({ outcomes }) => outcomes.every(({ status }) => status === 'unknown')),
      line('walk-call is-open'),
      callWords(walk).open,
    ],
    [healedFrom < steps.length, svg`<path class="walk-healed" d="M10 0v12" />`, 'no new faults from here on'],
    [true, box, cycle ? 'the cycle' : 'the violation'],
  ];
  return html`<ul class="walk-key">${entries.map(([isUsed, mark, meaning]) => (isUsed ? html`<li><svg width="20" height="12" aria-hidden="true">${mark}</svg>${meaning}</li>` : nothing))}</ul>`;
}
