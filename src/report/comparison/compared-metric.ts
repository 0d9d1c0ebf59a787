/** The one definition of a metric in a comparison. Titles, captions, tables, CSV files and the methods paragraph all take it from here. */

import { isMaximum } from '../../engine/measure/combine/combining-rules.ts';
import { nameInResults, STATISTIC_AT_END } from '../../engine/measure/percentiles.ts';
import { isCensoredByTimeouts } from '../../engine/measure/timed-out-latency.ts';
import type { Expectation } from '../../scenario/scenario.ts';
import type { Comparison, MetricInfo } from '../../simulation/compare/comparison.ts';
import { limitOf } from '../../simulation/compare/goal/goal.ts';
import { formatWhole } from '../format.ts';
import { metricTitle } from '../metric-title.ts';
import { plain } from '../text/typeset.ts';
import { type ColumnFormat, columnFormat } from './column-format.ts';
import { lowerCased, sentences } from './picture-view.ts';

export interface ComparedMetric extends Pick<MetricInfo, 'name' | 'unit' | 'better'> {
  readonly title: string;
  /** A sentence that says what is counted. Empty if the title says it all. */
  readonly counts: string;
  /** Why a value may be only a lower bound, as a clause. */
  readonly whyCensored: string;
  readonly format: ColumnFormat;
}

export const LATENCY_COUNTS =
  'In latencies, a request that timed out counts as the slowest, and one with an error reply does not count.';

/** The first pattern that matches counts. */
const COUNTS: readonly (readonly [metrics: RegExp, sentence: string])[] = [
  [new RegExp(`^latency\\..*${STATISTIC_AT_END.source}`), LATENCY_COUNTS],
  [
    /^availability\.requests(\.nines)?$/,
    'The success rate is the share of the requests that succeeded within their timeout, after all retries.',
  ],
  [/^availability\.requests\.lost$/, 'Failed requests are those that got an error or timed out, after all retries.'],
  [
    /^availability\.requests\.failed$/,
    'Definite failures are the failed requests that are known to have had no effect, such as error replies.',
  ],
  [/^availability\.time(\.nines)?$/, 'Availability by time is the share of the time in which probes succeeded.'],
  [
    new RegExp(`^failover\\b.*${STATISTIC_AT_END.source}`),
    'A failover lasts from the loss of a leader until a newly elected one works; planned transfers do not count.',
  ],
  [/\.throughput$/, 'Throughput counts the work that completed successfully within the measured period.'],
  [/^cost\.perYear$/, 'Cost is the price of all machines for a year.'],
];

/** The limits that a goal sets for a metric. */
export const limitsOn = (metric: string, goal: Comparison['goal']): number[] =>
  (goal?.parts ?? []).map(limitOf).flatMap((limit) => (limit.metric === metric ? limit.value : []));

/** `metric`: an index into the metrics of the comparison. */
export function comparedMetric(
  { metrics, variants, goal }: Pick<Comparison, 'metrics' | 'variants' | 'goal'>,
  metric: number,
): ComparedMetric {
  const { name, unit, better } = metrics[metric];
  return {
    name,
    unit,
    better,
    title: metricTitle(
      name,
      metrics.map((each) => each.name),
    ),
    counts: sentences(
      whatCounts(name),
      isMaximum(name) && 'The value is the largest of any run, and no mean of the runs.',
    ),
    whyCensored: isCensoredByTimeouts(name) ? 'some requests timed out' : 'some had not finished when the run ended',
    format: columnFormat(
      unit,
      variants.map(({ means }) => means[metric]),
      limitsOn(name, goal),
    ),
  };
}

export const whatCounts = (metric: string): string => COUNTS.find(([pattern]) => pattern.test(metric))?.[1] ?? '';

const OPERATORS: Readonly<Record<string, string>> = { '==': '=', '<=': '≤', '>=': '≥', '!=': '≠' };

/** `false positives = 0; success rate ≥ 99.9 %`. */
export function expectationsText({ metrics }: Comparison, some: readonly Pick<Expectation, 'expression'>[]): string {
  const names = metrics.map(({ name }) => name);
  const texts = some.map(({ expression }) => {
    const [, metric, operator, value] = /^\s*([^\s<>=!]+)\s*([<>=!]+)\s*(.*)$/.exec(expression) ?? [];
    if (metric === undefined) return expression;
    const isMoney = metrics[names.indexOf(metric)]?.unit === 'money';
    const amount = metric.endsWith('.nines') ? `${value} nines` : value.replace(/^[\d.]+(?=[a-zA-Z%]+$)/, '$& ');
    return `${lowerCased(metricTitle(nameInResults(metric), names))} ${OPERATORS[operator] ?? operator} ${isMoney ? `$${amount.replace(/^\d+/, (whole) => formatWhole(Number(whole)))}` : amount}`;
  });
  return plain(texts.join('; '), 300);
}

/** The requirements that some variant misses. */
export function requirementsText(comparison: Comparison): string {
  const { expectations } = comparison;
  const required = expectations.filter(({ requirement }) => requirement);
  return expectationsText(
    comparison,
    required.length > 0 ? required : expectations.filter(({ missedBy }) => missedBy.length > 0),
  );
}

/** Empty without a goal. The invariants go without saying. */
export const goalText = (comparison: Comparison): string =>
  expectationsText(comparison, comparison.goal?.parts.slice(0, -1) ?? []);
