/**
 * Under heavy load some request is always in flight, so the cluster would never be found idle. Now and then the clients therefore hold
 * new requests back until the others are answered. If the cluster is idle then, time is skipped, and the held requests are extrapolated
 * together with the skipped ones.
 */

import type { Micros } from '../../../core/time.ts';
import type { Load } from '../../../engine/workload/load.ts';
import type { Simulation } from '../../build-simulation.ts';
import { steadyStatesOf } from './idle-check.ts';
import { isTooBusy } from './timeout-risk.ts';

/** Checks that find the cluster busy before a drain. The number doubles after each drain that fails, up to the maximum. */
const CHECKS_BEFORE = 5;
const CHECKS_BEFORE_MAX = 320;
/** The factor after a drain that found skipping too risky. */
const AFTER_REFUSAL = 80;
/** Checks during a drain. */
const CHECKS_DURING = 3;
/** A drain needs this much time until the next scheduled event. */
const GAP_MIN: Micros = 60_000_000;

export interface RequestDrain {
  /** Begins or ends a drain when that is due. */
  foundBusy(end: Micros): void;
  /** The loads have been resumed. `too soon`: more requests are to be simulated before a fast-forward. */
  foundIdle(outcome: 'skipped' | 'too soon' | 'refused'): void;
}

export interface RequestDrainOptions {
  /** Whether `length` would be skipped if the cluster were found idle. */
  readonly isWanted: (length: Micros) => boolean;
  /** Resumes these loads after a drain that failed. */
  readonly release: (held: readonly Load[]) => void;
}

export function createRequestDrain(
  simulation: Simulation,
  loads: readonly Load[],
  { isWanted, release }: RequestDrainOptions,
): RequestDrain {
  const { kernel, faults, monitoring } = simulation;
  const services = steadyStatesOf(simulation);
  /** Probes are held too once that has proved necessary, as where many of them cross regions. */
  let held = loads.filter(({ probe }) => !probe);
  if (held.length === 0) held = [...loads];
  let checksBefore = CHECKS_BEFORE;
  let checks = 0;
  let holding = false;

  /** Requests are answered, so the held ones may count as answered. */
  const isServed = (): boolean =>
    faults.inert() &&
    services.every((service) => service.converged === undefined || service.converged() !== undefined) &&
    !services.some((service) => service.laggingConnections?.());
  const isWorthIt = (end: Micros): boolean => {
    for (const load of loads) load.suspend();
    monitoring?.suspend();
    const next = Math.min(kernel.nextScheduled, end);
    for (const load of loads) load.resume(kernel.now);
    monitoring?.resume();
    return next - kernel.now > GAP_MIN && isWanted(next - kernel.now);
  };

  return {
    foundBusy(end) {
      checks++;
      if (holding && checks >= CHECKS_DURING) {
        release(held);
        held = [...loads];
        holding = false;
        checks = 0;
        checksBefore = Math.max(checksBefore, Math.min(2 * checksBefore, CHECKS_BEFORE_MAX));
      } else if (!holding && checks >= checksBefore) {
        checks = 0;
        holding = held.length > 0 && isServed() && !isTooBusy(simulation) && isWorthIt(end);
        if (holding) for (const load of held) load.suspend();
      }
    },
    foundIdle(outcome) {
      if (outcome !== 'refused') checksBefore = CHECKS_BEFORE;
      // What makes skipping too risky seldom goes away.
      else if (holding) checksBefore *= AFTER_REFUSAL;
      holding = false;
      checks = 0;
    },
  };
}
