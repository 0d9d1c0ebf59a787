/**
 * How soon a fault is detected depends on the phase of health checks, heartbeats and beacons. If the cluster's timers have stood still
 * for a multiple of their common period in all, a fault meets them in the same phase as in a full simulation.
 */
import { MINUTE, type Micros } from '../../core/time.ts';
import { kindOf } from '../../services/registry.ts';
import type { Simulation } from '../build-simulation.ts';
import { commonPeriod } from '../skipping/is-periodic.ts';

/** The timers run for up to this long to restore their phase. A period that would make it longer is left out. */
const PERIOD_MAX: Micros = MINUTE;

/** To be called while the cluster is idle. */
export function timerPeriod({ scenario, services, controlPlane }: Simulation): Micros {
  const periods = [
    ...scenario.services.flatMap((spec) => kindOf(spec).fastForward?.timerPeriods?.(spec) ?? []),
    ...(controlPlane?.rhythms ?? []),
    ...[...services.values()].flatMap(({ steadyState }) => steadyState?.idle()?.phases ?? []),
  ];
  return periods.reduce((common, period) => {
    const next = commonPeriod(common, period) ?? Number.POSITIVE_INFINITY;
    return next <= PERIOD_MAX ? next : common;
  }, 1);
}
