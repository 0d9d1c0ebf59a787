/**
 * The contract between an algorithm and its host (simulation, hunt, browser or live cluster).
 *
 * An algorithm is a `Process`: a deterministic state machine whose handlers run one at a time and never await. It
 * touches nothing but its `Environment`, and all of its state is plain data. Only records that it appended to its
 * storage and that were synced survive a crash. After a restart, `start` is called on a new process.
 *
 * Messages and records must be plain data. They must not be modified once sent or appended, because hosts pass them by
 * reference.
 */
import type { Micros } from '../core/time.ts';
import type { EnvironmentWith } from './algorithm-environment.ts';
import type { ProtocolEvent } from './protocol-event.ts';

/** Address of a process (a replica of a service, or a client). Small non-negative integers. */
export type ProcessId = number;

/** A small integer that the algorithm chooses; each id names one timer. */
export type TimerId = number;

export interface Message {
  readonly kind: string;
}

export interface Environment<M extends Message = Message, R = unknown> extends EnvironmentWith<'now' | 'random'> {
  readonly self: ProcessId;
  /**
   * How often this process has been started before: 0 at first boot, higher after every restart, also when the disk was wiped. It
   * stands for the boot id of a real system. Derive request ids from it with `firstId`, which also works where it is absent.
   */
  readonly incarnation?: number;
  /** Monotonic local clock: it drifts, but never jumps. */
  now(): Micros;
  /** The wall clock (time of day): it drifts, has an offset, and may jump. */
  wallClock(): Micros;
  /** Uniform in [0, 1), from this process's own random stream. */
  random(): number;
  /** Arms timer `id` to fire after `delay` on the local monotonic clock; an armed timer is re-armed. */
  setTimer(id: TimerId, delay: Micros): void;
  cancelTimer(id: TimerId): void;
  /** Sends without waiting; `bytes` is the size on the wire. Delivery depends on the transport that carries it. */
  send(to: ProcessId, message: M, bytes: number): void;
  /**
   * The CPU time that the messages sent so far still need before they have all left. A new message would wait for about that long,
   * so an algorithm can use the time to collect a batch. Absent: sending takes no time.
   */
  sendBacklog?(): Micros;
  readonly storage: Storage<R>;
  /** Tells observers what happened. Never influences the run. */
  observe(event: ProtocolEvent): void;
  /**
   * Fail-stop: ends the process because it cannot continue, for example after a storage failure or a failed assertion.
   */
  halt(reason: string): void;
}

/**
 * One append-only log of records on the node's disk, with an atomic rewrite for compaction.
 * Operations take effect in order. None is durable before a later `sync` has been answered.
 */
export interface Storage<R = unknown> {
  append(record: R, bytes: number): void;
  /**
   * Replaces the whole content atomically (new file, sync, rename). After a crash, the disk has either the old or the
   * new content.
   */
  rewrite(records: readonly R[], bytes: number, compaction?: Compaction): void;
  /**
   * Calls back `synced(token)` once all earlier operations are durable, or `storageFailed(token, …)`. Callbacks arrive
   * in order.
   */
  sync(token: number): void;
}

/**
 * Marks a rewrite whose records mean the same as the present content. It runs in the background, so later appends and syncs need not
 * wait for it. After a crash, they follow either the old or the new content. The disk skips it while an earlier one is in progress.
 */
export interface Compaction {
  /** The bytes to write. The log entries that it keeps are on the disk already. */
  readonly snapshotBytes: number;
}

export type StorageError = 'full' | 'io';

/** What a restarting process finds on its disk. */
export interface Recovered<R = unknown> {
  /** The intact records, in order. */
  readonly records: readonly R[];
  /**
   * `clean`: everything that had been appended is there. `torn`: the tail after the last record was cut off or failed
   * its checksum, as after a power failure: it was never acknowledged, unless the disk lost an fsync. `corrupt`: a
   * record before the tail failed its checksum (bit rot): `records` ends before it, in every incarnation until the log
   * is rewritten.
   */
  readonly integrity: 'clean' | 'torn' | 'corrupt';
}

export interface Process<M extends Message = Message, R = unknown> {
  /** Called once, before anything else: at first boot with no records, after a restart with what the disk kept. */
  start(recovered: Recovered<R>): void;
  receive(from: ProcessId, message: M): void;
  timeout(timer: TimerId): void;
  synced(token: number): void;
  storageFailed(token: number, error: StorageError): void;
  /** The stream connection to `peer` broke (it crashed, or nothing got through for too long): in-flight messages are lost. */
  disconnected?(peer: ProcessId): void;
  /** An orderly stop is about to end this process. The messages that it sends now still arrive. Not called while it is paused. */
  stopping?(): void;
  /** The CPU job that was submitted with `token` has finished. Called only by hosts that model CPU time. */
  computed?(token: number): void;
  /** @deprecated The simulator no longer calls it. */
  prefetch?(): number;
}
