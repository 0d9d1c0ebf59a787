/** The generated parts of the manual: the scores, the tables, the chart and the README's headline. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chartToSvg } from '../../src/report/chart-formats.ts';
import { markdownTable } from '../validation/markdown-table.ts';
import { projectRoot } from '../validation/project-root.ts';
import { replaceBlock } from '../validation/replace-block.ts';
import { mean } from '../validation/statistics.ts';
import { comparisonChart } from './chart.ts';
import { type Comparison, isHit } from './score.ts';

const short = (value: number): number => Number(value.toFixed(value < 1 ? 2 : value < 100 ? 1 : 0));
const real = ({ trials }: Comparison): string =>
  `${short(mean(trials))} (${short(Math.min(...trials))}–${short(Math.max(...trials))})`;
const metricOf = ({ metric, unit }: Comparison): string => (unit === 's' ? `${metric} in s` : metric);
const isHitNow = ({ current, trials }: Comparison): boolean => isHit(current.mean, trials);

const score = (some: readonly Comparison[]): string => `${some.filter(isHitNow).length} of ${some.length}`;

function blindScore(some: readonly Comparison[]): string {
  const hits = some.flatMap(({ blind, trials }) => (blind === undefined ? [] : [isHit(blind, trials)]));
  return `${hits.filter(Boolean).length} of ${hits.length}`;
}

function scores(all: readonly Comparison[]): string {
  const products = [...new Set(all.map(({ product }) => product))].map((name) =>
    all.filter(({ product }) => product === name),
  );
  const rows = products.map((some) => {
    const [{ product, version, driver = "Node's http" }] = some;
    return [`${product} ${version}`, driver, score(some), blindScore(some)];
  });
  return markdownTable(
    ['Product', 'Client', 'Hits', 'Hits of those predicted before measuring'],
    [...rows, ['**All**', '', `**${score(all)}**`, `**${blindScore(all)}**`]],
  );
}

const misses = (all: readonly Comparison[]): string =>
  markdownTable(
    ['Miss', 'Experiment', 'Metric', 'Real: mean (range)', 'Predicted'],
    all
      .filter((each) => !isHitNow(each))
      .map((each, index) => [index + 1, each.id, metricOf(each), real(each), short(each.current.mean)]),
  );

/** The data file with every prediction, which the site renders. */
function values(all: readonly Comparison[]): string {
  const marked = (value: number | undefined, { trials }: Comparison): string =>
    value === undefined ? '' : `${short(value)}${isHit(value, trials) ? '' : ', a miss'}`;
  const rows = all.map((each) => [
    each.product,
    each.id,
    metricOf(each),
    each.trials.length,
    real(each),
    marked(each.current.mean, each),
    marked(each.blind, each),
    each.conditions,
  ]);
  const head = ['Product', 'Experiment', 'Metric', 'Trials', 'Real: mean (range)', 'Predicted'];
  return [[...head, 'Predicted before measuring', 'Conditions'], ...rows].map((row) => `${row.join('\t')}\n`).join('');
}

/** By path: the text that each page must have. */
export function renderPages(all: readonly Comparison[]): Map<string, string> {
  const edits: Record<string, (text: string) => string> = {
    'docs/real-systems.md': (text) => replaceBlock(replaceBlock(text, 'scores', scores(all)), 'misses', misses(all)),
    'docs/validation/real.tsv': () => values(all),
    'README.md': (text) => text.replace(/\d+ of \d+(?= predictions)/, blindScore(all)),
  };
  return new Map(
    Object.entries(edits).map(([page, edit]) => {
      const path = join(projectRoot(), page);
      return [path, edit(readFileSync(path, 'utf8'))];
    }),
  );
}

export async function writePages(all: readonly Comparison[]): Promise<void> {
  for (const [path, text] of renderPages(all)) writeFileSync(path, text);
  const { svg } = await chartToSvg(comparisonChart(all));
  writeFileSync(join(projectRoot(), 'docs/pictures/real-systems.svg'), svg);
}
