/** An eviction policy from `export function evict(entries, random, environment)`. An eviction takes time in proportion to the entries. */
import { mix32 } from '../../core/hash.ts';
import type { CacheEnvironment, Evictor } from '../caching/cache-policy.ts';
import { cachePolicies, registerCachePolicy } from '../caching/registry.ts';
import { chooseFrom, type ListChoice } from './choose-from.ts';
import { commonPart, type Instantiate, type OneFunctionKind, seededRandom } from './one-function.ts';
import { strictPrototype } from './strict-fields.ts';

/** An entry of a full cache. Ages count the cache's insertions and hits. */
export interface EvictedEntry {
  readonly index: number;
  /** The hash of its key, an integer in [0, 2³²). It depends on the seed, so that a file cannot list the popular keys. */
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

const ENTRY = strictPrototype('an entry');

function createEvictor(name: string, instantiate: Instantiate, environment: CacheEnvironment): Evictor {
  const random = seededRandom(() => environment.random());
  const evict = instantiate(random);
  const common = commonPart(environment);
  const choice: ListChoice = { name, noun: 'cache policy', item: 'an entry', prototype: ENTRY };
  /** In the order of insertion. */
  const records = new Map<number, EntryRecord>();
  const { hashSalt = 0 } = environment;
  let now = 0;
  return {
    insert(entry, key, size) {
      now++;
      records.set(entry, { entry, key: mix32(key ^ hashSalt), size, insertedAt: now, usedAt: now, hits: 0 });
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
        ({ key, size, hits, insertedAt, usedAt }): Omit<EvictedEntry, 'index'> => ({
          key,
          size,
          hits,
          age: now - insertedAt,
          idle: now - usedAt,
        }),
      );
      const { entry } = held[chooseFrom(entries, (list) => evict(list, random, common), choice)];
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
