/** A trace of 200,000 requests with skewed popularity and periodic scans, and the misses of policies on it. */
import { BoundedCache } from '../../src/algorithms/caching/bounded-cache.ts';
import type { CachePolicy } from '../../src/algorithms/caching/cache-policy.ts';
import { cachePolicies } from '../../src/algorithms/caching/registry.ts';
import { defaultValues } from '../../src/core/parameters.ts';

export function scanTrace(): number[] {
  let x = 1;
  return Array.from({ length: 200_000 }, (_, i) => {
    x = (x * 48_271) % 2_147_483_647;
    const u = x % 10_000;
    return i % 20_000 >= 18_000 ? 10_000 + i : Math.floor((u * u * u) / 1e8);
  });
}

/** By capacity. An independent program computed them, which reproduces the counts in libCacheSim's tests for its own traces. */
export const REFERENCE_MISSES = {
  100: { fifo: 183_197, lru: 180_881, clock: 180_036, sieve: 165_315, optimum: 145_718 },
  2500: { fifo: 105_955, lru: 101_406, clock: 99_637, sieve: 90_064, optimum: 53_692 },
} as const;

/** `optimum` is Bélády's policy. */
export function missesOf(name: string, capacity: number, trace: readonly number[]): number {
  let position = 0;
  const policy = name === 'optimum' ? belady(trace, () => position) : (cachePolicies.get(name) as CachePolicy);
  const cache = new BoundedCache(policy, defaultValues(policy.options), { capacity, random: () => 0.5 });
  let misses = 0;
  for (; position < trace.length; position++) {
    if (cache.lookup(trace[position]) >= 0) continue;
    cache.insert(trace[position], 1);
    misses++;
  }
  return misses;
}

/** Evicts the entry whose next use is furthest away. It knows the future, so it is a yardstick and no policy for scenarios. */
function belady(trace: readonly number[], position: () => number): CachePolicy {
  const next = new Int32Array(trace.length);
  const seen = new Map<number, number>();
  for (let i = trace.length - 1; i >= 0; i--) {
    next[i] = seen.get(trace[i]) ?? trace.length;
    seen.set(trace[i], i);
  }
  return {
    name: 'optimum',
    summary: '',
    source: 'Bélády 1966',
    options: {},
    create({ capacity }) {
      const nextUse = new Int32Array(capacity);
      const use = (entry: number): void => {
        nextUse[entry] = next[position()];
      };
      const evict = (): number => {
        let furthest = 0;
        for (let entry = 1; entry < capacity; entry++) if (nextUse[entry] > nextUse[furthest]) furthest = entry;
        return furthest;
      };
      return { insert: use, hit: use, remove() {}, evict };
    },
  };
}
