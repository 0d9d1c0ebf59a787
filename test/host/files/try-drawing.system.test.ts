import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { drawComparison, writeComparison } from '../../../src/host/campaigns/compare/write-comparison.ts';
import { OutputFolder } from '../../../src/host/files/output/output-folder.ts';
import { drawOrWarn } from '../../../src/host/files/try-drawing.ts';
import { writeCharts } from '../../../src/host/files/write-charts.ts';
import type { Chart } from '../../../src/report/chart.ts';
import { pictureFigure } from '../../../src/report/comparison/picture-sections.ts';
import { renderFigure } from '../../../src/report/html/figure.ts';
import { temporaryFolder } from '../../cli/fivenines.ts';
import { around, compare } from '../../report/comparison/invented-runs.ts';

const chartOf = (name: string, calculate: string): Chart => ({
  name,
  title: `<${name}>`,
  caption: '',
  columns: ['x'],
  rows: [{ x: 1 }],
  spec: { data: { name: 'rows' }, transform: [{ calculate, as: 'y' }], mark: 'point' },
});
/** Vega only logs this error. */
const BROKEN = chartOf('broken', 'datum.missing.field');

function watchWarnings(): () => string {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  return () => write.mock.calls.join('');
}

afterEach(() => vi.restoreAllMocks());

it('names a chart that Vega fails on, and writes its data and the other charts', async () => {
  const warnings = watchWarnings();
  const folder = temporaryFolder();
  await writeCharts(new OutputFolder(folder), [BROKEN, chartOf('sound', 'datum.x')], ['png', 'csv'], drawOrWarn);
  expect(readdirSync(join(folder, 'charts')).sort()).toEqual(['broken.csv', 'sound.csv', 'sound.png']);
  expect(warnings()).toMatch(/^fivenines: the chart broken \(png\) could not be drawn: .*field.*\n$/);
});

it('puts a notice in place of a picture on a page', async () => {
  const notice = 'The picture “&lt;broken&gt;” could not be drawn';
  expect((await renderFigure(BROKEN)).html.html).toContain(notice);
  expect(pictureFigure({ title: BROKEN.title } as never).html).toContain('This picture could not be drawn');
});

it('keeps the data of a comparison without a page, and removes the page of an earlier call', async () => {
  const warnings = watchWarnings();
  const folder = temporaryFolder();
  new OutputFolder(folder).write('index.html', 'earlier');
  const comparison = compare([around(1), around(2), around(3)]);
  const options = { page: true, formats: [], plots: [null as never] };
  expect(await writeComparison(new OutputFolder(folder), comparison, options)).toBe(join(folder, 'comparison.json'));
  expect(readdirSync(folder).sort()).toEqual(['.fivenines.files', 'comparison.json', 'means.csv', 'values.csv']);
  expect(warnings()).toMatch(/the charts could not be drawn.*\n.*the page could not be drawn/);
  await expect(drawComparison(new OutputFolder(folder), comparison, options)).rejects.toThrow(TypeError);
});

it('does not take an error of the file system for one of the drawing', async () => {
  const file = join(temporaryFolder(), 'file');
  writeFileSync(file, '');
  await expect(writeCharts(new OutputFolder(file), [BROKEN], ['csv'], drawOrWarn)).rejects.toThrow();
});
