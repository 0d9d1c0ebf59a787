/**
 * The styles of series. They differ in colour, marker and dash, so a chart can be read in greyscale. Markers are hollow
 * and dashes have different periods, so series with the same values do not hide each other.
 */
import { CATEGORY_COLOURS, CATEGORY_DASHES, STATE_COLOURS } from '../theme.ts';

export interface SeriesStyle {
  readonly colour: string;
  /** An SVG path around (0, 0), in pixels. */
  readonly marker: string;
  readonly dash: readonly number[];
}

const circle = (r: number): string => `M${r},0A${r},${r} 0 1 1 ${-r},0A${r},${r} 0 1 1 ${r},0Z`;

const MARKERS = [
  circle(4.6),
  'M-2.6,-2.6L2.6,2.6M-2.6,2.6L2.6,-2.6',
  'M0,-4.2L3.8,2.6L-3.8,2.6Z',
  'M-3,-3L3,-3L3,3L-3,3Z',
  'M0,-4.6L4,0L0,4.6L-4,0Z',
  'M-4.4,0L4.4,0M0,-4.4L0,4.4',
  'M0,4.2L3.8,-2.6L-3.8,-2.6Z',
  circle(2),
];

/** Grey is for the series that are not highlighted. */
export const SERIES_COLOURS = CATEGORY_COLOURS.filter((colour) => colour !== STATE_COLOURS.follower);

/** The styles −1, −2, … are those of 0, 1, … in grey. */
export function seriesStyle(style: number): SeriesStyle {
  const index = style < 0 ? -1 - style : style;
  return {
    colour: style < 0 ? STATE_COLOURS.follower : SERIES_COLOURS[index % SERIES_COLOURS.length],
    marker: MARKERS[index % MARKERS.length],
    dash: CATEGORY_DASHES[index % CATEGORY_DASHES.length],
  };
}
