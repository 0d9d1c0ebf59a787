/** Colours and type of everything that is drawn. */
import type { Config } from 'vega-lite';

/**
 * Colours. Every one keeps a contrast of at least 3 : 1 both on the light page and on the dark one, so that one drawing
 * serves both; hues follow Okabe and Ito ("Color Universal Design", 2008), which colour-blind readers can distinguish.
 * Text and axes are `currentColor`: they take the page's ink.
 */
export const INK = 'currentColor';

/** States of a node. Quiet where nothing happens, loud where something does. */
export const STATE_COLOURS = {
  leader: '#0b79bf',
  follower: '#8a94a0',
  learner: '#7f8f6a',
  'pre-candidate': '#b58a1f',
  candidate: '#b58a1f',
  down: '#d9560b',
  paused: '#b05fa5',
} as const;

export const OUTCOME_COLOURS = { ok: '#12936b', fail: '#d9560b', info: '#b58a1f' } as const;

/** On a report's first screen, each of these has one meaning. `loss` is also overload. */
export const MEANING_COLOURS = {
  loss: '#d2490c',
  load: '#1f74b8',
  leader: '#0f8563',
  down: '#8a94a0',
  degraded: '#b58a1f',
} as const;
/** Text on the colour `degraded`, on the light page and on the dark one. */
export const ON_DEGRADED = '#14100a';

export const FAULT_COLOUR = '#d9560b';

/** For categories such as causes; cycled, together with shapes, beyond its length. */
export const CATEGORY_COLOURS = [
  '#0b79bf',
  '#d9560b',
  '#12936b',
  '#b05fa5',
  '#b58a1f',
  '#4f87c7',
  '#8a94a0',
  '#a3623a',
] as const;

export const CATEGORY_SHAPES = [
  'circle',
  'square',
  'triangle-up',
  'diamond',
  'cross',
  'triangle-down',
  'triangle-right',
  'triangle-left',
] as const;

/** Lengths of dashes and gaps, in pixels. Their periods differ, so lines on top of each other stay visible. */
export const CATEGORY_DASHES: readonly (readonly number[])[] = [
  [1, 0],
  [6, 5],
  [1.3, 2],
  [7, 2, 1.5, 2],
  [9, 4],
  [2.5, 4],
  [6, 2, 1.3, 2, 1.3, 2],
  [12, 2],
];

/** How every chart looks: the page's ink, quiet grids, no frames, one typeface. */
export const FONT = 'IBM Plex Sans';
const FONT_STACK = `${FONT}, system-ui, -apple-system, Segoe UI, Roboto, sans-serif`;

export const VEGA_CONFIG: Config = {
  background: 'transparent',
  font: FONT_STACK,
  padding: 4,
  // One label for the whole chart instead of one for each mark: screen readers get the caption and the table.
  aria: false,
  view: { stroke: null },
  axis: {
    domainColor: INK,
    domainOpacity: 0.35,
    gridColor: INK,
    gridOpacity: 0.1,
    labelColor: INK,
    labelOpacity: 0.75,
    labelFontSize: 11,
    tickColor: INK,
    tickOpacity: 0.35,
    titleColor: INK,
    titleFontSize: 12,
    titleFontWeight: 400,
    titleOpacity: 0.75,
    titlePadding: 10,
  },
  header: { labelColor: INK, titleColor: INK, labelFontSize: 12, labelFontWeight: 600, labelLimit: 220 },
  legend: {
    labelColor: INK,
    labelFontSize: 11,
    labelLimit: 180,
    orient: 'top',
    symbolSize: 70,
    titleColor: INK,
    titleFontSize: 11,
    titleFontWeight: 400,
  },
  text: { color: INK },
  range: { category: [...CATEGORY_COLOURS] },
};

/** For paper: solid black text and axes, and hardly a margin. */
export const PRINT_CONFIG: Config = {
  ...VEGA_CONFIG,
  background: 'white',
  padding: 2,
  axis: {
    ...VEGA_CONFIG.axis,
    domainOpacity: 1,
    domainWidth: 0.7,
    tickOpacity: 1,
    tickWidth: 0.7,
    tickSize: 3,
    gridOpacity: 0.15,
    gridWidth: 0.5,
    labelOpacity: 1,
    titleOpacity: 1,
    titleFontSize: 11,
    titlePadding: 5,
  },
};

/** An expression of Vega: whether the chart is drawn with `PRINT_CONFIG`. Pages have no background. */
export const IS_PRINTED = "background === 'white'";
