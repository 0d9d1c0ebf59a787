/**
 * Lets a simulation go on after the measured period until the requests made in it are over: see
 * `measure/measured-requests.ts`. Most are within milliseconds, and all by their timeout.
 *
 * A timeout may be far longer than the run, where nobody is to give up. So this takes no longer than the period itself, or a
 * minute if that is more; what has no answer by then is of unknown outcome.
 */
import { MILLISECOND, MINUTE, SECOND } from '../core/time.ts';
import type { Simulation } from './build-simulation.ts';

const FIRST_STEP = MILLISECOND;
const LONGEST_STEP = SECOND;

/** `goesOn` is asked now and then; answers false as soon as that does. */
export function finishRequests(
  { kernel, start, end }: Pick<Simulation, 'kernel' | 'start' | 'end'>,
  underWay: () => number,
  goesOn: () => boolean,
): boolean {
  const last = end + Math.max(end - start, MINUTE);
  for (let step = FIRST_STEP; underWay() > 0 && kernel.now < last; step = Math.min(2 * step, LONGEST_STEP)) {
    kernel.run(Math.min(kernel.now + step, last));
    if (!goesOn()) return false;
  }
  return true;
}
