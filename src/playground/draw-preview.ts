/**
 * A run as a small picture for menus, of any service: a line per server in the colour of its term, thick while it leads, or how many
 * requests were there (by their root, so that a few are seen beside many); faults and what broke are marked.
 */
import type { Micros } from '../core/time.ts';
import { termColour } from '../report/term-colour.ts';
import { FAULT_COLOUR } from '../report/theme.ts';
import type { RunOverview } from './engine/run-overview.ts';
import type { RunLayout } from './engine/trace-segment.ts';

const WIDTH = 300;
const HEIGHT = 56;
const LOAD_COLOUR = '#0b79bf';
/** Servers that have a line of their own. */
const ROWS_MAX = 9;
/** The most points of a curve. */
const POINTS_MAX = 120;

export { HEIGHT as PREVIEW_HEIGHT, WIDTH as PREVIEW_WIDTH };

export const previewSvg = (shapes: readonly string[]): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${WIDTH} ${HEIGHT}">${shapes.join('')}</svg>`;

/** An SVG without anything from a scenario but numbers. */
export function drawPreview(
  {
    lives,
    loads,
    violations,
    lines,
    time: end,
  }: Pick<RunOverview, 'lives' | 'loads' | 'violations' | 'lines' | 'time'>,
  { machines, start }: Pick<RunLayout, 'machines' | 'start'>,
): string {
  const rows = machines.flatMap(({ isServer }, place) => (isServer ? [place] : [])).slice(0, ROWS_MAX);
  const step = HEIGHT / rows.length;
  const x = (time: Micros): number => Math.round((10 * WIDTH * (time - start)) / Math.max(end - start, 1)) / 10;
  const most = Math.max(1, ...(loads?.loads.flatMap((all) => Math.max(0, ...all)) ?? []));
  const box = (from: Micros, to: Micros, y: number, height: number, colour: string): string =>
    `<rect x="${x(from)}" y="${(y - height / 2).toFixed(1)}" width="${Math.max(x(to) - x(from), 0.5).toFixed(1)}" height="${height.toFixed(1)}" fill="${colour}"/>`;
  const drawn = rows.map((place, row) => {
    const y = step * (row + 0.5);
    const spans = (lives[place] ?? []).map(({ from, to, state, term }) => {
      // A server of a pool has no role: that it is there is to be seen all the same.
      if (state === 'up' && loads !== undefined) return box(from, to, step * (row + 1) - 1, 1.4, LOAD_COLOUR);
      if (state === 'up' || state === 'off') return '';
      const isOff = state === 'down' || state === 'paused';
      const height = state === 'leader' ? Math.min(step * 0.62, 8) : isOff ? 3 : 1.6;
      return box(from, to, y, height, isOff ? FAULT_COLOUR : termColour(term));
    });
    if (loads === undefined) return spans.join('');
    const base = step * (row + 1) - 1;
    const every = Math.ceil(loads.times.length / POINTS_MAX);
    const points = loads.loads[place].flatMap((load, i) =>
      i % every === 0 ? [`${x(loads.times[i])} ${(base - (step - 2) * Math.sqrt(load / most)).toFixed(1)}`] : [],
    );
    const last = loads.times[loads.times.length - 1] ?? start;
    return `${spans.join('')}<path d="M0 ${base}L${points.join('L')}L${x(last)} ${base}z" fill="${LOAD_COLOUR}" fill-opacity="0.55"/>`;
  });
  const faults = lines
    .filter(({ subject, routine }) => subject === 'fault' && !routine)
    .map(({ time }) => `<path d="M${x(time)} 0v5" stroke="${FAULT_COLOUR}" stroke-width="1.5"/>`);
  const broken = violations.map(({ time }) => `<path d="M${x(time)} 0v${HEIGHT}" stroke="${FAULT_COLOUR}"/>`);
  return previewSvg([...drawn, ...faults, ...broken]);
}
