/** CLOCK, or second chance: FIFO in which an entry that was hit is reinserted once. New entries have their reference bit clear. */
import type { BuiltIn } from '../../core/parameters.ts';
import type { CachePolicy } from './cache-policy.ts';
import { EntryQueue } from './parts/entry-queue.ts';
import { EntryValues } from './parts/entry-values.ts';

export const clock: BuiltIn<CachePolicy> = {
  name: 'clock',
  summary: 'FIFO with a second chance for entries that were hit; approximates LRU',
  source: 'Corbató, "A paging experiment with the Multics system", 1968',
  memory: 0,
  options: {},
  create() {
    const queue = new EntryQueue();
    const referenced = new EntryValues();
    return {
      insert(entry) {
        referenced.set(entry, 0);
        queue.push(entry);
      },
      hit: (entry) => referenced.set(entry, 1),
      remove: (entry) => queue.remove(entry),
      evict() {
        while (referenced.get(queue.oldest) === 1) {
          referenced.set(queue.oldest, 0);
          queue.renew(queue.oldest);
        }
        return queue.shift();
      },
    };
  },
};
