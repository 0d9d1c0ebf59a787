/** What the colours of messages stand for. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { TraceSegment } from '../engine/trace-segment.ts';
import { isAnswer, kindColour, shortKind } from './colours.ts';

/** Kinds that are named. */
const NAMED = 7;
const kindsOf = new WeakMap<TraceSegment, readonly string[]>();

export const swatch = (colour: string, hollow = false): TemplateResult =>
  html`<svg class="swatch" viewBox="0 0 10 10" aria-hidden="true"><circle cx="5" cy="5" r="3.9" fill=${hollow ? 'none' : colour} stroke=${colour} stroke-width="1.6"></circle></svg>`;

/** Of those that are seen in a segment. */
export function legend(segment: TraceSegment): TemplateResult {
  const kinds = kindsOf.get(segment) ?? [...new Set(segment.flights.map(({ kind }) => kind))];
  kindsOf.set(segment, kinds);
  const asked = kinds.filter((kind) => !isAnswer(kind)).slice(0, NAMED);
  return html`<p class="legend">${asked.map((kind) => html`<span>${swatch(kindColour(kind))}${shortKind(kind)}</span> `)}${kinds.some(isAnswer) ? html`<span>${swatch('currentColor', true)}response</span>` : nothing}</p>`;
}
