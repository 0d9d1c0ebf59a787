/** The mechanisms of a pool that failures can trigger by chance: ejections, its circuit breaker and health checks. */

import { pow } from '../../core/maths/pow.ts';
import { SECOND, toSeconds } from '../../core/time.ts';
import { breakerTrigger } from '../../engine/service-runtime/calls/policy/breaker-trigger.ts';
import type { SettingContext } from '../../engine/service-runtime/declared-settings.ts';
import type { ChanceTrigger, SteadyAttempts } from '../../engine/service-runtime/failure-model.ts';
import { highestLateChance } from './extrapolation/late-checks.ts';
import { rareStall } from './extrapolation/rare-stalls.ts';
import type { MaxFailsSpec, OutlierEjectionSpec, PoolSpec } from './pool.ts';

/** A server is paused for this many times the calls that eject it, since their number varies. */
const CALLS_MARGIN = 2;

export function poolTriggers(
  spec: PoolSpec,
  attempts: SteadyAttempts,
  system: SettingContext['system'],
): ChanceTrigger[] {
  const { name, initial, routing } = spec;
  const { outlierEjection, circuitBreaker, healthChecks } = routing;
  const triggers: ChanceTrigger[] = [];
  if (outlierEjection !== undefined) triggers.push(ejectionTrigger(spec, outlierEjection, attempts));
  if (circuitBreaker !== undefined) triggers.push(breakerTrigger(name, circuitBreaker, attempts));
  if (healthChecks !== undefined && !healthChecks.connectOnly) {
    const { every, timeout, unhealthyAfter } = healthChecks;
    const late = highestLateChance(spec, healthChecks, system);
    triggers.push({
      name: `a health check of ${name} that fails by chance`,
      perSecond: (initial * attempts.callers * pow(late, unhealthyAfter)) / toSeconds(every),
      hits: 'one server',
      length: (unhealthyAfter + 1) * (every + timeout),
    });
  }
  return [...triggers, rareStall(spec, system) ?? []].flat();
}

function ejectionTrigger(
  { name, initial }: PoolSpec,
  rules: OutlierEjectionSpec | MaxFailsSpec,
  { perSecond, failing, callers, timeout }: SteadyAttempts,
): ChanceTrigger {
  const ofPair = perSecond / (callers * initial);
  const needed = 'maxFails' in rules ? rules.maxFails : rules.consecutiveFailures;
  // Envoy needs the next call to fail too, and nginx any call within its timeout.
  const again = 'maxFails' in rules ? Math.min(1, failing * ofPair * toSeconds(rules.failTimeout)) : failing;
  return {
    name: `an ejection of a server of ${name} by chance`,
    perSecond: needed === 0 ? 0 : perSecond * failing * pow(again, needed - 1),
    hits: 'one server',
    length: Math.ceil(timeout + (CALLS_MARGIN * needed * SECOND) / ofPair),
  };
}
