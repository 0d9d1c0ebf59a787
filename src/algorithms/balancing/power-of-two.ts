/** The power of d choices with d = 2, under its common name. */
import type { BuiltIn } from '../../core/parameters.ts';
import type { BalancingAlgorithm } from './balancer.ts';
import { powerOfDChoices } from './power-of-d-choices.ts';

export const powerOfTwo: BuiltIn<BalancingAlgorithm> = {
  name: 'power-of-two',
  knownAs: 'p2c two-choices power-of-two-choices',
  summary: 'picks the less loaded of two random backends',
  source: powerOfDChoices.source,
  complexity: 'pick O(1), update O(n)',
  memory: 0,
  options: { load: powerOfDChoices.options.load },
  create: (environment, options) => powerOfDChoices.create(environment, { ...options, d: 2 }),
};
