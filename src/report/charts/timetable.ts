/** What timetables have in common: time from left to right, a lane for each name, a colour for each state. */

import type { Row } from '../chart.ts';
import { timeAxis, tip } from './encodings.ts';
import { type AxisUnit, NAME_LIMIT, onAxis } from './layout.ts';

export interface Timetable {
  readonly lanes: readonly string[];
  /** With their colours, in the order of the legend. */
  readonly states: readonly (readonly [state: string, colour: string])[];
  readonly unit: AxisUnit;
  readonly virtualSeconds: number;
  /** The number of legend columns, as an expression of the chart's width. */
  readonly columns: string;
}

/** The encodings for rows with `lane`, `state`, `start` and `end`. */
export function timetableEncodings({ lanes, states, unit, virtualSeconds, columns }: Timetable) {
  return {
    x: timeAxis(unit, virtualSeconds, { grid: false }),
    x2: { field: 'end' },
    y: {
      field: 'lane',
      type: 'nominal' as const,
      sort: [...lanes],
      scale: { domain: [...lanes] },
      title: null,
      axis: { ticks: false, domain: false, labelFontSize: 11, labelLimit: NAME_LIMIT },
    },
    color: {
      field: 'state',
      type: 'nominal' as const,
      scale: { domain: states.map(([state]) => state), range: states.map(([, colour]) => colour) },
      legend: { title: null, columns: { expr: columns }, symbolType: 'square' as const },
    },
  };
}

/** A node that is down or paused has a hollow bar, so that it differs from a leader by more than its colour. */
export const HOLLOW = { fillOpacity: 0.15, strokeWidth: 1.5 } as const;

const byName = (a: string, b: string): number => a.localeCompare(b, 'en', { numeric: true });

/** In the order of their names, at most `limit` of them: of more, those to which something happened before all others. */
export function chooseLanes(names: Iterable<string>, eventful: ReadonlySet<string>, limit: number): string[] {
  const all = [...new Set(names)].sort(byName);
  const ordered = [...all.filter((name) => eventful.has(name)), ...all.filter((name) => !eventful.has(name))];
  return ordered.slice(0, limit).sort(byName);
}

/** The columns and the tooltip of rows that `spanRow` makes. `lane`: what a lane stands for. */
export const SPAN_COLUMNS = ['lane', 'state', 'start_seconds', 'end_seconds', 'start', 'end'];
export const spanTooltip = (lane: string, ...more: string[]) => [
  tip('lane', lane),
  tip('state'),
  ...more.map((field) => tip(field)),
  tip('start_seconds', 'from, seconds', ',.6~f'),
  tip('end_seconds', 'to, seconds', ',.6~f'),
];

export const spanRow = (unit: AxisUnit, lane: string, state: string, from: number, to: number): Row => ({
  lane,
  state,
  start_seconds: from,
  end_seconds: to,
  start: onAxis(from, unit),
  end: onAxis(to, unit),
});
