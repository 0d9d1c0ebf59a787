/** Finds the columns of a tipping map on worker threads, and writes the map's files. */

import { TIPPING_CHART_NAMES } from '../../../report/chart-names.ts';
import { renderTippingPage, tippingCharts, tippingToCsv } from '../../../report/comparison/tipping-report.ts';
import type { TippingSpec } from '../../../scenario/compare-spec.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { TippingMap } from '../../../simulation/compare/tipping-map.ts';
import type { OutputFolder, PlannedName } from '../../files/output/output-folder.ts';
import { drawOrWarn } from '../../files/try-drawing.ts';
import { type ChartFormat, plannedCharts, writeCharts } from '../../files/write-charts.ts';
import { writePage } from '../../files/write-report.ts';
import { runOnWorkers } from '../threads/run-on-workers.ts';
import type { TippingAnswer, TippingTask } from './tipping-worker.ts';

export interface TippingOptions extends Pick<TippingSpec, 'start' | 'lengths'> {
  /** By column, and within it by length of the trigger. */
  readonly scenarios: readonly Scenario[];
  readonly seeds: readonly number[];
  readonly jobs: number;
  readonly plugins: readonly string[];
  readonly signal: AbortSignal;
  readonly onColumn: (finished: number, of: number) => void;
}

/** Undefined if it was interrupted. */
export async function findColumns(options: TippingOptions): Promise<TippingAnswer[] | undefined> {
  const { scenarios, seeds, start, lengths, jobs, plugins, signal } = options;
  const count = scenarios.length / lengths.length;
  const columns: TippingAnswer[] = [];
  let dealt = 0;
  let finished = 0;
  await runOnWorkers<number, TippingTask, TippingAnswer>({
    module: new URL('./tipping-worker.js', import.meta.url),
    threads: Math.min(jobs, count),
    plugins,
    sharesThreads: true,
    signal,
    next: () => (dealt < count ? dealt++ : undefined),
    nameOf: (column) => `column ${column + 1} of the map`,
    taskOf: (column) => ({
      seeds,
      start,
      lengths,
      scenarios: scenarios.slice(column * lengths.length, (column + 1) * lengths.length),
    }),
    onAnswer(column, answer) {
      columns[column] = answer;
      options.onColumn(++finished, count);
    },
    onTick() {},
  });
  return finished === count ? columns : undefined;
}

export const tippingToJson = (map: TippingMap): string => `${JSON.stringify(map, null, 2)}\n`;

interface TippingFiles {
  readonly page: boolean;
  readonly formats: readonly ChartFormat[];
}

const writtenFormats = ({ page, formats }: TippingFiles): ChartFormat[] => [
  ...new Set([...(page ? (['svg', 'spec'] as const) : []), ...formats]),
];

/** What `writeTippingMap` may write. */
export const plannedTippingMap = (files: TippingFiles): PlannedName[] => [
  'tipping.json',
  'tipping.csv',
  ...(files.page ? ['index.html'] : []),
  ...plannedCharts(TIPPING_CHART_NAMES, writtenFormats(files)),
];

/** Returns the path of what to look at. */
export async function writeTippingMap(
  folder: OutputFolder,
  map: TippingMap,
  options: TippingFiles & { readonly command: string },
): Promise<string> {
  // Files of an earlier call would show other values.
  folder.removeEarlier(/^(charts\/|index\.html$)/);
  folder.write('tipping.json', tippingToJson(map));
  folder.write('tipping.csv', tippingToCsv(map));
  const charts = (await drawOrWarn('the charts', () => tippingCharts(map))) ?? [];
  await writeCharts(folder, charts, writtenFormats(options), drawOrWarn);
  const hasPage = options.page && (await writePage(folder, () => renderTippingPage(map, options.command), drawOrWarn));
  return folder.pathOf(hasPage ? 'index.html' : 'tipping.json');
}
