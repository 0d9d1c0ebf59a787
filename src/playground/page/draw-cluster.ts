/** The picture: machines on a circle, who calls them below it, messages on their way between them. */
import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit-html';
import { FAULT_COLOUR, OUTCOME_COLOURS } from '../../report/theme.ts';
import type { ServiceStatus } from '../../services/service-status.ts';
import type { MachineView, RunLayout, ShownCall, ShownMachine } from '../engine/trace-segment.ts';
import type { Frame, VisibleMessage } from '../frame-at.ts';
import { termColour } from '../term-colour.ts';
import { isAnswer, kindColour, shortKind } from './colours.ts';
import { answerOf, shortName, stateOf } from './describe-view.ts';
import {
  type Arc,
  CALLERS,
  CENTRE,
  type MachinePlaces,
  placeMachines,
  RING,
  type Spot,
  WIDTH,
} from './place-machines.ts';
import type { Selection } from './show.ts';

/** Machines with names; more are dots. */
const NAMED = 12;
/** Opposite ways do not cover each other. */
const ASIDE = 5;
/** Messages of a link that are seen to wait one behind the other; of the others there is a number. */
const QUEUED = 4;

/** What makes a picture more than one to look at. */
export interface Hands {
  readonly selection: Selection | undefined;
  select(selection: Selection | undefined): void;
}

const stages = new WeakMap<RunLayout, MachinePlaces>();

/** Not drawn anew as long as nobody is looked for. */
function stageOf(layout: RunLayout): MachinePlaces {
  const stage = stages.get(layout) ?? placeMachines(layout);
  stages.set(layout, stage);
  return stage;
}

export interface Drawn {
  readonly layout: RunLayout;
  /** Absent while nothing is known but who is there. */
  readonly frame: Frame | undefined;
  /** In words. */
  readonly label: string;
  /** Absent: only to look at. */
  readonly hands?: Hands;
  /** Machines to mark, by place. */
  readonly marked?: ReadonlySet<number>;
}

const UNKNOWN: MachineView = { power: 'up', parts: [] };

export function drawCluster({ layout, frame, label, hands, marked }: Drawn): TemplateResult {
  const { spots, arcs } = stageOf(layout);
  const { views = [], faultState, flights = [], calls = [] } = frame ?? {};
  const servers = layout.machines.filter(({ isServer }) => isServer).length;
  const height = servers < layout.machines.length ? CALLERS + 44 : CENTRE.y + RING + 72;
  const nameOf = ({ name, zone }: ShownMachine): string => (arcs.length > 0 ? `${name} · ${zone}` : name);
  const machine = (player: ShownMachine, place: number): SVGTemplateResult => {
    const isSelected = hands?.selection?.of === 'machine' && hands.selection.place === place;
    const choose = (): void => hands?.select(isSelected ? undefined : { of: 'machine', place });
    const look = views[place] ?? UNKNOWN;
    const own = player.isServer ? [] : calls.filter(({ from }) => from === place);
    const name = player.isServer
      ? `${player.name}, ${stateOf(look)}`
      : `client ${shortName(player.name)}${saidBy(own)}`;
    const classes = player.isServer ? `machine ${look.power} ${look.parts[0]?.state ?? ''}` : 'caller';
    const inside = player.isServer
      ? drawMachine(look, spots[place], servers <= NAMED ? nameOf(player) : '', marked?.has(place) === true)
      : drawCaller(player, own, spots[place]);
    const where = `translate(${spots[place].x} ${spots[place].y})`;
    if (hands === undefined) return svg`<g class=${classes} transform=${where}>${inside}</g>`;
    return svg`<g class="${classes} ${isSelected ? 'selected' : ''}" transform=${where} tabindex="0" role="button"
      aria-pressed=${isSelected} aria-label=${name} @click=${choose} @keydown=${onKey(choose)}><title>${name}</title>${inside}</g>`;
  };
  return html`<svg class="cluster" viewBox="0 0 ${WIDTH} ${height}" role=${hands === undefined ? 'img' : 'group'} aria-label=${label}>
    ${servers > 1 ? svg`<circle class="ring" cx=${CENTRE.x} cy=${CENTRE.y} r=${RING}></circle>` : nothing}
    ${arcs.map((arc) => drawZone(arc, spots[0].r))}
    ${faultState?.cut.map(([a, b]) => svg`<line class="cut" x1=${spots[a].x} y1=${spots[a].y} x2=${spots[b].x} y2=${spots[b].y} stroke=${FAULT_COLOUR}></line>`)}
    ${layout.machines.map(machine)}
    ${drawFlights(flights, spots, hands)}
  </svg>`;
}

/** What makes a shape a button, for keys as well. */
const onKey =
  (act: () => void) =>
  (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    event.stopPropagation();
    act();
  };

/** A soft band behind its machines. */
function drawZone({ from, to }: Arc, r: number): SVGTemplateResult {
  const at = (angle: number): string => `${CENTRE.x + RING * Math.cos(angle)} ${CENTRE.y + RING * Math.sin(angle)}`;
  const end = Math.max(to, from + 0.001);
  return svg`<path class="zone" d="M${at(from)}A${RING} ${RING} 0 ${end - from > Math.PI ? 1 : 0} 1 ${at(end)}" stroke-width=${2 * r + 20}></path>`;
}

