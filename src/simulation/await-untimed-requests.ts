/**
 * Continues a simulation after the measured period for the requests of clients with `timeout: none`. No timer ends such a request, and
 * heartbeats and arrivals never stop, so a slow request has to be told from one that will never end.
 *
 * The run goes on, with the same load and faults, for as long as these requests keep ending. A *stall* is a time in which none does. The
 * run gives up once a stall has outlasted both:
 *
 * - the time that a request can need without a sign: a retransmission, the longest work that a server holds, or a timeout of an attempt;
 * - a number of events. While waiting is cheap, it also covers unknown delays, such as a fault that ends long after the period.
 */
import { DAY, MINUTE, type Micros, SECOND } from '../core/time.ts';
import { STREAM_OPTIONS } from '../engine/cluster/network/retransmission.ts';
import type { Simulation } from './build-simulation.ts';

/** A lost message is sent again within this time. In a shorter period the back-off of TCP cannot grow so long. */
const RETRANSMISSION_WAIT_MAX: Micros = STREAM_OPTIONS.retransmitMax + 10 * SECOND;

/** A stall may last this many times the longest work, which leaves room for further servers and for shared or slow cores. */
const WORK_FACTOR = 4;

/** A stall has at least so many events, which take under 0.1 s, and this share of those of the run. */
const STALL_EVENTS_MIN = 200_000;
const STALL_EVENTS_SHARE = 0.25;

/** Few events can span centuries, so their number keeps a stall going only for this time, or the period if that is longer. */
const CHEAP_STALL_MAX: Micros = 30 * DAY;

/** All waiting ends after so many times the events of the run. A FIFO queue with a hundredfold overload is empty by then. */
const EVENTS_FACTOR_MAX = 100;
const EVENTS_MAX_MIN = 20_000_000;

/** Times are exact for 285 years. */
const TIME_MAX: Micros = Number.MAX_SAFE_INTEGER - DAY;

/** A step is this share of the time since the period, so that hours take few steps and little is simulated in vain. */
const STEP_SHARE = 1 / 32;

function longestSilence({ scenario, services, start, end }: Simulation): Micros {
  const retransmission = Math.min(Math.max(end - start, MINUTE), RETRANSMISSION_WAIT_MAX);
  const attempts = scenario.clients.filter(({ timeout }) => timeout === Infinity).map((each) => each.attemptTimeout);
  const work = [...services.values()].map((service) => service.longestWork?.() ?? 0);
  return retransmission + WORK_FACTOR * Math.max(0, ...work, ...attempts.filter(Number.isFinite));
}

/** Polls `goesOn`, and returns false as soon as it does. */
export function awaitUntimedRequests(simulation: Simulation, inFlight: () => number, goesOn: () => boolean): boolean {
  const { kernel, start, end } = simulation;
  const stallEvents = Math.max(STALL_EVENTS_MIN, STALL_EVENTS_SHARE * kernel.events);
  const eventsMax = kernel.events + Math.max(EVENTS_MAX_MIN, EVENTS_FACTOR_MAX * kernel.events);
  let stall = { since: end, events: kernel.events, inFlight: inFlight() };
  let silence = 0;
  const isHopeless = (): boolean => {
    const length = kernel.now - stall.since;
    const isCheap = kernel.events - stall.events < stallEvents && length < Math.max(CHEAP_STALL_MAX, end - start);
    if (isCheap || length < silence) return false;
    silence = longestSilence(simulation);
    return length >= silence;
  };
  while (stall.inFlight > 0 && kernel.events < eventsMax && kernel.now < TIME_MAX && !isHopeless()) {
    const step = Math.max(SECOND, Math.floor(STEP_SHARE * (kernel.now - end)));
    kernel.run(Math.min(kernel.now + step, TIME_MAX), STALL_EVENTS_MIN);
    if (!goesOn()) return false;
    if (inFlight() < stall.inFlight) stall = { since: kernel.now, events: kernel.events, inFlight: inFlight() };
  }
  return true;
}
