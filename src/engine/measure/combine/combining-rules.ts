/** How the runs of each metric combine. The metrics of a family declare it themselves, and the others are declared here. */

import { findMetric } from '../metric-families.ts';
import { isQuantileName, type QuantileName } from '../metric-meaning.ts';
import type { RunValues } from './combine-runs.ts';

export interface CombiningRule {
  readonly over: NonNullable<RunValues['over']>;
  /** The name of a metric, or of an entry in `weightsOfRun`. Default: the entry of the metric's own name, if there is one. */
  readonly weight?: string;
  /** The name of an entry in `timesOfRun`. */
  readonly times?: string;
  /** A run that lacks the metric had no such case, and counts with 0. */
  readonly fillsZeros?: true;
}

const TIMES = /^(latency\.|failover\.|alerts\.(.+\.)?timeTo(Detect|Reset)\.|repair\.timeToRepair\.)/;

/** The first pattern that fits counts. Any other metric is a mean. */
const RULES: readonly (readonly [pattern: RegExp, rule: CombiningRule])[] = [
  [/^availability\.requests(\.downtimeSecondsPerYear)?$/, { over: 'mean', weight: 'availability.requests.attempted' }],
  [/^availability\.requests\.(attempted|ok|lost|failed|unknown)$/, { over: 'sum', fillsZeros: true }],
  [/^latency\..*\.unanswered$/, { over: 'sum', fillsZeros: true }],
  [/^downtime\..*\.share$/, { over: 'mean', weight: 'downtime.seconds' }],
  [/^lostRequests\..*\.share$/, { over: 'mean', weight: 'lostRequests' }],
  [/^(downtime|lostRequests|errors|repair\.downtime)\./, { over: 'sum' }],
  [/^(incidents|violations|errors|(virtual|skipped|extrapolated)Seconds)$/, { over: 'sum' }],
  [/^objective\.(attained|budgetUsed)$/, { over: 'mean', weight: 'objective' }],
  [/^repair\.(noticing|deciding|doing)$/, { over: 'mean', weight: 'repair.timeToRepair.count' }],
  [/^repair\..+\.need(ed|less)$/, { over: 'mean', fillsZeros: true }],
];

export function combiningRuleOf(name: string): CombiningRule {
  const declared = findMetric(name)?.metric;
  const dot = name.lastIndexOf('.');
  const owner = name.slice(0, dot);
  const last = name.slice(dot + 1) as QuantileName;
  const over = declared?.over ?? 'mean';
  if (over === 'quantiles' || (TIMES.test(name) && isQuantileName(last)))
    return last === 'count' ? { over: 'sum', fillsZeros: true } : { over: last, times: owner };
  if (declared?.statistic) return { over: declared.statistic.name, times: `${owner}.${declared.statistic.of}` };
  if (declared) return { over, ...(declared.by === 'user' && { fillsZeros: true }) };
  return RULES.find(([pattern]) => pattern.test(name))?.[1] ?? { over };
}

/** A summary has the total of all runs for such a metric. Expectations, goals and comparisons take it per run. */
export const isAmount = (metric: string): boolean => combiningRuleOf(metric).over === 'sum';

/** Such a metric is the largest value of any run, so it grows with their number. */
export const isMaximum = (metric: string): boolean => combiningRuleOf(metric).over === 'max';

/** The tail of such a time depends on how often faults occur. That of a failover or a repair does not. */
export function isTimeOfRequests(name: string): boolean {
  const declared = findMetric(name)?.metric;
  return name.startsWith('latency.') || declared?.risesWithLoad === true || declared?.statistic !== undefined;
}
