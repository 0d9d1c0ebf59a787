/** `availability.time >= 99.999%`: a metric, a comparison and a value in the metric's unit. */

import { suggestMetrics } from '../../engine/measure/metric-info.ts';
import { isOwnMetric } from '../../engine/measure/policy-metrics.ts';
import type { Located } from '../decode/shape.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';
import type { Expectation } from '../scenario.ts';
import { type ScalarNode, spanWithin } from '../yaml/tree.ts';
import { expectationMeant } from './expectation-meant.ts';
import { type MetricUnit, readMetricValue } from './known-metrics.ts';

const FORM = /^(\s*)([^\s<>=!]+)(\s*)([<>=!]+)(\s*)(.*?)\s*$/s;
const OPERATORS: readonly string[] = ['<', '<=', '==', '!=', '>=', '>'] satisfies Expectation['operator'][];
const isOperator = (text: string): text is Expectation['operator'] => OPERATORS.includes(text);

/** Reports an unknown metric, with suggestions. */
export const reportUnknownMetric = (
  metric: string,
  at: Span,
  metrics: ReadonlyMap<string, MetricUnit>,
  reporter: Reporter,
) => {
  // The nearest name would be another percentile, which is another goal.
  const [, times, percentile] = /^(.*)\.(p[\d.]+)$/.exec(metric.replace(/\.p(\d+)\.(\d+)$/, '.p$1$2')) ?? [];
  if (metrics.has(`${times}.p99`) && !metrics.has(`${times}.${percentile}`))
    return void reporter.report(at, messages.unknownPercentile(percentile));
  const { nearest, others } = suggestMetrics(metric, [...metrics.keys()]);
  reporter.report(at, messages.unknownMetric(metric, nearest, others));
};

interface ExpectContext {
  readonly reporter: Reporter;
  readonly hasProbe: boolean;
  readonly isVariant: boolean;
}

const compileOne = (
  written: ScalarNode,
  metrics: ReadonlyMap<string, MetricUnit>,
  { reporter, hasProbe }: ExpectContext,
): Expectation | undefined => {
  const match = FORM.exec(written.text);
  const isKnown = match !== null && metrics.has(match[2]);
  const meant = isKnown ? undefined : expectationMeant(written.text, { metrics: [...metrics.keys()], hasProbe });
  if (meant !== undefined) return reporter.report(written, messages.expectationInWords(written.text, meant));
  if (match === null) return reporter.report(written, messages.badExpectation(written.text));
  const [, indent, metric, gap, operator, secondGap, value] = match;
  const metricAt = indent.length;
  const operatorAt = metricAt + metric.length + gap.length;
  const valueAt = operatorAt + operator.length + secondGap.length;
  const unit = metrics.get(metric);
  if (unit === undefined) {
    reportUnknownMetric(metric, spanWithin(written, metricAt, metric.length), metrics, reporter);
  }
  const comparison = isOperator(operator) ? operator : undefined;
  if (comparison === undefined) {
    reporter.report(spanWithin(written, operatorAt, operator.length), messages.unknownOperator(operator));
  }
  if (unit === undefined) return undefined;
  if (!hasProbe && /^availability\.time\b/.test(metric))
    reporter.warn(spanWithin(written, metricAt, metric.length), messages.timeWithoutProbe(metric));
  if (!hasProbe && /^(downtime\.|incidents$)/.test(metric))
    reporter.warn(spanWithin(written, metricAt, metric.length), messages.downtimeWithoutProbe(metric));
  const read = readMetricValue(unit, value);
  if ('message' in read) {
    return reporter.report(
      spanWithin(written, valueAt, Math.max(1, value.length)),
      messages.badExpectedValue(metric, read.message),
    );
  }
  return comparison && { expression: written.text.trim(), metric, operator: comparison, value: read.value };
};

/** Returns the valid expectations and reports the others. A variant of a comparison may lack the algorithm whose own metric is expected. */
export const compileExpectations = (
  written: readonly Located<string>[],
  metrics: ReadonlyMap<string, MetricUnit>,
  context: ExpectContext,
): Expectation[] =>
  written.flatMap(({ node, value }) => {
    const metric = FORM.exec(value)?.[2] ?? '';
    if (node.type !== 'scalar' || (context.isVariant && isOwnMetric(metric) && !metrics.has(metric))) return [];
    return compileOne(node, metrics, context) ?? [];
  });
