/**
 * The metrics of a summary by name, for expectations such as `availability.time >= 99.999%`. Units are those of
 * result.json: seconds, shares, counts. A name that stands for an estimate yields its mean.
 *
 * `fivenines list metrics` has all names, and `metricInfo` their units. Services declare theirs in a `MetricFamily`. Latency without a
 * single answer has no quantile, a run without failovers has failovers of 0 s, and `nines` is Infinity without downtime.
 */

import { numbersOf } from './aggregate-runs.ts';
import { alertMetrics } from './alerts/alert-metrics.ts';
import { causeMetrics, isZeroIfAbsent } from './causes/cause-metrics.ts';
import { CHANGE_METRICS } from './changes/change-metrics.ts';
import { isEstimated } from './estimate-result.ts';
import { ANSWERED_AT_END } from './final-state.ts';
import { CAUSES } from './incidents/causes.ts';
import { measurementsOf } from './metric-families.ts';
import { valuesOf } from './metric-family.ts';
import { objectiveMetrics } from './objective/objective.ts';
import type { RareDowntime } from './rare-events/rare-events-summary.ts';
import { repairMetrics } from './repair/repair-metrics.ts';
import type { AvailabilityEstimate, Quantiles, Summary } from './result.ts';

/** All failed requests, and the part of them that is known to have had no effect, which leaves out most timeouts. */
export const FAILED_REQUESTS = 'availability.requests.lost';
export const DEFINITE_FAILURES = 'availability.requests.failed';

/** Undefined if it was not measured. Where nothing failed for a reason, or was repaired in a way, that is none and not unknown. */
export const lookUpMetric = (summary: Summary, path: string): number | undefined =>
  metricsOf(summary).get(path) ?? (isZeroIfAbsent(path) || isRepairCount(summary, path) ? 0 : undefined);

const isRepairCount = ({ repair }: Summary, path: string): boolean =>
  repair !== undefined && /^repair\.[a-z-]+\.need(ed|less)$/.test(path);

/** All metrics by name. */
export function metricsOf(summary: Summary): ReadonlyMap<string, number> {
  const metrics = new Map<string, number>();
  const { time, requests, userUptime } = summary.availability;
  if (time !== undefined) addAvailability(metrics, 'availability.time', time);
  if (requests !== undefined) {
    addAvailability(metrics, 'availability.requests', requests);
    const { attempted, ok, failed, unknown } = requests;
    addAll(metrics, 'availability.requests', { attempted, ok, lost: failed + unknown, failed, unknown });
  }
  if (userUptime !== undefined) addAvailability(metrics, 'availability.userUptime', userUptime);
  if (summary.finalState?.answered !== undefined) metrics.set(ANSWERED_AT_END, summary.finalState.answered);
  for (const { windowSeconds, mcr } of summary.windowedUserUptime) {
    metrics.set(`windowedUserUptime.${windowSeconds}`, mcr);
  }
  addAll(metrics, 'failover', numbersOf(summary.failover));
  for (const [store, times] of Object.entries(summary.failoverByStore ?? {}))
    addAll(metrics, `failover.${store}`, numbersOf(times));
  for (const [client, operations] of Object.entries(summary.latency)) {
    for (const [operation, quantiles] of Object.entries(operations)) {
      addLatency(metrics, `latency.${client}.${operation}`, quantiles);
    }
  }
  for (const [service, { mean, stddev, cv, peakToMean, jain, gini }] of Object.entries(summary.load)) {
    addAll(metrics, `load.${service}`, { mean, stddev, cv, peakToMean, jain, gini });
  }
  for (const [service, { imbalance, worstImbalance, peakWaiting }] of Object.entries(summary.loadBalance ?? {})) {
    addAll(metrics, `load.${service}`, { imbalance, worstImbalance, peakWaiting });
  }
  for (const { family, service, measured } of measurementsOf(summary)) {
    for (const [name, value] of valuesOf(family, measured)) metrics.set(`${family.section}.${service}.${name}`, value);
  }
  if (summary.alerts !== undefined) {
    for (const [name, value] of alertMetrics(summary.alerts)) metrics.set(`alerts.${name}`, value);
  }
  if (summary.objective !== undefined) addAll(metrics, 'objective', objectiveMetrics(summary.objective));
  if (summary.repair !== undefined) addAll(metrics, 'repair', Object.fromEntries(repairMetrics(summary.repair)));
  for (const [change, of] of Object.entries(summary.changes ?? {})) {
    for (const [name, value] of valuesOf({ metrics: CHANGE_METRICS }, of))
      metrics.set(`changes.${change}.${name}`, value);
  }
  for (const [name, { value }] of Object.entries(summary.otherPercentiles ?? {}))
    if (value !== undefined) metrics.set(name, value);
  if (summary.cost !== undefined) addAll(metrics, 'cost', summary.cost);
  addDowntime(metrics, summary);
  for (const [name, value] of causeMetrics(summary)) metrics.set(name, value);
  addErrors(metrics, summary);
  if (summary.rareEvents !== undefined) {
    addRareEvents(metrics, 'rareEvents', summary.rareEvents);
    for (const row of summary.rareEvents.causes) {
      addRareEvents(metrics, `rareEvents.${row.cause.replaceAll(' ', '-')}`, row);
    }
  }
  const { incidents, violations, virtualSeconds, skippedSeconds, fastForward } = summary;
  metrics.set('extrapolatedSeconds', fastForward?.extrapolatedSeconds ?? 0);
  for (const [name, value] of Object.entries({ incidents, violations, virtualSeconds, skippedSeconds })) {
    metrics.set(name, value);
  }
  return summary.estimate === undefined ? metrics : new Map([...metrics].filter(([name]) => isEstimated(name)));
}

