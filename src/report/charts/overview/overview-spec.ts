/** How the marks of `overview-layout.ts` are drawn: one Vega-Lite layer for each type that occurs, over one time axis. */

import type { SecondsSpan } from '../../../engine/measure/result.ts';
import { type Chart, ROWS } from '../../chart.ts';
import { INK, MEANING_COLOURS, ON_DEGRADED } from '../../theme.ts';
import { tip } from '../encodings.ts';
import { byType, FILLED, GUTTER, HATCHED, OUTLINED } from './mark-styles.ts';
import { type KeyTerms, keyLayers } from './overview-key.ts';
import type { MarkType, OverviewMark } from './overview-layout.ts';
import { timeAxisOf } from './time-axis.ts';

const TICKS_MAX = 10;
/** A title of so many characters fits the narrowest gutter, although Vega's estimate says otherwise. */
const TITLE_FITS = 15;

const pixels = (field: string) => ({ field, type: 'quantitative', scale: null, axis: null });
const TEXT = { text: { field: 'text' }, y: pixels('middle') };
const TOOLTIP = [tip('row', 'what'), tip('text', 'value'), tip('period', 'time')];
const START = "scale('x', datum.start_seconds)";
const END = "scale('x', datum.end_seconds)";
const SPAN = `(${END} - ${START})`;
/** In pixels: the width that Vega assumes for a label where it cannot measure it, its usual width, and a generous one for a small text. */
const LABEL = '8.8 * length(datum.text)';
const USUAL_LABEL = '6.6 * length(datum.text)';
const SMALL = '(6 * length(datum.text) + 6)';
const LEFT_TEXT = { type: 'text', align: 'left', baseline: 'middle' };

interface Layer {
  readonly types: readonly MarkType[];
  readonly mark: object;
  readonly encoding: object;
}

/** In the order in which they are painted. */
function shapeLayers(x: object): Layer[] {
  const span = { x, x2: { field: 'end_seconds' }, y: pixels('top'), y2: { field: 'bottom' } };
  const pointed = { ...span, tooltip: TOOLTIP };
  const middle = { x, x2: { field: 'end_seconds' }, y: pixels('middle') };
  const upright = { x, y: pixels('top'), y2: { field: 'bottom' } };
  // A span of a moment stays visible.
  const atLeast = (least: number) => ({ x2Offset: { expr: `max(0, ${least} - ${SPAN})` } });
  const quantiles = { type: 'rule', stroke: INK, strokeWidth: 1.2, opacity: byType({ p50: 0.45, p99: 1 }) };
  const thick = { strokeWidth: { expr: 'datum.bottom - datum.top' } };
  const lines = ['p50', 'p99'] as const;
  return [
    { types: ['band', 'timeouts'], mark: FILLED, encoding: span },
    { types: ['grid'], mark: { type: 'rule', stroke: INK, opacity: 0.18 }, encoding: middle },
    { types: ['spread'], mark: FILLED, encoding: span },
    { types: ['load', 'busiest', 'up', 'follower', 'series'], mark: FILLED, encoding: pointed },
    {
      types: ['lost', 'leader', 'overloaded', 'starting'],
      mark: { ...FILLED, ...atLeast(1.5) },
      encoding: pointed,
    },
    { types: ['disturbance', 'harm'], mark: { ...FILLED, ...atLeast(3) }, encoding: pointed },
    { types: ['degraded'], mark: { ...OUTLINED, ...atLeast(1.5), yOffset: 0.8, y2Offset: -0.8 }, encoding: pointed },
    { types: ['down'], mark: { ...HATCHED, ...thick, ...atLeast(1.5) }, encoding: { ...middle, tooltip: TOOLTIP } },
    { types: lines, mark: quantiles, encoding: upright },
    { types: lines, mark: { ...quantiles, strokeCap: 'square' }, encoding: { ...middle, y: pixels('top') } },
    // A line is too thin to point at.
    {
      types: lines,
      mark: { type: 'rule', stroke: 'transparent', strokeWidth: 9 },
      encoding: { ...middle, y: pixels('top'), tooltip: TOOLTIP },
    },
    {
      types: ['violation'],
      mark: { type: 'rule', stroke: MEANING_COLOURS.loss, strokeWidth: 2 },
      encoding: { ...upright, tooltip: TOOLTIP },
    },
  ];
}

/** A pale tint of the colour of degraded servers. */
const BEHIND_WORD = '#fdf6e3';

/** The texts within a span. They are hidden if it is too narrow. */
function inscriptionLayers(x: object): Layer[] {
  const within = (room = SPAN) => ({
    ...LEFT_TEXT,
    dx: 4,
    dy: 0.5,
    fontSize: 10,
    opacity: { expr: `${room} >= ${SMALL} ? 1 : 0` },
    limit: { expr: `max(1, width - ${START} - 4 - (${SPAN} - ${room}))` },
  });
  const tooltip = [tip('text', 'value'), tip('period', 'time')];
  const encoding = { ...TEXT, x, tooltip };
  return [
    { types: ['note'], mark: { ...within(), fillOpacity: 0.8 }, encoding: { ...TEXT, x } },
    {
      types: ['inscription'],
      mark: {
        ...within(`(${SPAN} - 6 * datum.level)`),
        dx: { expr: '4 + 6 * datum.level' },
        fontWeight: 600,
        color: 'white',
      },
      encoding,
    },
    {
      types: ['degraded name'],
      mark: {
        type: 'rect',
        // A label, which must not look like a shorter span.
        fill: BEHIND_WORD,
        cornerRadius: 5,
        x: { expr: `${START} + 1` },
        x2: { expr: `${START} + 1 + (${SPAN} >= ${SMALL} ? ${SMALL} - 2 : 0)` },
        y: { expr: 'datum.top + 1' },
        y2: { expr: 'datum.bottom - 1' },
      },
      encoding: { tooltip },
    },
    { types: ['degraded name'], mark: { ...within(), fontWeight: 600, color: ON_DEGRADED }, encoding },
    // Where the word does not fit, it stands after the span, or else before it.
    {
      types: ['degraded name'],
      mark: {
        ...within(),
        fontWeight: 600,
        opacity: { expr: `${SPAN} >= ${SMALL} ? 0 : datum.level` },
        x: { expr: `${END} + ${SMALL} <= width ? ${END} : max(0, ${START} - ${SMALL} - 2)` },
        limit: { expr: `width - (${END} + ${SMALL} <= width ? ${END} : max(0, ${START} - ${SMALL} - 2)) - 4` },
      },
      encoding: TEXT,
    },
  ];
}

