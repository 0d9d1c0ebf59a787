/** A wrapper leaves the choice among the backends of a zone, or for a new session, to the algorithm that its option `over` names. */
import { defaultValues, type ParameterValues } from '../../../core/parameters.ts';
import type { BalancingAlgorithm } from '../balancer.ts';

/** The `ignoresWeights` of a wrapper of the algorithms `inner`. */
export const wrappedIgnoresWeights =
  (inner: ReadonlyMap<string, BalancingAlgorithm>) =>
  ({ over }: ParameterValues): boolean => {
    const algorithm = inner.get(over as string);
    return algorithm?.ignoresWeights?.(defaultValues(algorithm.options)) ?? false;
  };
