/** How often failures that occur by chance open a circuit breaker. */

import type { CircuitBreakerSpec } from '../../../../algorithms/retry/call-policy.ts';
import { exp } from '../../../../core/maths/exp.ts';
import { ln } from '../../../../core/maths/ln.ts';
import { SECOND, toSeconds } from '../../../../core/time.ts';
import type { ChanceTrigger, SteadyAttempts } from '../../failure-model.ts';

/** Any failure may be the one that opens it. Chernoff's bound gives the chance that its window then has enough others. */
export function breakerTrigger(
  service: string,
  { window, minimum, failures: share }: CircuitBreakerSpec,
  { perSecond, failing, callers, timeout }: SteadyAttempts,
): ChanceTrigger {
  const ofCaller = perSecond / callers;
  const calls = Math.max(minimum, ofCaller * toSeconds(window));
  const ofSuccesses = share < 1 ? (1 - share) * ln((1 - share) / (1 - failing)) : 0;
  const chance = failing >= share ? 1 : exp(-calls * (share * ln(share / failing) + ofSuccesses));
  return {
    name: `a circuit breaker for ${service} that opens by chance`,
    perSecond: perSecond * Math.min(failing, chance),
    hits: 'all servers',
    length: Math.ceil(timeout + Math.max(share * window, (minimum * SECOND) / ofCaller)),
  };
}
