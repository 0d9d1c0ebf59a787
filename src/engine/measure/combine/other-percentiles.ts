/**
 * The percentiles besides the usual ones. A time has every percentile if its p99 is a metric and comes from histograms. Only those that
 * are named are computed, from the same histograms and by the same rules as that p99.
 */

import { metricsOf } from '../metrics.ts';
import {
  nameInResults,
  type Percentile,
  replacePercentile,
  splitPercentile,
  USUAL_PERCENTILES,
} from '../percentiles.ts';
import type { Summary } from '../result.ts';
import type { OtherPercentile } from '../statistics-result.ts';
import { combiningRuleOf } from './combining-rules.ts';
import { type MergedTimes, percentileOf } from './run-times.ts';

export interface NamedPercentile {
  /** The metric's name in results. */
  readonly name: string;
  readonly percentile: Percentile;
  /** The name of the p99 of the same time. */
  readonly sibling: string;
  /** The name of its entry in `timesOfRun`. */
  readonly times: string;
}

/** Undefined unless the name is that of a percentile of histograms. A scenario has it if it has its `sibling`. */
export function namedPercentile(metric: string): NamedPercentile | undefined {
  const { percentile } = splitPercentile(metric) ?? {};
  if (percentile === undefined) return undefined;
  const name = nameInResults(metric);
  const { over, times } = combiningRuleOf(name);
  if (times === undefined || over !== percentile) return undefined;
  return { name, percentile, sibling: replacePercentile(metric, 'p99'), times };
}

/** The name in results of a full name that is `known`, or is any percentile of a known time. Otherwise undefined. */
export function knownName(metric: string, known: { has(name: string): boolean }): string | undefined {
  if (known.has(metric)) return metric;
  const named = namedPercentile(metric);
  return named && known.has(named.sibling) ? named.name : undefined;
}

/** `known`, and for each of its times the percentile with which `written` ends. A hint must not name another percentile. */
export function withPercentileOf(written: string, known: readonly string[]): readonly string[] {
  const { percentile } = splitPercentile(`_.${written.toLowerCase().replace(/%$/, '')}`) ?? {};
  if (percentile === undefined) return known;
  const siblings = known.filter((name) => name.endsWith('.p99'));
  const added = siblings.flatMap((name) => namedPercentile(replacePercentile(name, percentile))?.name ?? []);
  return [...new Set([...known, ...added])];
}

/** Those of the metrics that a summary has only if they are named. */
export const otherPercentilesAmong = (metrics: readonly string[]): NamedPercentile[] =>
  [...new Set(metrics)]
    .flatMap((metric) => namedPercentile(metric) ?? [])
    .filter(({ percentile }) => !USUAL_PERCENTILES.some((usual) => usual === percentile));

/** Returns the summary with the other percentiles among `metrics`. `timesOf` gives the times of all its runs, if it has any. */
export function withOtherPercentiles(
  summary: Summary,
  metrics: readonly string[],
  timesOf: (name: string) => MergedTimes | undefined,
): Summary {
  const wanted = otherPercentilesAmong(metrics);
  if (wanted.length === 0) return summary;
  const measured = metricsOf(summary);
  const otherPercentiles: Record<string, OtherPercentile> = {};
  for (const { name, percentile, sibling, times: key } of wanted) {
    const times = timesOf(key);
    if (times === undefined) continue;
    const { value, isCensored } = percentileOf({ histogram: times.histogram }, percentile);
    otherPercentiles[name] = {
      ...(measured.has(sibling) && { value, ...(isCensored && { censored: true }) }),
      ...(times.timeouts && { withTimeouts: percentileOf(times, percentile) }),
    };
  }
  return { ...summary, otherPercentiles };
}
