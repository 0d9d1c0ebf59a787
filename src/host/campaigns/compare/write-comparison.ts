/** Writes what a comparison yields into a folder, each file whole or not at all. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { changesTable } from '../../../report/changes/changes-chart.ts';
import { renderChangesPage } from '../../../report/changes/render-changes-page.ts';
import { comparisonCharts, type MetricPlot, plotName } from '../../../report/comparison/comparison-charts.ts';
import { comparisonToJson, meansToCsv, valuesToCsv } from '../../../report/comparison/comparison-files.ts';
import { renderComparisonPage } from '../../../report/comparison/render-comparison-page.ts';
import { comparisonMethods } from '../../../report/methods.ts';
import { renderRemediesPage } from '../../../report/remedies/render-remedies-page.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import { writeFileWhole, writeParts } from '../../files/write-file.ts';
import { type ChartFormat, loadPageAssets, writeCharts, writeFigures } from '../../files/write-report.ts';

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

/** Writes comparison.json and its report. With a page, charts also have the usual formats. Returns the path of what to look at. */
export async function writeComparison(
  folder: string,
  comparison: Comparison,
  options: ComparisonFiles,
): Promise<string> {
  const { page, plots = [] } = options;
  writeParts(join(folder, 'comparison.json'), comparisonToJson(comparison));
  // Files of an earlier call would show other values.
  for (const name of ['changes.csv', 'charts', ...(page ? [] : ['index.html'])]) {
    rmSync(join(folder, name), { recursive: true, force: true });
  }
  const isDrawn = (page && !options.isBrief) || (plots.length > 0 && options.formats.length === 0);
  const formats = [...new Set([...(isDrawn ? PAGE_FORMATS : []), ...options.formats])];
  await drawComparison(folder, comparison, { ...options, formats });
  return join(folder, page ? 'index.html' : 'comparison.json');
}

/** Writes the CSV files, the charts and the page. It removes nothing. */
export async function drawComparison(folder: string, comparison: Comparison, options: ComparisonFiles): Promise<void> {
  const { page, formats, plots = [], command } = options;
  const { changes } = comparison;
  writeParts(join(folder, 'values.csv'), valuesToCsv(comparison));
  writeParts(join(folder, 'means.csv'), meansToCsv(comparison));
  if (changes !== undefined) await writeCharts(folder, [changesTable(changes)], ['csv']);
  if (formats.length > 0) {
    const charts = comparisonCharts(comparison, plots);
    await writeFigures(folder, charts, formats, comparisonMethods(comparison));
    for (const [x, y] of plots.filter((plot) => charts.every(({ name }) => name !== plotName(plot)))) {
      process.stderr.write(`fivenines: ${y} is not plotted against ${x}: no variant has both\n`);
    }
  }
  if (!page) return;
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
    formats,
  };
  const { remedies } = comparison;
  const text = remedies
    ? renderRemediesPage(comparison, remedies, input)
    : changes === undefined
      ? renderComparisonPage(comparison, input)
      : renderChangesPage(comparison, changes, input);
  writeFileWhole(join(folder, 'index.html'), await text);
}
