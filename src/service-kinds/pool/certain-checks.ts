/**
 * The health checks of a large pool that are certain to pass. Every caller checks every server, so their number grows with the square of
 * the system. A check that only crosses a sound network to a ready server changes nothing, and passes without its two messages.
 */

import type { World } from '../../engine/cluster/cluster.ts';
import {
  EFFECT_VALUES,
  type EffectSet,
  ENDS_PROCESSES,
  hasOnlyEffects,
} from '../../engine/kernel/observations/fault-effects.ts';
import { readinessCallsOf } from '../../engine/service-runtime/registry.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import { highestLateChance } from './extrapolation/late-checks.ts';
import type { PoolSpec } from './pool.ts';

/** With fewer pairs of a caller and a server, checks are a small part of a run, and its trace shows all of them. */
const PAIRS_MIN = 1000;
/** The chance of a late check that counts as none: one in a thousand runs of a million checks would have one. */
const LATE_CHANCE_MAX = 1e-9;
/** A server that is running answers at once under these faults. */
const HARMLESS: EffectSet = {
  ...ENDS_PROCESSES,
  cpu: EFFECT_VALUES.cpu,
  disk: EFFECT_VALUES.disk,
  data: EFFECT_VALUES.data,
};

/** Returns whether a check that is sent to a ready server now will pass. Undefined if every check of the pool is sent. */
export function watchCertainChecks(
  { cluster, kernel, trace }: World,
  spec: PoolSpec,
  system: SystemSpec,
  callers: number,
): (() => boolean) | undefined {
  const checks = spec.routing.healthChecks;
  if (checks === undefined || callers * spec.nodes.length < PAIRS_MIN) return undefined;
  const needsServer = checks.queued || readinessCallsOf(spec, 'healthChecks').length > 0;
  if (needsServer || messagesMatter(cluster, system) || highestLateChance(spec, checks, system) > LATE_CHANCE_MAX)
    return undefined;
  const harmful = new Set<number>();
  trace.subscribe('fault', ({ id, phase, effects }) => {
    if (phase === 'end') harmful.delete(id);
    else if (!hasOnlyEffects(effects, HARMLESS)) harmful.add(id);
  });
  // A fault or a planned change could hit a check in flight.
  return () => harmful.size === 0 && kernel.nextPlanned > kernel.now + checks.timeout;
}

/** Whether a message is counted, costs CPU time or bandwidth, or shares a connection with requests. */
function messagesMatter({ channels, ports }: World['cluster'], { countMessages, topology }: SystemSpec): boolean {
  const { regionPairs, ...links } = topology.links;
  const isLimited = Object.values({ ...regionPairs, ...links }).some(({ bandwidth }) => bandwidth < Infinity);
  return isLimited || (countMessages ?? channels ?? ports ?? topology.streamTimeout) !== undefined;
}
