/**
 * The source of a plan: a seed and, for a mutation, the plans that it derives from. It reproduces the plan and is cheap
 * to pass around.
 */
import type { Micros } from '../core/time.ts';
import { drawPlan } from './draw-plan.ts';
import type { HuntSpace } from './hunt-space.ts';
import { mutatePlan } from './mutate-plan.ts';
import type { Plan } from './plan.ts';
import { drawRangePlan } from './ranges/draw-range-plan.ts';

export interface MutationBase {
  readonly plan: Plan;
  /** May lend decisions. */
  readonly other: Plan;
  /** When the run of `plan` met something rare. */
  readonly reached: Micros;
}

export interface PlanSource {
  readonly seed: number;
  /** Absent: drawn from nothing. */
  readonly near?: MutationBase;
}

export function buildPlan(space: HuntSpace, { seed, near }: PlanSource): Plan {
  if (space.rangePlacements !== undefined) return drawRangePlan(space, seed, near);
  return near === undefined ? drawPlan(space, seed) : mutatePlan(space, near, seed);
}
