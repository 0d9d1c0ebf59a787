/**
 * Scores a machine for a task that fits on it: one of the three parts of a scheduler. The machine with the highest
 * score gets the task; ties go to the first machine.
 */

import type { BuiltIn, Parameter, Parameters, ParameterValue } from '../../core/parameters.ts';
import { composeScheduler } from './compose-scheduler.ts';
import { BACKFILL, type Backfill } from './parts/pending-queue.ts';
import { PREEMPTION } from './parts/preemption.ts';
import { priorityOrder } from './queue-orders.ts';
import type { Resources, SchedulerEnvironment, SchedulingAlgorithm } from './scheduler.ts';

/** `free`: the machine's free resources before the task is placed. */
export type PlacementScore = (capacity: Resources, free: Resources, demand: Resources) => number;

/** Scores all machines equally, so the first one that fits gets the task. */
export const firstFitScore: PlacementScore = () => 0;

/**
 * Prefers the machine with the least capacity left, measured as the Euclidean length of the vector of shares that stay
 * free (R. Panigrahy et al., "Heuristics for vector bin packing", 2011, norm-based greedy). With one resource this is
 * best fit.
 */
export const bestFitScore: PlacementScore = (capacity, free, demand) => {
  let squares = 0;
  for (let kind = 0; kind < capacity.length; kind++) {
    if (capacity[kind] === 0) continue;
    const left = (free[kind] - demand[kind]) / capacity[kind];
    squares += left * left;
  }
  return -squares;
};

/**
 * Spreads tasks. The score is the mean free percentage of the resources after placement, 0..100. It is Kubernetes'
 * `leastResourceScorer` with equal weights and the same integer arithmetic.
 */
export const leastAllocatedScore: PlacementScore = (capacity, free, demand) => {
  let sum = 0;
  for (let kind = 0; kind < capacity.length; kind++) {
    const left = free[kind] - demand[kind];
    if (capacity[kind] > 0 && left > 0) sum += Math.floor((left * 100) / capacity[kind]);
  }
  return Math.floor(sum / capacity.length);
};

/**
 * Packs tasks. The score is the mean used percentage of the resources after placement, 0..100. It is Kubernetes'
 * `mostResourceScorer` with equal weights and the same integer arithmetic.
 */
export const mostAllocatedScore: PlacementScore = (capacity, free, demand) => {
  let sum = 0;
  for (let kind = 0; kind < capacity.length; kind++) {
    if (capacity[kind] === 0) continue;
    const used = Math.min(capacity[kind], capacity[kind] - free[kind] + demand[kind]);
    sum += Math.floor((used * 100) / capacity[kind]);
  }
  return Math.floor(sum / capacity.length);
};

/**
 * Balances resource use. The score reflects how the task changes a machine's balance, 100 · (1 − σ) where σ is the
 * standard deviation of the shares in use of each resource. It is an integer: 75 for no change, up to 100 for an
 * improvement and down to 50 for a deterioration. This is Kubernetes' `balancedResourceScorer` since 1.36 (before, the
 * balance with the task alone); after W. Huang et al., "An energy efficient virtual machine placement algorithm with
 * balanced resource utilization".
 */
export const balancedAllocationScore: PlacementScore = (capacity, free, demand) => {
  const change = balance(capacity, free, demand) - balance(capacity, free);
  return 50 + Math.floor((50 + change) / 2);
};

/** 50 to 100. */
function balance(capacity: Resources, free: Resources, demand?: Resources): number {
  const shares: number[] = [];
  for (let kind = 0; kind < capacity.length; kind++) {
    if (capacity[kind] === 0) continue;
    shares.push(Math.min(1, (capacity[kind] - free[kind] + (demand?.[kind] ?? 0)) / capacity[kind]));
  }
  return Math.floor((1 - deviation(shares)) * 100);
}

function deviation(shares: readonly number[]): number {
  if (shares.length < 2) return 0;
  // As Kubernetes does: the last bit decides what is rounded down.
  if (shares.length === 2) return Math.abs((shares[0] - shares[1]) / 2);
  const mean = shares.reduce((sum, share) => sum + share, 0) / shares.length;
  const squares = shares.reduce((sum, share) => sum + (share - mean) * (share - mean), 0);
  return Math.sqrt(squares / shares.length);
}

/** Picks uniformly among the machines on which the task fits. */
export const randomScore =
  (random: () => number): PlacementScore =>
  () =>
    random();

/**
 * Defines a scheduling algorithm by its placement score. Like the Kubernetes scheduler, it takes tasks by priority,
 * with optional preemption. `scoreFor` is called once for each scheduler.
 */
export function byScore(
  described: Pick<SchedulingAlgorithm, 'name' | 'knownAs' | 'summary' | 'source'>,
  scoreFor: (environment: SchedulerEnvironment) => PlacementScore,
): BuiltIn<SchedulingAlgorithm> {
  const options: Parameters = { preemption: PREEMPTION, backfill: BACKFILL };
  return {
    ...described,
    memory: 0,
    options,
    create: (environment, { preemption, backfill }: Readonly<Record<string, ParameterValue>>) =>
      composeScheduler(environment.machines, {
        order: priorityOrder(),
        score: scoreFor(environment),
        preemption: preemption as boolean,
        backfill: backfill as Backfill,
      }),
  };
}

/** Where tasks go, for algorithms whose point is the order. */
const SCORES: ReadonlyMap<string, PlacementScore> = new Map([
  ['first-fit', firstFitScore],
  ['best-fit', bestFitScore],
  ['least-allocated', leastAllocatedScore],
  ['most-allocated', mostAllocatedScore],
  ['balanced-allocation', balancedAllocationScore],
]);

export const PLACEMENT: Parameter = {
  type: { oneOf: [...SCORES.keys()] },
  doc: 'which of the nodes with enough room gets a task; in the order of the values: the first, the one with the least room left afterwards, the emptiest, the fullest, or the one whose shares of used cores and used memory the task evens out most',
  default: 'first-fit',
  source: 'Johnson 1973',
  swarm: [...SCORES.keys()],
};

export const placementOf = (value: ParameterValue): PlacementScore => SCORES.get(String(value)) ?? firstFitScore;
