/** First in, first out. A hit changes nothing, so popular keys are evicted as soon as any other. */
import type { BuiltIn } from '../../core/parameters.ts';
import type { CachePolicy } from './cache-policy.ts';
import { EntryQueue } from './parts/entry-queue.ts';

export const fifo: BuiltIn<CachePolicy> = {
  name: 'fifo',
  summary: 'evicts the entry that was inserted first',
  source: 'a baseline for comparisons',
  memory: 0,
  options: {},
  create() {
    const queue = new EntryQueue();
    return {
      insert: (entry) => queue.push(entry),
      hit() {},
      remove: (entry) => queue.remove(entry),
      evict: () => queue.shift(),
    };
  },
};
