/** The picture: machines on a circle with their clients below it, in the rows of a pool, or in tiers, and the messages in flight between them. */

import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit-html';
import { guard } from 'lit-html/directives/guard.js';
import { formatTerm } from '../../algorithms/consensus/ballot.ts';
import type { Micros } from '../../core/time.ts';
import type { ServiceStatus } from '../../engine/service-runtime/service-status.ts';
import { termColour } from '../../report/term-colour.ts';
import { FAULT_COLOUR, OUTCOME_COLOURS } from '../../report/theme.ts';
import type { MachineView, RunLayout, ShownCall, ShownMachine } from '../engine/trace-segment.ts';
import type { Frame, VisibleMessage } from '../frame-at.ts';
import type { ClipFrame } from '../lab/clip/clip-frame.ts';
import { serverColour } from '../server-colour.ts';
import { isAnswer, kindColour, shortKind } from './colours.ts';
import { answerOf, shortName, stateOf, timeoutLeft } from './describe-view.ts';
import { drawBalancer, drawPoolServer, drawWays } from './draw-pool.ts';
import { drawRing } from './draw-ring.ts';
import { drawVotes } from './draw-votes.ts';
import { formatCount, formatLeft } from './format-time.ts';
import { type Arc, CENTRE, type MachinePlaces, placeMachines, RING } from './place-machines.ts';
import { alongPool, type PoolPlaces, placePool } from './place-pool.ts';
import { placeTiers, type Spot, type TierBox, type TierPlaces, WIDTH } from './place-tiers.ts';
import type { Selection } from './show.ts';

/** Machines with names; more are dots. */
const NAMED = 12;
/** The captions of more clients than this would overlap, so only their tooltips name their calls. */
const CAPTIONED = 3;
/** Opposite ways do not cover each other. */
const ASIDE = 5;
/** Messages of a link that are seen to wait one behind the other; of the others there is a number. */
const QUEUED = 4;
/** Highlighted messages are labelled if there are at most this many. */
const LABELLED = 8;
/** Characters of a name in a tier. */
const NAME_MAX = 9;
const CALLER_NAME_MAX = 13;

/** What makes a picture more than one to look at. */
export interface Hands {
  readonly selection: Selection | undefined;
  select(selection: Selection | undefined): void;
}

/** Zones on a circle, the rows of a pool, or tiers. */
type Stage = MachinePlaces & TierPlaces & { readonly pool?: PoolPlaces };

const stages = new WeakMap<RunLayout, Stage>();

function placeAll(layout: RunLayout): Stage {
  if (layout.tiers.length > 0) return { ...placeTiers(layout), arcs: [] };
  if (layout.pool === undefined) return { ...placeMachines(layout), boxes: [] };
  const pool = placePool(layout);
  return { spots: pool.spots, height: pool.height, arcs: [], boxes: [], pool };
}

function stageOf(layout: RunLayout): Stage {
  const stage = stages.get(layout) ?? placeAll(layout);
  stages.set(layout, stage);
  return stage;
}

export interface Drawn {
  readonly layout: RunLayout;
  /** Absent while nothing is known but who is there. */
  readonly frame: (Frame & Partial<ClipFrame>) | undefined;
  /** In words. */
  readonly label: string;
  /** Absent: only to look at. */
  readonly hands?: Hands;
  /** Machines to mark, by place. */
  readonly marked?: ReadonlySet<number>;
  /** What a lesson points at: see `PlannedStep.highlight`. */
  readonly highlighted?: ReadonlySet<string>;
}

const UNKNOWN: MachineView = { power: 'up', parts: [] };

const NONE: ReadonlySet<string> = new Set();

