/** Writes what a comparison yields into a folder, each file whole or not at all. */

import { changesTable } from '../../../report/changes/changes-chart.ts';
import { renderChangesPage } from '../../../report/changes/render-changes-page.ts';
import { chartToCsv } from '../../../report/chart.ts';
import { comparisonChartNames } from '../../../report/chart-names.ts';
import { comparisonCharts } from '../../../report/comparison/comparison-charts.ts';
import { comparisonToJson, meansToCsv, valuesToCsv } from '../../../report/comparison/comparison-files.ts';
import { type MetricPlot, plotName } from '../../../report/comparison/metric-plots.ts';
import { renderComparisonPage } from '../../../report/comparison/render-comparison-page.ts';
import { comparisonMethods } from '../../../report/methods.ts';
import { renderRemediesPage } from '../../../report/remedies/render-remedies-page.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import type { OutputFolder, PlannedName } from '../../files/output/output-folder.ts';
import { drawOrThrow, drawOrWarn, type TryDrawing } from '../../files/try-drawing.ts';
import { type ChartFormat, plannedCharts, writeFigures } from '../../files/write-charts.ts';
import { loadPageAssets, writePage } from '../../files/write-report.ts';

const PAGE_FORMATS: readonly ChartFormat[] = ['svg', 'csv', 'spec'];

export interface ComparisonFiles {
  /** Whether to write index.html. */
  readonly page: boolean;
  readonly formats: readonly ChartFormat[];
  readonly plots?: readonly MetricPlot[];
  /** The charts of the page get no files of their own. */
  readonly isBrief?: boolean;
  /** The command that made the comparison. Absent where the folder does not hold its comparison.json. */
  readonly command?: string;
}

/** The files that show a comparison. */
export const DRAWN_FILES = /^(charts\/|index\.html$|(values|means|changes)\.csv$)/;

/** The formats in which `writeComparison` writes the charts. With a page, they include the usual ones. */
export function writtenFormats({ page, isBrief, formats, plots = [] }: ComparisonFiles): ChartFormat[] {
  const isDrawn = (page && !isBrief) || (plots.length > 0 && formats.length === 0);
  return [...new Set([...(isDrawn ? PAGE_FORMATS : []), ...formats])];
}

/** What `drawComparison` may write. `metrics`: the names of all that the variants measure. */
export function plannedComparison(
  { page, formats, plots = [] }: ComparisonFiles,
  { metrics, hasChanges }: { readonly metrics: readonly string[]; readonly hasChanges: boolean },
): PlannedName[] {
  return [
    'values.csv',
    'means.csv',
    ...(hasChanges ? ['changes.csv'] : []),
    ...(page ? ['index.html'] : []),
    ...plannedCharts(comparisonChartNames(metrics, plots), formats),
  ];
}

/** Writes comparison.json and its report. Returns the path of what to look at. */
export async function writeComparison(
  folder: OutputFolder,
  comparison: Comparison,
  options: ComparisonFiles,
): Promise<string> {
  // They go first, so that not even a kill leaves them beside a result with other values.
  folder.removeEarlier(DRAWN_FILES);
  // An early report of this command may have written it.
  folder.remove('changes.csv');
  folder.write('comparison.json', comparisonToJson(comparison));
  const hasPage = await drawComparison(
    folder,
    comparison,
    { ...options, formats: writtenFormats(options) },
    drawOrWarn,
  );
  if (!hasPage) folder.remove('index.html');
  return folder.pathOf(hasPage ? 'index.html' : 'comparison.json');
}

/** Writes the CSV files, the charts and the page, and returns whether it wrote the page. It removes nothing. */
export async function drawComparison(
  folder: OutputFolder,
  comparison: Comparison,
  options: ComparisonFiles,
  tryDrawing: TryDrawing = drawOrThrow,
): Promise<boolean> {
  const { page, formats, plots = [], command } = options;
  const { changes } = comparison;
  folder.write('values.csv', valuesToCsv(comparison));
  folder.write('means.csv', meansToCsv(comparison));
  if (changes !== undefined) folder.write('changes.csv', chartToCsv(changesTable(changes)));
  const charts = formats.length > 0 && (await tryDrawing('the charts', () => comparisonCharts(comparison, plots)));
  if (charts) {
    await writeFigures(folder, charts, formats, comparisonMethods(comparison), tryDrawing);
    for (const [x, y] of plots.filter((plot) => charts.every(({ name }) => name !== plotName(plot)))) {
      process.stderr.write(`fivenines: ${y} is not plotted against ${x}: no variant has both\n`);
    }
  }
  if (!page) return false;
  const beside = [
    ...(command === undefined ? [] : ['comparison.json']),
    'values.csv',
    'means.csv',
    ...(changes === undefined ? [] : ['changes.csv']),
  ];
  const input = {
    assets: await loadPageAssets(),
    command,
    beside,
    plots,
    formats: charts ? formats : [],
  };
  const { remedies } = comparison;
  const render = (): Promise<string> =>
    remedies
      ? renderRemediesPage(comparison, remedies, input)
      : changes === undefined
        ? renderComparisonPage(comparison, input)
        : renderChangesPage(comparison, changes, input);
  return writePage(folder, render, tryDrawing);
}
