/**
 * The contract of an eviction policy: which entry leaves a full cache. `bounded-cache.ts` keeps the keys and enforces the capacity.
 *
 * An *entry* is a small whole number that identifies a cached key until it is evicted or removed. Numbers are reused, so a policy can keep
 * its state in arrays. Sizes and the capacity have one unit: entries, where every size is 1, or bytes.
 */
import type { AlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import type { EnvironmentWith } from '../algorithm-environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

export interface Evictor {
  /** A key has entered the cache. The cache has made room for it before. `key` is an integer in [0, 2³²). */
  insert(entry: number, key: number, size: number): void;
  /** A lookup has found the entry. */
  hit(entry: number): void;
  /** The entry was invalidated. */
  remove(entry: number): void;
  /** Chooses an entry and forgets it. Called only while the cache has one. */
  evict(): number;
}

export interface CacheEnvironment extends EnvironmentWith<'random'> {
  readonly capacity: number;
  /** Depends on the seed, and is the same for all instances. Absent: 0. */
  readonly hashSalt?: number;
}

export interface CachePolicy extends AlgorithmEntry, MeteredAlgorithm {
  /** A full cache holds the most recently used keys, whatever it held before. */
  readonly keepsRecentKeys?: boolean;
  /** Called for every empty cache. `options`: validated, defaults filled in. */
  create(environment: CacheEnvironment, options: ParameterValues): Evictor;
}
