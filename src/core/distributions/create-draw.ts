/** Samplers: shared distributions, each bound to a named random stream. */

import { getOrCreate } from '../get-or-create.ts';
import { type RandomStream, randomStream } from '../random/random-stream.ts';
import { createDistribution } from './create-distribution.ts';
import type { Distribution, DistributionSpec } from './distribution.ts';

/**
 * Caches one `Distribution` per spec object, so that all machines of one kind share it. Distributions hold no state.
 */
export function createDistributionCache(): (spec: DistributionSpec) => Distribution {
  const bySpec = new Map<DistributionSpec, Distribution>();
  return (spec) => {
    const distribution = getOrCreate(bySpec, spec, () => createDistribution(spec));
    return distribution;
  };
}

/** A distribution bound to a named stream, which is created at the first draw. A constant draws nothing. */
export type Sampler = () => number;

export function createDraw(distribution: Distribution, seed: number, name: string): Sampler {
  const { mean, standardDeviation } = distribution;
  if (standardDeviation === 0) return () => mean;
  let stream: RandomStream | undefined;
  return () => {
    if (stream === undefined) stream = randomStream(seed, name);
    return distribution.sample(stream);
  };
}
