/** Counts how often limits and protections acted in the simulated part of the measured period. `simulation/defaults/` reads the counts. */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import { isMeasured, type Period } from './measured-requests.ts';

/** By counter, and by the name of the service, the client or the kind of fault. Counts of 0 are left out. */
export type LimitCounts = Readonly<Record<string, Readonly<Record<string, number>>>>;

interface Clock {
  readonly now: Micros;
}

/** One for each simulation. */
class LimitCounters {
  /** The observers set it after the boot. */
  period: Period = { start: 0, end: Infinity };
  private readonly clock: Clock;
  private readonly counts = new Map<string, Map<string, number>>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  count(counter: string, subject: string, amount = 1): void {
    if (amount === 0 || !isMeasured(this.period, this.clock.now)) return;
    const own = getOrCreate(this.counts, counter, newCounts);
    own.set(subject, (own.get(subject) ?? 0) + amount);
  }

  results(): LimitCounts {
    return Object.fromEntries([...this.counts].map(([counter, own]) => [counter, Object.fromEntries(own)]));
  }
}

const newCounts = (): Map<string, number> => new Map();

const byKernel = new WeakMap<Clock, LimitCounters>();

export function limitCountersOf(kernel: Clock): LimitCounters {
  const counters = byKernel.get(kernel) ?? new LimitCounters(kernel);
  byKernel.set(kernel, counters);
  return counters;
}
