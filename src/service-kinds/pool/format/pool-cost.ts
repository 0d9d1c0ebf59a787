/** What a pool costs to simulate. */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { SECOND } from '../../../core/time.ts';
import { allCallsOf } from '../../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../../engine/service-runtime/service.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import type { CostContext, ServiceCost } from '../../../scenario/service-format.ts';
import { REPLAYED_MAX } from '../../cache/runtime/replay-traffic.ts';
import type { PoolSpec } from '../pool.ts';
import { isPool } from '../pool.ts';

/** Measured: the check and its answer. */
const EVENTS_PER_HEALTH_CHECK = 2;

/** The memory of a balancer's state for one server. */
const BYTES_PER_VIEW = 100;

/** The memory of a queued request. */
const BYTES_PER_REQUEST = 300;

/** The number of a pool's balancers: the configured number on every client machine, and one on every calling server. */
const balancersOf = (pool: PoolSpec, services: readonly ServiceSpec[], clients: readonly ClientSpec[]): number => {
  const machines = clients
    .filter(({ target }) => target === pool.name)
    .reduce((sum, { zones }) => sum + zones.length, 0);
  const callers = services.filter(isPool).filter((each) => allCallsOf(each).some(({ target }) => target === pool.name));
  return machines * pool.routing.instances + callers.reduce((sum, { nodes }) => sum + nodes.length, 0);
};

/**
 * A pool's events per second that occur with or without requests, apart from those of its machines. `balancers` counts
 * the instances of all callers.
 */
const poolBackground = ({ nodes, routing, scaling }: PoolSpec, balancers: number): number => {
  const { healthChecks, view } = routing;
  const checks =
    healthChecks === undefined ? 0 : (balancers * nodes.length * EVENTS_PER_HEALTH_CHECK * SECOND) / healthChecks.every;
  const polls = view.poll === 0 ? 0 : (balancers * SECOND) / view.poll;
  const metrics = scaling === undefined ? 0 : (nodes.length * SECOND) / scaling.metrics.every + SECOND / scaling.every;
  return checks + polls + metrics;
};

/** The memory of the balancers' state for the pool's servers. */
const viewBytes = ({ nodes }: PoolSpec, balancers: number): number => balancers * nodes.length * BYTES_PER_VIEW;

/** The memory with all queues full. `requests`, the total of a run, bounds how many can wait. */
const queueBytes = ({ nodes, queue }: PoolSpec, requests: number): number =>
  Math.min(nodes.length * queue.limit, requests) * BYTES_PER_REQUEST;

/** An entry of a cache, in arrays that double. */
const BYTES_PER_ENTRY = 120;

/** All caches full, unless there are fewer keys or requests than that. */
function cacheBytes({ cache, nodes }: PoolSpec, clients: readonly ClientSpec[], requests: number): number {
  if (cache === undefined) return 0;
  const fitting = cache.capacity / (cache.unit === 'bytes' ? Math.max(1, createDistribution(cache.entrySize).mean) : 1);
  const keys = clients.reduce((sum, client) => sum + client.keys.count, 0);
  return Math.min(nodes.length * Math.min(fitting, keys), requests + REPLAYED_MAX) * BYTES_PER_ENTRY;
}

export function poolCost(pool: PoolSpec, { services, clients, requests }: CostContext): ServiceCost {
  const balancers = balancersOf(pool, services, clients);
  return {
    eventsPerSecond: poolBackground(pool, balancers),
    bytesAtStart: viewBytes(pool, balancers),
    bytesQueued: queueBytes(pool, requests) + cacheBytes(pool, clients, requests),
  };
}
