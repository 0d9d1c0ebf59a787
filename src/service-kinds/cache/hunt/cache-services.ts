/** The cache of a plan and its origin. Callers check the servers so often that a server leaves and rejoins the ring within a short run. */
import { cachePolicies } from '../../../algorithms/caching/registry.ts';
import { constantSpec } from '../../../core/distributions/distribution.ts';
import { defaultValues } from '../../../core/parameters.ts';
import { MILLISECOND } from '../../../core/time.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { parseScenario } from '../../../scenario/parse-scenario.ts';
import type { Plan } from '../../../search/hunt/plan.ts';
import type { ExternalSpec } from '../../external/external.ts';
import type { PoolSpec } from '../../pool/pool.ts';
import type { CacheSpec } from '../cache.ts';
import { cacheProtocol } from './cache-protocol.ts';

const TEMPLATE = `name: template
duration: 1s
services:
  cache:
    {kind: cache, origin: db, capacity: 1, serviceTime: 0s, timeout: 400ms, start: empty, startUp: {readiness: 0s},
     balancer: {ring-hash: {virtualNodes: 8}}, healthChecks: {every: 100ms, timeout: 50ms, unhealthyAfter: 2, healthyAfter: 1}}
  db: {kind: external}`;
const EXPIRY = { ttl: 300 * MILLISECOND, staleWhileRevalidate: 300 * MILLISECOND, staleIfError: 1000 * MILLISECOND };
const CALL_TIMEOUT = 500 * MILLISECOND;

let template: readonly [PoolSpec, ExternalSpec] | undefined;

function readTemplate(): readonly [PoolSpec, ExternalSpec] {
  const parsed = parseScenario({ name: 'template', text: TEMPLATE, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario.services as readonly [PoolSpec, ExternalSpec];
}

export function cacheServices(plan: Plan): readonly [PoolSpec, ExternalSpec] {
  template ??= readTemplate();
  const [pool, origin] = template;
  const { expires, policy, ...options } = defaultValues(cacheProtocol.options, plan.options);
  const cache = {
    ...pool.cache,
    ...options,
    ...(expires === true && EXPIRY),
    policy: { name: policy, options: defaultValues(cachePolicies.get(policy as string)?.options ?? {}) },
  } as CacheSpec;
  const nodes = Array.from({ length: plan.voters }, (_, node) => node);
  const { min, max } = plan.fsync;
  return [
    { ...pool, nodes, weights: nodes.map(() => 1), initial: nodes.length, transport: plan.transport, cache },
    { ...origin, latency: min === max ? constantSpec(min) : { kind: 'uniform', min, max } },
  ];
}

/** A scripted client of a store, turned to the cache. */
export const asCacheClient = (client: ClientSpec): ClientSpec => ({
  ...client,
  target: cacheProtocol.name,
  timeout: CALL_TIMEOUT,
  attemptTimeout: CALL_TIMEOUT / 2,
  retry: { attempts: 2, backoff: client.retry.backoff, budget: client.retry.budget },
});
