/**
 * The time axis: a line per machine with who led in which term and who was down, what was told of the run, and, close up, the
 * messages between the lines (a space–time diagram). A click goes to that moment.
 */
import { html, nothing, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import type { Micros } from '../../core/time.ts';
import { termColour } from '../../report/term-colour.ts';
import { FAULT_COLOUR } from '../../report/theme.ts';
import type { Lifespan } from '../engine/lifelines.ts';
import type { LoadCurves } from '../engine/sample-loads.ts';
import type { SentMessage } from '../engine/trace-segment.ts';
import { type Branch, divergenceOf } from './branch.ts';
import { kindColour } from './colours.ts';
import { formatTime } from './format-time.ts';
import type { Show } from './show.ts';

/** The width of the drawing, which is scaled to the available room. */
const WIDTH = 1000;
const ROW = 17;
const HEAD = 10;
/** The most rows of machines. With more, only the trace lines are drawn. */
const ROWS_MAX = 9;
const ARROWS_MAX = 300;

export interface TimeSpan {
  readonly from: Micros;
  readonly to: Micros;
}

/** The range of simulated time that is shown: all that is known, or `zoom` times less, around the current moment. */
export function windowOf(show: Show, zoom: number): TimeSpan {
  const { layout } = show.current!.opened;
  const known = Math.max(
    ...show.branches.map(({ overview }) => overview?.time ?? layout.start),
    show.moment.time,
    layout.start + 1,
  );
  const length = (known - layout.start) / zoom;
  const from = Math.min(Math.max(show.moment.time - length / 2, layout.start), known - length);
  return { from, to: from + length };
}

/** From times to places in a drawing of `span`, to a tenth. */
export const drawn =
  ({ from, to }: TimeSpan) =>
  (time: Micros): number =>
    Math.round((10 * WIDTH * (time - from)) / (to - from)) / 10;

export function drawTime(show: Show, branch: Branch, zoom: number): TemplateResult {
  const span = windowOf(show, zoom);
  return drawAxis(show, branch, span, (time) =>
    branch === show.current ? show.seek({ time }) : show.turnTo(branch, { time }),
  );
}

/** The axis of a lesson, up to the time of its step. It hides messages and what is still to come, and takes no clicks. */
export function drawPast(show: Show, branch: Branch, until: Micros): TemplateResult {
  const { start } = branch.opened.layout;
  return drawAxis(show, branch, { from: start, to: Math.max(until, start + 1) }, undefined);
}

function drawAxis(
  show: Show,
  branch: Branch,
  span: TimeSpan,
  goTo: ((time: Micros) => void) | undefined,
): TemplateResult {
  const { layout } = branch.opened;
  const rows = layout.machines.flatMap(({ isServer }, place) => (isServer ? [place] : []));
  const shown = rows.length <= ROWS_MAX ? rows : [];
  const height = HEAD + Math.max(shown.length, 1) * ROW + 4;
  const x = drawn(span);
  const inside = ({ from, to }: TimeSpan): boolean => to >= span.from && from <= span.to;
  const y = (place: number): number => HEAD + shown.indexOf(place) * ROW + ROW / 2;
  const isCurrent = branch === show.current;
  const jump = (event: MouseEvent): void => {
    const box = (event.currentTarget as Element).getBoundingClientRect();
    goTo?.(span.from + ((event.clientX - box.left) / box.width) * (span.to - span.from));
  };
  /** All but the moment: the same for many pictures. */
  const still = () => {
    const lives = branch.overview?.lives ?? [];
    const lines = branch.lines.filter(({ routine, time }) => !routine && time >= span.from && time <= span.to);
    const parting = goTo && branch.parent && divergenceOf(branch, branch.parent);
    return svg`
      ${shown.map((place) => svg`<line class="lane" x1="0" x2=${WIDTH} y1=${y(place)} y2=${y(place)}></line>`)}
      ${shown.flatMap((place) => (lives[place] ?? []).filter(inside).map((life) => drawIncarnation(life, x, y(place))))}
      ${shown.map((place) => drawLoad(branch.overview?.loads, place, x, y(place), span))}
      ${goTo === undefined ? nothing : arrowsOf(branch, span, shown).map((flight) => drawArrow(flight, x, y))}
      ${lines.map(({ time, subject, at }) => svg`<line class="told ${subject}" x1=${x(time)} x2=${x(time)} y1=${at !== undefined && shown.includes(at) ? y(at) - 7 : 0} y2=${at !== undefined && shown.includes(at) ? y(at) + 7 : 6}></line>`)}
      ${(branch.overview?.violations ?? []).map(({ time }) => svg`<line class="broken" x1=${x(time)} x2=${x(time)} y1="0" y2=${height}></line>`)}
      ${parting ? svg`<line class="parting" x1=${x(parting.time)} x2=${x(parting.time)} y1="0" y2=${height}></line>` : nothing}
`;
  };
  return html`<div class="axis ${isCurrent ? 'current' : ''}">
    <div class="rows" aria-hidden="true">${shown.map((place) => html`<span>${layout.machines[place].name}</span>`)}</div>
    <svg class="times" viewBox="0 0 ${WIDTH} ${height}" height=${height} preserveAspectRatio="none" aria-hidden="true" @click=${jump}>
      ${guard([branch, branch.overview, branch.held().length, branch.parent?.overview, span.from, span.to], () => still())}
      ${goTo === undefined ? svg`<rect class="to-come" x=${x(show.moment.time)} width=${WIDTH} height=${height}></rect>` : nothing}
      <line class="now" x1=${x(show.moment.time)} x2=${x(show.moment.time)} y1="0" y2=${height}></line>
    </svg>
  </div>`;
}

/** Leaders are bold, followers a hint. */
function drawIncarnation({ from, to, state, term }: Lifespan, x: (time: Micros) => number, y: number) {
  const width = Math.max(x(to) - x(from), 1);
  if (state === 'up') return nothing;
  if (state === 'off') return svg`<rect class="life off" x=${x(from)} y=${y - 2.5} width=${width} height="5"></rect>`;
  const off = state === 'down' || state === 'paused';
  const high = state === 'leader' ? 11 : off ? 5 : 3;
  return svg`<rect class="life ${state}" x=${x(from)} y=${y - high / 2} width=${width} height=${high} fill=${off ? FAULT_COLOUR : termColour(term)}></rect>`;
}

/** How many requests were there: as high as the row where the most were at any server. */
function drawLoad(
  curves: LoadCurves | undefined,
  place: number,
  x: (time: Micros) => number,
  y: number,
  { from, to }: TimeSpan,
) {
  if (curves === undefined) return nothing;
  const { times, loads } = curves;
  const most = Math.max(1, ...loads.map((all) => Math.max(...all)));
  const base = y + ROW / 2 - 1;
  // One look beyond each end, so that the curve goes on to the margin.
  const first = Math.max(times.findIndex((time) => time >= from) - 1, 0);
  const end = times.findIndex((time) => time > to);
  const last = end < 0 ? times.length - 1 : end;
  const points = times
    .slice(first, last + 1)
    .map((time, i) => `${x(time)} ${(base - ((ROW - 2) * loads[place][first + i]) / most).toFixed(1)}`);
  return svg`<path class="load" d="M${x(times[first])} ${base}L${points.join('L')}L${x(times[last])} ${base}z"></path>`;
}

/** Nothing where they would only be a haze. */
function arrowsOf(branch: Branch, { from, to }: TimeSpan, shown: readonly number[]): readonly SentMessage[] {
  const flights: SentMessage[] = [];
  for (const segment of branch.held()) {
    if (segment.times[0] > to || segment.times[segment.times.length - 1] < from) continue;
    for (const flight of segment.flights) {
      if (flight.sent > to || (flight.ended ?? flight.sent) < from) continue;
      if (!shown.includes(flight.from) || !shown.includes(flight.to)) continue;
      if (flights.push(flight) > ARROWS_MAX) return [];
    }
  }
  return flights;
}

function drawArrow(
  { from, to, sent, ended = sent, kind, lost }: SentMessage,
  x: (time: Micros) => number,
  y: (place: number) => number,
) {
  const end = lost === undefined ? y(to) : (y(from) + y(to)) / 2;
  return svg`<line class="arrow" x1=${x(sent)} y1=${y(from)} x2=${x(ended)} y2=${end} stroke=${lost === undefined ? kindColour(kind) : FAULT_COLOUR}></line>`;
}

/** For keys and screen readers, the same axis as a slider. */
export function timeSlider(show: Show, zoom: number): TemplateResult {
  const { from, to } = windowOf(show, zoom);
  const slide = (event: Event): void => show.seek({ time: Number((event.target as HTMLInputElement).value) });
  return html`<input class="slider" type="range" min=${from} max=${to} step="any" .value=${String(show.moment.time)}
    aria-label="Time" aria-valuetext=${formatTime(show.moment.time)} @input=${slide}>`;
}
