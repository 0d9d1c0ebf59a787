/**
 * Measures the metrics `policies.<owner>.<metric>`, which algorithms declare themselves (`algorithms/own-metrics.ts`). They are not
 * extrapolated, so a run that skips time leaves them out.
 */

import { checkingRecord, limitingOptions, policyMetrics } from '../../algorithms/metric-registry.ts';
import type { MeteredAlgorithm, RecordMetric } from '../../algorithms/own-metrics.ts';
import type { PolicyRecorder } from '../../algorithms/request-policy.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import { aggregateMetrics } from './combine/aggregate-metrics.ts';
import { type LimitCounts, limitCountersOf } from './limit-counts.ts';
import type { Period } from './measured-requests.ts';
import { type MeteredRun, MetricMeter } from './meter.ts';
import { type DeclaredMetric, declarationOf, type MetricFamily, WITHOUT_TOTALS } from './metric-family.ts';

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
    const entries = [...declaredFrom].map(([name, metric]) => [
      name,
      { ...declarationOf(metric), needsWholeRun: true },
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

interface Clock {
  readonly now: Micros;
}

/** The meter of each owner. One for each simulation. */
class PolicyMeters {
  /** To be set before the first algorithm gets its `record`. */
  period: Period = { start: 0, end: Infinity };
  private readonly clock: Clock;
  private readonly byOwner = new Map<string, MetricMeter>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** The sums of an algorithm are 0 from when it gets its `record`. */
  recorderOf(owner: string): ((algorithm: MeteredAlgorithm) => RecordMetric) & Pick<PolicyRecorder, 'countLimit'> {
    const counters = limitCountersOf(this.clock);
    const recorder = (algorithm: MeteredAlgorithm): RecordMetric => this.recordOf(owner, algorithm);
    return Object.assign(recorder, { countLimit: (counter: string) => counters.count(counter, owner) });
  }

  recordOf(owner: string, algorithm: MeteredAlgorithm): RecordMetric {
    const check = checkingRecord(algorithm);
    const own = Object.entries(algorithm.metrics ?? {});
    if (own.length === 0) return check;
    const meter = getOrCreate(this.byOwner, owner, () => {
      const family = { section: `${policyFamily.section}.${owner}`, metrics: {} };
      return new MetricMeter(family, this.clock, this.period, owner);
    });
    for (const [name, metric] of own) Object.assign(meter.family.metrics, { [name]: declarationOf(metric) });
    return (name, value) => {
      check(name, value);
      meter.record(name, value);
    };
  }

  /** The metrics that options name as their counters, also if time was skipped. */
  limitCounts(): LimitCounts {
    const sumsOf = (metric: string): [string, number][] =>
      [...this.byOwner].flatMap(([owner, meter]) => {
        const sum = meter.counter(metric);
        return sum ? [[owner, sum]] : [];
      });
    const counted = limitingOptions().map(({ metric }) => [metric, sumsOf(metric)] as const);
    return Object.fromEntries(
      counted.flatMap(([metric, sums]) => (sums.length > 0 ? [[metric, Object.fromEntries(sums)]] : [])),
    );
  }

  /** By owner. */
  results(isSkipped: boolean, timeline = false): Record<string, MeteredRun> {
    return Object.fromEntries(
      [...this.byOwner].map(([owner, meter]) => [owner, meter.finish({ timeline, isSkipped })]),
    );
  }
}

const byKernel = new WeakMap<Clock, PolicyMeters>();

export function policyMetersOf(kernel: Clock): PolicyMeters {
  const meters = byKernel.get(kernel) ?? new PolicyMeters(kernel);
  byKernel.set(kernel, meters);
  return meters;
}
