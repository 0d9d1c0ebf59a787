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

export const hasOwnLimits = ({ circuitBreaker, connections }: CallPolicy): boolean =>
  circuitBreaker !== undefined || connections !== undefined;

/**
 * A limit does nothing up to some load and refuses requests beyond it, so a sample at one load says nothing about another. Returns the
 * reason why every request must be simulated, as a clause; undefined if the system has no limits.
 */
export function whyLimited({
  services,
  clients,
}: {
  readonly services: readonly BaseSpec[];
  readonly clients: readonly (CallPolicy & { readonly name: string })[];
}): string | undefined {
  const limited = services.find(({ limits }) => limits !== undefined);
  if (limited !== undefined) return `${limited.name} has a rate limit, a connection limit or a circuit breaker`;
  const caller = clients.find(hasOwnLimits) ?? services.find((service) => dependenciesOf(service).some(hasOwnLimits));
  return caller && `a call of ${caller.name} has a connection pool or a circuit breaker`;
}
