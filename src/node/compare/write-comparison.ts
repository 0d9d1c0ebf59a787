/** Writes what a comparison yields into a folder, each file whole or not at all. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Comparison } from '../../compare/comparison.ts';
import { changesChart, changesTable } from '../../report/changes/changes-chart.ts';
import { renderChangesPage } from '../../report/changes/render-changes-page.ts';
import type { Chart } from '../../report/chart.ts';
import { comparisonCharts } from '../../report/comparison/comparison-charts.ts';
import { comparisonToJson, valuesToCsv } from '../../report/comparison/comparison-files.ts';
import { renderComparisonPage } from '../../report/comparison/render-comparison-page.ts';
import { writeFileWhole, writeParts } from '../write-file.ts';
import { type ChartFormat, loadPageAssets, writeCharts } from '../write-report.ts';

const PAGE_FORMATS: readonly ChartFormat[] = ['svg', 'csv', 'spec'];

/**
 * Writes comparison.json, values.csv, changes.csv for named changes and, if `page`, charts and index.html. Charts are also
 * written in `chartFormats`. `command`: what a reader types again. Returns the path of what to look at.
 */
export async function writeComparison(
  folder: string,
  comparison: Comparison,
  command: string,
  page = true,
  chartFormats: readonly ChartFormat[] = [],
): Promise<string> {
  const { changes } = comparison;
  writeParts(join(folder, 'comparison.json'), comparisonToJson(comparison));
  writeParts(join(folder, 'values.csv'), valuesToCsv(comparison));
  // Files of an earlier call would show other values.
  for (const name of ['changes.csv', 'charts', ...(page ? [] : ['index.html'])]) {
    rmSync(join(folder, name), { recursive: true, force: true });
  }
  if (changes !== undefined) await writeCharts(folder, [changesTable(changes)], ['csv']);
  const formats = [...new Set([...(page ? PAGE_FORMATS : []), ...chartFormats])];
  if (formats.length > 0) await writeCharts(join(folder, 'charts'), chartsOf(comparison), formats);
  if (!page) return join(folder, 'comparison.json');
  const beside = ['comparison.json', 'values.csv', ...(changes === undefined ? [] : ['changes.csv'])];
  const options = { assets: await loadPageAssets(), command, beside };
  const file = join(folder, 'index.html');
  const text =
    changes === undefined ? renderComparisonPage(comparison, options) : renderChangesPage(comparison, changes, options);
  writeFileWhole(file, await text);
  return file;
}

function chartsOf(comparison: Comparison): Chart[] {
  const { main, differences, tradeOff } = comparisonCharts(comparison);
  const { changes } = comparison;
  return [
    ...(changes === undefined ? differences : [changesChart(changes)]),
    ...main,
    ...(tradeOff === undefined ? [] : [tradeOff]),
  ];
}
