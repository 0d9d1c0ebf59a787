/**
 * The repairers of one fault (`repairConcurrency`), as in the machine repairman model. Failures are repaired in the order in which they
 * occur, so the end of each is known when it begins. A failure that is ended earlier, as by a `heal`, still takes its repairer's time.
 */
import type { Micros } from '../../core/time.ts';
import type { FaultSchedule } from './fault.ts';

export class Repairers {
  private readonly concurrency: number;
  /** When each busy repairer has done all that is assigned to it, earliest first. */
  private readonly freeAt: Micros[] = [];

  constructor(concurrency: number) {
    this.concurrency = concurrency;
  }

  /** How long a failure that occurs now waits for a repairer. */
  wait(now: Micros): Micros {
    return this.freeAt.length < this.concurrency ? 0 : Math.max(0, this.freeAt[0] - now);
  }

  /** Assigns a failure that occurs now to the next free repairer. `length` includes its wait. */
  assign(now: Micros, length: Micros): void {
    const { freeAt } = this;
    while (freeAt.length >= this.concurrency || freeAt[0] <= now) freeAt.shift();
    freeAt.splice(freeAt.findLastIndex((time) => time <= now + length) + 1, 0, now + length);
  }
}

export const repairConcurrencyOf = (schedule: FaultSchedule): number | undefined =>
  schedule.type === 'mtbf' ? schedule.repairConcurrency : undefined;

/** Undefined if every repair begins at once. */
export function createRepairers(schedule: FaultSchedule): Repairers | undefined {
  const concurrency = repairConcurrencyOf(schedule);
  return concurrency === undefined ? undefined : new Repairers(concurrency);
}