function addAll(metrics: Map<string, number>, prefix: string, values: Readonly<Record<string, number>>): void {
  for (const [name, value] of Object.entries(values)) metrics.set(`${prefix}.${name}`, value);
}

export function addAvailability(metrics: Map<string, number>, name: string, estimate: AvailabilityEstimate): void {
  const { mean, ci95, nines, downtimeSecondsPerYear } = estimate;
  metrics.set(name, mean);
  addAll(metrics, name, {
    mean,
    ...(ci95 === null ? {} : { 'ci95.lo': ci95[0], 'ci95.hi': ci95[1] }),
    nines: nines ?? Number.POSITIVE_INFINITY,
    downtimeSecondsPerYear,
  });
}

function addLatency(metrics: Map<string, number>, name: string, quantiles: Quantiles): void {
  const { unanswered = 0, simulated, ...figures } = numbersOf(quantiles);
  addAll(metrics, name, quantiles.count === 0 ? { count: 0 } : figures);
  metrics.set(`${name}.unanswered`, unanswered);
}

function addDowntime(metrics: Map<string, number>, { downtime }: Summary): void {
  let seconds = 0;
  for (const cause of Object.keys(CAUSES)) {
    const row = downtime.find((candidate) => candidate.cause === cause) ?? { seconds: 0, share: 0, incidents: 0 };
    seconds += row.seconds;
    const name = `downtime.${cause.replaceAll(' ', '-')}`;
    addAll(metrics, name, { seconds: row.seconds, share: row.share, incidents: row.incidents });
  }
  metrics.set('downtime.seconds', seconds);
}

function addRareEvents(metrics: Map<string, number>, name: string, downtime: RareDowntime): void {
  const { unavailability, nines, downtimeSecondsPerYear, incidentsPerYear } = downtime;
  const { mean, ci95, relativeError } = unavailability;
  addAll(metrics, name, {
    unavailability: mean,
    'unavailability.ci95.lo': ci95[0],
    'unavailability.ci95.hi': ci95[1],
    'unavailability.relativeError': relativeError ?? Number.POSITIVE_INFINITY,
    nines: nines ?? Number.POSITIVE_INFINITY,
    downtimeSecondsPerYear,
    incidentsPerYear: incidentsPerYear.mean,
  });
}

function addErrors(metrics: Map<string, number>, { errors }: Summary): void {
  let count = 0;
  for (const [reason, times] of Object.entries(errors)) {
    metrics.set(`errors.${reason}`, times);
    count += times;
  }
  metrics.set('errors', count);
}
