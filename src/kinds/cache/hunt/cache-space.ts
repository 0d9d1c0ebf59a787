/** The search space of caches. */
import { MILLISECOND } from '../../../core/time.ts';
import { writtenKeys } from '../../../hunt/fixed-options.ts';
import { plannedClients, plannedTopology } from '../../../hunt/planned-system.ts';
import type { SearchSpace } from '../../../hunt/search-space.ts';
import { isPool } from '../../pool/pool.ts';
import { cacheServiceOf, isCoherent } from '../cache.ts';
import { cacheProtocol } from './cache-protocol.ts';
import { asCacheClient, cacheServices } from './cache-services.ts';
import { drawCachePlan } from './draw-cache-plan.ts';
import { tellCaches } from './tell-caches.ts';
import { watchCaches } from './watch-caches.ts';

export const cacheSpace: SearchSpace = {
  precedence: 5,
  algorithm: cacheProtocol,
  /** The settings that the file gives the first `kind: cache` are fixed. */
  choose({ scenario, file, text, wanted }) {
    if (wanted !== undefined && wanted !== cacheProtocol.name) return undefined;
    const pool = scenario.services.filter(isPool).find(cacheServiceOf);
    if (pool?.cache === undefined) return wanted && `${file} has no service of kind cache`;
    const { name, cache } = pool;
    if (!isCoherent(cache, cache.origin))
      return `${name} may serve stale values by design, so a hunt has nothing to check: it needs leases, and writes: invalidate (or through, if it reads through)`;
    const written = writtenKeys(text, name);
    const { mode, writes, rejoin, coalesce, policy } = cache;
    const values = Object.entries({ mode, writes, rejoin, coalesce, policy: policy.name });
    return {
      protocol: cacheProtocol.name,
      options: Object.fromEntries(values.filter(([key]) => written.includes(key))),
    };
  },
  owns: ({ protocol }) => protocol === cacheProtocol.name,
  draw: drawCachePlan,
  // A cache stays coherent under any faults, and liveness is not checked. An origin that takes no time would blur the trace.
  isTolerated: ({ fsync }) => fsync.max >= MILLISECOND,
  system(plan) {
    const clients = plannedClients(plan).map(asCacheClient);
    const topology = plannedTopology({ ...plan, fsync: { min: 0, max: 0 } }, plan.voters, clients);
    return { topology, services: cacheServices(plan), clients, verify: { logs: true, linearizability: false } };
  },
  cover: ({ trace }, note) => watchCaches(trace, note),
  observes: ['cache', 'routing'],
  explain: (run) => ({ ...run, tellers: [tellCaches] }),
};
