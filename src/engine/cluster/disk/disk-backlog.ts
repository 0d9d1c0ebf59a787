/**
 * The work that a disk has accepted and not finished. When a slow-disk fault begins or ends, the remaining work is repriced, so a
 * backlog that built up during the fault drains at full speed afterwards.
 */
import type { Micros } from '../../../core/time.ts';
import type { DiskFaults } from './disk-faults.ts';

/** Disk work before faults are applied. */
export interface DiskWork {
  /** Microseconds on a healthy disk. */
  time: number;
  /** A stall is paid once per operation. Fractional if an operation is partly done. */
  operations: number;
}

export const noWork = (): DiskWork => ({ time: 0, operations: 0 });

export class DiskBacklog {
  /** What remained at machine time `since`. It is done at `until`. */
  private readonly work = noWork();
  private since: Micros = 0;
  private until: Micros = 0;
  /** The time of all work that was done or remains. */
  private accepted = 0;

  /** Time until the disk is idle. */
  remaining(now: Micros): number {
    return Math.max(this.until - now, 0);
  }

  add(now: Micros, time: number, operations: number, { factor, stall }: DiskFaults): void {
    this.advance(now);
    this.work.time += time;
    this.work.operations += operations;
    const length = time * factor + operations * stall;
    this.until += length;
    this.accepted += length;
  }

  reprice(now: Micros, { factor, stall }: DiskFaults): void {
    this.advance(now);
    this.accepted -= this.remaining(now);
    this.until = now + this.work.time * factor + this.work.operations * stall;
    this.accepted += this.remaining(now);
  }

  /** The time up to `now` in which there was work. */
  workedUntil(now: Micros): number {
    return this.accepted - this.remaining(now);
  }

  /** The work is done. */
  clear(): void {
    this.until = 0;
  }

  /** The remaining work is lost. */
  drop(now: Micros): void {
    this.accepted -= this.remaining(now);
    this.clear();
  }

  /** Drops the share of the work that was done by `now`. */
  private advance(now: Micros): void {
    const share = this.until > now ? (this.until - now) / (this.until - this.since) : 0;
    this.work.time *= share;
    this.work.operations *= share;
    this.since = now;
    this.until = Math.max(this.until, now);
  }
}
