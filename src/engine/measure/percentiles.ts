/**
 * The names of percentiles. A user writes `p` and a percentage above 0 and below 100: `p5`, `p95`, `p99.9`. After `p99` the point may
 * be left out. Dots divide the parts of a metric's name, so results have `p999` for 99.9 and `p97_5` for 97.5.
 */

/** A name as results have it. */
export type Percentile = `p${string}`;

/** Every distribution of times has these in a summary. Any other is computed where it is named: see `combine/other-percentiles.ts`. */
export const USUAL_PERCENTILES = ['p50', 'p90', 'p99', 'p999'] as const;
export type UsualPercentile = (typeof USUAL_PERCENTILES)[number];

export const byUsualPercentile = <T>(of: (name: UsualPercentile) => T): Record<UsualPercentile, T> =>
  Object.fromEntries(USUAL_PERCENTILES.map((name) => [name, of(name)])) as Record<UsualPercentile, T>;

/** The source of a pattern for what is meant as a percentile, valid or not. It has no groups. */
export const PERCENTILE_PATTERN = 'p\\d+(?:[._]\\d+)?';

/** Finds the mean, a percentile or the maximum at the end of a metric's name. */
export const STATISTIC_AT_END = new RegExp(`\\.(mean|${PERCENTILE_PATTERN}|max)$`);

/** For messages. */
export const PERCENTILE_FORM =
  'p and a percentage above 0 and below 100, such as p5, p97.5 or p99.99; or max for the largest value';

/** A ninth decimal would need more values than any run has. */
const WRITTEN = /^p(\d\d?)(?:(?:[._]|(?<=99))(\d{1,8}))?$/;
const STORED = /^p(?:[1-9]\d?|(?:99|(?!99)[1-9]?\d_)\d*[1-9])$/;
const LAST_PART = new RegExp(`^(.+)\\.(${PERCENTILE_PATTERN})$`);

export const isPercentile = (name: string | undefined): name is Percentile => name !== undefined && STORED.test(name);

/** Undefined if the text names no percentile. */
export function readPercentile(written: string): Percentile | undefined {
  const [, whole, fraction = ''] = WRITTEN.exec(written) ?? [];
  const decimals = fraction.replace(/0+$/, '');
  const name = `p${Number(whole)}${decimals && whole !== '99' ? '_' : ''}${decimals}`;
  return isPercentile(name) ? name : undefined;
}

/** The first word of a full or short name of a metric that is meant as a percentile, but is none. */
export const invalidPercentileIn = (metric: string): string | undefined =>
  metric.match(/(?<=^|[ .])p\d[\d._]*(?= |$)/g)?.find((word) => readPercentile(word) === undefined);

/** `latency.users.call` and `p999` for `latency.users.call.p99.9`. Undefined unless the name ends with a percentile. */
export function splitPercentile(metric: string): { readonly of: string; readonly percentile: Percentile } | undefined {
  const [, of, written = ''] = LAST_PART.exec(metric) ?? [];
  const percentile = readPercentile(written);
  return percentile && { of, percentile };
}

/** The same metric with another statistic in place of its percentile. Any other name is returned as it is. */
export function replacePercentile(metric: string, statistic: string): string {
  const split = splitPercentile(metric);
  return split ? `${split.of}.${statistic}` : metric;
}

/** `latency.users.call.p999` for `latency.users.call.p99.9`. Any other name is returned as it is. */
export const nameInResults = (metric: string): string =>
  replacePercentile(metric, splitPercentile(metric)?.percentile ?? '');

const percentageOf = (name: Percentile): string => name.slice(1).replace(/_|(?<=^99)(?=\d)/, '.');

/** In 0..1. The point is moved in the text, because a division by 100 would round. */
export const rankOf = (name: Percentile): number => Number(`${percentageOf(name)}e-2`);

/** The number of values of which one lies beyond the percentile, on its outer side. */
export const valuesNeededFor = (name: Percentile): number => Math.round(1 / Math.min(rankOf(name), 1 - rankOf(name)));

/** `p99.9` for `p999`. */
export const percentileLabel = (name: Percentile): string => `p${percentageOf(name)}`;

/** An adjective: `median`, `1st-percentile`, `99.9th-percentile`. */
export function percentileInWords(name: Percentile): string {
  if (name === 'p50') return 'median';
  const percentage = percentageOf(name);
  const lastDigit = Number(/(?<!1)[123]$/.exec(percentage)?.[0] ?? 0);
  return `${percentage}${['th', 'st', 'nd', 'rd'][lastDigit]}-percentile`;
}
