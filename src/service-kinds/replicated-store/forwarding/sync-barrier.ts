/** Makes actions wait for a replica's disk. A member of etcd syncs its log in the loop that also applies entries, and so answers nothing meanwhile. */
import type { Storage } from '../../../algorithms/environment.ts';

export class SyncBarrier {
  /** For the replica, in place of its own. */
  readonly storage: Storage;
  private begun = 0;
  private ended = 0;
  /** The oldest first. */
  private readonly waiting = new Set<{ readonly syncs: number; readonly action: () => void }>();

  constructor(storage: Storage) {
    this.storage = {
      append: (record, bytes) => storage.append(record, bytes),
      rewrite: (records, bytes, compaction) => storage.rewrite(records, bytes, compaction),
      sync: (token) => {
        this.begun++;
        storage.sync(token);
      },
    };
  }

  /** Runs the action once the syncs that are in progress now have ended. */
  after(action: () => void): void {
    if (this.ended >= this.begun) action();
    else this.waiting.add({ syncs: this.begun, action });
  }

  /** The oldest sync has succeeded or failed. */
  syncEnded(): void {
    this.ended++;
    for (const entry of this.waiting) {
      if (entry.syncs > this.ended) return;
      this.waiting.delete(entry);
      entry.action();
    }
  }
}
