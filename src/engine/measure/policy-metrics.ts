/**
 * Measures the metrics `policies.<owner>.<metric>`, which algorithms declare themselves (`algorithms/own-metrics.ts`). They are not
 * extrapolated, so a run that skips time leaves them out.
 */

import { checkingRecord, limitingOptions, policyMetrics } from '../../algorithms/metric-registry.ts';
import type { MeteredAlgorithm, PolicyMetric, RecordMetric } from '../../algorithms/own-metrics.ts';
import type { PolicyRecorder } from '../../algorithms/request-policy.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import { aggregateMetrics } from './combine/aggregate-metrics.ts';
import { type LimitCounts, limitCountersOf } from './limit-counts.ts';
import { isMeasured, type Period } from './measured-requests.ts';
import { type DeclaredMetric, type MetricFamily, WITHOUT_TOTALS } from './metric-family.ts';

let declared: Readonly<Record<string, DeclaredMetric>> = {};
let stored: typeof declared = {};
let declaredFrom: ReturnType<typeof policyMetrics> | undefined;

export const policyFamily: MetricFamily = {
  section: 'policies',
  position: 15,
  title: 'Policies, per run',
  /** Plug-ins add to them. */
  get metrics() {
    if (declaredFrom === policyMetrics()) return declared;
    declaredFrom = policyMetrics();
    const entries = [...declaredFrom].map(([name, { title, unit, better = 'neither' }]) => [
      name,
      { title, unit, better },
    ]);
    declared = { ...stored, ...Object.fromEntries(entries) };
    return declared;
  },
  summarize(runs, seconds) {
    // The runs that skipped nothing are no fair sample of all.
    const skipping = runs.filter((run) => WITHOUT_TOTALS in (run as object));
    return aggregateMetrics<unknown>(policyFamily.metrics, skipping.length > 0 ? skipping : runs, seconds);
  },
};

export const isOwnMetric = (name: string): boolean => name.startsWith(`${policyFamily.section}.`);

/** Adds the declarations of a stored result, whose plug-ins may not be loaded. */
export function adoptPolicyMetrics(metrics: typeof declared): void {
  stored = { ...stored, ...metrics };
  declaredFrom = undefined;
}

interface Tally {
  readonly measures: PolicyMetric['measures'];
  sum: number;
  count: number;
}

interface Clock {
  readonly now: Micros;
}

/** One for each simulation. */
class PolicyMeters {
  /** The observers set it after the boot, which counts in a run without a warm-up. */
  period: Period = { start: 0, end: Infinity };
  private readonly clock: Clock;
  private readonly byOwner = new Map<string, Map<string, Tally>>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** The sums of an algorithm are 0 from when it gets its `record`. */
  recorderOf(owner: string): ((algorithm: MeteredAlgorithm) => RecordMetric) & Pick<PolicyRecorder, 'countLimit'> {
    const counters = limitCountersOf(this.clock);
    const recorder = (algorithm: MeteredAlgorithm): RecordMetric => {
      const check = checkingRecord(algorithm);
      for (const [name, { measures }] of Object.entries(algorithm.metrics ?? {})) {
        const tallies = getOrCreate(this.byOwner, owner, () => new Map<string, Tally>());
        getOrCreate(tallies, name, () => ({ measures, sum: 0, count: 0 }));
      }
      return (name, value) => {
        check(name, value);
        if (!isMeasured(this.period, this.clock.now)) return;
        const tally = this.byOwner.get(owner)?.get(name) as Tally;
        tally.sum += value;
        tally.count++;
      };
    };
    return Object.assign(recorder, { countLimit: (counter: string) => counters.count(counter, owner) });
  }

  /** The metrics that options name as their counters, also if time was skipped. */
  limitCounts(): LimitCounts {
    const sumsOf = (metric: string): [string, number][] =>
      [...this.byOwner].flatMap(([owner, tallies]) => {
        const sum = tallies.get(metric)?.sum;
        return sum ? [[owner, sum]] : [];
      });
    const counted = limitingOptions().map(({ metric }) => [metric, sumsOf(metric)] as const);
    return Object.fromEntries(
      counted.flatMap(([metric, sums]) => (sums.length > 0 ? [[metric, Object.fromEntries(sums)]] : [])),
    );
  }

  /** By owner. A mean of no values is left out. */
  results(isSkipped: boolean): Record<string, Record<string, number>> {
    const valuesOf = (tallies: Map<string, Tally>): [string, number][] =>
      [...tallies]
        .filter(([, { measures, count }]) => measures === 'sum' || count > 0)
        .map(([name, { measures, sum, count }]) => [name, measures === 'sum' ? sum : sum / count]);
    return Object.fromEntries(
      [...this.byOwner].map(([owner, tallies]) => [
        owner,
        isSkipped ? { [WITHOUT_TOTALS]: 1 } : Object.fromEntries(valuesOf(tallies)),
      ]),
    );
  }
}

const byKernel = new WeakMap<Clock, PolicyMeters>();

export function policyMetersOf(kernel: Clock): PolicyMeters {
  const meters = byKernel.get(kernel) ?? new PolicyMeters(kernel);
  byKernel.set(kernel, meters);
  return meters;
}