function drawMachine(look: MachineView, { r }: Spot, name: string, isMarked: boolean) {
  const [part] = look.parts;
  const colour = look.power === 'down' ? FAULT_COLOUR : termColour(part?.term ?? 0);
  const figure = figureOf(look, part);
  const fill =
    part?.state === 'leader' && look.power === 'up' ? colour : part?.load === undefined ? 'var(--card)' : 'none';
  return svg`<circle class="halo" r=${r + 6}></circle>
    <circle r=${r} fill="var(--card)"></circle><circle r=${r} fill="var(--accent)" opacity=${busy(part)}></circle>
    <circle class="body ${part?.votes === false ? 'voteless' : ''}" r=${r} stroke=${colour} fill=${fill}></circle>
    ${isMarked ? svg`<circle class="differs" r=${r + 5}></circle>` : nothing}
    ${r < 12 ? nothing : svg`<text class="figure ${figure.length > 3 ? 'long' : ''}" y="6">${figure}</text>`}
    ${name !== '' ? svg`<text class="name" y=${r + 18}>${name}</text><text class="role" y=${r + 33}>${look.power === 'up' ? (part?.state ?? '') : look.power}</text>` : nothing}`;
}

/** How full a server looks: half at ten requests. */
const busy = (part: ServiceStatus | undefined): number =>
  part?.load === undefined ? 0 : (0.6 * part.load) / (part.load + 10);

/** The number in a circle: its term, or the requests that are there. */
function figureOf({ power }: MachineView, part: ServiceStatus | undefined): string {
  if (power === 'down') return '×';
  if (power === 'off') return '';
  if (power === 'paused') return 'Ⅱ';
  if (part === undefined) return '';
  return String(part.load ?? (part.term === 0 ? '–' : part.term));
}

const saidBy = (calls: readonly ShownCall[]): string => {
  const latest = calls[calls.length - 1];
  const open = calls.filter(({ outcome }) => outcome === undefined).length;
  return latest === undefined ? '' : open > 1 ? ` ${open} calls wait` : ` ${latest.text}${answerOf(latest)}`;
};

function drawCaller({ name }: ShownMachine, calls: readonly ShownCall[], { r }: Spot) {
  const latest = calls[calls.length - 1];
  const colour = latest?.outcome === undefined ? 'currentColor' : OUTCOME_COLOURS[latest.outcome];
  return svg`<circle class="halo" r=${r + 5}></circle>
    <rect class="body" x=${-r} y=${-r} width=${2 * r} height=${2 * r} rx="4" stroke=${latest === undefined ? 'var(--quiet)' : colour}></rect>
    <text class="name" y=${r + 15}>${shortName(name)}</text><text class="said" y=${r + 29} fill=${colour}>${saidBy(calls)}</text>`;
}

/** Those that are held up wait where they were sent, one behind the other. */
function drawFlights(flights: readonly VisibleMessage[], spots: readonly Spot[], hands: Hands | undefined) {
  const queues = new Map<string, number>();
  const drawn = flights.map((seen) => {
    if (!seen.isHeld) return drawFlight(seen, spots, 0, hands);
    const link = `${seen.flight.from}/${seen.flight.to}`;
    const before = queues.get(link) ?? 0;
    queues.set(link, before + 1);
    return before < QUEUED ? drawFlight(seen, spots, before, hands) : nothing;
  });
  const more = [...queues].map(([link, count]) => {
    if (count <= QUEUED) return nothing;
    const { x, y } = alongLink(spots, link.split('/').map(Number), 0, QUEUED + 0.8);
    return svg`<text class="more" x=${x} y=${y + 4}>+${count - QUEUED}</text>`;
  });
  return svg`${drawn}${more}`;
}

/** `share` of the way from one machine to the other, behind so many that wait. */
function alongLink(spots: readonly Spot[], [from, to]: readonly number[], share: number, place: number) {
  const [a, b] = [spots[from], spots[to]];
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const [dx, dy] = [(b.x - a.x) / length, (b.y - a.y) / length];
  const way = a.r + (length - a.r - b.r) * share + 12 * place;
  return { x: a.x + dx * way - dy * ASIDE, y: a.y + dy * way + dx * ASIDE };
}

function drawFlight(
  { flight, share, fading, isHeld }: VisibleMessage,
  spots: readonly Spot[],
  place: number,
  hands?: Hands,
) {
  const { x, y } = alongLink(spots, [flight.from, flight.to], share, place + (isHeld ? 0.7 : 0));
  const colour = kindColour(flight.kind);
  const isSelected = hands?.selection?.of === 'message' && hands.selection.id === flight.id;
  const choose = (): void => hands?.select(isSelected ? undefined : { of: 'message', id: flight.id });
  const mark =
    fading !== undefined
      ? svg`<path class="lost" d="M-5 -5L5 5M5 -5L-5 5" stroke=${FAULT_COLOUR} opacity=${fading}></path>`
      : isAnswer(flight.kind)
        ? svg`<circle class="answer" r="4.5" stroke=${colour}></circle>`
        : svg`<circle r="5.5" fill=${colour}></circle>`;
  const where = `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
  if (hands === undefined) return svg`<g transform=${where}>${mark}</g>`;
  return svg`<g class="flight ${isSelected ? 'selected' : ''} ${isHeld ? 'held' : ''}" transform=${where} @click=${choose}>
    <title>${shortKind(flight.kind)}: ${flight.text}</title><circle class="reach" r="13"></circle>${mark}</g>`;
}
