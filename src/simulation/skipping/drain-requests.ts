/**
 * Where many requests come a second there is no moment without any, and the cluster would never be found at rest. So now
 * and then its clients hold back their requests until those under way are answered. If the cluster is at rest then, the
 * calendar is skipped, and what was held back is counted with the requests that fall into the gap.
 */

import type { Micros } from '../../core/time.ts';
import type { Load } from '../../workload/load.ts';
import type { Simulation } from '../build-simulation.ts';
import { storesOf } from '../groups.ts';
import { isTooBusy } from './timeout-risk.ts';

/** Looks at a cluster that is not at rest before a lull; twice as many after each that was in vain, up to the most. */
const PATIENCE = 20;
const PATIENCE_MAX = 320;
/** Looks within a lull. */
const LENGTH = 3;
/** Nothing else may be due for so long. */
const WORTH: Micros = 60_000_000;

export interface RequestDrain {
  /** The cluster was looked at and is not at rest: begins a lull, or ends one, when it is time. */
  restless(end: Micros): void;
  /** It was at rest, and the requests go on. `too soon`: more of them are wanted before anything is skipped. */
  over(outcome: 'skipped' | 'too soon' | 'refused'): void;
}

export interface RequestDrainOptions {
  /** Whether `length` of calendar would be skipped if the cluster were found at rest. */
  readonly isWanted: (length: Micros) => boolean;
  /** Ends the wait of these requests, in vain. */
  readonly release: (held: readonly Load[]) => void;
}

export function createRequestDrain(
  simulation: Simulation,
  loads: readonly Load[],
  { isWanted, release }: RequestDrainOptions,
): RequestDrain {
  const { kernel, faults, monitoring, services } = simulation;
  const stores = storesOf(services);
  const held = loads.filter(({ probe }) => !probe);
  let patience = PATIENCE;
  let looks = 0;
  let holding = false;

  /** Requests are answered, so that those held back can be taken to have been. */
  const isServed = (): boolean => faults.inert() && stores.every((store) => store.leader() !== undefined);
  const isWorthIt = (end: Micros): boolean => {
    for (const load of loads) load.suspend();
    monitoring?.suspend();
    const next = Math.min(kernel.nextAppointment, end);
    for (const load of loads) load.resume(kernel.now);
    monitoring?.resume();
    return next - kernel.now > WORTH && isWanted(next - kernel.now);
  };

  return {
    restless(end) {
      looks++;
      if (holding && looks >= LENGTH) {
        release(held);
        holding = false;
        looks = 0;
        patience = Math.max(patience, Math.min(2 * patience, PATIENCE_MAX));
      } else if (!holding && looks >= patience) {
        looks = 0;
        holding = held.length > 0 && isServed() && !isTooBusy(simulation) && isWorthIt(end);
        if (holding) for (const load of held) load.suspend();
      }
    },
    over(outcome) {
      if (outcome !== 'refused') patience = PATIENCE;
      // What makes skipping too risky seldom goes away.
      else if (holding) patience *= PATIENCE;
      holding = false;
      looks = 0;
    },
  };
}
