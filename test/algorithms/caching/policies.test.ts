import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { missesOf, REFERENCE_MISSES, scanTrace } from '../../../bench/validation/cache-trace.ts';
import { BoundedCache } from '../../../src/algorithms/caching/bounded-cache.ts';
import type { CachePolicy } from '../../../src/algorithms/caching/cache-policy.ts';
import { lru } from '../../../src/algorithms/caching/lru.ts';
import { KeyIndex } from '../../../src/algorithms/caching/parts/key-index.ts';
import { cachePolicies } from '../../../src/algorithms/caching/registry.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import { checkCachePolicy } from '../../../src/testing/conformance/check-cache-policy.ts';

const trace = scanTrace();

function cacheAfter(name: string, capacity: number, keys: readonly number[]): BoundedCache {
  const policy = cachePolicies.get(name) as CachePolicy;
  const cache = new BoundedCache(policy, defaultValues(policy.options), { capacity, random: () => 0.5 });
  for (const key of keys) if (cache.lookup(key) < 0) cache.insert(key, 1);
  return cache;
}

const range = (from: number, count: number): number[] => Array.from({ length: count }, (_, i) => from + i);
const holds = (cache: BoundedCache, keys: readonly number[]): number[] => keys.filter((key) => cache.peek(key) >= 0);

describe('eviction policies', () => {
  it.each([...cachePolicies.values()])('$name passes the conformance tests', (policy) => {
    checkCachePolicy(policy, { numRuns: 40 });
  });

  it('the conformance tests find a policy that forgets invalidations', () => {
    const forgetful: CachePolicy = { ...lru, create: (...given) => ({ ...lru.create(...given), remove() {} }) };
    expect(() => checkCachePolicy(forgetful)).toThrow(/conformance test of eviction/);
  });

  it.each(['fifo', 'lru', 'clock', 'sieve'] as const)('%s has exactly the misses of the reference', (name) => {
    expect([100, 2500].map((capacity) => missesOf(name, capacity, trace))).toEqual([
      REFERENCE_MISSES[100][name],
      REFERENCE_MISSES[2500][name],
    ]);
  });

  it.each(['lfu', 's3-fifo', 'w-tinylfu'])('%s lies between LRU and the optimum', (name) => {
    const misses = missesOf(name, 2500, trace);
    expect(misses).toBeLessThan(0.95 * REFERENCE_MISSES[2500].lru);
    expect(misses).toBeGreaterThan(REFERENCE_MISSES[2500].optimum);
  });

  it.each(['lfu', 'sieve', 's3-fifo', 'w-tinylfu'])('%s keeps popular keys through a scan, unlike LRU', (name) => {
    const popular = range(0, 50);
    const keys = [...popular, ...popular, ...popular, ...popular, ...range(1000, 300)];
    expect(holds(cacheAfter(name, 100, keys), popular).length).toBeGreaterThanOrEqual(49);
    expect(holds(cacheAfter('lru', 100, keys), popular)).toEqual([]);
  });

  it('LFU evicts the least recently used of the keys with the fewest hits', () => {
    expect(holds(cacheAfter('lfu', 3, [1, 2, 3, 3, 3, 2, 1, 4]), [1, 2, 3, 4])).toEqual([1, 3, 4]);
  });

  it('S3-FIFO puts a key that returns from the ghost queue into the main queue', () => {
    expect(holds(cacheAfter('s3-fifo', 10, [...range(0, 12), 0, ...range(100, 50)]), range(0, 12))).toEqual([0]);
  });

  it('a capacity in bytes evicts as many entries as needed, and admits none that is too large', () => {
    const cache = cacheAfter('lru', 10, range(0, 10));
    expect(cache.insert(50, 11)).toBe(-1);
    cache.insert(51, 7);
    expect([holds(cache, range(0, 10)), cache.used]).toEqual([[7, 8, 9], 10]);
  });

  it('the index of keys behaves like a Map', () => {
    const keys = fc.array(fc.oneof(fc.nat(60), fc.integer({ min: 2 ** 32 - 20, max: 2 ** 32 - 1 })), {
      maxLength: 300,
      size: 'max',
    });
    const property = fc.property(keys, (all) => {
      const [index, model] = [new KeyIndex(), new Map<number, number>()];
      for (const [entry, key] of all.entries()) {
        if (model.delete(key)) index.delete(key);
        else index.add(key, model.set(key, entry).get(key) as number);
      }
      return all.every((key) => index.get(key) === (model.get(key) ?? -1));
    });
    fc.assert(property, { seed: 1 });
  });
});
