/** An eviction policy from `export function evict(entries, random)`. An eviction takes time in proportion to the entries. */
import type { CacheEnvironment, Evictor } from '../caching/cache-policy.ts';
import { cachePolicies, registerCachePolicy } from '../caching/registry.ts';
import { chosenIndex, type Instantiate, type OneFunctionKind, seededRandom } from './one-function.ts';

/** An entry of a full cache. Ages count the cache's insertions and hits, since a policy has no clock. */
export interface EvictedEntry {
  readonly index: number;
  /** The hash of its key, an integer in [0, 2³²). */
  readonly key: number;
  readonly size: number;
  /** Since it was inserted. */
  readonly hits: number;
  /** Since it was inserted, and since it was last used. */
  readonly age: number;
  readonly idle: number;
}

interface EntryRecord {
  readonly entry: number;
  readonly key: number;
  readonly size: number;
  readonly insertedAt: number;
  usedAt: number;
  hits: number;
}

function createEvictor(name: string, instantiate: Instantiate, environment: CacheEnvironment): Evictor {
  const random = seededRandom(() => environment.random());
  const evict = instantiate(random);
  const subject = `the cache policy ${name}`;
  /** In the order of insertion. */
  const records = new Map<number, EntryRecord>();
  let now = 0;
  return {
    insert(entry, key, size) {
      now++;
      records.set(entry, { entry, key, size, insertedAt: now, usedAt: now, hits: 0 });
    },
    hit(entry) {
      const record = records.get(entry) as EntryRecord;
      record.usedAt = ++now;
      record.hits++;
    },
    remove(entry) {
      records.delete(entry);
    },
    evict() {
      const held = [...records.values()];
      const entries = held.map(
        ({ key, size, hits, insertedAt, usedAt }, index): EvictedEntry => ({
          index,
          key,
          size,
          hits,
          age: now - insertedAt,
          idle: now - usedAt,
        }),
      );
      const { entry } = held[chosenIndex(evict(entries, random), held.length, subject, 'an entry')];
      records.delete(entry);
      return entry;
    },
  };
}

export const evictKind: OneFunctionKind = {
  functionName: 'evict',
  noun: 'eviction policy',
  key: 'policy',
  isRegistered: (name) => cachePolicies.has(name),
  register: (entry, instantiate) =>
    registerCachePolicy({ ...entry, create: (environment) => createEvictor(entry.name, instantiate, environment) }),
};
