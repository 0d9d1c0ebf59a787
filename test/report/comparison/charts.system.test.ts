import Papa from 'papaparse';
import { describe, expect, it } from 'vitest';
import { reportFontFiles } from '../../../src/host/files/write-charts.ts';
import type { Chart } from '../../../src/report/chart.ts';
import { chartToCsv, drawSpecFile } from '../../../src/report/chart-formats.ts';
import { COLUMN_WIDTHS, chartToPdf } from '../../../src/report/chart-pdf.ts';
import { comparisonCharts } from '../../../src/report/comparison/comparison-charts.ts';
import { meansToCsv, valuesToCsv } from '../../../src/report/comparison/comparison-files.ts';
import { comparisonMethods } from '../../../src/report/methods.ts';
import { metricTitle } from '../../../src/report/metric-title.ts';
import { assembleComparison } from '../../../src/simulation/compare/assemble-comparison.ts';
import type { Comparison } from '../../../src/simulation/compare/comparison.ts';
import { loadSweep } from '../../../src/simulation/compare/saturation.ts';
import { SAMPLE_NAMES, sampleComparison } from './sample-comparisons.ts';

const rowsOf = (csv: string): Record<string, string>[] =>
  Papa.parse<Record<string, string>>(csv, { header: true, skipEmptyLines: true }).data;

const textsOf = (svg: string): string[] => [...svg.matchAll(/>([^<]+)<\/(?:text|tspan)>/g)].map(([, text]) => text);

describe('the charts of a comparison', () => {
  it.each(SAMPLE_NAMES)('%s: are drawn, and their Vega-Lite files compile without a warning', async (name) => {
    for (const chart of comparisonCharts(sampleComparison(name))) {
      const { svg, warnings } = await drawSpecFile(chart);
      expect(warnings, chart.name).toEqual([]);
      expect(svg, chart.name).toMatch(/class="mark-(rect|symbol|line|rule)[^"]*role-mark[^"]*"/);
      expect(svg + chart.draw!() + chart.draw!(350), chart.name).not.toMatch(/NaN|undefined|Infinity/);
    }
  });

  it('and all values as CSV have no formula in any cell', () => {
    const comparison = sampleComparison('hostile names');
    const texts = [
      ...comparisonCharts(comparison).map(chartToCsv),
      ...[valuesToCsv, meansToCsv].map((write) => [...write(comparison)].join('')),
    ];
    const cells = texts.flatMap((text) => (Papa.parse(text).data as string[][]).flat());
    expect(cells).toContain("'=cmd()");
    expect(cells.filter((cell) => /^[=+\-@]/.test(cell) && !Number.isFinite(Number(cell)))).toEqual([]);
  });
});

const P50 = 'latency.app.write.p50';
/** Not in order. */
const LOADS = [500, 100, 1200];

/** Raft collapses above 1000 requests a second, and chain replication never does. */
function sweep(
  path = 'clients.app.arrivals.poisson',
  change: (metrics: Record<string, number>, load: number) => void = () => {},
): Comparison {
  const runs = Array.from({ length: 24 }, (_, i) => {
    const [variant, seed] = [i >> 1, 1 + (i & 1)];
    const [load, isRaft] = [LOADS[variant >> 2], (variant & 2) === 0];
    const collapses = isRaft && load > 1000;
    const metrics = {
      ...(collapses ? {} : { [P50]: 0.1 + load / 1e5 + seed / 1e3 }),
      'availability.requests': collapses ? 0 : isRaft ? 0.999 : 1,
      'services.store.offeredLoad': load,
      'services.store.throughput': collapses ? 0 : load,
      virtualSeconds: 5,
      skippedSeconds: 1,
    };
    change(metrics, load);
    return { variant, seed, metrics };
  });
  return assembleComparison(runs, {
    version: '1.2.3',
    engine: 'e1',
    text: '',
    metrics: [P50],
    interrupted: false,
    scenario: { name: 'Sweep', description: '', sha256: 'abc', text: '', overrides: [], targets: { app: 'store' } },
    axes: [
      { path, label: 'load', values: LOADS.map((load) => (path.endsWith('poisson') ? `${load}/s` : `${load}`)) },
      { path: 'services.store.replication', values: ['raft', 'chain'] },
      { path: 'services.store.nodes', label: 'regions', values: ['n1..n3', 'n1..n5'], names: ['3', '5'] },
    ],
  });
}

