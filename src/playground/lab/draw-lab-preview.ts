/** The picture of a lab for menus, where the lines of `drawPreview` would say nothing: a ring, a cache, a load, or messages. */
import { FAULT_COLOUR, MEANING_COLOURS } from '../../report/theme.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { isPool } from '../../service-kinds/pool/pool.ts';
import { isStore } from '../../service-kinds/replicated-store/store-spec.ts';
import { PREVIEW_HEIGHT as HEIGHT, previewSvg, PREVIEW_WIDTH as WIDTH } from '../draw-preview.ts';
import { ringOf } from '../engine/shown-ring.ts';
import type { ShownRing } from '../engine/trace-segment.ts';
import { serverColour } from '../server-colour.ts';
import type { CacheClip, Clip } from './clip/clip.ts';
import { binned, changeAt } from './clip/clip-frame.ts';
import { recordClip } from './clip/record-clip.ts';

const BLUE = MEANING_COLOURS.load;
const GREY = MEANING_COLOURS.down;
const SAMPLES = 60;
const MESSAGES = 35;
const ARCS_MAX = 200;

const box = (x: number, y: number, width: number, height: number, paint: string): string =>
  `<rect x="${x.toFixed(1)}" y="${y.toFixed(1)}" width="${width.toFixed(1)}" height="${height.toFixed(1)}" rx="1.5" ${paint}/>`;

/** The ring, and beside it the share of each server. */
function drawRing({ points }: ShownRing): string[] {
  const arcs = points.map(({ turn, place }, i) => ({
    place,
    from: points[i - 1]?.turn ?? points[points.length - 1].turn - 1,
    turn,
  }));
  const shares: number[] = [];
  for (const { place, from, turn } of arcs) if (place >= 0) shares[place] = (shares[place] ?? 0) + turn - from;
  const pitch = (WIDTH - 100) / shares.length;
  const most = Math.max(...shares.filter(Number.isFinite));
  return [
    ...arcs
      .slice(0, ARCS_MAX)
      .map(
        ({ place, from, turn }) =>
          `<circle cx="45" cy="${HEIGHT / 2}" r="19" pathLength="1" fill="none" stroke-width="8" stroke="${serverColour(place)}" stroke-dasharray="${(turn - from).toFixed(3)} ${(1 - turn + from).toFixed(3)}" stroke-dashoffset="${(-from).toFixed(3)}"/>`,
      ),
    ...shares.map((share, place) =>
      box(
        90 + place * pitch,
        HEIGHT - 6 - (44 * share) / most,
        0.7 * pitch,
        (44 * share) / most,
        `fill="${serverColour(place)}"`,
      ),
    ),
  ];
}

const drawCache = ({ entries }: CacheClip, end: number): string[] =>
  entries.slice(0, 100).map((changes, i) => {
    const paint = changeAt(changes, end).value.reads > 1 ? `fill="${BLUE}"` : `fill="none" stroke="${GREY}"`;
    return box(6.5 + (i % 25) * 11.6, 6 + Math.floor(i / 25) * 11.6, 9, 9, paint);
  });

/** Answered and failed requests over time. */
function drawLoad({ answered, failed, end }: Clip): string[] {
  const [good, bad] = [answered, failed].map((times) => binned(times, end, SAMPLES));
  const scale = (HEIGHT - 6) / Math.max(1, ...good.map((count, i) => count + bad[i]));
  const pitch = WIDTH / SAMPLES;
  return good.flatMap((count, i) => [
    box(i * pitch, HEIGHT - scale * count, pitch - 1, scale * count, `fill="${BLUE}" fill-opacity="0.6"`),
    box(i * pitch, HEIGHT - scale * (count + bad[i]), pitch - 1, scale * bad[i], `fill="${FAULT_COLOUR}"`),
  ]);
}

/** A line for each replica, and the first messages between them in their order. */
function drawMessages({ hops, layout: { machines } }: Clip): string[] {
  const servers = machines.filter(({ isServer }) => isServer).length;
  const y = (place: number): string => ((HEIGHT * (place + 0.5)) / servers).toFixed(1);
  const shown = hops.filter(({ from, to }) => from < servers && to < servers).slice(0, MESSAGES);
  return [
    ...Array.from(
      { length: servers },
      (_, place) => `<path d="M0 ${y(place)}H${WIDTH}" stroke="${GREY}" stroke-width="2"/>`,
    ),
    ...shown.map(({ from, to }, i) => `<path d="M${4 + 8 * i} ${y(from)}L${16 + 8 * i} ${y(to)}" stroke="${BLUE}"/>`),
  ];
}

/** An SVG without anything from a scenario but numbers. Undefined if `drawPreview` suits the scenario. */
export function drawLabPreview(scenario: Scenario, events: number): string | undefined {
  const ring = ringOf(scenario, scenario.seed);
  if (ring !== undefined) return previewSvg(drawRing(ring));
  const pools = scenario.services.filter(isPool);
  const isScaled = pools.some(({ scaling }) => scaling);
  if (!isScaled && !pools.some(({ cache }) => cache) && !scenario.services.some(isStore)) return undefined;
  const clip = recordClip(scenario, scenario.seed, { ofCache: true, samples: SAMPLES, events });
  if (clip.cache !== undefined) return previewSvg(drawCache(clip.cache, clip.end));
  if (isScaled) return previewSvg(drawLoad(clip));
  return clip.votes.length === 0 ? previewSvg(drawMessages(clip)) : undefined;
}
