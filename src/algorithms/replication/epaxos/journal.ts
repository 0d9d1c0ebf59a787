/** A replica's disk. Nothing leaves the replica before the records that it rests on are durable. One sync is in flight at a time. */
import type { Micros } from '../../../core/time.ts';
import type { Compaction, Environment, Storage } from '../../environment.ts';
import type { InstanceId } from '../instance-events.ts';
import type { Vote } from './instances.ts';
import type { StoreSnapshot } from './snapshot.ts';

export type InstanceRecord = { readonly type: 'vote' } & InstanceId & Readonly<Vote>;
/** `joined`: the disk has all commands that this replica has ever proposed, or it has fetched them. */
export type DiskRecord = InstanceRecord | StoreSnapshot | { readonly type: 'joined' };

/** A sync may share the disk with a snapshot. */
const SLOWDOWN_MAX = 2;

export class VoteJournal {
  private readonly storage: Storage<DiskRecord>;
  /** Records have been appended since the last sync began. */
  private isDirty = false;
  /** What waits for the sync in flight, and for the one after it. Undefined if there is no such sync. */
  private current: (() => void)[] | undefined = undefined;
  private next: (() => void)[] | undefined = undefined;
  private readonly clock: Pick<Environment, 'now'>;
  /** The bytes of the next sync, and of the one in flight. */
  private nextBytes = 0;
  private currentBytes = 0;
  private currentSince: Micros = 0;
  /** The least time that a byte has taken. Undefined until a sync has had bytes. */
  private byteTime: Micros | undefined = undefined;

  constructor(environment: Pick<Environment, 'now' | 'storage'>) {
    this.storage = environment.storage;
    this.clock = environment;
  }

  /** The record becomes durable with the next `sync`. */
  append(record: DiskRecord, bytes: number): void {
    this.storage.append(record, bytes);
    this.nextBytes += bytes;
    this.isDirty = true;
  }

  rewrite(records: readonly DiskRecord[], bytes: number, compaction?: Compaction): void {
    this.storage.rewrite(records, bytes, compaction);
    this.syncAll();
  }

  /** Makes `afterSync` wait for all records so far. */
  sync(): void {
    if (!this.isDirty) return;
    if (this.current === undefined) this.begin([]);
    else this.next ??= [];
  }

  /** Also syncs what an earlier incarnation has left in the page cache. */
  syncAll(): void {
    this.isDirty = true;
    this.sync();
  }

  afterSync(action: () => void): void {
    const waiting = this.next ?? this.current;
    if (waiting === undefined) action();
    else waiting.push(action);
  }

  synced(): void {
    const { current = [], next } = this;
    this.current = this.next = undefined;
    if (this.currentBytes > 0) {
      const byteTime = (this.clock.now() - this.currentSince) / this.currentBytes;
      this.byteTime = Math.min(byteTime, this.byteTime ?? byteTime);
    }
    if (next !== undefined) this.begin(next);
    for (const action of current) action();
  }

  isIdle(): boolean {
    return this.current === undefined;
  }

  /** The sync in flight has lasted `atLeast`, and its size explains that. Otherwise a long sync means a stalled disk. */
  hasBacklog(atLeast: Micros): boolean {
    if (this.current === undefined || this.byteTime === undefined) return false;
    const age = this.clock.now() - this.currentSince;
    return age >= atLeast && age <= SLOWDOWN_MAX * this.byteTime * this.currentBytes;
  }

  private begin(waiting: (() => void)[]): void {
    this.current = waiting;
    this.currentBytes = this.nextBytes;
    this.nextBytes = 0;
    this.currentSince = this.clock.now();
    this.isDirty = false;
    this.storage.sync(0);
  }
}
