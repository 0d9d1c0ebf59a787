/** How the marks of `load-marks.ts` are drawn. The two panels of a service stand side by side, or below each other in a narrow chart. */

import { type Chart, ROWS } from '../chart.ts';
import { tip } from '../charts/encodings.ts';
import { INK, MEANING_COLOURS } from '../theme.ts';

type Shape = 'bar' | 'leader' | 'cell' | 'band' | 'period' | 'grid' | 'range' | 'mean' | 'busiest';
type Heading = 'title' | 'subtitle' | 'remark';
type Label = 'tick' | 'time' | 'axis title' | 'key' | 'value' | 'first value' | 'last value' | 'count' | 'band name';

export interface LoadMark {
  readonly mark: Shape | Heading | Label;
  /** The position of its service, and 0 for the bars or 1 for the time. */
  readonly service: number;
  readonly panel: 0 | 1;
  /** Shares of the panel's width. `x2` of a `value` is the width of a bar. */
  readonly x?: number;
  readonly x2?: number;
  /** In pixels of a wide chart. */
  readonly y: number;
  readonly y2?: number;
  /** What it shows in print, or on pointing. */
  readonly text?: string;
  readonly shade?: number;
  /** The share of the panel's width that a text may take. */
  readonly room?: number;
}

/** In pixels: the height of a plot, and the room below it. */
export const PLOT = { height: 84, below: 48 };
const WIDTH = 940;
/** In pixels: the room for the ticks left of a panel, and how far the second panel moves down in a narrow chart. */
const GUTTER = 36;
const STACKED = PLOT.height + 42;
const IS_NARROW = '(width < 580)';
const BARS = 0.42;

const LEFT = `(datum.panel && !${IS_NARROW} ? ${BARS} * width + 24 : 0)`;
const PANEL = `(${IS_NARROW} ? width : datum.panel ? ${1 - BARS} * width - 24 : ${BARS} * width)`;
const xOf = (field: string): string => `${LEFT} + datum.${field} * ${PANEL}`;
const yOf = (field: string): { expr: string } => ({
  expr: `datum.${field} + (${IS_NARROW} ? ${STACKED} * (datum.service + datum.panel) : 0)`,
});
/** In pixels, generously. */
const TEXT_WIDTH = '(5.8 * length(datum.text) + 2)';

const byMark = (
  values: Partial<Record<LoadMark['mark'], string | number>>,
  other: string | number,
): { expr: string } => ({
  expr: `${JSON.stringify(values)}[datum.mark] || ${JSON.stringify(other)}`,
});

const BOX = { x: { expr: xOf('x') }, x2: { expr: xOf('x2') }, y: yOf('y'), y2: yOf('y2') };
/** A span of a moment stays visible. */
const WIDE_BOX = { ...BOX, x2: { expr: `max(${xOf('x2')}, ${xOf('x')} + 1.5)` } };
const TEXT = { type: 'text', baseline: 'middle', fontSize: 10.5, text: { expr: 'datum.text' }, y: yOf('y') };
const RULE = { type: 'rule', stroke: INK };
/** Vega-Lite draws no rule whose place is only in its mark. */
const RULE_PLACE = Object.fromEntries(Object.entries(BOX).map(([channel, value]) => [channel, { value }]));
const { load, leader } = MEANING_COLOURS;

type Mark = { readonly type: string } & Record<string, unknown>;

/** The types of marks that a layer draws, its mark, and whether pointing shows the text. In the order in which they are painted. */
const LAYERS: readonly (readonly [types: readonly LoadMark['mark'][], mark: Mark, hasTooltip?: true])[] = [
  [['band'], { type: 'rect', ...WIDE_BOX, fill: INK, fillOpacity: 0.08 }, true],
  [['grid'], { ...RULE, opacity: 0.15 }],
  [['cell'], { type: 'rect', ...BOX, fill: load, fillOpacity: { expr: 'datum.shade' } }],
  [
    ['bar', 'leader'],
    { type: 'rect', ...BOX, fill: byMark({ leader }, load), fillOpacity: { expr: 'datum.shade' } },
    true,
  ],
  [['period'], { type: 'rect', ...WIDE_BOX, fill: INK }],
  [['range'], { ...RULE, opacity: 0.6 }],
  [['mean'], { ...RULE, strokeDash: [3, 2] }, true],
  [['busiest'], { ...RULE, strokeWidth: 1.4, strokeCap: 'square' }, true],
  [
    ['title', 'subtitle', 'remark'],
    {
      ...TEXT,
      align: 'left',
      x: { expr: `-${GUTTER}` },
      fontSize: byMark({ title: 13, subtitle: 12 }, 11.5),
      fontWeight: byMark({ title: 600 }, 400),
      opacity: byMark({ remark: 0.75 }, 1),
      limit: { expr: `width + ${GUTTER}` },
    },
  ],
  [
    ['tick'],
    {
      ...TEXT,
      align: 'right',
      x: { expr: `${LEFT} - 4` },
      opacity: { expr: `datum.panel && !${IS_NARROW} ? 0 : 0.75` },
    },
  ],
  [
    ['time', 'axis title', 'key', 'first value', 'last value'],
    {
      ...TEXT,
      x: { expr: xOf('x') },
      align: { expr: "datum.x < 0.04 ? 'left' : datum.x > 0.96 ? 'right' : 'center'" },
      opacity: byMark({ 'first value': 1, 'last value': 1 }, 0.75),
    },
  ],
  [
    ['value'],
    {
      ...TEXT,
      align: 'center',
      x: { expr: xOf('x') },
      // Narrow bars have their values without the unit.
      text: { expr: `datum.x2 * ${PANEL} >= 34 ? datum.text : replace(datum.text, ' %', '')` },
      opacity: { expr: `datum.room * ${PANEL} >= 19 ? 1 : 0` },
    },
  ],
  [
    ['count'],
    {
      ...TEXT,
      align: 'left',
      x: { expr: `${xOf('x')} + 2` },
      text: { expr: `datum.room * ${PANEL} >= ${TEXT_WIDTH} ? datum.text : replace(datum.text, ' ready', '')` },
      limit: { expr: `max(1, datum.room * ${PANEL})` },
      opacity: { expr: `datum.room * ${PANEL} >= 14 ? 0.75 : 0` },
    },
  ],
  [
    ['band name'],
    {
      ...TEXT,
      align: 'left',
      x: { expr: `max(${LEFT}, min(${xOf('x')}, ${LEFT} + ${PANEL} - ${TEXT_WIDTH}))` },
      limit: { expr: PANEL },
      opacity: 0.75,
    },
  ],
];

/** The chart's own rows are its CSV file, so each layer carries its marks. */
export function loadSpec(marks: readonly LoadMark[], height: number): Chart['spec'] {
  const layer = LAYERS.flatMap(([types, mark, hasTooltip]) => {
    const values = marks.filter((each) => types.includes(each.mark));
    const encoding = {
      ...(mark.type === 'rule' && RULE_PLACE),
      ...(hasTooltip && { tooltip: [tip('text', 'value')] }),
    };
    return values.length === 0 ? [] : { data: { values }, mark, encoding };
  });
  return { data: { name: ROWS }, width: WIDTH, height, layer } as unknown as Chart['spec'];
}
