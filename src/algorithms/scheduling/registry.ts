/** The scheduling algorithms by name. Plug-ins add theirs before a scenario is read. */

import { type BuiltIn, builtInsByName } from '../../core/parameters.ts';
import { addWithMetrics } from '../metric-registry.ts';
import { balancedAllocation } from './balanced-allocation.ts';
import { bestFit } from './best-fit.ts';
import { dominantResourceFairness } from './dominant-resource-fairness.ts';
import { firstComeFirstServed } from './first-come-first-served.ts';
import { historyBased } from './history-based.ts';
import { leastAllocated } from './least-allocated.ts';
import { mostAllocated } from './most-allocated.ts';
import { priority } from './priority.ts';
import { random } from './random.ts';
import type { SchedulingAlgorithm } from './scheduler.ts';

/** Those that differ in the order first, then those that differ in the place. */
const builtIn: readonly BuiltIn<SchedulingAlgorithm>[] = [
  firstComeFirstServed,
  priority,
  dominantResourceFairness,
  historyBased,
  random,
  leastAllocated,
  mostAllocated,
  balancedAllocation,
  bestFit,
];
const algorithms = builtInsByName<SchedulingAlgorithm>(builtIn);

export const schedulingAlgorithms: ReadonlyMap<string, SchedulingAlgorithm> = algorithms;

/** Registers `algorithm` under its name. Throws if the name is taken or a required member is missing. */
export const registerScheduling = (algorithm: SchedulingAlgorithm): void =>
  addWithMetrics(algorithms, algorithm, {
    called: 'a scheduling algorithm',
    needs: ['options', 'create(environment, options)'],
  });
