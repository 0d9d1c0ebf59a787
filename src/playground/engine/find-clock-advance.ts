/**
 * Finds how far a machine's clocks must advance for one of its timers to make a replica act now. In most protocols that
 * timer is the election timeout. The amount is found by trial, so this also works for plug-ins.
 */
import { MILLISECOND, type Micros } from '../../core/time.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { buildSimulation } from '../../simulation/build-simulation.ts';
import { layoutOf } from './run-layout.ts';

/** From 10 ms to 500 s. */
const STEPS: readonly Micros[] = [10, 100, 1000, 10_000, 100_000].flatMap((decade) =>
  [1, 2, 5].map((step) => step * decade * MILLISECOND),
);

/**
 * `time` is simulated time, and `place` the machine's position in the layout. Returns undefined if no timer has an
 * effect.
 */
export function findClockAdvance(scenario: Scenario, seed: number, time: Micros, place: number): Micros | undefined {
  const node = layoutOf(scenario).nodes[place];
  let acts = false;
  const { kernel, cluster } = buildSimulation(scenario, seed, (trace) => {
    trace.subscribe('protocol', (told) => {
      acts ||= told.node === node && told.time === time;
    });
  });
  kernel.run(time);
  acts = false;
  let gone = 0;
  return STEPS.find((step) => {
    cluster.rushClock(node, step - gone);
    gone = step;
    kernel.run(time);
    return acts;
  });
}
