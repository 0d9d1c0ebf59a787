/**
 * The names that charts can have, as alternatives of a regular expression. Which charts a result has is known only after its runs, and a command
 * must know before them whether one of the user's files is in the way. The generator of whole scenarios finds a name that is missing here.
 */
import { metricFamilies } from '../engine/measure/metric-families.ts';
import { meteredChartName } from './charts/declared-charts.ts';
import { type MetricPlot, plotName } from './comparison/metric-plots.ts';
import { PICTURES } from './comparison/picture-kinds.ts';
import { slug } from './comparison/picture-names.ts';

const OF_RESULTS = [
  'nines|overview|costliest-incident|typical-incident-\\d+|quiet-day',
  'availability|user-uptime|downtime|incidents|timeline|repair|failover|suspicions|leaders',
  'latency|latency-over-time|lorenz|load|load-of-others|load-in-incidents',
  'pool-(goodput|sojourn|servers|busy|queues)|job-response|batch-(use|wait|held)',
];

/** A further service of a kind adds a letter to these. */
const OF_SERVICES = [
  'cache-(hit-rate|origin-load)|queue-(backlog|age)|blocks-at-risk|repair-traffic',
  'node-load|range-load|replicas-per-node|data-moved',
];

export function resultChartNames(): string {
  const metered = [...metricFamilies.values()].flatMap(({ section, metrics }) =>
    Object.entries(metrics).flatMap(([name, { series }]) =>
      series ? RegExp.escape(meteredChartName(section, name)) : [],
    ),
  );
  return [...OF_RESULTS, `(${[...OF_SERVICES, ...metered].join('|')})(-[b-d])?`].join('|');
}

/** `metrics`: the names of all that the variants measure. */
export function comparisonChartNames(metrics: readonly string[], plots: readonly MetricPlot[]): string {
  const metric = `(${metrics.map(slug).join('|')})`;
  return [
    `(comparison|differences)(-\\d+-${metric})?|throughput-${metric}`,
    'changes|trade-off|boundary|other-metrics|reference(-\\d+)?',
    ...Object.values(PICTURES).map(({ name }) => name),
    ...plots.map(plotName),
  ].join('|');
}

export const TIPPING_CHART_NAMES = 'tipping-\\d+';
