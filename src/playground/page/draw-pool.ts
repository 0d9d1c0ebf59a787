/** The parts of the picture of a lone pool: the ways through its balancer, and each server with its queue. */
import { nothing, type SVGTemplateResult, svg } from 'lit-html';
import type { MachineView, RunLayout } from '../engine/trace-segment.ts';
import { formatCount } from './format-time.ts';
import { BALANCER_WIDTH, curvePath, type PoolPlaces, SERVER_WIDTH } from './place-pool.ts';

const DOT_PITCH = 7.4;
/** The room for a number, in dots. */
const NUMBER_DOTS = 5;
/** A queue that is full hovers just below its limit. */
const NEARLY_FULL = 0.9;
const NAME_MAX = 8;

export function drawWays(
  { machines, pool }: RunLayout,
  { spots, balancer, queueStart }: PoolPlaces,
): SVGTemplateResult {
  const ways = (pool?.places ?? []).map((place) =>
    machines[place].isServer
      ? curvePath(balancer, { x: queueStart, y: spots[place].y })
      : curvePath(spots[place], balancer),
  );
  return svg`<path class="ways" d=${ways.join('')}></path>`;
}

export const drawBalancer = ({ pool }: RunLayout, { balancer: { x, y } }: PoolPlaces): SVGTemplateResult =>
  svg`<g class="balancer" transform="translate(${x} ${y})"><title>${pool?.balancer}</title>
    <rect x=${-BALANCER_WIDTH / 2} y="-15" width=${BALANCER_WIDTH} height="30" rx="7"></rect><text y="4">balancer</text></g>`;

export interface DrawnServer {
  readonly name: string;
  readonly view: MachineView;
  /** The requests that it can hold. */
  readonly capacity: number;
  readonly isSlow?: boolean;
  readonly isMarked?: boolean;
  /** Its colour on the hash ring. */
  readonly colour?: string;
  readonly rejected?: number;
  /** Its requests so far, their mean over the servers, and the count that fills a row. They are drawn in place of an empty queue. */
  readonly share?: { readonly count: number; readonly mean: number; readonly most: number };
}

/** `left` and `right`: the ends of the queue. */
function drawRequests(load: number, isFull: boolean, left: number, right: number): SVGTemplateResult {
  const room = Math.floor((right - left - 4) / DOT_PITCH);
  const dots = load > room ? room - NUMBER_DOTS : load;
  const path = Array.from({ length: dots }, (_, i) => `M${(right - 6 - DOT_PITCH * i).toFixed(1)} 0h0`).join('');
  return svg`<path class="requests ${isFull || load > room ? 'full' : ''}" d=${path}></path>
    ${load > room ? svg`<text class="note bad" x=${left + 4} y="4">+${formatCount(load - dots)}</text>` : nothing}`;
}

function drawShare(
  { share, colour }: DrawnServer,
  left: number,
  right: number,
  r: number,
): SVGTemplateResult | undefined {
  if (share === undefined) return undefined;
  const lengthOf = (count: number): number => ((right - left - 30) * count) / Math.max(1, share.most);
  return svg`<rect x=${left} y=${-0.7 * r} width=${lengthOf(share.count)} height=${1.4 * r} rx="2" fill=${colour} opacity="0.75"></rect>
    <path class="mean" d="M${left + lengthOf(share.mean)} ${-r - 2}V${r + 2}"></path>
    <text class="note count" x=${right - 3} y="4">${formatCount(share.count)}</text>`;
}

/** Around the centre of the server's box, which is at `place`. */
export function drawPoolServer(
  server: DrawnServer,
  { spots, queueStart }: PoolPlaces,
  place: number,
): SVGTemplateResult {
  const { name, view, capacity, isSlow, isMarked, colour, rejected = 0 } = server;
  const { x, r } = spots[place];
  const { load = 0, state = 'unused' } = view.parts[0] ?? {};
  const left = queueStart - x;
  const right = -SERVER_WIDTH / 2 - 4;
  const half = Math.min(r, 8);
  const status = view.power === 'up' ? state : view.power;
  const shown = name.length > NAME_MAX ? `…${name.slice(1 - NAME_MAX)}` : name;
  const box = { x: -SERVER_WIDTH / 2, width: SERVER_WIDTH };
  return svg`<rect class="halo" x=${left - 2} y=${-r - 1} width=${SERVER_WIDTH / 2 - left + 4} height=${2 * r + 2} rx="6"></rect>
    <g class="queue"><rect class="lane" x=${left} y=${-half} width=${right - left} height=${2 * half} rx=${half}></rect>
      ${(load < 3 && drawShare(server, left, right, r)) || drawRequests(load, load >= NEARLY_FULL * capacity, left, right)}
      ${status === 'ready' || load > 2 * NUMBER_DOTS || server.share ? nothing : svg`<text class="note ${status === 'down' ? 'bad' : ''}" x=${left + 8} y="4">${status === 'off' ? '' : status}</text>`}
      ${rejected === 0 ? nothing : svg`<text class="note bad rejected" x=${left - 4} y="4">${formatCount(rejected)} rejected</text>`}</g>
    <rect class="server ${status} ${isSlow ? 'slow' : ''} ${load > 0 ? 'busy' : ''}" x=${box.x} y=${-r} width=${box.width} height=${2 * r} rx="5"></rect>
    ${colour === undefined ? nothing : svg`<rect x=${box.x} y=${-r} width="9" height=${2 * r} rx="3" fill=${colour}></rect>`}
    ${isMarked ? svg`<rect class="differs" x=${box.x - 2} y=${-r - 2} width=${box.width + 4} height=${2 * r + 4} rx="6"></rect>` : nothing}
    <text class="name" y="4.3">${status === 'down' ? '× ' : ''}${shown}${isSlow && shown.length < 4 ? ' slow' : ''}</text>`;
}
