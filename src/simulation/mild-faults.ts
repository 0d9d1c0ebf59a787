/** A *mild* fault neither takes capacity from a service nor makes its callers retry, so it does not explain an overload. */
import type { CallPolicy } from '../algorithms/retry/call-policy.ts';
import type { Micros } from '../core/time.ts';
import type { FaultObservation } from '../engine/kernel/observation.ts';
import { hasAnyEffect, hasOnlyEffects } from '../engine/kernel/observations/fault-effects.ts';
import { allCallsOf, isMovable, kindOf, nodesOf } from '../engine/service-runtime/registry.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** A handshake and a request. */
const MESSAGES_PER_ATTEMPT = 4;

/** When a caller gives up or sends another attempt. A hedge at a quantile can follow any delay. */
function firstReaction({ timeout, attemptTimeout, hedge }: CallPolicy): Micros {
  if (hedge === undefined) return Math.min(timeout, attemptTimeout);
  return 'time' in hedge.after ? Math.min(timeout, attemptTimeout, hedge.after.time) : 0;
}

export function mildFaultsOf({ clients, services }: Scenario): (fault: FaultObservation) => boolean {
  const shortestWait = Math.min(...[...clients, ...services.flatMap((spec) => allCallsOf(spec))].map(firstReaction));
  const stateful = new Set(
    services.flatMap((spec) => (isMovable(spec) && !kindOf(spec).holdsData ? [] : nodesOf(spec))),
  );
  return ({ effects, addedLatency, nodes }) => {
    if (addedLatency !== undefined) return MESSAGES_PER_ATTEMPT * addedLatency <= shortestWait;
    const usesDisk = nodes.some((node) => stateful.has(node));
    const mild = { clock: ['offset', 'drifting'], disk: usesDisk ? [] : (['slowed', 'full'] as const) } as const;
    return hasAnyEffect(effects, mild) && hasOnlyEffects(effects, mild);
  };
}
