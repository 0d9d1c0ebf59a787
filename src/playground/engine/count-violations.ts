/**
 * Estimates when a violation became inevitable. The run is replayed up to an event and reseeded there. The share of
 * such branches that violate the same property shows how much was already decided at that event.
 */

import { withReseed } from '../../core/random/reseed.ts';
import type { Micros } from '../../core/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { buildSimulation, type Simulation } from '../../simulation/build-simulation.ts';
import { checkScenario } from '../../simulation/check-scenario.ts';

export interface PlayedRun {
  readonly scenario: Scenario;
  readonly seed: number;
}

/** Events between two looks at whether it has broken. */
const STRIDE = 500;

export interface ViolationCount {
  readonly broken: number;
  /** The simulated time of the event. */
  readonly time: Micros;
}

/**
 * Counts the branches that violate `property`, among those numbered `from` up to `from + runs` that begin after
 * `event`.
 */
export function countViolations(
  run: PlayedRun,
  property: string,
  event: number,
  from: number,
  runs: number,
): ViolationCount {
  const branches = Array.from({ length: runs }, (_, i) => runBranch(run, property, event, from + i));
  return { broken: branches.filter(({ isBroken }) => isBroken).length, time: branches[0].time };
}

function runBranch(
  { scenario, seed }: PlayedRun,
  property: string,
  event: number,
  reseed: number,
): { readonly isBroken: boolean; readonly time: Micros } {
  return withReseed((change) => {
    let isBroken = false;
    let simulation: Simulation | undefined;
    let check!: ReturnType<typeof checkScenario>;
    simulation = buildSimulation(scenario, seed, (trace) => {
      check = checkScenario(scenario, seed, trace, {
        simulation: () => simulation,
        onViolation(violation) {
          isBroken ||= violation.property === property;
        },
      });
    });
    const { kernel, end } = simulation;
    kernel.run(end, event);
    const time = kernel.now;
    change(reseed);
    while (!isBroken && kernel.run(end, STRIDE) === STRIDE);
    // Some properties are judged at the end, such as the histories of clients.
    if (!isBroken) check.finish(kernel.now);
    return { isBroken, time };
  });
}
