/** Follows which key each entry of a cache holds, and how popular that key has been. */
import type { Micros } from '../../../core/time.ts';
import type { Trace } from '../../../engine/kernel/trace.ts';
import type { PoolSpec } from '../../../service-kinds/pool/pool.ts';
import type { CacheClip, CachedKey, From } from './clip.ts';

const ENTRIES_MAX = 400;
const FREE: CachedKey = { reads: 0, change: 'free' };

/** The returned function gives what has been seen so far. */
export function watchCache(trace: Trace, { name, nodes }: PoolSpec): () => CacheClip {
  const entries: From<CachedKey>[][] = [];
  const hits: Micros[] = [];
  const misses: Micros[] = [];
  const reads = new Map<number, number>();
  /** By entry. */
  const keys: (number | undefined)[] = [];
  const note = (entry: number, time: Micros, value: CachedKey): void => {
    if (entry < 0 || entry >= ENTRIES_MAX) return;
    while (entries.length <= entry) entries.push([{ time: -Infinity, value: FREE }]);
    entries[entry].push({ time, value });
  };
  trace.subscribe('cache', ({ service, server, time, change, key, entry = -1 }) => {
    if (service !== name || server !== 0) return;
    if (change === 'hit' || change === 'miss') {
      reads.set(key, (reads.get(key) ?? 0) + 1);
      if (time >= 0) (change === 'hit' ? hits : misses).push(time);
    }
    if (change === 'fill' && entry >= 0) keys[entry] = key;
    if (change === 'fill' || change === 'hit') note(entry, time, { reads: reads.get(key) ?? 1, change });
    if (change !== 'invalidate' && change !== 'flush') return;
    for (const [each, held] of keys.entries()) {
      if (change === 'invalidate' && held !== key) continue;
      keys[each] = undefined;
      note(each, time, FREE);
    }
  });
  return () => ({
    isOneOfSeveral: nodes.length > 1,
    entries,
    unseen: keys.length - entries.length,
    hits,
    misses,
  });
}
