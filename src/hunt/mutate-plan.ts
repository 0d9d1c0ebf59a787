/**
 * A plan near another one: what the hunter tries around runs that reached something new. Either such a run is repeated up to
 * there and goes on in another way, or a few small steps are taken, each one a thing that a person would try: once more with
 * other luck, without this, that again, a little later, somewhere else, and then more trouble. A pure function of its
 * arguments.
 */
import { randomStream } from '../core/random/random-stream.ts';
import { createDraw } from './draw/draw.ts';
import { endOfFaults, enforceFaultModel } from './enforce-fault-model.ts';
import type { HuntSpace } from './hunt-space.ts';
import { huntedAlgorithm } from './hunted-algorithm.ts';
import { continueFrom } from './mutate/continue-from.ts';
import { MUTATIONS } from './mutate/mutations.ts';
import type { Plan } from './plan.ts';
import type { MutationBase } from './plan-source.ts';

/** How often the run is the same up to where it met something rare. */
const CONTINUED = 0.5;
const STEPS_MAX = 4;
/** How often a mutant has random streams of its own. */
const RESEEDED = 0.5;

/** RangeError if the registry does not know the protocol of the space. */
export function mutatePlan(space: HuntSpace, { plan, other, reached }: MutationBase, seed: number): Plan {
  const protocol = huntedAlgorithm(space.protocol);
  const draw = createDraw(randomStream(seed, 'hunt/mutation'));
  const context = { draw, space, protocol, other };
  if (draw.chance(CONTINUED)) {
    const continued = continueFrom(plan, reached, context);
    return enforceFaultModel(continued, endOfFaults(continued), space, protocol);
  }
  let mutant: Plan = draw.chance(RESEEDED) ? { ...plan, seed } : plan;
  const steps = 1 + draw.integer(STEPS_MAX);
  for (let step = 0; step < steps; step++) {
    mutant = draw.weighted(MUTATIONS).apply(mutant, context);
  }
  return enforceFaultModel(mutant, endOfFaults(mutant), space, protocol);
}
