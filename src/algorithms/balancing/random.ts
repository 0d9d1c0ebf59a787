/**
 * Sends each request to a uniformly drawn backend, which makes each an M/M/1 queue if arrivals are Poisson and service
 * is exponential. It is the baseline for all other balancers. Weights are ignored. After an unavailable backend, it
 * draws again.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { BalancingAlgorithm } from './balancer.ts';
import { randomAvailable } from './parts/choose-available.ts';

export const random: BuiltIn<BalancingAlgorithm> = {
  name: 'random',
  summary: 'picks a backend uniformly at random',
  source: 'Mitzenmacher & Upfal, Probability and Computing (2005), ch. 5; Envoy RANDOM',
  complexity: 'pick O(1), update O(1)',
  memory: 0,
  options: {},
  ignoresWeights: () => true,
  create(environment) {
    let count = 0;
    return {
      update(backends) {
        count = backends.length;
      },
      pick: () => randomAvailable(environment, count),
      sent() {},
      ended() {},
    };
  },
};
