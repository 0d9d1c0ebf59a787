/**
 * SIEVE: a hand moves from the oldest entry to the newest, clears the visited bits, and evicts the first entry without one. Unlike in
 * CLOCK, the survivors keep their places, so new entries that are never hit leave quickly.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { CachePolicy } from './cache-policy.ts';
import { EntryQueue, NO_ENTRY } from './parts/entry-queue.ts';
import { EntryValues } from './parts/entry-values.ts';

export const sieve: BuiltIn<CachePolicy> = {
  name: 'sieve',
  summary:
    'a pointer sweeps over the entries from old to new, and evicts the first that has had no hit since the last sweep; the others keep their places',
  source: 'Zhang et al., "SIEVE is simpler than LRU", NSDI 2024',
  memory: 0,
  options: {},
  create() {
    const queue = new EntryQueue();
    const visited = new EntryValues();
    let hand = NO_ENTRY;
    const remove = (entry: number): number => {
      if (hand === entry) hand = queue.newerThan(entry);
      queue.remove(entry);
      return entry;
    };
    return {
      insert(entry) {
        visited.set(entry, 0);
        queue.push(entry);
      },
      hit: (entry) => visited.set(entry, 1),
      remove,
      evict() {
        for (;;) {
          if (hand === NO_ENTRY) hand = queue.oldest;
          if (visited.get(hand) === 0) return remove(hand);
          visited.set(hand, 0);
          hand = queue.newerThan(hand);
        }
      },
    };
  },
};
