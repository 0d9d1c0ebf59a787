/** The positions of a lone pool: callers on the left, then the balancer or its hash ring, and a row for each server with its queue. */
import type { RunLayout } from '../engine/trace-segment.ts';
import { type Spot, WIDTH } from './place-tiers.ts';

export const SERVER_WIDTH = 62;
export const BALANCER_WIDTH = 66;
export const RING_RADIUS = 56;
const CALLER = { x: 24, r: 9, pitch: 44 };
/** The rows share this height, within the limits of a row. */
const ROWS = { height: 230, least: 15, most: 32 };

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface PoolPlaces {
  /** By place in the layout. A server's `r` is half the height of its box. */
  readonly spots: readonly Spot[];
  readonly height: number;
  readonly balancer: Point;
  /** Where the queues begin. */
  readonly queueStart: number;
}

export function placePool({ machines, ring }: Pick<RunLayout, 'machines' | 'ring'>): PoolPlaces {
  const servers = machines.filter(({ isServer }) => isServer).length;
  const callers = machines.length - servers;
  const pitch = Math.min(ROWS.most, Math.max(ROWS.least, ROWS.height / servers));
  const height = Math.max(servers * pitch + 6, callers * CALLER.pitch + 10, ring ? 2 * RING_RADIUS + 24 : 70);
  const centred = (index: number, count: number, step: number): number => height / 2 + (index - (count - 1) / 2) * step;
  let server = 0;
  let caller = 0;
  return {
    height,
    balancer: { x: ring ? 122 : 96, y: height / 2 },
    queueStart: ring ? 226 : 186,
    spots: machines.map(({ isServer }) =>
      isServer
        ? { x: WIDTH - SERVER_WIDTH / 2 - 3, y: centred(server++, servers, pitch), r: Math.min(12, pitch / 2 - 1) }
        : { x: CALLER.x, y: centred(caller++, callers, CALLER.pitch), r: CALLER.r },
    ),
  };
}

const between = (a: number, b: number, share: number): number => a + (b - a) * share;

/** A point of the curve that leaves `from` and reaches `to` horizontally. */
function onCurve(from: Point, to: Point, t: number): Point {
  const eased = t * t * (3 - 2 * t);
  return { x: between(from.x, to.x, 1.5 * t * (1 - t) + t * t * t), y: between(from.y, to.y, eased) };
}

export function curvePath(from: Point, to: Point): string {
  const middle = (from.x + to.x) / 2;
  return `M${from.x} ${from.y}C${middle} ${from.y} ${middle} ${to.y} ${to.x} ${to.y}`;
}

export const onRing = ({ x, y }: Point, turn: number, radius: number): Point => ({
  x: x + radius * Math.sin(2 * Math.PI * turn),
  y: y - radius * Math.cos(2 * Math.PI * turn),
});

/** The share of its way after which a request is at the balancer, and the share for which it rests on a ring. */
const TO_BALANCER = 0.35;
const ON_RING = 0.25;

/** Where a message is after `share` of its way between a caller and a server. `turn`: it passes this position of the ring. */
export function alongPool(places: PoolPlaces, from: number, to: number, share: number, turn?: number): Point {
  const { spots, balancer, queueStart } = places;
  if (spots[from].x > spots[to].x) return alongPool(places, to, from, 1 - share, turn);
  const via = turn === undefined ? balancer : onRing(balancer, turn, RING_RADIUS);
  if (share < TO_BALANCER) return onCurve(spots[from], via, share / TO_BALANCER);
  const leaves = TO_BALANCER + (turn === undefined ? 0 : ON_RING);
  return onCurve(via, { x: queueStart, y: spots[to].y }, Math.max(0, share - leaves) / (1 - leaves));
}
