/** What a service allows its callers, over all of its instances. */

import type { CallPolicy, CircuitBreakerSpec } from '../../algorithms/retry/call-policy.ts';
import type { RateLimitSpec } from '../../algorithms/retry/token-bucket.ts';
import { dependenciesOf } from '../registry.ts';
import type { BaseSpec } from '../service.ts';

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

/**
 * A limit does nothing up to some load and refuses requests beyond it, so a sample at one load says nothing about another. Returns the
 * reason why every request must be simulated, as a clause; undefined if the system has no limits.
 */
export function whyLimited({ services, clients }: Callers): string | undefined {
  const limited = services.find(({ limits }) => limits !== undefined);
  if (limited !== undefined) return `${limited.name} has a rate limit, a connection limit or a circuit breaker`;
  const caller = clients.find(hasOwnLimits) ?? services.find((service) => dependenciesOf(service).some(hasOwnLimits));
  return caller && `a call of ${caller.name} has a connection pool or a circuit breaker`;
}

/** A token bucket that takes longer to fill is a quota. */
const REFILL_SECONDS_MAX = 60;

/** Why the limits of a service depend on much earlier load, as a clause; undefined if they do not. */
export function limitsRemember({ name, limits }: BaseSpec, { services, clients }: Callers): string | undefined {
  const { rate, maxConnections } = limits ?? {};
  if (rate !== undefined && rate.burst / rate.perSecond > REFILL_SECONDS_MAX)
    return `the rate limit of ${name} takes more than a minute to refill`;
  const calls = [...clients, ...services.flatMap((service) => dependenciesOf(service))];
  return maxConnections !== undefined && calls.some(({ target, connections }) => target === name && connections)
    ? `connection pools keep the limited connections of ${name} from one incident to the next`
    : undefined;
}
