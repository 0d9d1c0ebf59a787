/** The tables and notes of a report's section, as values. `text/typeset.ts` renders them for a terminal, and `html/html.ts` for the page. */

import { percentileLabel, USUAL_PERCENTILES } from '../engine/measure/percentiles.ts';
import type { MeanOverRuns, Quantiles, Result } from '../engine/measure/result.ts';
import type { ChartMaker } from './chart.ts';
import { formatRate, formatWhole, quantileTexts, timeText } from './format.ts';

/** Where a report is shown, and how numbers are written there. A terminal has 80 columns, so it shows less than the page. */
export interface Medium {
  readonly isPage: boolean;
  count(value: number): string;
  rate(value: number): string;
  /** A mean over runs. The page adds its interval. */
  estimate(value: MeanOverRuns, format: (value: number) => string): string;
}

export const TERMINAL: Medium = {
  isPage: false,
  count: formatWhole,
  rate: (value) => formatRate(value),
  estimate: ({ mean }, format) => format(mean),
};

export const PAGE: Medium = {
  isPage: true,
  count: formatWhole,
  rate: (value) => formatRate(value),
  estimate: ({ mean, ci95 }, format) =>
    ci95 === null || format(ci95[0]) === format(ci95[1])
      ? format(mean)
      : `${format(mean)} (${ci95.map((end) => format(end).replace(' %', '')).join(' to ')})`,
};

/**
 * A column has a title for each medium that shows it. Columns after the first hold numbers, unless they are `text`. The page leaves
 * out a column that is empty, and an `optional` one that has only zeros.
 */
export type TableColumn<Item> = readonly [
  terminal: string | null,
  page: string | null,
  cell: (item: Item) => string,
  kind?: 'text' | 'optional',
];

export interface ReportTableLayout {
  /** A terminal cuts the first column to this width. Default: 60. */
  readonly nameWidth?: number;
  /** A terminal shows this many rows, and counts the others. Default: all. */
  readonly rowsMax?: number;
  /** The first row is about all others together. The page shows it as the footer. */
  readonly hasTotal?: boolean;
}

/** In a terminal, the title of the first column is the heading, and it stands alone if there are no rows. */
export interface ReportTable extends ReportTableLayout {
  readonly columns: readonly { readonly title: string; readonly kind: 'text' | 'number' }[];
  readonly rows: readonly (readonly string[])[];
}

export interface TableNote {
  readonly text: string;
  /** The page sets `quiet` and `warning` apart. A terminal highlights `notice` and `warning`, and dims the others. */
  readonly tone?: 'quiet' | 'notice' | 'warning';
  /** The service that the note is about, if `text` does not name it. */
  readonly subject?: string;
}

/** `false` and undefined are left out. In a terminal, notes must follow their table. */
export type ReportBlock = ReportTable | TableNote | false | undefined;

/** A note that says that something went wrong. Reports show it before their tables. */
export const isWarningNote = (block: ReportBlock): block is TableNote =>
  typeof block === 'object' && 'text' in block && block.tone === 'warning';

/** The folded sections of the page that take parts. Each answers one question. */
export const TOPICS = ['Incidents', 'Availability', 'Latency', 'Load', 'Services'] as const;

export type ReportTopic = (typeof TOPICS)[number];

export interface ReportSection {
  /** The heading on the page. */
  readonly heading: string;
  /** The folded section of the page that it is a part of. Default: `Services`. */
  readonly topic?: ReportTopic;
  /** Empty if the result has nothing for this section. */
  blocks(result: Result, medium: Medium): readonly ReportBlock[];
}

/** The section of a kind of service. */
export interface ServiceSection extends ReportSection {
  /** Its place among the sections of services, and that of its charts. */
  readonly position: number;
  readonly charts?: readonly ChartMaker[];
}

const ZERO = /^(0( \S+)?|—)?$/;

/** A table with one row for each item. */
export function tableOf<Item>(
  { isPage }: Medium,
  items: readonly Item[],
  columns: readonly TableColumn<Item>[],
  layout: ReportTableLayout = {},
): ReportTable {
  const shown = columns.flatMap(([terminal, page, cell, kind]) => {
    const title = isPage ? page : terminal;
    const isIdle = isPage && kind === 'optional' && items.every((item) => ZERO.test(cell(item)));
    return title === null || isIdle ? [] : [{ title, cell, kind }];
  });
  return {
    ...layout,
    columns: shown.map(({ title, kind }, i) => ({ title, kind: kind === 'text' || i === 0 ? 'text' : 'number' })),
    rows: items.map((item) => shown.map(({ cell }) => cell(item))),
  };
}

/** The summaries of a section as items of a table, each with the name of its service. */
export const named = <T extends object>(section: Readonly<Record<string, T>> = {}): (T & { readonly name: string })[] =>
  Object.entries(section).map(([name, summary]) => ({ ...summary, name }));

type NamedTimes = readonly [name: string, times: Quantiles];

/** The distributions of times that are not all 0, which only the page has room for. A single time is given once. `counted`: a column of their counts. */
export const quantileTable = (
  medium: Medium,
  title: string,
  all: readonly NamedTimes[],
  counted?: readonly [title: string, format: (count: number) => string],
): ReportBlock =>
  medium.isPage &&
  tableOf<NamedTimes>(
    medium,
    all.filter(([, { max }]) => max > 0),
    [
      [null, title, ([name]) => name],
      [null, counted?.[0] ?? null, ([, { count }]) => counted?.[1](count) ?? ''],
      [null, 'mean', ([, times]) => (times.count > 1 ? timeText(times, 'mean') : '')],
      ...[...USUAL_PERCENTILES.map(percentileLabel), 'longest'].map(
        (quantile, i): TableColumn<NamedTimes> => [
          null,
          quantile,
          ([, times]) => (times.count > 1 || quantile === 'longest' ? quantileTexts(times)[i] : ''),
        ],
      ),
    ],
  );

/** Undefined without a text. */
export const note = (text: string | undefined, tone?: TableNote['tone']): ReportBlock =>
  text === undefined ? undefined : { text, tone };
