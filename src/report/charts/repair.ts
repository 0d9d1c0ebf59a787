/** What was waited for while something was broken: two bars of equal length, since downtime and repairs differ in size. */

import { formatShare } from '../../core/units/format-quantity.ts';
import { type ChartMaker, ROWS } from '../chart.ts';
import { atLeast, formatMeasuredTime } from '../format.ts';
import { CATEGORY_COLOURS } from '../theme.ts';
import { nameAxis, tip } from './encodings.ts';
import { WIDTH } from './layout.ts';
import { lowerBounds } from './lower-bounds.ts';

const PHASES = ['noticing', 'deciding', 'doing', 'no repair'] as const;
const COLOURS = [CATEGORY_COLOURS[1], CATEGORY_COLOURS[4], CATEGORY_COLOURS[0], CATEGORY_COLOURS[6]];
/** Narrower parts have no room for their time. */
const LABELLED = 0.09;
/** Wider parts also have room for their name. */
const NAMED = 0.5;

export const repairChart: ChartMaker = ({ summary: { repair } }) => {
  if (repair === undefined) return undefined;
  const { downtime, timeToRepair, phases } = repair;
  const isCensored = timeToRepair.censored !== undefined;
  const bars = [
    ...(downtime === undefined ? [] : [{ of: 'downtime', ...downtime }]),
    ...(timeToRepair.count === 0 ? [] : [{ of: 'a repair', ...phases, otherwise: 0 }]),
  ];
  // Parts of nothing are nothing: without downtime there is no bar for it.
  const rows = bars.flatMap(({ of, noticing, deciding, doing, otherwise }) => {
    const parts = [noticing, deciding, doing, otherwise];
    const all = parts.reduce((sum, part) => sum + part, 0);
    let before = 0;
    return parts.flatMap((seconds, i) => {
      if (seconds === 0) return [];
      const start = before / all;
      before += seconds;
      const share = seconds / all;
      return [
        {
          of: `${of}, ${atLeast(isCensored && of === 'a repair', formatMeasuredTime(all))}`,
          phase: PHASES[i],
          seconds,
          share,
          start,
          end: before / all,
          middle: start + share / 2,
          label: share < LABELLED ? '' : `${share < NAMED ? '' : `${PHASES[i]} `}${formatMeasuredTime(seconds)}`,
          time: `${formatMeasuredTime(seconds)}, ${formatShare(share)}`,
        },
      ];
    });
  });
  if (rows.length === 0) return undefined;
  const y = nameAxis('of', [...new Set(rows.map(({ of }) => of))]);
  return {
    name: 'repair',
    isFileOnly: true,
    title: 'Downtime by phase of repair',
    caption:
      'The phases of all downtime and of a mean repair, from left to right. Noticing: the failure was not yet detected. Deciding: ' +
      'the repair had not started. Doing: it was in progress. No repair: the downtime ended without one.' +
      lowerBounds(isCensored, 'repairs'),
    columns: ['of', 'phase', 'seconds', 'share', 'start', 'end', 'middle', 'label', 'time'],
    rows,
    spec: {
      data: { name: ROWS },
      width: WIDTH,
      height: { step: 44 },
      encoding: { y },
      layer: [
        {
          mark: { type: 'bar', height: 28, stroke: '#fff' },
          encoding: {
            x: {
              field: 'start',
              type: 'quantitative',
              title: null,
              scale: { domain: [0, 1] },
              axis: { format: '%', tickCount: 5 },
            },
            x2: { field: 'end' },
            color: {
              field: 'phase',
              type: 'nominal',
              scale: { domain: [...PHASES], range: COLOURS },
              title: null,
            },
            tooltip: [tip('phase', 'waiting for'), tip('time')],
          },
        },
        {
          mark: { type: 'text', fontSize: 11, fontWeight: 600, color: '#fff' },
          encoding: { x: { field: 'middle', type: 'quantitative' }, text: { field: 'label', type: 'nominal' } },
        },
      ],
    },
  };
};
