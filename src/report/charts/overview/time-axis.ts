/** The ticks and labels of a time view's axis, in the unit that suits its length. */

import type { SecondsSpan } from '../../../engine/measure/result.ts';
import { IS_PRINTED } from '../../theme.ts';
import { GUTTER } from './mark-styles.ts';

const STEPS = [0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800];
const HOUR = 3600;
const DAY = 86_400;
const LONG_STEPS = [
  ...[1, 2, 3, 6, 12].map((hours) => hours * HOUR),
  ...[1, 2, 7, 14, 30, 60, 90].map((days) => days * DAY),
];
const YEAR = 365 * DAY;

function ticksOf({ startSeconds, endSeconds }: SecondsSpan, origin: number, ticksMax: number) {
  const least = (endSeconds - startSeconds) / ticksMax;
  const step = [...STEPS, ...LONG_STEPS].find((each) => each >= least) ?? YEAR * Math.ceil(least / YEAR);
  const units = [
    [YEAR, 'y'],
    [DAY, 'd'],
    [HOUR, 'h'],
    [60, 'min'],
  ] as const;
  const [size, unit] = units.find(([seconds]) => step >= seconds) ?? [1, 's'];
  const first = Math.ceil((startSeconds - origin) / step);
  const count = Math.floor((endSeconds - origin) / step + 1e-9) - first + 1;
  return { size, unit, values: Array.from({ length: count }, (_, i) => origin + (first + i) * step) };
}

/** For a picture that places its own labels. */
export function timeTicks(view: SecondsSpan, ticksMax: number): [seconds: number, text: string][] {
  const { size, unit, values } = ticksOf(view, 0, ticksMax);
  return values.map((seconds) => [seconds, `${Number((seconds / size).toPrecision(6))} ${unit}`]);
}

/** The axis shows the time since `origin`. */
export function timeAxisOf(view: SecondsSpan, origin: number, ticksMax: number) {
  const { size, unit, values } = ticksOf(view, origin, ticksMax);
  const inUnit = (time: string): string => `format((${time} - ${origin}) / ${size}, '.6~r')`;
  return {
    axis: {
      values,
      labelExpr: `format(round((datum.value - ${origin}) * 1000) / 1000 / ${size}, '~f') + ' ${unit}'`,
      grid: false,
      domain: false,
      // The key is below the axis, so the title stands before its labels.
      title: 'Time',
      titleOpacity: { expr: `${IS_PRINTED} ? 1 : 0` },
      titleAlign: 'left',
      titleX: { expr: `-${GUTTER}` },
      titleY: 5,
      labelOverlap: 'parity',
      labelSeparation: 6,
      labelFlush: true,
    },
    period: `${inUnit('datum.start_seconds')} + ' to ' + ${inUnit('datum.end_seconds')} + ' ${unit}'`.replaceAll(
      '.6~r',
      '.4~r',
    ),
  };
}
