/** Writes what a set of runs yields into a folder, each file whole or not at all. */

import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { isAmount } from '../../engine/measure/combine/combining-rules.ts';
import { metricInfo } from '../../engine/measure/metric-info.ts';
import { metricsOf } from '../../engine/measure/metrics.ts';
import type { Result, RunResult } from '../../engine/measure/result.ts';
import { chartToCsv } from '../../report/chart-formats.ts';
import { resultChartNames } from '../../report/chart-names.ts';
import { allCharts } from '../../report/charts/all-charts.ts';
import { withFindings } from '../../report/findings/with-findings.ts';
import type { PageAssets } from '../../report/html/document.ts';
import { renderPage } from '../../report/html/render-page.ts';
import { resultMethods } from '../../report/methods.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { judgedValues } from '../../simulation/expectation.ts';
import { jsonParts } from './json.ts';
import type { OutputFolder, PlannedName } from './output/output-folder.ts';
import { readBuilt, readLicences } from './read-built.ts';
import { drawOrThrow, drawOrWarn, type TryDrawing } from './try-drawing.ts';
import { type ChartFormat, plannedCharts, writeFigures } from './write-charts.ts';
import { momentOfInterest, readScene, writePlayground } from './write-playground.ts';

export interface ReportOptions {
  /** What a reader types to have the same numbers again. */
  readonly command?: string;
  /** Files to write for each chart, besides the page. */
  readonly formats: readonly ChartFormat[];
  /** Whether to write index.html and play.html. Default: yes. */
  readonly page?: boolean;
  /** The scenario of the runs, to play one of them. Absent where a page cannot make them, as with plug-ins. */
  readonly play?: { readonly source: ScenarioSource; readonly seed: number };
}

/** The text of result.json. */
export function* resultToJson(result: Result | readonly Result[]): Generator<string> {
  yield* jsonParts('summary' in result ? withFindings(result) : result.map(withFindings), 2);
  yield '\n';
}

/** What `drawResult` may write, apart from play.html. */
export const plannedDrawing = ({ formats, page }: ReportOptions): PlannedName[] => [
  ...(page === false ? [] : ['index.html']),
  ...plannedCharts(resultChartNames(), formats),
  ...(formats.includes('csv') ? ['charts/metrics.csv'] : []),
];

/** Writes result.json, index.html and the charts asked for. Returns the path of what to look at. */
export async function writeReport(
  folder: OutputFolder,
  result: Result,
  runs: readonly RunResult[],
  options: ReportOptions,
): Promise<string> {
  // They go first, so that not even a kill leaves them beside a result with other values.
  folder.removeEarlier(/^(charts\/|incidents\/|index\.html$|play\.html$)/);
  folder.write('result.json', resultToJson(result));
  const hasPage = await drawResult(folder, result, runs, options, drawOrWarn);
  // An early report of this command may have written them.
  if (!hasPage) for (const name of ['index.html', PLAY]) folder.remove(name);
  return folder.pathOf(hasPage ? 'index.html' : 'result.json');
}

/** Writes the charts asked for and the pages, and returns whether index.html is among them. Without `runs`, the charts of single runs are left out. It removes nothing. */
export async function drawResult(
  folder: OutputFolder,
  result: Result,
  runs: readonly RunResult[],
  options: ReportOptions,
  tryDrawing: TryDrawing = drawOrThrow,
): Promise<boolean> {
  const { formats, command } = options;
  const charts = (await tryDrawing('the charts', () => allCharts(result, runs))) ?? [];
  if (formats.length > 0) await writeFigures(folder, charts, formats, resultMethods(result), tryDrawing);
  if (formats.includes('csv')) folder.write('charts/metrics.csv', metricsToCsv(result));
  if (options.page === false) return false;
  const play = options.play && (await writeRunToPlay(folder, result, options.play));
  const assets = await loadPageAssets();
  return writePage(
    folder,
    () => renderPage({ result, charts, version: result.version, assets, command, play }),
    tryDrawing,
  );
}

/** Returns whether index.html was written. */
export async function writePage(
  folder: OutputFolder,
  render: () => Promise<string>,
  tryDrawing: TryDrawing,
): Promise<boolean> {
  const page = await tryDrawing('the page', render);
  if (page !== undefined) folder.write('index.html', page);
  return page !== undefined;
}

/** `value` is that of the summary, and `compared_value` that of expectations and comparisons. */
export function metricsToCsv({ summary, runs, scenario }: Result): string {
  const runCount = runs.length || scenario.runs;
  const judged = judgedValues(summary, runCount);
  // The first release, which has no errors by service, did not count these. They would read as 0.
  const isUnknown = (metric: string): boolean =>
    summary.errorsByService === undefined && /^latency\..*\.unanswered$|^pools\..*\.(calls|unfinished)$/.test(metric);
  const rows = [...metricsOf(summary)]
    .filter(([metric]) => !isUnknown(metric))
    .map(([metric, value]) => ({
      metric,
      value,
      unit: metricInfo(metric).unit,
      total_of_runs: isAmount(metric) ? runCount : null,
      compared_value: judged(metric) ?? null,
    }));
  return chartToCsv({ columns: ['metric', 'value', 'unit', 'total_of_runs', 'compared_value'], rows });
}

/** Returns the page's name; undefined for a scenario that cannot be read a second time. */
async function writeRunToPlay(
  folder: OutputFolder,
  result: Result,
  { source, seed }: NonNullable<ReportOptions['play']>,
): Promise<string | undefined> {
  const read = readScene(source);
  if (!read.ok) return undefined;
  const start = { seed, time: momentOfInterest(result, seed) };
  await writePlayground(folder, PLAY, { version: result.version, scenes: [read.scene], start });
  return PLAY;
}

const PLAY = 'play.html';

const require = createRequire(import.meta.url);

/** Reads the scripts of pages with charts: Vega from the installed packages, and the pages' own from the build. */
export async function loadPageAssets(): Promise<PageAssets> {
  // The packages export their ES entry only; the classic build lies beside it.
  const [vega, interpreter] = await Promise.all([
    readFile(join(dirname(require.resolve('vega')), 'vega.min.js'), 'utf8'),
    readFile(require.resolve('vega-interpreter'), 'utf8'),
  ]);
  return {
    vega,
    interpreter,
    runScript: readBuilt('run-page.js'),
    comparisonScript: readBuilt('comparison-page.js'),
    licences: { run: readLicences('run-page', 'vega'), comparison: readLicences('comparison-page', 'run-page') },
  };
}
