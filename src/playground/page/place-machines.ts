/** The positions of a layout's machines: servers on a circle, grouped by zone, and their callers below. */
import type { RunLayout } from '../engine/trace-segment.ts';
import { type Spot, WIDTH } from './place-tiers.ts';

export const CENTRE = { x: WIDTH / 2, y: 180 } as const;
export const RING = 134;
const RADIUS = 27;
/** Up to this many machines are drawn at full size. */
const LARGE = 7;
/** From the centre of the lowest server to the row of the clients. */
const CALLERS_BELOW = 84;
/** Between two zones, in machines. */
const GAP = 0.45;

/** A zone, as the part of the circle that its machines take. */
export interface Arc {
  readonly zone: string;
  readonly from: number;
  readonly to: number;
}

export interface MachinePlaces {
  /** By place in the layout. */
  readonly spots: readonly Spot[];
  /** Empty where there is only one zone. */
  readonly arcs: readonly Arc[];
  readonly height: number;
}

export function placeMachines({ machines }: Pick<RunLayout, 'machines'>): MachinePlaces {
  const servers = machines.filter(({ isServer }) => isServer);
  const others = machines.length - servers.length;
  const zones = [...new Set(servers.map(({ zone }) => zone))];
  const gap = zones.length > 1 ? GAP : 0;
  const step = (2 * Math.PI) / (servers.length + zones.length * gap);
  const r = servers.length <= LARGE ? RADIUS : Math.max(6, Math.min(RADIUS, (RING * step) / 2 - 5));
  const ring = servers.length === 1 ? 0 : RING;
  // With an odd number, one server is at the top. An even number is rotated, so that none is close to the callers
  // below.
  const start = -Math.PI / 2 + (servers.length % 2 === 0 && zones.length === 1 ? step / 2 : 0);
  // The nodes of one service alternate between zones, so the layout's order is not that of the circle.
  const byZone = new Map(
    zones.flatMap((zone) => servers.filter((each) => each.zone === zone)).map((each, i) => [each, i]),
  );
  const angles = servers.map((each) => start + step * ((byZone.get(each) ?? 0) + gap * zones.indexOf(each.zone)));
  const lowest = CENTRE.y + ring * Math.max(0, ...angles.map(Math.sin));
  let server = 0;
  let other = 0;
  return {
    height: lowest + (others > 0 ? CALLERS_BELOW + 46 : 74),
    spots: machines.map(({ isServer }) => {
      if (!isServer) return { x: (WIDTH * (other++ + 0.5)) / others, y: lowest + CALLERS_BELOW, r: 9 };
      const angle = angles[server++];
      return { x: CENTRE.x + ring * Math.cos(angle), y: CENTRE.y + ring * Math.sin(angle), r };
    }),
    arcs:
      zones.length < 2
        ? []
        : zones.map((zone) => {
            const own = angles.filter((_, i) => servers[i].zone === zone);
            return { zone, from: own[0], to: own[own.length - 1] };
          }),
  };
}
