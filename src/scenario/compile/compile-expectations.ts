/** `availability.time >= 99.999%`: a metric, a comparison and a value in the metric's unit. */

import { knownName, withPercentileOf } from '../../engine/measure/combine/other-percentiles.ts';
import { suggestMetrics } from '../../engine/measure/metric-info.ts';
import { invalidPercentileIn } from '../../engine/measure/percentiles.ts';
import { isOwnMetric } from '../../engine/measure/policy-metrics.ts';
import type { Located } from '../decode/shape.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Span } from '../problems/source-text.ts';
import type { Expectation } from '../scenario.ts';
import { type ScalarNode, spanWithin } from '../yaml/tree.ts';
import { expectationMeant } from './expectation-meant.ts';
import { type MetricUnit, readMetricValue, unitOfMetric } from './known-metrics.ts';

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
  const invalid = invalidPercentileIn(metric);
  if (invalid !== undefined) return void reporter.report(at, messages.invalidPercentile(invalid));
  const { nearest, others } = suggestMetrics(metric, withPercentileOf(metric, [...metrics.keys()]));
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
  const name = match === null ? undefined : knownName(match[2], metrics);
  const meant = name ? undefined : expectationMeant(written.text, { metrics: [...metrics.keys()], hasProbe });
  if (meant !== undefined) return reporter.report(written, messages.expectationInWords(written.text, meant));
  if (match === null) return reporter.report(written, messages.badExpectation(written.text));
  const [, indent, metric, gap, operator, secondGap, value] = match;
  const metricAt = indent.length;
  const operatorAt = metricAt + metric.length + gap.length;
  const valueAt = operatorAt + operator.length + secondGap.length;
  const unit = name === undefined ? undefined : unitOfMetric(name, metrics);
  if (unit === undefined) {
    reportUnknownMetric(metric, spanWithin(written, metricAt, metric.length), metrics, reporter);
  }
  const comparison = isOperator(operator) ? operator : undefined;
  if (comparison === undefined) {
    reporter.report(spanWithin(written, operatorAt, operator.length), messages.unknownOperator(operator));
  }
  if (name === undefined || unit === undefined) return undefined;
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
  return comparison && { expression: written.text.trim(), metric: name, operator: comparison, value: read.value };
};

/** Returns the valid expectations and reports the others. A variant of a comparison may lack the algorithm whose own metric is expected. */
export const compileExpectations = (
  written: readonly Located<string>[],
  metrics: ReadonlyMap<string, MetricUnit>,
  context: ExpectContext,
): Expectation[] =>
  written.flatMap(({ node, value }) => {
    const metric = FORM.exec(value)?.[2] ?? '';
    if (node.type !== 'scalar' || (context.isVariant && isOwnMetric(metric) && !knownName(metric, metrics))) return [];
    return compileOne(node, metrics, context) ?? [];
  });
