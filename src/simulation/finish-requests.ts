/**
 * Continues a simulation after the measured period until the requests made in it have ended (see
 * `engine/measure/measured-requests.ts`). Most end within milliseconds, and all by their timeout.
 *
 * A timeout may be far longer than the run. The extension is therefore limited to the length of the period, or to a
 * minute if that is longer. Requests that are still unanswered then have an unknown outcome. Clients without a timeout
 * get further time (`await-untimed-requests.ts`).
 */
import { MILLISECOND, MINUTE, SECOND } from '../core/time.ts';
import { awaitUntimedRequests } from './await-untimed-requests.ts';
import type { Simulation } from './build-simulation.ts';

const FIRST_STEP = MILLISECOND;
const LONGEST_STEP = SECOND;

/** Polls `goesOn`, and returns false as soon as it does. */
export function finishRequests(simulation: Simulation, inFlight: () => number, goesOn: () => boolean): boolean {
  const { scenario, kernel, start, end } = simulation;
  const timeouts = scenario.clients.map(({ timeout }) => timeout);
  const hasUntimed = timeouts.includes(Infinity);
  const longestTimeout = hasUntimed ? Math.max(SECOND, ...timeouts.filter(Number.isFinite)) : Infinity;
  const last = end + Math.min(longestTimeout, Math.max(end - start, MINUTE));
  for (let step = FIRST_STEP; inFlight() > 0 && kernel.now < last; step = Math.min(2 * step, LONGEST_STEP)) {
    kernel.run(Math.min(kernel.now + step, last));
    if (!goesOn()) return false;
  }
  return !hasUntimed || awaitUntimedRequests(simulation, inFlight, goesOn);
}
