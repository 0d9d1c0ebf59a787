/**
 * A machine's disk: one queue of operations, served in order, and a log per process.
 *
 * Appends go to the operating system's cache and are visible to any process that opens the file while the machine has
 * power; they take the disk's time but do not block the process. `sync` makes durable what its process had written by
 * then. With group commit all syncs that wait when one starts share one fsync. A rewrite is a new file, synced and
 * renamed into place: its own completion makes it durable, so that a power failure leaves the old content or the new,
 * never a mixture. On a disk with a bandwidth, a background rewrite is not in the queue: see `background-rewrites.ts`.
 *
 * A write that finds no room has no effect, nor have the later ones until a sync has answered `full`: no holes.
 * Reading at recovery takes no time; per-operation I/O errors are not modelled.
 */

import type { Compaction, Recovered, StorageError } from '../../../algorithms/environment.ts';
import { createDraw, type Sampler } from '../../../core/distributions/create-draw.ts';
import type { Distribution } from '../../../core/distributions/distribution.ts';
import { sampleTail } from '../../../core/distributions/sample-tail.ts';
import { type RandomStream, randomInteger, randomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { HandlerId, Kernel } from '../../kernel/kernel.ts';
import type { DiskObservation, NodeId } from '../../kernel/observation.ts';
import type { EventHandle } from '../../kernel/queue/event-queue.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { DiskFault } from '../control.ts';
import type { ClusterTransfers } from '../transfers/cluster-transfers.ts';
import { BackgroundRewrites } from './background-rewrites.ts';
import { DiskBacklog, type DiskWork, noWork } from './disk-backlog.ts';
import { type DiskFaults, foldDiskFaults, NO_DISK_FAULTS } from './disk-faults.ts';
import {
  appendTo,
  createLog,
  type DiskLog,
  emptyFile,
  fileOf,
  type LogFile,
  occupied,
  settle,
  truncate,
} from './log-file.ts';

/** A sync whose bytes take this long has a backlog. An own value: the default heartbeat interval of Raft. */
const BACKLOG_MIN: Micros = 100_000;

/** A disk whose mean fsync takes this long is slow. etcd's FAQ asks for less at the 99th percentile. */
const SLOW_FSYNC: Micros = 10_000;

export interface DiskModel {
  readonly write: Distribution;
  readonly fsync: Distribution;
  readonly bandwidth: number;
  readonly capacity: number;
  readonly groupCommit: boolean;
}

export interface DiskParts {
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly seed: number;
  readonly node: NodeId;
  readonly name: string;
  readonly model: DiskModel;
  /** A handler that calls `complete()` on the disk of node `a`. */
  readonly completion: HandlerId;
  /** Absent: the disk carries no transfers. */
  readonly transfers?: ClusterTransfers;
  /** Called when a sync completes, unless a previous incarnation requested it. */
  readonly answer: (owner: number, token: number, error: StorageError | undefined) => void;
}

interface DiskOperation {
  readonly log: DiskLog;
  readonly life: number;
  readonly type: 'sync' | 'rewrite';
  readonly token: number;
  readonly file: LogFile;
  readonly length: number;
  readonly failed: boolean;
  /** Appends that its log had refused by then. */
  readonly refused: number;
  /** Writes that come before the fsync. */
  readonly before: DiskWork;
}

export class Disk {
  /** The microseconds so far of work that adds up with the load: bytes at the bandwidth, and fsyncs without group commit. */
  busyTime = 0;
  /** What `occupiedTime` has beside the time of the queue: extrapolated time, less that of the fsyncs which it leaves out. */
  occupiedOffset = 0;
  /** The simulated time at which the last sync of a backlog ended or will end. */
  backloggedUntil = Number.NEGATIVE_INFINITY;
  readonly createdAt: Micros;
  private readonly parts: DiskParts;
  private readonly logs: DiskLog[] = [];
  private readonly active: DiskFault[] = [];
  /** By owner: the bytes that are in no log. */
  private reserved: Map<string, number> | undefined;
  /** Changed only by `fault`. */
  faults: DiskFaults = NO_DISK_FAULTS;
  /** The operations in progress, which share an fsync. */
  private serving: DiskOperation[] = [];
  private waiting: DiskOperation[] = [];
  private event: EventHandle = 0;
  /** The fsync in progress and the writes before it; without an fsync, the writes so far. */
  private readonly backlog = new DiskBacklog();
  /** During an fsync: the writes behind the last waiting operation. */
  private unsynced = noWork();
  private readonly drawWrite: Sampler;
  private readonly drawFsync: Sampler;
  /** The bytes of the backlog alone, as time at the bandwidth. */
  private readonly unwritten = new DiskBacklog();
  /** The part of `busyTime` that will never pass, because a crash has dropped the writes or a fault has ended. */
  private savedTime = 0;
  private background: BackgroundRewrites | undefined;
  private rots: RandomStream | undefined;
  private slows: RandomStream | undefined;
  /** The next fsync takes longer than this. */
  private longerThan: number | undefined;
  /** The last write without room was refused by a fault, and not for lack of capacity. */
  private wasRefusedByFault = false;

  constructor(parts: DiskParts) {
    this.parts = parts;
    this.createdAt = parts.kernel.now;
    const { model, seed, name } = parts;
    this.drawWrite = createDraw(model.write, seed, `disk/${name}/write`);
    this.drawFsync = createDraw(model.fsync, seed, `disk/${name}/fsync`);
  }

  openLog(owner: number): DiskLog {
    const log = createLog(owner);
    this.logs.push(log);
    return log;
  }

  /** Frees the log's space at once. Its queued operations still take the disk's time, but have no effect and no answer. */
  deleteLog(log: DiskLog): void {
    this.background?.cancel(log);
    this.logs.splice(this.logs.indexOf(log), 1);
    log.file = emptyFile();
    settle(log);
    log.life++;
  }

  append(log: DiskLog, record: unknown, bytes: number): void {
    this.write(bytes);
    if (log.refused === log.toldRefused && this.admits(bytes)) appendTo(log.file, record, bytes);
    else log.refused++;
  }

  rewrite(log: DiskLog, records: readonly unknown[], bytes: number, compaction?: Compaction): void {
    const { model, transfers, node, kernel } = this.parts;
    if (compaction !== undefined && model.bandwidth < Number.POSITIVE_INFINITY && transfers !== undefined) {
      this.background ??= new BackgroundRewrites(this, node, transfers);
      this.background.adjustThrottle(log, kernel.now);
      if (this.background.has(log)) return;
      if (this.admitsRewrite(log, bytes)) this.background.start(log, fileOf(records, bytes), compaction.snapshotBytes);
      return;
    }
    this.background?.cancel(log);
    this.write(bytes);
    if (this.admitsRewrite(log, bytes)) log.file = fileOf(records, bytes);
    this.enqueue(log, 'rewrite', 0);
  }

  sync(log: DiskLog, token: number): void {
    this.background?.catchUp();
    this.enqueue(log, 'sync', token);
  }

  /** Ends the fsync in flight. Returns true if it has reported a write that a `full` fault refused before that fault healed. */
  complete(): boolean {
    this.background?.catchUp();
    let hasFailed = false;
    this.event = 0;
    this.backlog.clear();
    const served = this.serving;
    for (const { log, life, file, length, failed } of served) {
      if (life !== log.life || failed || this.faults.lying) continue;
      if (log.durable === file && log.durableCount > length) continue;
      log.durable = file;
      log.durableCount = length;
    }
    for (const { log, life, type, token, failed, refused } of served) {
      if (life !== log.life || type !== 'sync') continue;
      log.toldRefused = refused;
      hasFailed ||= failed;
      this.parts.answer(log.owner, token, failed ? 'full' : undefined);
    }
    // A handler may have ended its node, which has emptied the disk's queue.
    if (this.serving === served) this.serveNext();
    return hasFailed && this.wasRefusedByFault && !this.faults.full;
  }

  /**
   * Returns what a new incarnation of the log's process finds. A damaged tail is cut off, as after an unfinished write.
   * Corruption before the tail persists in every incarnation, until the log is rewritten.
   */
  recover(log: DiskLog): Recovered {
    this.background?.cancel(log);
    log.life++;
    log.refused = 0;
    log.toldRefused = 0;
    log.rewriteRefused = false;
    const { records, rotten } = log.file;
    const count = Math.min(records.length, rotten);
    const lost = records.length - count;
    log.file.corrupt ||= lost > 1 || (lost === 1 && log.torn);
    const { corrupt } = log.file;
    const integrity = corrupt ? 'corrupt' : lost === 1 || log.torn ? 'torn' : 'clean';
    if (lost > 0) this.publish('corrupt', lost);
    if (!corrupt) truncate(log.file, count);
    log.torn = false;
    log.durableCount = log.durable === log.file ? Math.min(log.durableCount, records.length) : log.durableCount;
    // A process that ended while its machine kept running may have left unsynced data. Real systems sync a log when
    // they open it; the time for that is not modelled.
    if (!this.faults.lying) settle(log);
    return { records: records.slice(0, count), integrity };
  }

  /** The process has ended and the machine has not: what it wrote stays, and nothing is answered any more. */
  release(log: DiskLog): void {
    this.background?.cancel(log);
    log.life++;
  }

  /** Power failure. */
  crash(torn: boolean): void {
    this.stop();
    const lost: unknown[] = [];
    let damaged = 0;
    for (const log of this.logs) {
      const inPlace = log.durable === log.file;
      const unsynced = log.file.records.length - (inPlace ? log.durableCount : 0);
      for (const record of log.file.records.slice(log.file.records.length - unsynced)) lost.push(record);
      if (torn && inPlace && unsynced > 0) {
        log.torn = true;
        damaged++;
      }
      log.file = log.durable;
      truncate(log.file, log.durableCount);
      log.life++;
    }
    const { trace } = this.parts;
    if (lost.length > 0) this.publish('lost-unsynced', lost.length, trace.wants('grounds') ? lost : undefined);
    if (damaged > 0) this.publish('torn', damaged);
  }

  /** Orderly end: everything written is durable at once, and nothing is answered any more. */
  flush(): void {
    this.stop();
    for (const log of this.logs) {
      settle(log);
      log.life++;
    }
  }

  wipe(): void {
    this.stop();
    for (const log of this.logs) {
      log.file = emptyFile();
      log.torn = false;
      settle(log);
      log.life++;
    }
  }

  /** Damages one of the durable records, or the last one of a log that has any. */
  rot(which: 'any' | 'tail'): void {
    this.background?.catchUp();
    let total = 0;
    for (const log of this.logs) total += log.durableCount;
    if (total === 0) return;
    const { seed, name } = this.parts;
    if (this.rots === undefined) this.rots = randomStream(seed, `disk/${name}/rot`);
    let at = randomInteger(this.rots, total);
    for (const log of this.logs) {
      if (at < log.durableCount) {
        const position = which === 'any' ? at : log.durableCount - 1;
        log.durable.rotten = Math.min(log.durable.rotten, position);
        return;
      }
      at -= log.durableCount;
    }
  }

  /**
   * Makes the next fsync one of the few that take longer than `limit`. The returned function tells whether it has
   * finished.
   */
  slowNextSync(limit: number): () => boolean {
    this.longerThan = limit;
    return () => this.longerThan === undefined;
  }

  /** Bytes per second of a long transfer now. */
  bandwidth(): number {
    return this.parts.model.bandwidth / this.faults.factor;
  }

  reserve(owner: string, bytes: number): void {
    this.reserved ??= new Map();
    this.reserved.set(owner, bytes);
  }

  room(): number {
    let bytes = this.parts.model.capacity;
    if (bytes === Number.POSITIVE_INFINITY) return bytes;
    bytes -= this.background?.bytes() ?? 0;
    for (const log of this.logs) bytes -= occupied(log);
    for (const reserved of this.reserved?.values() ?? []) bytes -= reserved;
    return bytes;
  }

  /** The part of `busyTime` that has passed. `busyTime` counts a write as soon as it is queued. */
  elapsedBusyTime(): number {
    return this.busyTime - this.savedTime - this.unwritten.remaining(this.parts.kernel.machineNow);
  }

  /**
   * The time so far in which its queue had work. Fsyncs under group commit count only on a slow disk: they grow no further with the
   * load, so a fast disk can sync without a pause and limit nothing.
   */
  occupiedTime(): number {
    return this.backlog.workedUntil(this.parts.kernel.machineNow) + this.occupiedOffset;
  }

  /** The time that the work in progress still takes. */
  timeToIdle(): number {
    return this.backlog.remaining(this.parts.kernel.machineNow);
  }

  fault(fault: DiskFault): () => void {
    const added = { ...fault };
    this.active.push(added);
    this.applyFaults();
    return () => {
      const at = this.active.indexOf(added);
      if (at >= 0) this.active.splice(at, 1);
      this.applyFaults();
    };
  }

  private applyFaults(): void {
    const { kernel } = this.parts;
    const { factor, stall } = this.faults;
    this.faults = foldDiskFaults(this.active);
    if (this.faults.factor === factor && this.faults.stall === stall) return;
    this.backlog.reprice(kernel.machineNow, this.faults);
    this.changeUnwritten((unwritten) => unwritten.reprice(kernel.machineNow, this.faults));
    if (this.event !== 0) kernel.rearm(this.event, this.backlog.remaining(kernel.machineNow));
  }

  private write(bytes: number): void {
    const { model, kernel } = this.parts;
    const transfer = (bytes / model.bandwidth) * 1e6;
    const time = this.shared(this.drawWrite() + transfer);
    this.busyTime += transfer * this.faults.factor;
    if (transfer > 0) this.unwritten.add(kernel.machineNow, transfer, 0, this.faults);
    if (this.serving.length === 0) this.backlog.add(kernel.machineNow, time, 1, this.faults);
    else {
      this.unsynced.time += time;
      this.unsynced.operations++;
    }
  }

  /** The time of work on a healthy disk, beside the transfers that use the disk now. */
  private shared(time: number): number {
    const { model, transfers, node } = this.parts;
    if (model.bandwidth === Number.POSITIVE_INFINITY || transfers === undefined) return time;
    return time * transfers.occupyDisk(node, time * this.faults.factor);
  }

  private fsyncTime(): number {
    return this.longerThan === undefined ? this.drawFsync() : this.drawSlowFsync(this.longerThan);
  }

  private drawSlowFsync(limit: number): number {
    const { seed, name, model } = this.parts;
    this.longerThan = undefined;
    if (this.slows === undefined) this.slows = randomStream(seed, `disk/${name}/slow-fsync`);
    return sampleTail(model.fsync, limit, this.slows);
  }

  private admitsRewrite(log: DiskLog, bytes: number): boolean {
    log.rewriteRefused = log.refused > log.toldRefused || !this.admits(bytes);
    return !log.rewriteRefused;
  }

  private admits(bytes: number): boolean {
    if (!this.faults.full && bytes <= this.room()) return true;
    this.wasRefusedByFault = this.faults.full;
    this.publish('full', 1);
    return false;
  }

  private enqueue(log: DiskLog, type: 'sync' | 'rewrite', token: number): void {
    const { file, life, refused } = log;
    const failed = refused > log.toldRefused || log.rewriteRefused;
    if (type === 'sync') log.rewriteRefused = false;
    this.waiting.push({
      log,
      life,
      type,
      token,
      file,
      length: file.records.length,
      failed,
      refused,
      before: this.unsynced,
    });
    this.unsynced = noWork();
    if (this.serving.length === 0) this.serveNext();
  }

  private serveNext(): void {
    const { kernel, model, completion, node } = this.parts;
    const { backlog, faults } = this;
    const now = kernel.machineNow;
    if (this.waiting.length === 0) {
      this.serving = [];
      backlog.add(now, this.unsynced.time, this.unsynced.operations, faults);
      this.unsynced = noWork();
      return;
    }
    let count = 1;
    if (model.groupCommit) {
      while (count < this.waiting.length && sharesFsync(this.waiting[count - 1], this.waiting[count])) count++;
    }
    this.serving = this.waiting.splice(0, count);
    const fsync = this.shared(this.fsyncTime());
    if (!model.groupCommit) this.busyTime += fsync * faults.factor + faults.stall;
    else if (faults.factor === 1 && faults.stall === 0 && model.fsync.mean < SLOW_FSYNC) this.occupiedOffset -= fsync;
    backlog.add(now, fsync, 1, faults);
    let writing = 0;
    for (const { before } of this.serving) {
      backlog.add(now, before.time, before.operations, faults);
      writing += before.time;
    }
    if (writing >= BACKLOG_MIN) this.backloggedUntil = kernel.now + backlog.remaining(now);
    this.event = kernel.after(backlog.remaining(now), completion, node);
  }

  private stop(): void {
    const { kernel } = this.parts;
    for (const log of this.logs) this.background?.cancel(log);
    if (this.event !== 0) kernel.cancel(this.event);
    this.event = 0;
    this.serving = [];
    this.waiting = [];
    this.backlog.drop(kernel.machineNow);
    this.changeUnwritten((unwritten) => unwritten.drop(kernel.machineNow));
    this.unsynced = noWork();
  }

  /** Changes the time that the queued bytes need, and keeps `elapsedBusyTime` as it is. */
  private changeUnwritten(change: (unwritten: DiskBacklog) => void): void {
    const before = this.elapsedBusyTime();
    change(this.unwritten);
    this.savedTime += this.elapsedBusyTime() - before;
  }

  private publish(change: DiskObservation['change'], records: number, lost?: readonly unknown[]): void {
    const { trace, kernel, node } = this.parts;
    trace.publish({ kind: 'disk', time: kernel.now, node, change, records, lost });
  }
}

/** A rewrite has an fsync of its own: the rename must not happen before it. */
const sharesFsync = (first: DiskOperation, next: DiskOperation): boolean =>
  first.type === 'sync' && next.type === 'sync';
