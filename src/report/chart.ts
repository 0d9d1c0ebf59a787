/** A chart as plain data: a Vega-Lite specification over named rows, with the words that go with it. */

import type { TopLevelSpec } from 'vega-lite';
import { csvField } from '../core/sanitize-text.ts';
import type { Result, RunResult } from '../engine/measure/result.ts';

export type CellValue = string | number | boolean | null;
export type Row = Readonly<Record<string, CellValue>>;

export interface Chart {
  /** Safe as the name of a file: `[a-z0-9-]+`. */
  readonly name: string;
  /** For the chart of a kind of service: the heading under which the page shows it. */
  readonly section?: string;
  /** The page leaves it out, because it repeats a table or another chart there, or shows nothing of note. */
  readonly isFileOnly?: boolean;
  readonly title: string;
  /** What it shows and how to read it, in one or two sentences. */
  readonly caption: string;
  /** Its data have the name `rows`. Unless it carries their values, they are the chart's `rows`: see `chartToSpec`. */
  readonly spec: TopLevelSpec;
  readonly rows: readonly Row[];
  /** The fields of `rows` that a table shows, in its order. Those that `spec` reads must match `[A-Za-z0-9_]+`. */
  readonly columns: readonly string[];
  /** Its horizontal axis is the simulated time of the played run in seconds, so a click can open the playground there. */
  readonly opensTime?: true;
  /** The chart laid out for another total width, in pixels. Absent: only its plot is made narrower or wider. */
  atWidth?(width: number): Chart;
  /** Its drawing for a page and an SVG file, at a total width in pixels. Absent: Vega draws `spec`. */
  draw?(width?: number): string;
}

/** Undefined when the result holds nothing that this chart could show. */
export type ChartMaker = (result: Result, runs: readonly RunResult[]) => Chart | undefined;

/** The name under which a specification finds its rows. */
export const ROWS = 'rows';

/** A chart's rows as CSV (RFC 4180), with a header and CRLF. Missing values are empty fields. */
export function chartToCsv({ columns, rows }: Pick<Chart, 'columns' | 'rows'>): string {
  const lines = [columns, ...rows.map((row) => columns.map((column) => row[column]))];
  return lines.map((cells) => `${cells.map(csvField).join(',')}\r\n`).join('');
}
