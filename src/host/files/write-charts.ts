/** Writes charts as files into the subfolder charts/. */

import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Chart } from '../../report/chart.ts';
import { chartToCsv, chartToPng, chartToSpec, chartToSvg } from '../../report/chart-formats.ts';
import { COLUMN_WIDTHS, chartToPdf } from '../../report/chart-pdf.ts';
import type { OutputFolder, PlannedName } from './output/output-folder.ts';
import { drawOrThrow, type TryDrawing } from './try-drawing.ts';

export const CHART_FORMATS = ['svg', 'png', 'pdf', 'csv', 'spec'] as const;
export type ChartFormat = (typeof CHART_FORMATS)[number];

const CAPTIONS = 'charts/captions.txt';
const METHODS = 'charts/methods.txt';

/** Those of the files that `WRITERS` make. */
const ENDINGS: Readonly<Record<ChartFormat, readonly string[]>> = {
  svg: ['.svg'],
  png: ['.png'],
  pdf: Object.keys(COLUMN_WIDTHS).map((size) => `-${size}.pdf`),
  csv: ['.csv'],
  spec: ['.vl.json'],
};

/** What `writeFigures` may write. `names`: see `report/chart-names.ts`. */
export function plannedCharts(names: string, formats: readonly ChartFormat[]): PlannedName[] {
  if (formats.length === 0) return [];
  const endings = formats.flatMap((format) => ENDINGS[format].map((ending) => RegExp.escape(ending)));
  return [CAPTIONS, METHODS, { subfolder: 'charts', files: new RegExp(`^(${names})(${endings.join('|')})$`) }];
}

/** Writes the charts, their captions and the methods paragraph. */
export async function writeFigures(
  folder: OutputFolder,
  charts: readonly Chart[],
  formats: readonly ChartFormat[],
  methods: string,
  tryDrawing: TryDrawing,
): Promise<void> {
  await writeCharts(folder, charts, formats, tryDrawing);
  folder.write(CAPTIONS, charts.map(({ name, title, caption }) => `${name}\n${title}. ${caption}\n`).join('\n'));
  folder.write(METHODS, `${methods}\n`);
}

/** Writes charts as files, in the formats asked for, each whole or not at all. */
export async function writeCharts(
  folder: OutputFolder,
  charts: readonly Chart[],
  formats: readonly ChartFormat[],
  tryDrawing: TryDrawing = drawOrThrow,
): Promise<void> {
  for (const chart of charts) {
    for (const format of formats) {
      const files = (await tryDrawing(`the chart ${chart.name} (${format})`, () => WRITERS[format](chart))) ?? {};
      for (const [ending, content] of Object.entries(files)) folder.write(`charts/${chart.name}${ending}`, content);
    }
  }
}

/** The contents of a chart's files, by the ending of their names. */
type ChartFiles = Readonly<Record<string, string | Uint8Array>>;

const WRITERS: Readonly<Record<ChartFormat, (chart: Chart) => Promise<ChartFiles>>> = {
  svg: async (chart) => ({ '.svg': chart.draw?.() ?? (await chartToSvg(chart)).svg }),
  png: async (chart) => ({ '.png': await chartToPng(chart, { fontFiles: reportFontFiles() }) }),
  async pdf(chart) {
    const files: Record<string, Uint8Array> = {};
    for (const [size, width] of Object.entries(COLUMN_WIDTHS)) {
      const { bytes, missing } = await chartToPdf(chart, { width, fontFiles: reportFontFiles() });
      files[`-${size}.pdf`] = bytes;
      if (missing !== '')
        process.stderr.write(`fivenines: ${chart.name}-${size}.pdf: its font has no ${missing}; use the SVG file\n`);
    }
    return files;
  },
  csv: async (chart) => ({ '.csv': chartToCsv(chart) }),
  spec: async (chart) => ({ '.vl.json': `${JSON.stringify(chartToSpec(chart), null, 2)}\n` }),
};

const require = createRequire(import.meta.url);

/** Regular and semibold. */
export function reportFontFiles(): string[] {
  const folder = dirname(require.resolve('@expo-google-fonts/ibm-plex-sans/package.json'));
  return [
    join(folder, '400Regular', 'IBMPlexSans_400Regular.ttf'),
    join(folder, '600SemiBold', 'IBMPlexSans_600SemiBold.ttf'),
  ];
}
