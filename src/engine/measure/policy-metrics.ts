/**
 * The metrics `policies.<owner>.<metric>`, which queueing disciplines, admission control and policies for retries and hedges declare. The
 * owner is the pool, or the client or service that calls. They are not extrapolated, so a run that skips time leaves them out.
 */
import { policyMetrics } from '../../algorithms/policy-registry.ts';
import type { PolicyMetric, PolicyRecorder } from '../../algorithms/request-policy.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import { isMeasured, type Period } from './measured-requests.ts';
import { type DeclaredMetric, type MetricFamily, WITHOUT_TOTALS } from './metric-family.ts';

let declared: Readonly<Record<string, DeclaredMetric>> = {};

export const policyFamily: MetricFamily = {
  section: 'policies',
  position: 15,
  title: 'Policies, per run',
  /** Plug-ins add to them. */
  get metrics() {
    if (Object.keys(declared).length === policyMetrics.size) return declared;
    const entries = [...policyMetrics].map(([name, { title, unit, better = 'neither' }]) => [
      name,
      { title, unit, better },
    ]);
    declared = Object.fromEntries(entries);
    return declared;
  },
};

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
  /** Nothing is counted without one. */
  period: Period | undefined = undefined;
  private readonly clock: Clock;
  private readonly byOwner = new Map<string, Map<string, Tally>>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  recorderOf(owner: string): PolicyRecorder {
    return ({ name: policy, metrics }) => {
      for (const [name, { measures }] of Object.entries(metrics ?? {})) {
        const tallies = getOrCreate(this.byOwner, owner, () => new Map<string, Tally>());
        getOrCreate(tallies, name, () => ({ measures, sum: 0, count: 0 }));
      }
      return (name, value) => {
        const tally = metrics?.[name] && this.byOwner.get(owner)?.get(name);
        if (tally === undefined)
          throw new RangeError(`${policy} records "${name}", which is not among its \`metrics\``);
        if (!Number.isFinite(value)) throw new RangeError(`${policy} records ${value} as "${name}", and not a number`);
        if (this.period === undefined || !isMeasured(this.period, this.clock.now)) return;
        tally.sum += value;
        tally.count++;
      };
    };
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
