/** The expectation that a phrase in plain English stands for: `error rate < 0.1%`, `p99 < 200ms`, `no stale reads`. */
import { parseShare } from '../../core/units/parse-quantity.ts';
import { FAILED_REQUESTS } from '../../engine/measure/metrics.ts';
import { readPercentile, replacePercentile } from '../../engine/measure/percentiles.ts';

export interface ExpectationContext {
  readonly metrics: readonly string[];
  readonly hasProbe: boolean;
}

const COMPARISON = /^\s*(.*?)\s*([<>]=?|[=!]=)\s*(.*?)\s*$/s;
const OPPOSITES: Readonly<Record<string, string>> = { '<': '>', '<=': '>=', '>': '<', '>=': '<=' };

/** What a phrase without a comparison forbids, by the end of the name of the metric that counts it. */
const FORBIDDEN: readonly (readonly [phrase: RegExp, metric: string])[] = [
  [/stale/, 'staleReads'],
  [/data loss|lost (data|writes?)|durab/, 'lostWrites'],
  [/violation|invariant|split.?brain|safe|one leader/, 'violations'],
  [/error|fail/, FAILED_REQUESTS],
];

const withEnd = (metrics: readonly string[], end: string): string | undefined =>
  metrics.find((name) => name === end || name.endsWith(`.${end}`));

function complementOf(share: string): string | undefined {
  const parsed = parseShare(share);
  return parsed.ok ? `${Number((100 * (1 - parsed.value)).toPrecision(12))}%` : undefined;
}

/** Undefined for a phrase that is not understood. */
export function expectationMeant(text: string, { metrics, hasProbe }: ExpectationContext): string | undefined {
  const [, subject = text, operator, value] = COMPARISON.exec(text) ?? [];
  const phrase = subject
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .replace(/[_-]/g, ' ')
    .toLowerCase();
  if (/lineari[sz]/.test(phrase)) return 'violations == 0, with verify: {linearizability: true} at the top level';
  if (operator === undefined || value === '0') {
    const [metric] = FORBIDDEN.flatMap(([words, end]) => (words.test(phrase) && withEnd(metrics, end)) || []);
    if (metric !== undefined || operator === undefined) return metric && `${metric} == 0`;
  }
  if (/^(availability|uptime)$/.test(phrase))
    return `availability.${hasProbe ? 'time' : 'requests'} ${operator} ${value}`;
  if (/^success( rate| ratio)?$/.test(phrase)) return `availability.requests ${operator} ${value}`;
  if (phrase === 'downtime' && hasProbe) return `downtime.seconds ${operator} ${value}`;
  if (/^(failed( requests)?|failures)$/.test(phrase)) return `${FAILED_REQUESTS} ${operator} ${value}`;
  const allowed = /^(error|failure)s? (rate|ratio)$/.test(phrase) && complementOf(value);
  if (allowed) return `availability.requests ${OPPOSITES[operator] ?? operator} ${allowed}`;
  const statistic = phrase.replace(/^latency[ .]|[ .]latency$/g, '');
  if (!['mean', 'max'].includes(statistic) && readPercentile(statistic) === undefined) return undefined;
  const latencies = metrics.filter((name) => /^latency\..*\.p99$/.test(name));
  return latencies.length === 1 ? `${replacePercentile(latencies[0], statistic)} ${operator} ${value}` : undefined;
}
