/** Doubly linked queues of cache entries. All operations take constant time and allocate nothing. */

import { grown } from '../../../core/grown.ts';

export const NO_ENTRY = -1;

/** The neighbours of each entry, side by side. Queues may share them, since an entry is in one queue at most. */
export class EntryLinks {
  links = new Int32Array(32);

  reserve(entry: number): void {
    if (2 * entry < this.links.length) return;
    this.links = grown(this.links, 4 * entry);
  }
}

const OLDER = 0;
const NEWER = 1;

export class EntryQueue {
  oldest = NO_ENTRY;
  private newest = NO_ENTRY;
  private readonly shared: EntryLinks;

  constructor(shared = new EntryLinks()) {
    this.shared = shared;
  }

  get isEmpty(): boolean {
    return this.oldest === NO_ENTRY;
  }

  /** `NO_ENTRY` for the newest. */
  newerThan(entry: number): number {
    return this.shared.links[2 * entry + NEWER];
  }

  /** Adds the entry as the newest. */
  push(entry: number): void {
    this.shared.reserve(entry);
    const { links } = this.shared;
    links[2 * entry + OLDER] = this.newest;
    links[2 * entry + NEWER] = NO_ENTRY;
    if (this.newest === NO_ENTRY) this.oldest = entry;
    else links[2 * this.newest + NEWER] = entry;
    this.newest = entry;
  }

  remove(entry: number): void {
    const { links } = this.shared;
    const older = links[2 * entry + OLDER];
    const newer = links[2 * entry + NEWER];
    if (older === NO_ENTRY) this.oldest = newer;
    else links[2 * older + NEWER] = newer;
    if (newer === NO_ENTRY) this.newest = older;
    else links[2 * newer + OLDER] = older;
  }

  /** Removes and returns the oldest entry. The queue must not be empty. */
  shift(): number {
    const entry = this.oldest;
    this.remove(entry);
    return entry;
  }

  /** Makes the entry the newest. */
  renew(entry: number): void {
    this.remove(entry);
    this.push(entry);
  }
}