export function drawCluster({ layout, frame, label, hands, marked, highlighted = NONE }: Drawn): TemplateResult {
  const stage = stageOf(layout);
  const { spots, arcs, boxes, height, pool } = stage;
  const { views = [], faultState, flights = [], calls = [], time = 0 } = frame ?? {};
  const servers = layout.machines.filter(({ isServer }) => isServer).length;
  const isTiered = boxes.length > 0;
  const isCaptioned = !isTiered && !pool && layout.machines.length - servers <= CAPTIONED;
  const nameOf = ({ name, zone }: ShownMachine): string =>
    isTiered ? fitted(name) : servers > NAMED ? '' : arcs.length > 0 ? `${name} · ${zone}` : name;
  const machine = (shown: ShownMachine, place: number): SVGTemplateResult => {
    const isSelected = hands?.selection?.of === 'machine' && hands.selection.place === place;
    const choose = (): void => hands?.select(isSelected ? undefined : { of: 'machine', place });
    const view = views[place] ?? UNKNOWN;
    const own = shown.isServer ? [] : calls.filter(({ from }) => from === place);
    const name = shown.isServer ? `${shown.name}, ${stateOf(view)}` : `client ${shortName(shown.name)}${saidBy(own)}`;
    const isSlow = faultState?.faults.some(({ kind, at }) => kind.startsWith('slow-') && at.includes(place));
    const isLit =
      highlighted.has(shortName(shown.name)) ||
      (!isTiered && view.parts.some(({ service }) => highlighted.has(service)));
    const classes = `${shown.isServer ? `machine ${view.power} ${view.parts[0]?.state ?? ''}` : 'caller'} ${isLit ? 'lit' : ''}`;
    const marks = { isMarked: marked?.has(place), isSlow };
    const inside = shown.isServer
      ? pool
        ? drawPoolServer({ name: shown.name, view, ...marks, ...poolFacts(layout, frame, place) }, pool, place)
        : drawMachine(view, spots[place], nameOf(shown), marks, time)
      : drawCaller(
          isTiered || pool
            ? shortName(shown.name)
                .replace(/^.*\//, '')
                .slice(0, pool ? NAME_MAX - 2 : CALLER_NAME_MAX)
            : shortName(shown.name),
          isTiered ? [] : own,
          isCaptioned ? saidBy(own) : '',
          spots[place],
        );
    const where = `translate(${spots[place].x} ${spots[place].y})`;
    if (hands === undefined) return svg`<g class=${classes} transform=${where}>${inside}</g>`;
    return svg`<g class="${classes} ${isSelected ? 'selected' : ''}" transform=${where} tabindex="0" role="button"
      aria-pressed=${isSelected} aria-label=${name} @click=${choose} @keydown=${onKey(choose)}><title>${name}</title>${inside}</g>`;
  };
  const lit = ['terms', 'timeouts', 'messages']
    .map((topic) => (highlighted.has(topic) ? `lit-${topic}` : ''))
    .join(' ');
  const messages = drawFlights(flights, stage, hands, highlighted.has('messages') && flights.length <= LABELLED);
  // Tiers are crossed by many messages, which must not cover the nodes that a finger aims at.
  return html`<svg class="cluster ${isTiered ? 'tiered' : ''} ${pool ? 'pool' : ''} ${lit}" viewBox="0 0 ${WIDTH} ${height}" role=${hands === undefined ? 'img' : 'group'} aria-label=${label}>
    ${servers > 1 && !isTiered && !pool ? svg`<circle class="ring" cx=${CENTRE.x} cy=${CENTRE.y} r=${RING}></circle>` : nothing}
    ${arcs.map((arc) => drawZone(arc, spots[0].r))}
    ${pool ? drawRouting(layout, pool, views) : nothing}
    ${guard([boxes, highlighted], () => boxes.map((box) => drawTier(box, highlighted)))}
    ${(pool ? [] : faultState?.cut)?.map(([a, b]) => svg`<line class="cut" x1=${spots[a].x} y1=${spots[a].y} x2=${spots[b].x} y2=${spots[b].y} stroke=${FAULT_COLOUR}></line>`)}
    ${isTiered ? messages : nothing}
    ${frame?.votes && !isTiered ? drawVotes(frame.votes, spots, views.filter(isVoter).length) : nothing}
    ${layout.machines.map(machine)}
    ${isTiered ? nothing : messages}
    ${pool && !layout.ring ? drawBalancer(layout, pool) : nothing}
  </svg>`;
}

/** A replica that is down does not say whether it votes. */
const isVoter = ({ power, parts }: MachineView): boolean => parts[0]?.votes ?? power === 'down';

/** A ring has thousands of arcs, and is drawn again only when another server is ready. */
function drawRouting(layout: RunLayout, pool: PoolPlaces, views: readonly MachineView[]) {
  const { ring } = layout;
  const isReady = layout.machines.map((_, place) => views[place]?.parts[0]?.state === 'ready');
  return guard(
    [layout, isReady.join()],
    () => svg`${drawWays(layout, pool)}${ring && drawRing(ring, isReady, pool.balancer)}`,
  );
}

/** What the row of a server shows beside its state. Only clips count requests. */
function poolFacts({ pool, ring, machines }: RunLayout, frame: Drawn['frame'], place: number) {
  const received = frame?.received ?? [];
  const isInPool = (each: number): boolean => machines[each].isServer && pool?.places.includes(each) === true;
  const counts = ring && frame?.received?.filter((_, each) => isInPool(each));
  const mean = counts ? counts.reduce((sum, count) => sum + count, 0) / counts.length : 0;
  return {
    capacity: pool?.capacity ?? Infinity,
    colour: ring && serverColour(place),
    rejected: frame?.rejected?.[place],
    share: counts && { count: received[place], mean, most: Math.max(3 * mean, ...counts) },
  };
}

/** A name that fits a column of a tier. Its end tells the machines of a service from each other. */
const fitted = (name: string): string =>
  name.length <= NAME_MAX ? name : `${name.slice(0, NAME_MAX - 4)}…${name.slice(-3)}`;

function drawTier({ tier, x, y, width, height }: TierBox, highlighted: ReadonlySet<string>): SVGTemplateResult {
  const { title, kind, calls, unseen, services } = tier;
  const about = [
    kind,
    calls.length === 0 ? '' : `→ ${calls.join(', ')}`,
    unseen === 0 ? '' : `· ${formatCount(unseen)} more not shown`,
  ]
    .filter((part) => part !== '')
    .join(' ');
  // The inner <svg> clips a label that is too long for its box.
  return svg`<g class="tier ${services.some((name) => highlighted.has(name)) ? 'lit' : ''}"><title>${title} ${about}</title>
    <rect x=${x} y=${y} width=${width} height=${height} rx="8"></rect>
    <svg x=${x} y=${y} width=${width - 4} height="22"><text x="8" y="15"><tspan class="title">${title}</tspan><tspan dx="6">${about}</tspan></text></svg></g>`;
}

/** An arc around a replica that shrinks as its election timeout runs down. */
function drawTimeout(part: ServiceStatus | undefined, r: number, time: Micros) {
  const left = timeoutLeft(part, time);
  if (left === undefined) return nothing;
  const share = Math.min(left / (part?.timeoutLength ?? left), 1);
  return svg`<circle class="timeout" r=${r + (r < 20 ? 4 : 5.5)} pathLength="1" stroke-dasharray="${share.toFixed(3)} 1" transform="rotate(-90)"></circle>`;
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

interface MachineMarks {
  readonly isMarked?: boolean;
  readonly isSlow?: boolean;
}

function drawMachine(look: MachineView, { r }: Spot, name: string, { isMarked, isSlow }: MachineMarks, time: Micros) {
  const [part] = look.parts;
  const colour = look.power === 'down' ? FAULT_COLOUR : termColour(part?.term ?? 0);
  const figure = figureOf(look, part);
  const fill =
    part?.state === 'leader' && look.power === 'up' ? colour : part?.load === undefined ? 'var(--card)' : 'none';
  const isSmall = r < 20;
  const timeout = look.power === 'up' ? drawTimeout(part, r, time) : nothing;
  const left = timeout === nothing || isSmall ? '' : ` · ${formatLeft(timeoutLeft(part, time) ?? 0)}`;
  const state = isSlow && part?.state === 'ready' ? 'slow' : (part?.state ?? '');
  const role = look.power === 'up' ? state : look.power;
  return svg`<circle class="halo" r=${r + (isSmall ? 7 : 10)}></circle>${timeout}
    <circle r=${r} fill="var(--card)"></circle><circle r=${r} fill="var(--accent)" opacity=${busy(part)}></circle>
    <circle class="body ${part?.votes === false ? 'voteless' : ''}" r=${r} stroke=${colour} fill=${fill}></circle>
    ${isMarked ? svg`<circle class="differs" r=${r + (isSmall ? 7 : 10)}></circle>` : nothing}
    ${r < 12 ? nothing : look.power === 'up' && part?.load !== undefined ? drawQueue(part.load, r) : svg`<text class="figure ${figure.length > 3 ? 'long' : ''}" y=${isSmall ? 4.5 : 6}>${figure}</text>`}
    ${name !== '' ? svg`<text class="name" y=${r + (isSmall ? 15 : 23)}>${name}</text><text class="role ${isSlow ? 'slow' : ''}" y=${r + (isSmall ? 26 : 38)}>${isSmall && role.length > NAME_MAX + 1 ? `${role.slice(0, NAME_MAX)}…` : role}${left}</text>` : nothing}`;
}

/** A bar for each request, in a box that is open where they enter. Those that do not fit are counted below it. */
function drawQueue(requests: number, r: number): SVGTemplateResult {
  const room = r < 20 ? 6 : 10;
  const end = 0.72 * r;
  const half = 0.27 * r;
  const step = (2 * end) / room;
  const bars = Array.from(
    { length: Math.min(requests, room) },
    (_, i) => `M${end - step * (i + 0.7)} ${1.5 - half}V${half - 1.5}`,
  );
  return svg`<g class="queue"><path class="box" d="M${-end} ${-half}H${end}V${half}H${-end}"></path><path class="requests" d=${bars.join('')} stroke-width=${0.65 * step}></path>
    ${requests > room ? svg`<text y=${half + 9}>+${requests - room}</text>` : nothing}</g>`;
}

/** How full a server looks: half at ten requests. */
const busy = (part: ServiceStatus | undefined): number =>
  part?.load === undefined ? 0 : (0.6 * part.load) / (part.load + 10);

/** The number in a circle: its term. */
function figureOf({ power }: MachineView, part: ServiceStatus | undefined): string {
  if (power === 'down') return '×';
  if (power === 'off') return '';
  if (power === 'paused') return 'Ⅱ';
  if (part === undefined) return '';
  return part.term === 0 && part.votes === undefined ? '–' : String(formatTerm(part.term, part.epoch));
}

const saidBy = (calls: readonly ShownCall[]): string => {
  const latest = calls[calls.length - 1];
  const open = calls.filter(({ outcome }) => outcome === undefined).length;
  return latest === undefined ? '' : open > 1 ? ` ${open} calls wait` : ` ${latest.text}${answerOf(latest)}`;
};

function drawCaller(name: string, calls: readonly ShownCall[], caption: string, { r }: Spot) {
  const latest = calls[calls.length - 1];
  const colour = latest?.outcome === undefined ? 'currentColor' : OUTCOME_COLOURS[latest.outcome];
  return svg`<circle class="halo" r=${r + 5}></circle>
    <rect class="body" x=${-r} y=${-r} width=${2 * r} height=${2 * r} rx="4" stroke=${latest === undefined ? 'var(--quiet)' : colour}></rect>
    <text class="name" y=${r + 15}>${name}</text><text class="said" y=${r + 29} fill=${colour}>${caption}</text>`;
}

/** Those that are held up wait where they were sent, one behind the other. */
function drawFlights(flights: readonly VisibleMessage[], stage: Stage, hands: Hands | undefined, isLabelled: boolean) {
  const queues = new Map<string, number>();
  const drawn = flights.map((seen) => {
    const { from, to } = seen.flight;
    const sameLink = isLabelled ? flights.filter(({ flight }) => flight.from === from && flight.to === to) : [];
    if (!seen.isHeld) return drawFlight(seen, stage, 0, hands, sameLink.indexOf(seen));
    const link = `${from}/${to}`;
    const before = queues.get(link) ?? 0;
    queues.set(link, before + 1);
    return before < QUEUED ? drawFlight(seen, stage, before, hands) : nothing;
  });
  const more = [...queues].map(([link, count]) => {
    if (count <= QUEUED) return nothing;
    const { x, y } = alongLink(stage, link.split('/').map(Number), 0, QUEUED + 0.8);
    return svg`<text class="more" x=${x} y=${y + 4}>+${count - QUEUED}</text>`;
  });
  return svg`${drawn}${more}`;
}

/** `share` of the way from one machine to the other, behind so many that wait. */
function alongLink({ spots, pool }: Stage, [from, to]: readonly number[], share: number, place: number, turn?: number) {
  if (pool) return alongPool(pool, from, to, Math.min(1, share + 0.06 * place), turn);
  const a = spots[from];
  const b = spots[to];
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const dx = (b.x - a.x) / length;
  const dy = (b.y - a.y) / length;
  const way = a.r + (length - a.r - b.r) * share + 12 * place;
  return { x: a.x + dx * way - dy * ASIDE, y: a.y + dy * way + dx * ASIDE };
}

/** `labelRow`: the line below the dot on which its kind is written; negative for none. */
function drawFlight(
  { flight, share, fading, isHeld, turn, isRepeated }: VisibleMessage,
  stage: Stage,
  place: number,
  hands?: Hands,
  labelRow = -1,
) {
  const { x, y } = alongLink(stage, [flight.from, flight.to], share, place + (isHeld ? 0.7 : 0), turn);
  // Without a legend, a request has the colour that it has in a queue.
  const colour = stage.pool && hands === undefined ? 'var(--ink)' : kindColour(flight.kind);
  const r = stage.pool ? 3.6 : 5.5;
  const isSelected = hands?.selection?.of === 'message' && hands.selection.id === flight.id;
  const choose = (): void => hands?.select(isSelected ? undefined : { of: 'message', id: flight.id });
  const mark =
    fading !== undefined
      ? svg`<path class="lost" d="M-5 -5L5 5M5 -5L-5 5" stroke=${FAULT_COLOUR} opacity=${fading}></path>`
      : isAnswer(flight.kind) || isRepeated
        ? svg`<circle class="answer" r=${r - 1} stroke=${colour}></circle>`
        : svg`<circle r=${r} fill=${colour}></circle>`;
  const where = `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
  if (hands === undefined) return svg`<g transform=${where}>${mark}</g>`;
  return svg`<g class="flight ${isSelected ? 'selected' : ''} ${isHeld ? 'held' : ''}" transform=${where} @click=${choose}>
    <title>${shortKind(flight.kind)}: ${flight.text}</title><circle class="reach" r="13"></circle>${mark}${labelRow >= 0 && fading === undefined ? svg`<text class="label" y=${23 + 14 * labelRow}>${shortKind(flight.kind)}</text>` : nothing}</g>`;
}
