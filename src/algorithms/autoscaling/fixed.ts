/**
 * No autoscaling: the number of instances stays fixed. It is the baseline for the cost and availability of the others.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { AutoscalingAlgorithm } from './autoscaler.ts';
import { decide } from './parts/decide.ts';

export const fixed: BuiltIn<AutoscalingAlgorithm> = {
  name: 'fixed',
  knownAs: 'static manual',
  summary: 'keeps the initial number of instances',
  source: 'a choice: the baseline',
  memory: 0,
  options: {},
  decides: 'nothing',
  create: (_, bounds) => ({
    decide: (observation) => decide(observation, bounds, observation.replicas, 'fixed'),
  }),
};
