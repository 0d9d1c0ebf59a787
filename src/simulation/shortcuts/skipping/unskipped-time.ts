/** Notices when a long time is simulated without any skip, so that the user can be told why. */

import { HOUR, type Micros } from '../../../core/time.ts';
import { whyNeverIdle } from '../../../scenario/memory/shortcuts.ts';
import type { Simulation } from '../../build-simulation.ts';
import { findIdle, steadyStatesOf } from './idle-check.ts';

export interface UnskippedTime {
  /** Why nothing can be skipped, as the end of a sentence. */
  readonly reason: string;
  /** Simulated times: the last skip, the present, and when the next fault ends or the run does. */
  readonly since: Micros;
  readonly now: Micros;
  readonly until: Micros;
}

/**
 * Calls `tell` after every simulated hour without a skip. Call the returned function at each check, with whether
 * anything was skipped and which alert, if any, prevents fast-forwarding.
 */
export function watchUnskippedTime(
  simulation: Simulation,
  tell: (notice: UnskippedTime) => void,
): (skipped: boolean, undecidedAlert?: string) => void {
  const { kernel, faults, end } = simulation;
  // The user was told before the run that this scenario cannot be skipped.
  if (whyNeverIdle(simulation.scenario) !== undefined) return () => {};
  let since = kernel.now;
  let told = since;
  return (skipped, undecidedAlert) => {
    const { now } = kernel;
    if (skipped && undecidedAlert === undefined) since = told = now;
    if (now - told < HOUR) return;
    told = now;
    const until = Math.min(end, ...faults.active().map((fault) => fault.until ?? end));
    const reason =
      undecidedAlert === undefined
        ? whyNotIdle(simulation)
        : `the alert ${undecidedAlert} is so close to its threshold that it can fire by chance`;
    tell({ reason, since, now, until });
  };
}

/** What prevents skipping at this moment, as the end of a sentence. */
function whyNotIdle(simulation: Simulation): string {
  const { faults, clients } = simulation;
  const active = faults.active().find(({ inert }) => !inert);
  if (active !== undefined) return `a fault is active (${active.description})`;
  const [obstacle] = steadyStatesOf(simulation).flatMap((service) => service.obstacle?.() ?? []);
  if (obstacle !== undefined) return obstacle;
  if (findIdle(simulation) !== undefined) return 'the risk of a late message or disk sync is too high';
  const caller = clients.find((client) => client.pending() > 0);
  return caller === undefined ? 'messages are in flight' : `${caller.name} always has requests in flight`;
}
