/** No autoscaling: the number stays what it is. What every other algorithm has to beat, in cost or in availability. */
import type { AutoscalingAlgorithm } from './autoscaler.ts';
import { decide } from './parts/decide.ts';

export const fixed: AutoscalingAlgorithm = {
  name: 'fixed',
  summary: 'keeps the initial number of instances',
  source: 'a choice: the baseline',
  options: {},
  decides: 'nothing',
  create: (_, bounds) => ({
    decide: (observation) => decide(observation, bounds, observation.replicas, 'fixed'),
  }),
};
