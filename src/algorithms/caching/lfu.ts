/** Least frequently used, counted while a key is cached. Counts never decay, so keys that were once popular stay. */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { BuiltIn } from '../../core/parameters.ts';
import type { CachePolicy } from './cache-policy.ts';
import { EntryLinks, EntryQueue } from './parts/entry-queue.ts';
import { EntryValues } from './parts/entry-values.ts';

export const lfu: BuiltIn<CachePolicy> = {
  name: 'lfu',
  summary: 'evicts the entry with the fewest hits, and among those the least recently used',
  source: 'Shah, Mitra & Matani, "An O(1) algorithm for implementing the LFU cache eviction scheme", 2010',
  memory: 0,
  options: {},
  create() {
    const links = new EntryLinks();
    const hits = new EntryValues();
    /** By number of hits. No queue is empty. */
    const queues = new Map<number, EntryQueue>();
    /** No entry has fewer hits. */
    let least = 0;
    const add = (entry: number, count: number): void => {
      hits.set(entry, count);
      getOrCreate(queues, count, () => new EntryQueue(links)).push(entry);
    };
    const remove = (entry: number): number => {
      const queue = queues.get(hits.get(entry)) as EntryQueue;
      queue.remove(entry);
      if (queue.isEmpty) queues.delete(hits.get(entry));
      return entry;
    };
    return {
      insert(entry) {
        add(entry, 0);
        least = 0;
      },
      hit: (entry) => add(remove(entry), hits.get(entry) + 1),
      remove,
      evict() {
        if (!queues.has(least)) least = [...queues.keys()].reduce((a, b) => Math.min(a, b));
        return remove((queues.get(least) as EntryQueue).oldest);
      },
    };
  },
};
