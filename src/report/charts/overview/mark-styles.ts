/** The looks of the marks that the picture and its key share, and the measures that depend on the width of the plot. */

import { INK, IS_PRINTED, MEANING_COLOURS } from '../../theme.ts';
import type { MarkType } from './overview-layout.ts';

const { loss, load, leader, down, degraded } = MEANING_COLOURS;

/** The room for names left of the plot, in pixels. A phone has less. */
export const GUTTER = 'clamp(0.2 * width, 112, 170)';

export const byType = (values: Partial<Record<MarkType, string | number>>): { expr: string } => ({
  expr: `${JSON.stringify(values)}[datum.mark]`,
});

/** The colour and the opacity of each type of mark that is a filled rectangle. `load` and `spread` have their level instead. */
const FILLS = {
  band: [INK, 0.06],
  timeouts: [INK, 0.07],
  series: [down, 0.75],
  up: [down, 0.28],
  load: [load, 1],
  spread: [load, 1],
  busiest: [INK, 1],
  follower: [leader, 0.22],
  leader: [leader, 1],
  lost: [loss, 1],
  harm: [loss, 1],
  overloaded: [loss, 1],
  starting: [down, 1],
  down: [INK, 0.5],
  disturbance: [INK, 1],
} as const satisfies Partial<Record<MarkType, readonly [string, number]>>;

const part = (index: 0 | 1) =>
  byType(Object.fromEntries(Object.entries(FILLS).map(([type, fill]) => [type, fill[index]])));

/** In greyscale, the red of a page is as dark as a leader or a full load. */
const PRINTED_LOSS = '#6b1400';

export const FILLED = {
  type: 'rect',
  fill: { expr: `${IS_PRINTED} && ${part(0).expr} === '${loss}' ? '${PRINTED_LOSS}' : ${part(0).expr}` },
  fillOpacity: {
    expr: `datum.mark === 'load' ? 0.1 + 0.9 * datum.level : datum.mark === 'spread' ? datum.level : datum.level === 0 ? 0.35 : ${part(1).expr}`,
  },
};

/** A thick dashed line is a hatching that every format can show. */
export const HATCHED = { type: 'rule', stroke: INK, opacity: 0.5, strokeDash: [1.5, 2.5] };

/** A tint would change the colour of a load, so only the level 1 has one. */
export const OUTLINED = {
  type: 'rect',
  fill: { expr: `datum.level ? '${degraded}' : null` },
  fillOpacity: 0.4,
  stroke: degraded,
  strokeWidth: 1.6,
  strokeDash: [4, 2],
};
