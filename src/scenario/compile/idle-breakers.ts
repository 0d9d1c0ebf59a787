/** Circuit breakers that never get their `minimum` of responses in a window. Only clients with a steady rate give a bound on that. */

import type { CircuitBreakerSpec } from '../../algorithms/retry/call-policy.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import { successorsOf } from '../../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import type { Scenario } from '../scenario.ts';
import type { Ineffective, IneffectiveRule } from './ineffective-settings.ts';

const neverOpens = (minimum: number, most: number): Ineffective['why'] => [
  `the breaker needs ${minimum} responses in its window to open, and the load gives it at most ${most}`,
  'a lower minimum, or a longer window',
];

/** By Bernstein's inequality, a Poisson count exceeds this with a probability below e^-50. */
const poissonMax = (mean: number): number => mean + 10 * Math.sqrt(mean) + 34;

/** Infinity if no bound is known. */
function mostResponses(client: ClientSpec, window: Micros): number {
  if (client.kind !== 'open' || client.hedge !== undefined || client.retry.policy !== undefined) return Infinity;
  const { arrivals, timeout, retry } = client;
  if (timeout === Infinity) return Infinity;
  if (arrivals.kind !== 'constant' && arrivals.kind !== 'poisson') return Infinity;
  // A request that ends in the window may have begun one timeout before it.
  const mean = arrivals.rate * toSeconds(window + timeout);
  return (Math.floor(arrivals.kind === 'constant' ? mean : poissonMax(mean)) + 1) * retry.attempts;
}

function idleBreaker(
  owner: Ineffective['path'],
  breaker: CircuitBreakerSpec | undefined,
  callers: readonly ClientSpec[],
): Ineffective[] {
  if (breaker === undefined || callers.length === 0) return [];
  const most = callers.reduce((sum, client) => sum + mostResponses(client, breaker.window), 0);
  // The limit on in-flight requests works without opening.
  const name = breaker.maxInFlight < Infinity ? 'circuitBreaker.failures' : 'circuitBreaker';
  return most < breaker.minimum
    ? [{ path: [...owner, 'circuitBreaker'], name, why: neverOpens(breaker.minimum, most) }]
    : [];
}

/** For the breaker that a service gives to its callers. */
export function idleServiceBreaker(
  name: string,
  breaker: CircuitBreakerSpec | undefined,
  { services, clients }: Scenario,
): Ineffective[] {
  if (breaker === undefined || services.some((spec) => successorsOf(spec, services).includes(name))) return [];
  return idleBreaker(
    ['services', name],
    breaker,
    clients.filter(({ target }) => target === name),
  );
}

export const idleBreakers: IneffectiveRule = (scenario) => [
  ...scenario.clients.flatMap((client) => idleBreaker(['clients', client.name], client.circuitBreaker, [client])),
  ...scenario.services.flatMap((spec: BaseSpec) =>
    idleServiceBreaker(spec.name, spec.limits?.circuitBreaker, scenario),
  ),
];
