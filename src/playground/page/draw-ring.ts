/** A hash ring in the place of a pool's balancer. A key belongs to the next point clockwise, so each point ends an arc in its server's colour. */
import { type SVGTemplateResult, svg } from 'lit-html';
import type { ShownRing } from '../engine/trace-segment.ts';
import { serverColour } from '../server-colour.ts';
import { nameOfKey } from './machine-list.ts';
import { onRing, type Point, RING_RADIUS as RADIUS } from './place-pool.ts';

/** The letters of keys that are closer than this share of a turn would overlap. */
const LETTER_TURN = 0.055;

/** `isReady`: by place. The points of a server that the layout leaves out are grey. */
export function drawRing({ points, keys }: ShownRing, isReady: readonly boolean[], centre: Point): SVGTemplateResult {
  const at = (turn: number, radius: number): string[] =>
    Object.values(onRing(centre, turn, radius)).map((pixels) => pixels.toFixed(2));
  const ready = points.filter(({ place }) => isReady[place] ?? true);
  const paths = isReady.map(() => '');
  for (const [i, { turn, place }] of ready.entries()) {
    const from = i === 0 ? ready[ready.length - 1].turn - 1 : ready[i - 1].turn;
    // In two halves, because one arc cannot be a full circle.
    const halves = [(from + turn) / 2, turn].map((end) => `A${RADIUS} ${RADIUS} 0 0 1 ${at(end, RADIUS)}`);
    if (place >= 0) paths[place] += `M${at(from, RADIUS)}${halves.join('')}`;
  }
  let last = -1;
  const letters = [...keys.entries()]
    .sort(([, a], [, b]) => a - b)
    .map(([key, turn]) => {
      last = Math.max(turn, last + LETTER_TURN);
      const [x, y] = at(last, RADIUS - 20);
      return svg`<path class="key" d="M${at(turn, RADIUS + 4)}L${at(turn, RADIUS - 6)}L${at(last, RADIUS - 12)}"></path><text x=${x} y=${y} dy="4">${nameOfKey(key)}</text>`;
    });
  return svg`<g class="hash-ring"><title>The hash ring of the ready servers: a key goes to the server in whose colour it lies.</title>
    <circle class="disc" cx=${centre.x} cy=${centre.y} r=${RADIUS}></circle>
    ${paths.map((path, place) => svg`<path class="arc" d=${path} stroke=${serverColour(place)}></path>`)}${letters}</g>`;
}
