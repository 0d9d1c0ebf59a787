/** The chance that a call fails in the steady state, by the errors, timeouts and limits that the scenario states on its path. */

import { pow } from '../../../core/maths/pow.ts';
import type { CallSpec } from '../egress.ts';
import { dependenciesOf, kindOf } from '../registry.ts';
import type { ServiceSpec } from '../service.ts';

type Call = Pick<CallSpec, 'target' | 'timeout' | 'attemptTimeout' | 'retry'>;

/** A bound on the chance that a required call of the list fails. `hasPath`: every call is made, whatever its share. */
export const anyFails = (calls: readonly CallSpec[], chanceOf: (call: CallSpec) => number, hasPath = false): number =>
  calls.reduce((sum, call, i) => {
    if (!call.required) return sum;
    const made = (hasPath ? 1 : call.share) * (call.fanOut?.count ?? 1);
    return sum + made * chanceOf(call) * (call.isFallback ? chanceOf(calls[i - 1]) : 1);
  }, 0);

/** `loadOf`: the share of a service's slots that are in use, and of its requests that bursts lose. */
export function callFailureChance(
  services: readonly ServiceSpec[],
  first: Call,
  hasPath = false,
  loadOf = (_: ServiceSpec) => ({ utilization: 0, inBursts: 0 }),
): number {
  const known = new Map<Call, number>();
  const ofCall = (call: Call): number => {
    const spec = services.find(({ name }) => name === call.target);
    if (spec === undefined || known.has(call)) return known.get(call) ?? 0;
    // Ends the recursion where services call each other in a circle.
    known.set(call, 0);
    const { utilization, inBursts } = loadOf(spec);
    const own = (timeout: number): number =>
      inBursts + (kindOf(spec).failures?.steadyFailures?.(spec, { timeout, utilization }) ?? 0);
    const below = anyFails(dependenciesOf(spec), ofCall, hasPath);
    // An attempt that uses up the whole timeout is not retried, and a condition or a window may rule out the retry of any other.
    const attempts = (call.retry.on ?? call.retry.within) === undefined ? call.retry.attempts : 1;
    const timedOut = own(call.timeout) - own(Infinity);
    const ofAttempt = Math.min(1, own(Math.min(call.timeout, call.attemptTimeout)) - timedOut + below);
    const chance = Math.min(1, timedOut + pow(ofAttempt, attempts));
    known.set(call, chance);
    return chance;
  };
  return ofCall(first);
}
