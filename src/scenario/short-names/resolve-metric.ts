/**
 * Finds the metric that a short name such as `p99` or `mean latency` stands for. A name fits a metric if it says all that is
 * needed to identify the metric, and nothing else. The order of its words does not count. No name is resolved by similarity.
 */

import { nearestName } from '../../core/nearest-name.ts';
import { knownName, withPercentileOf } from '../../engine/measure/combine/other-percentiles.ts';
import { invalidPercentileIn, isPercentile, USUAL_PERCENTILES } from '../../engine/measure/percentiles.ts';
import { type DescribedMetric, describeMetrics, type LoadSources } from './describe-metrics.ts';
import { metricWords } from './metric-words.ts';

/** Metrics are given by their full names. `near` is for a hint, and may be empty. */
export type ResolvedMetric =
  | { readonly kind: 'found'; readonly metric: string }
  | { readonly kind: 'ambiguous'; readonly choices: readonly string[] }
  | { readonly kind: 'unknown'; readonly near: readonly string[] };

type Words = readonly string[];

/** Several times the longest title. It bounds the search for a hint. */
const LENGTH_MAX = 200;
/** A misspelt full name gets a better hint by its spelling. */
const FULL_NAME = /[a-z]\.[a-z]/i;
/** No metric is this share. The success rate is the rest of it to 100 %, and so only a hint. */
const SHARE_OF_FAILURES = /^(loss|error|failure|drop|blocking|rejection) (rate|probability|share)$/;
/** Metrics of one service or endpoint that the whole system has too. */
const PART_OF_SYSTEM = /^(failover|services|endpoints)\.|\.(cost|downtime)$/;

const hasAll = (words: Words, wanted: Words): boolean => wanted.every((word) => words.includes(word));

const allows = ({ optional }: DescribedMetric, words: Words): boolean =>
  words.every((word) => optional.some((part) => part.includes(word) && hasAll(words, part)));

const fits = (metric: DescribedMetric, words: Words): boolean =>
  hasAll(words, metric.required) && metric.subjects.some((subject) => hasAll(words, subject)) && allows(metric, words);

/**
 * Whether `other` is the same quantity in its usual form. The whole system precedes one service, as in `failover` and `cost`. The
 * metric of a kind of service precedes the one that every service has, as in `utilization`.
 */
const yieldsTo = ({ name, owner }: DescribedMetric, other: DescribedMetric): boolean =>
  owner !== undefined &&
  (other.owner === undefined
    ? PART_OF_SYSTEM.test(name)
    : other.owner === owner && other.name !== name && name.startsWith('services.'));

function meanings(words: Words, metrics: readonly DescribedMetric[]): string[] {
  const fitting = metrics.filter((metric) => fits(metric, words));
  return fitting.filter((metric) => !fitting.some((other) => yieldsTo(metric, other))).map(({ name }) => name);
}

/** The first of these that exist: metrics with all the words, with another percentile, with respelt words, or with one word less. */
function nearMetrics(words: Words, metrics: readonly DescribedMetric[]): string[] {
  if (SHARE_OF_FAILURES.test(words.join(' '))) return meanings(['success', 'rate'], metrics);
  const withAll = metrics.filter((metric) => allows(metric, words)).map(({ name }) => name);
  if (withAll.length > 0) return withAll;
  const known = [...new Set(metrics.flatMap(({ optional }) => optional.flat()))];
  const respelt = words.map((word) => nearestName(word, known) ?? word);
  const attempts = [
    USUAL_PERCENTILES.map((percentile) => words.map((word) => (isPercentile(word) ? percentile : word))),
    [respelt],
    [words, respelt].flatMap((all) => all.map((_, i) => all.toSpliced(i, 1))),
  ];
  const found = attempts.map((names) => [...new Set(names.flatMap((name) => meanings(name, metrics)))]);
  return found.find((names) => names.length > 0) ?? [];
}

/** `names` and `workloads` are those of all variants. A full name always stands for itself. */
export function resolveMetric(
  written: string,
  names: readonly string[],
  workloads: readonly LoadSources[],
): ResolvedMetric {
  const metric = knownName(written, new Set(names));
  if (metric !== undefined) return { kind: 'found', metric };
  const words = written.length > LENGTH_MAX ? [] : metricWords(written);
  if (words.length === 0) return { kind: 'unknown', near: [] };
  const metrics = describeMetrics(
    words.reduce((all, word) => withPercentileOf(word, all), names),
    workloads,
  );
  const choices = meanings(words, metrics);
  if (choices.length === 1) return { kind: 'found', metric: choices[0] };
  if (choices.length > 1) return { kind: 'ambiguous', choices };
  const hasOwnHint = FULL_NAME.test(written) || invalidPercentileIn(written) !== undefined;
  return { kind: 'unknown', near: hasOwnHint ? [] : nearMetrics(words, metrics) };
}
