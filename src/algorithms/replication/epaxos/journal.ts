/** A replica's disk. Nothing leaves the replica before the records that it rests on are durable. One sync is in flight at a time. */
import type { Compaction, Storage } from '../../environment.ts';
import type { InstanceId } from '../instance-events.ts';
import type { Vote } from './instances.ts';
import type { StoreSnapshot } from './snapshot.ts';

export type InstanceRecord = { readonly type: 'vote' } & InstanceId & Readonly<Vote>;
/** `joined`: the disk has all commands that this replica has ever proposed, or it has fetched them. */
export type DiskRecord = InstanceRecord | StoreSnapshot | { readonly type: 'joined' };

export class VoteJournal {
  private readonly storage: Storage<DiskRecord>;
  /** Records have been appended since the last sync began. */
  private isDirty = false;
  /** What waits for the sync in flight, and for the one after it. Undefined if there is no such sync. */
  private current: (() => void)[] | undefined = undefined;
  private next: (() => void)[] | undefined = undefined;

  constructor(storage: Storage<DiskRecord>) {
    this.storage = storage;
  }

  /** The record becomes durable with the next `sync`. */
  append(record: DiskRecord, bytes: number): void {
    this.storage.append(record, bytes);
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
    if (next !== undefined) this.begin(next);
    for (const action of current) action();
  }

  isIdle(): boolean {
    return this.current === undefined;
  }

  private begin(waiting: (() => void)[]): void {
    this.current = waiting;
    this.isDirty = false;
    this.storage.sync(0);
  }
}
