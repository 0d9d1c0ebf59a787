/**
 * Each request to a backend drawn with a chance proportional to its weight, in constant time by the alias method. A
 * backend that may not be used is drawn again, so the others keep their proportions.
 */
import type { BuiltIn } from '../../core/parameters.ts';
import type { BalancingAlgorithm } from './balancer.ts';
import { aliasTable } from './parts/alias-table.ts';
import { weightsOf } from './parts/backend-records.ts';
import { weightedAvailable } from './parts/choose-available.ts';

export const weightedRandom: BuiltIn<BalancingAlgorithm> = {
  name: 'weighted-random',
  summary: 'picks a random backend, in proportion to its weight',
  source: 'Walker, ACM TOMS 3 (1977); Vose, IEEE TSE 17 (1991)',
  complexity: 'pick O(1), update O(n)',
  memory: 0,
  options: {},
  create(environment) {
    let weights = weightsOf([]);
    let table = aliasTable(weights);
    return {
      update(backends) {
        weights = weightsOf(backends);
        table = aliasTable(weights);
      },
      pick: () => weightedAvailable(environment, weights, table),
      sent() {},
      ended() {},
    };
  },
};
