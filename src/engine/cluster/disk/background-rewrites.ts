/**
 * The rewrites that a disk writes beside its logs, as Redis rewrites its append-only file. The snapshot is a transfer, and the old file
 * stays in use meanwhile. At the end, the records that were appended since continue the new file.
 */
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { ClusterTransfers } from '../transfers/cluster-transfers.ts';
import { Pipe } from '../transfers/pipe.ts';
import type { Transfer } from '../transfers/transfer.ts';
import { appendTo, type DiskLog, type LogFile, settle } from './log-file.ts';

/** Rewrites are throttled to this share of the bandwidth that the logs leave, so a steady load that fits the disk still fits. */
const SPARE_SHARE = 0.5;
/** An overloaded disk must still compact its logs. */
const SHARE_MIN = 0.01;

interface UsedDisk {
  readonly createdAt: Micros;
  readonly busyTime: number;
  readonly faults: { readonly lying: boolean };
  bandwidth(): number;
}

export class BackgroundRewrites {
  private readonly disk: UsedDisk;
  private readonly node: NodeId;
  private readonly transfers: ClusterTransfers;
  private readonly throttle = new Pipe(0);
  private readonly inFlight = new Map<DiskLog, Transfer>();
  /** The disk's load is measured between two requests for the same log. */
  private readonly lastRequests = new WeakMap<DiskLog, { readonly at: Micros; readonly busyTime: number }>();

  constructor(disk: UsedDisk, node: NodeId, transfers: ClusterTransfers) {
    this.disk = disk;
    this.node = node;
    this.transfers = transfers;
  }

  /** To be called whenever a process asks for a rewrite of `log`. */
  adjustThrottle(log: DiskLog, now: Micros): void {
    const { busyTime } = this.disk;
    const last = this.lastRequests.get(log) ?? { at: this.disk.createdAt, busyTime: 0 };
    const load = (busyTime - last.busyTime) / Math.max(1, now - last.at);
    this.lastRequests.set(log, { at: now, busyTime });
    this.transfers.setBandwidth(this.throttle, this.disk.bandwidth() * Math.max(SHARE_MIN, SPARE_SHARE * (1 - load)));
  }

  /** Transfers end lazily, so this must precede any use of a log's files. */
  catchUp(): void {
    if (this.inFlight.size > 0) this.transfers.catchUp();
  }

  has(log: DiskLog): boolean {
    this.catchUp();
    return this.inFlight.has(log);
  }

  /** The space that the unfinished files take. */
  bytes(): number {
    this.catchUp();
    let bytes = 0;
    for (const { plan } of this.inFlight.values()) bytes += plan.bytes;
    return bytes;
  }

  start(log: DiskLog, file: LogFile, bytes: number): void {
    const { transfers, inFlight } = this;
    const old = log.file;
    const replaced = old.records.length;
    const finished = (): void => {
      inFlight.delete(log);
      for (let i = replaced; i < old.records.length; i++) appendTo(file, old.records[i], old.sizes[i]);
      log.file = file;
      // With unsynced records, the next sync makes the new file durable.
      const isSynced = log.durable === old && log.durableCount === old.records.length;
      if (isSynced && !this.disk.faults.lying) settle(log);
    };
    const uses = [{ pipe: transfers.disk(this.node) }, { pipe: this.throttle }];
    inFlight.set(log, transfers.start({ bytes, uses, finished }));
  }

  /** Discards the new file of `log`, unless it is complete by now. */
  cancel(log: DiskLog): void {
    if (!this.has(log)) return;
    this.transfers.cancel(this.inFlight.get(log)!);
    this.inFlight.delete(log);
  }
}
