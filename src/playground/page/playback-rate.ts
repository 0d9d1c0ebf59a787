/** Playback rates, in microseconds of the run per second. */
import type { Micros } from '../../core/time.ts';
import type { Branch } from './branch.ts';

const RATES: readonly number[] = [1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9].flatMap((rate) => [rate, 3 * rate]);
/** A message should be seen for about so many seconds. */
const FLIGHT_SECONDS = 0.8;
/** The rate for scenes in which single messages do not matter, and queues grow and shrink within seconds. */
const CROWD_RATE = 3e5;
/** The least and the most that the way from one step of a lesson to the next takes. */
const TRIP_SECONDS = { min: 0.8, max: 6 };

export function initialRate(branch: Branch): number {
  const single = branch.opened.layout.stores.length > 0;
  const rate = single ? branch.latency / FLIGHT_SECONDS : CROWD_RATE;
  return RATES.findLast((one) => one <= rate) ?? RATES[0];
}

/** The rate so many steps faster, or slower if `steps` is negative. */
export const steppedRate = (rate: number, steps: number): number =>
  RATES[Math.min(Math.max(RATES.indexOf(rate) + steps, 0), RATES.length - 1)];

/** The rate at which a lesson plays the `span` between two steps. */
export function tripRate(branch: Branch, span: Micros): number {
  const natural = (span / branch.latency) * FLIGHT_SECONDS;
  return span / Math.min(Math.max(natural, TRIP_SECONDS.min), TRIP_SECONDS.max);
}
