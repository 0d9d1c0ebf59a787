/** Generated comparisons are drawn whole: the summary, the page and the exports. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { drawComparison } from '../../../src/host/campaigns/compare/write-comparison.ts';
import { OutputFolder } from '../../../src/host/files/output/output-folder.ts';
import { drawSpecFile } from '../../../src/report/chart-formats.ts';
import { comparisonChartNames } from '../../../src/report/chart-names.ts';
import { comparisonCharts } from '../../../src/report/comparison/comparison-charts.ts';
import { renderComparison } from '../../../src/report/text/comparison.ts';
import { gridOf } from '../../../src/simulation/compare/grid.ts';
import { temporaryFolder } from '../../cli/fivenines.ts';
import { breadth } from '../../full.ts';
import { around, compare, P99, QUEUE, RATE } from './invented-runs.ts';

const AVAILABILITY = 'availability.requests';
const FAILOVER = 'failover.store.mean';
const REQUESTS = 1000;
const LONG_NAME = `a name that is ${'much, '.repeat(16)}much too long for one line`;
const LOAD = { ...RATE, values: ['5/s', '25/s', '55/s'] };
/** Vega's expressions read the short ones as names, even in quotes. */
const NAMES = { path: 'services.web.balancer', values: ['a', 'b', 'c'], names: ['constructor', 'if', LONG_NAME] };
const AXES = [
  QUEUE,
  LOAD,
  NAMES,
  { path: 'services.web.instances', values: ['2', '4', '8'] },
  { path: 'clients.web.keys', values: ['a', 'b'], names: ['toString', LONG_NAME], role: 'condition' as const },
];

/** The runs of a variant. Without a success there is no latency. */
const runsOf = ({ loss = 0, latency = 1, hasFailover = false }, seeds = 5) =>
  around(1)
    .slice(0, seeds)
    .map((noise) => {
      const failed = loss === 1 ? REQUESTS : Math.round(loss * noise * REQUESTS);
      return {
        [AVAILABILITY]: 1 - failed / REQUESTS,
        [`${AVAILABILITY}.attempted`]: REQUESTS,
        [`${AVAILABILITY}.failed`]: failed,
        'cost.perYear': 1000 / latency,
        ...(loss < 1 && { [P99]: latency * noise }),
        ...(hasFailover && { [FAILOVER]: noise }),
      };
    });

const variant = fc.record({
  loss: fc.constantFrom(0, 0, 0.01, 0.3, 1),
  latency: fc.constantFrom(0.01, 0.02, 5),
  hasFailover: fc.boolean(),
});

/** The variants take the outcomes in turn, so few outcomes make ties. */
const design = fc.record({
  axes: fc.oneof(
    fc.shuffledSubarray(AXES, { minLength: 1, maxLength: 2 }),
    fc.constantFrom([QUEUE, LOAD], [NAMES, LOAD]),
  ),
  outcomes: fc.array(variant, { minLength: 1, maxLength: 5 }),
  metrics: fc.shuffledSubarray([AVAILABILITY, P99, FAILOVER], { maxLength: 2 }),
  seeds: fc.constantFrom(1, 5, 8),
});

const BROKEN = /NaN|undefined|Infinity|could not be drawn/;

/** Returns the page without its scripts. */
async function expectDrawn(comparison: ReturnType<typeof compare>): Promise<string> {
  expect(renderComparison(comparison, { color: false, width: 80 })).not.toMatch(BROKEN);
  const folder = temporaryFolder();
  await drawComparison(new OutputFolder(folder), comparison, { page: true, formats: ['svg', 'csv', 'spec'] });
  for (const name of readdirSync(join(folder, 'charts')))
    expect(readFileSync(join(folder, 'charts', name), 'utf8').match(BROKEN)?.[0], name).toBeUndefined();
  const metrics = comparison.metrics.map(({ name }) => name);
  for (const chart of comparisonCharts(comparison)) {
    expect(chart.name).toMatch(new RegExp(`^(${comparisonChartNames(metrics, [])})$`));
    const { svg, warnings } = await drawSpecFile(chart);
    expect([...warnings, ...(svg.match(BROKEN) ?? [])], chart.name).toEqual([]);
  }
  const page = readFileSync(join(folder, 'index.html'), 'utf8').replace(/<script.*?<\/script>/gs, '');
  expect(page.match(BROKEN)?.[0]).toBeUndefined();
  return page;
}

it('names no winner at a load at which no choice loses a request', async () => {
  const variants = [0, 0.01, 0.1, 0, 0.1, 0.3].map((loss) => runsOf({ loss }));
  const page = await expectDrawn(compare(variants, { axes: [QUEUE, LOAD], metrics: [AVAILABILITY] }));
  expect(page).toContain('<title>no loss</title>');
});

it('draws ties, no loss, total loss and missing metrics, on one and on two axes', async () => {
  await fc.assert(
    fc.asyncProperty(design, async ({ axes, outcomes, metrics, seeds }) => {
      const { length } = gridOf([...axes].map(({ values }) => values.length));
      const variants = Array.from({ length }, (_, i) => runsOf(outcomes[i % outcomes.length], seeds));
      await expectDrawn(compare(variants, { axes, metrics }));
    }),
    { seed: 1, numRuns: breadth({ ci: 30, full: 300 }) },
  );
});
