/**
 * Schedules the injections of a fault on one target as a chain of events, of which only the next is pending. Draws come
 * in a fixed order (gap, length, gap, length, …) from the target's own stream, so the cluster's state, an early heal
 * and other faults do not shift them.
 */
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { FaultSchedule } from './fault.ts';

export interface ScheduledFault {
  readonly schedule: FaultSchedule;
  /** Absent: until healed. */
  readonly length?: DistributionSpec;
  /** Random schedules begin to count here. */
  readonly start: Micros;
  /** No occurrence before or after, both inclusive. */
  readonly earliest: Micros;
  readonly latest: Micros;
  readonly random: RandomStream;
  /** How long a failure at that time waits before its repair begins. Absent: it does not wait. */
  readonly repairWait?: (time: Micros) => Micros;
}

/** A sampler of whole microseconds, at least `min`. */
const sampler = (spec: DistributionSpec, min: Micros): ((random: RandomStream) => Micros) => {
  const distribution = createDistribution(spec);
  return (random) => Math.max(min, Math.round(distribution.sample(random)));
};

/**
 * `at` schedules an action. `inject` gets the fault's length and returns whether the schedule continues. If the fault's
 * end is not known in advance, it also gets a callback to call at that end.
 */
export function installOccurrences(
  { schedule, length, start, earliest, latest, random, repairWait }: ScheduledFault,
  at: (time: Micros, action: () => void) => void,
  inject: (length: Micros | undefined, over?: (time: Micros) => void) => boolean,
): void {
  const drawLength = length === undefined ? undefined : sampler(length, 0);

  if (schedule.type === 'at') {
    for (const time of schedule.times) {
      if (time >= earliest && time <= latest) at(time, () => inject(drawLength?.(random)));
    }
    return;
  }

  // At least a microsecond, or gaps of zero would keep simulated time from advancing.
  const drawGap = sampler(schedule.type === 'every' ? schedule.gap : schedule.mtbf, 1);
  const repair = schedule.type === 'mtbf' ? schedule.repair : undefined;
  const drawRepair = repair === undefined ? undefined : sampler(repair, 0);
  const isRepaired = schedule.type === 'mtbf' && repair === undefined;
  const next = (since: Micros): void => {
    const time = since + drawGap(random);
    if (!(time <= latest)) return;
    at(time, () => {
      if (isRepaired) {
        inject(undefined, next);
        return;
      }
      const lasts = drawRepair === undefined ? drawLength?.(random) : (repairWait?.(time) ?? 0) + drawRepair(random);
      if (inject(lasts)) next(drawRepair === undefined ? time : time + (lasts ?? 0));
    });
  };
  next(Math.max(start, earliest));
}
