/** What a service allows its callers, over all of its instances. */

import type { RateLimitSpec } from '../../../algorithms/admission/rate-limiter.ts';
import type { CallPolicy, CircuitBreakerSpec } from '../../../algorithms/retry/call-policy.ts';
import { toSeconds } from '../../../core/time.ts';
import { plannedChanges } from '../planned-changes.ts';
import { allCallsOf, consumersOf, kindOf, nodesOf } from '../registry.ts';
import type { BaseSpec } from '../service.ts';
import type { SystemSpec } from '../service-kind.ts';
import { peakCalls } from './peak-calls.ts';
import { DEVIATIONS } from './policy/limit-use.ts';

export interface ServiceLimits {
  readonly rate?: RateLimitSpec;
  /** A call holds a connection while it is in flight. A caller's connection pool keeps those that it has opened. */
  readonly maxConnections?: number;
  /** The breaker of each caller whose call sets none. A pool has its own in `routing`. */
  readonly circuitBreaker?: CircuitBreakerSpec;
}

interface Callers {
  readonly services: readonly BaseSpec[];
  readonly clients: readonly (CallPolicy & { readonly name: string; readonly target: string })[];
}

export const hasOwnLimits = ({ circuitBreaker, connections }: CallPolicy): boolean =>
  circuitBreaker !== undefined || connections !== undefined;

/** The requests per second that the rate limit of a service with so many servers admits; Infinity without one. */
export const admittedRate = ({ limits }: BaseSpec, servers: number): number =>
  (limits?.rate?.perSecond ?? Infinity) * (limits?.rate?.perInstance ? servers : 1);

/** A token bucket that takes longer to fill is a quota. */
const REFILL_SECONDS_MAX = 60;

/** The circuit breakers of the calls to a service, apart from the one in a pool's `routing`. */
export const breakersOf = ({ name, limits }: BaseSpec, { services, clients }: Callers): CircuitBreakerSpec[] =>
  [...clients, ...services.flatMap((service) => allCallsOf(service))]
    .filter(({ target }) => target === name)
    .flatMap(({ circuitBreaker = limits?.circuitBreaker }) => circuitBreaker ?? []);

type System = Pick<SystemSpec, 'services' | 'clients'>;

/** Why the limits of a service depend on much earlier load, as a clause; undefined if they do not, or cannot be reached. */
export function limitsRemember(spec: BaseSpec, system: System): string | undefined {
  const { name, limits: { rate, maxConnections } = {} } = spec;
  if (
    rate !== undefined &&
    rate.burst / rate.perSecond > REFILL_SECONDS_MAX &&
    mostAttempts(name, system) > rate.perSecond
  )
    return `the rate limit of ${name} takes more than a minute to refill`;
  return maxConnections !== undefined && poolsCanExceed(spec, system, maxConnections)
    ? `connection pools keep the limited connections of ${name} from one incident to the next`
    : undefined;
}

/** Per second, if every caller uses all of its attempts. Consumers that work off a backlog have no such bound. */
function mostAttempts(name: string, system: System): number {
  if (system.services.some((service) => consumersOf(service, system.services).length > 0)) return Infinity;
  return peakCalls(system, name, ({ retry, hedge }) => retry.attempts + (hedge === undefined ? 0 : 1));
}

/** False if no caller has a connection pool. */
function poolsCanExceed(spec: BaseSpec, system: System, max: number): boolean {
  const libraries = kindOf(spec).callable?.librariesPerClient?.(spec) ?? 1;
  const callers = [
    ...system.clients.map((client) => ({ calls: [client], processes: client.zones.length * libraries })),
    // During a release, a node may run an old and a new server.
    ...system.services.map((service) => ({
      calls: allCallsOf(service),
      processes: nodesOf(service).length * (plannedChanges([service]).length > 0 ? 2 : 1),
    })),
  ];
  let pooled = 0;
  let hasOthers = false;
  for (const { calls, processes } of callers) {
    const pools = calls.flatMap(({ target, connections }) => (target === spec.name ? [connections] : []));
    // The calls of a server with the same settings share a pool.
    for (const pool of new Map(pools.map((each) => [JSON.stringify(each), each])).values()) {
      pooled += processes * (pool?.max ?? 0);
      hasOthers ||= pool === undefined;
    }
  }
  if (pooled === 0 || !hasOthers) return pooled > max;
  // A call without a pool holds its connection until the deadline of its request at most.
  const others = mostAttempts(spec.name, system) * toSeconds(Math.max(...system.clients.map(({ timeout }) => timeout)));
  return pooled + others + DEVIATIONS * Math.sqrt(others) > max;
}
