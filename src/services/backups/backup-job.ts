/**
 * Takes the backups of a store on their schedule. A backup is a flow of bytes whose rate changes only when a fault or a node does.
 * The job is brought up to date on demand and schedules no events, so backups by themselves do not interrupt skipped time.
 *
 * Backups are due at the multiples of their period. One that is due while another runs is skipped. The first backup in each period of
 * `full` is a full one.
 */
import { DAY, type Micros, SECOND, toSeconds } from '../../core/time.ts';
import type { RunBackupJob } from '../../measure/backups/backup-metrics.ts';
import { BackupCatalog, type FinishedBackup } from './backup-catalog.ts';
import type { BackupSpec } from './backup-spec.ts';

interface RunningBackup extends Pick<FinishedBackup, 'isFull' | 'bytes' | 'start'> {
  bytesLeft: number;
}

export class BackupJob {
  readonly catalog: BackupCatalog;
  private readonly spec: BackupSpec;
  private readonly period: Micros;
  /** Bytes per second. */
  private rate: number;
  /** The job is up to date until then. */
  private time: Micros;
  private nextDue: Micros;
  private running: RunningBackup | undefined;
  private isSuspended = false;
  /** The start of the full backup that incremental ones build on. */
  private base: Micros = Number.NEGATIVE_INFINITY;
  /** The totals of the measured period, which starts at 0. */
  private readonly totals = { completed: 0, skipped: 0, bytes: 0, busy: 0, ageIntegral: 0, ageMax: 0, storedMax: 0 };

  /** The schedule has been running at `rate` since long before `now`, so the repository is as full as it usually is. */
  constructor(spec: BackupSpec, rate: number, now: Micros) {
    const history = spec.retention + (2 * spec.size * SECOND) / rate;
    this.spec = spec;
    this.rate = rate;
    this.period = spec.incremental ?? spec.full;
    this.catalog = new BackupCatalog(spec.retention);
    this.time = (Math.floor((now - history) / spec.full) - 1) * spec.full;
    this.nextDue = this.dueFrom(this.time);
    this.advance(now);
  }

  setRate(rate: number, now: Micros): void {
    this.advance(now);
    this.rate = rate;
  }

  /** Abandons the running backup, and takes none until `resume`. */
  suspend(now: Micros): void {
    this.advance(now);
    this.running = undefined;
    this.isSuspended = true;
  }

  /** The next backup is a full one, since the data no longer continues the last chain. */
  resume(now: Micros): void {
    this.advance(now);
    this.isSuspended = false;
    this.base = Number.NEGATIVE_INFINITY;
  }

  advance(now: Micros): void {
    while (this.time < now) {
      const { running } = this;
      if (running !== undefined) this.transfer(running, now);
      else if (this.isSuspended) this.passBusy(now);
      else if (this.nextDue >= now) this.pass(now);
      else this.begin();
    }
  }

  /** As of the last `advance`. */
  get isRunning(): boolean {
    return this.running !== undefined;
  }

  /** The first time at which `isRunning` will have changed, if the rate stays as it is. */
  nextChange(): Micros {
    return this.running === undefined ? this.nextDue + 1 : Math.max(this.time + 1, this.endOf(this.running));
  }

  /** What was measured until the time of the last `advance`. */
  result(): RunBackupJob {
    const ratio = this.spec.compression?.ratio ?? 1;
    const { completed, skipped, bytes, busy, ageIntegral, ageMax, storedMax } = this.totals;
    return {
      ...{
        completed,
        skipped,
        transferredBytes: bytes / ratio,
        storedBytes: storedMax / ratio,
        busySeconds: toSeconds(busy),
      },
      ...{ meanAge: toSeconds(ageIntegral / this.time), maxAge: toSeconds(ageMax) },
    };
  }

  private dueFrom(time: Micros): Micros {
    return Math.ceil(time / this.period) * this.period;
  }

  private begin(): void {
    const { size, full, dailyChange } = this.spec;
    const start = this.nextDue;
    const isFull = Math.floor(start / full) > Math.floor(this.base / full);
    const changed = (dailyChange * (start - (this.catalog.latest?.start ?? start))) / DAY;
    const bytes = isFull ? size : size * Math.min(1, changed);
    this.pass(start);
    this.nextDue = start + this.period;
    this.running = { isFull, bytes, start, bytesLeft: bytes };
  }

  private endOf({ bytesLeft }: RunningBackup): Micros {
    return this.rate > 0 ? this.time + Math.round((bytesLeft * SECOND) / this.rate) : Number.POSITIVE_INFINITY;
  }

  private transfer(running: RunningBackup, now: Micros): void {
    const { isFull, bytes, start } = running;
    const end = this.endOf(running);
    if (end > now) {
      running.bytesLeft -= this.rate * toSeconds(now - this.time);
      this.passBusy(now);
      return;
    }
    this.passBusy(end);
    this.running = undefined;
    if (isFull) this.base = start;
    this.catalog.add({ isFull, bytes, start, end, isUnusable: false });
    if (end < 0) return;
    this.totals.completed++;
    this.totals.bytes += bytes;
    this.totals.busy += end - start;
  }

  /** Passes time in which no backup can begin. */
  private passBusy(until: Micros): void {
    const next = Math.max(this.nextDue, this.dueFrom(until));
    this.totals.skipped += Math.round((Math.max(0, next) - Math.max(0, this.nextDue)) / this.period);
    this.nextDue = next;
    this.pass(until);
  }

  private pass(until: Micros): void {
    const { totals, catalog } = this;
    const from = Math.max(0, this.time);
    this.time = until;
    if (until <= 0) return;
    const point = catalog.latest?.start ?? from;
    totals.ageIntegral += ((from + until) / 2 - point) * (until - from);
    totals.ageMax = Math.max(totals.ageMax, until - point);
    totals.storedMax = Math.max(totals.storedMax, catalog.bytes);
  }
}
