/** The charts of a comparison as they stand alone: one for each metric asked for, its differences to the best, the trade-off. */
import type { TopLevelSpec } from 'vega-lite';
import type { Comparison } from '../../compare/comparison.ts';
import type { Chart } from '../chart.ts';
import { WIDTH } from '../charts/layout.ts';
import { defaultRanking, defaultTradeOff, defaultView } from './default-view.ts';
import { forestDrawing } from './forest-drawing.ts';
import { mainDrawing } from './main-drawing.ts';
import { type PageData, pageData } from './page-data.ts';
import { comparisonTemplates, type Drawing, toChart } from './templates.ts';
import { tradeOffDrawing } from './trade-off-drawing.ts';

type Templates = ReadonlyMap<string, TopLevelSpec>;

export interface ComparisonCharts {
  /** By metric asked for; without those that have no figure. */
  readonly main: readonly Chart[];
  readonly differences: readonly Chart[];
  readonly tradeOff: Chart | undefined;
}

export function comparisonCharts(comparison: Comparison): ComparisonCharts {
  const data = pageData(comparison);
  const templates = comparisonTemplates();
  const asked = data.metrics.flatMap((info, metric) => (info.asked ? [metric] : []));
  const endOf = (metric: number): string =>
    asked.length === 1 ? '' : `-${metric + 1}-${slug(data.metrics[metric].name)}`;
  return {
    main: asked.flatMap((metric) => mainChart(data, metric, templates, `comparison${endOf(metric)}`) ?? []),
    differences: asked.flatMap(
      (metric) => differencesChart(data, metric, templates, `differences${endOf(metric)}`) ?? [],
    ),
    tradeOff: tradeOffChart(comparison, data, templates),
  };
}

/** Each undefined where it would be empty. */
export const mainChart = (
  data: PageData,
  metric: number,
  templates: Templates,
  name = 'comparison',
): Chart | undefined => chartOf(name, mainDrawing(data, defaultView(data, metric)), templates);

export function differencesChart(
  data: PageData,
  metric: number,
  templates: Templates,
  name = 'differences',
): Chart | undefined {
  const ranking = defaultRanking(data, metric);
  if (ranking === undefined) return undefined;
  return chartOf(name, forestDrawing(data, ranking, data.rankings[ranking].order[0]), templates);
}

export function tradeOffChart(comparison: Comparison, data: PageData, templates: Templates): Chart | undefined {
  const usual = defaultTradeOff(comparison, data, defaultView(data, 0).at);
  if (usual === undefined) return undefined;
  return chartOf('trade-off', tradeOffDrawing(data, usual.x, usual.y, usual.held, WIDTH), templates);
}

const chartOf = (name: string, drawing: Drawing, templates: Templates): Chart | undefined =>
  drawing.rows.length === 0 ? undefined : toChart(name, drawing, templates);

/** Safe as a part of a file's name: `latency.web.call.p99` → `latency-web-call-p99`. */
const slug = (name: string): string =>
  name
    .replace(/[^A-Za-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .toLowerCase();