/** No label reaches beyond the gutter or the plot, so the drawing is never wider than these. */
function labelLayers(): Layer[] {
  const label = { type: 'text', baseline: 'middle', fontSize: 11, fontWeight: 600 };
  const fitsAfter = (place: string): string => `${place} + ${LABEL} <= width`;
  const fitsBefore = `${START} - 4 >= ${LABEL}`;
  const isRightAligned = "(datum.mark === 'name' || datum.mark === 'tick')";
  return [
    {
      types: ['disturbance name'],
      mark: {
        ...label,
        fontWeight: { expr: 'datum.level === 0 ? 400 : 600' },
        opacity: { expr: 'datum.level === 0 ? 0.65 : 1' },
        align: { expr: `${fitsAfter(START)} ? 'left' : 'right'` },
        x: { expr: `${fitsAfter(START)} ? ${START} : min(width, ${START} + ${USUAL_LABEL})` },
        limit: { expr: `${fitsAfter(START)} ? width - ${START} : min(width, ${START} + ${USUAL_LABEL}) + ${GUTTER}` },
      },
      encoding: TEXT,
    },
    {
      types: ['amount'],
      // It stands after its bars, or before them, or else above their end.
      mark: {
        ...label,
        color: MEANING_COLOURS.loss,
        align: { expr: `${fitsAfter(`${END} + 7`)} ? 'left' : 'right'` },
        x: { expr: `${fitsAfter(`${END} + 7`)} ? ${END} + 7 : ${fitsBefore} || ${SPAN} === 0 ? ${START} - 4 : ${END}` },
        dy: { expr: `${fitsAfter(`${END} + 7`)} || ${fitsBefore} || ${SPAN} === 0 ? 0 : -11` },
        limit: { expr: `${fitsAfter(`${END} + 7`)} ? width - ${END} - 7 : ${END} - 4 + ${GUTTER}` },
      },
      encoding: TEXT,
    },
    {
      types: ['title', 'heading', 'zone', 'name', 'tick'],
      mark: {
        type: 'text',
        baseline: 'middle',
        align: { expr: `${isRightAligned} ? 'right' : 'left'` },
        x: { expr: `datum.mark === 'heading' ? 0 : ${isRightAligned} ? -5 : -${GUTTER}` },
        fontSize: { expr: "min(datum.mark === 'title' ? 12 : 10.5, datum.bottom - datum.top + 1)" },
        fontWeight: { expr: "datum.mark === 'title' ? 600 : 400" },
        opacity: byType({ title: 1, name: 1, heading: 0.7, zone: 0.7, tick: 0.7 }),
        // A name shares its line with that of its zone.
        limit: {
          expr: `datum.mark === 'heading' || (datum.mark === 'title' && length(datum.text) <= ${TITLE_FITS}) ? width : (!datum.level ? ${GUTTER} : datum.mark === 'name' ? 0.65 * ${GUTTER} : max(0.35 * ${GUTTER}, ${GUTTER} - 6.2 * datum.level - 3)) - 5`,
        },
      },
      encoding: TEXT,
    },
  ];
}

export interface OverviewFrame extends SecondsSpan {
  readonly width: number;
  readonly height: number;
  /** The time that the axis shows as 0. */
  readonly origin: number;
  readonly terms: KeyTerms;
}

export function overviewSpec(marks: readonly OverviewMark[], frame: OverviewFrame): Chart['spec'] {
  const { startSeconds, endSeconds, width, height, origin, terms } = frame;
  const { axis, period } = timeAxisOf(frame, origin, width < 500 ? TICKS_MAX / 2 + 1 : TICKS_MAX);
  const x = {
    field: 'start_seconds',
    type: 'quantitative',
    scale: { domain: [startSeconds, endSeconds], nice: false, zero: false },
    axis,
  };
  const present = new Set(marks.map(({ mark }) => mark));
  const layers = [...shapeLayers(x), ...inscriptionLayers(x), ...labelLayers()]
    .filter(({ types }) => types.some((type) => present.has(type)))
    .map(({ types, mark, encoding }) => ({ transform: [{ filter: { field: 'mark', oneOf: types } }], mark, encoding }));
  return {
    data: { name: ROWS },
    width,
    height,
    transform: [
      { calculate: '(datum.top + datum.bottom) / 2', as: 'middle' },
      { calculate: period, as: 'period' },
    ],
    layer: [...layers, ...keyLayers(marks, terms, height)],
  } as unknown as Chart['spec'];
}
