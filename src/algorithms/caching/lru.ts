/** Least recently used. A scan of keys that are requested once displaces the whole cache. */
import type { BuiltIn } from '../../core/parameters.ts';
import type { CachePolicy } from './cache-policy.ts';
import { EntryQueue } from './parts/entry-queue.ts';

export const lru: BuiltIn<CachePolicy> = {
  name: 'lru',
  summary: 'evicts the entry that was used least recently',
  source: 'Mattson et al., "Evaluation techniques for storage hierarchies", IBM Systems Journal 1970',
  memory: 0,
  options: {},
  keepsRecentKeys: true,
  create() {
    const queue = new EntryQueue();
    return {
      insert: (entry) => queue.push(entry),
      hit: (entry) => queue.renew(entry),
      remove: (entry) => queue.remove(entry),
      evict: () => queue.shift(),
    };
  },
};