describe('a sweep of the load', () => {
  const comparison = sweep();
  const charts = comparisonCharts(comparison, [['services.store.throughput', 'availability.requests.nines']]);
  const chart = (start: string): Chart => charts.find(({ name }) => name.startsWith(start)) as Chart;
  const saturated = (of: Comparison) =>
    of.variants.filter((_, i) => loadSweep(of, 'store')?.saturated[i]).map(({ at }) => at.join(''));

  it('is drawn as latency against throughput, with words and units', () => {
    const svg = chart('throughput').draw!();
    expect(textsOf(svg)).toEqual(
      expect.arrayContaining([
        'Throughput, higher is better (requests/s)',
        'Median write latency, lower is better',
        '100 ms',
        'Replication + Regions',
        'Raft + 3',
        'Chain + 5',
      ]),
    );
    // Raft saturates after 500/s, over three regions and over five.
    expect(svg.match(/M0,-7L0,-18/g)).toHaveLength(2);
  });

  it('saturates where the throughput falls behind, but not where faults cost the same share at every load', () => {
    expect(saturated(comparison)).toEqual(['200', '201']);
    const faulty = sweep(undefined, (metrics) => {
      metrics['services.store.throughput'] *= 0.8;
      metrics['lostRequests.source.crash.count'] = 7;
    });
    expect(saturated(faulty)).toEqual(['200', '201']);
  });

  it('of closed-loop clients saturates where more clients add no throughput', () => {
    const closed = sweep('clients.app.concurrency', (metrics, clients) => {
      metrics['services.store.offeredLoad'] = metrics['services.store.throughput'] = Math.min(clients, 520);
    });
    expect(saturated(closed)).toEqual(['200', '201', '210', '211']);
  });

  it('can be plotted in nines, where no failure is infinite', () => {
    const nines = chart('availability-requests-nines-against');
    expect(nines.rows.map(({ y }) => y).slice(0, 3)).toEqual([expect.closeTo(3), expect.closeTo(3), Infinity]);
    expect(textsOf(nines.draw!())).toEqual(expect.arrayContaining(['Success rate, higher is better (nines)', '∞']));
  });

  it('has each point once in its CSV files, with numbers and units, and the released columns first', () => {
    const points = rowsOf(chartToCsv(chart('comparison')));
    expect(Object.keys(points[0]).slice(0, 9).join()).toBe('x_text,x,series,mean,low,high,shown,colour,place');
    expect(new Set(points.map(({ load, replication, regions }) => load + replication + regions)).size).toBe(12);
    expect(points).toHaveLength(12);
    const means = rowsOf([...meansToCsv(comparison)].join(''));
    expect(means).toHaveLength(12 * 7);
    expect(means[0]).toMatchObject({
      load: '500/s',
      load_value: '500',
      load_unit: 'per second',
      metric: P50,
      unit: 'seconds',
      seeds: '2',
    });
    expect(Number(means[0].mean)).toBeCloseTo(0.1065);
  });

  it('is a PDF of the width of a column, with embedded fonts and no image', async () => {
    const options = { width: COLUMN_WIDTHS['1col'], fontFiles: reportFontFiles() };
    const { bytes, missing } = await chartToPdf(chart('throughput'), options);
    const text = Buffer.from(bytes).toString('latin1');
    expect(text).toMatch(/\/MediaBox \[0 0 240 \d+\]/);
    expect(text.match(/\/FontFile2/g)).toHaveLength(1);
    expect(text).not.toMatch(/Helvetica|\/Subtype \/Image/);
    expect(missing).toBe('');
    expect((await chartToPdf(chart('throughput'), options)).bytes).toEqual(bytes);
  });

  it('has a methods paragraph', () => {
    const methods = comparisonMethods(comparison);
    for (const part of ['fivenines 1.2.3 (engine e1)', 'SHA-256 abc', 'seeds 1–2', 'Student’s t', '20 % was skipped']) {
      expect(methods).toContain(part);
    }
  });
});

it.each([
  ['latency.us.read.p99', '99th-percentile read latency (us)'],
  ['pools.web.sojourn.p50', 'Median time at the server'],
  ['pools.web.serverHours', 'Server hours per run'],
  ['downtime.loss-of-quorum.seconds', 'Downtime from loss of quorum'],
  ['alerts.timeToDetect.mean', 'Mean time to alert'],
])('the title of %s is "%s"', (name, title) => {
  expect(metricTitle(name, [name, 'latency.eu.read.p99'])).toBe(title);
});
