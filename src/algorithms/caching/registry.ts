/** The eviction policies of caches by name. Plug-ins add theirs before a scenario is read. */

import { builtInsByName } from '../../core/parameters.ts';
import { addWithMetrics } from '../metric-registry.ts';
import type { CachePolicy } from './cache-policy.ts';
import { clock } from './clock.ts';
import { fifo } from './fifo.ts';
import { lfu } from './lfu.ts';
import { lru } from './lru.ts';
import { s3Fifo } from './s3-fifo.ts';
import { sieve } from './sieve.ts';
import { wTinylfu } from './w-tinylfu.ts';

const policies = builtInsByName<CachePolicy>([fifo, lru, clock, lfu, sieve, s3Fifo, wTinylfu]);

export const cachePolicies: ReadonlyMap<string, CachePolicy> = policies;

/** Registers `policy` under its name. Throws if the name is taken or a required member is missing. */
export const registerCachePolicy = (policy: CachePolicy): void =>
  addWithMetrics(policies, policy, { called: 'a cache policy', needs: ['options', 'create(environment, options)'] });
