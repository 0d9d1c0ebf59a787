/**
 * Gamma: mean shape · scale, standard deviation √shape · scale. For an integer `shape`, it is the sum of that many
 * exponential stages (Erlang).
 * Each sample takes one draw, by numerical inversion (maths/gamma-quantile.ts), and costs about a microsecond. The
 * rejection method of Marsaglia and Tsang (2000) would be faster, but streams would not stay aligned.
 */
import { gammaQuantile } from '../maths/gamma-quantile.ts';
import { regularizedGamma } from '../maths/regularized-gamma.ts';
import { openUniform } from '../random/open-uniform.ts';
import type { Distribution } from './distribution.ts';
import { requireParameter } from './require-parameter.ts';

/** `shape` in [0.01, 10⁶], `scale` > 0. */
export function gamma(shape: number, scale: number): Distribution {
  requireParameter(shape >= 0.01 && shape <= 1e6, 'gamma', 'the shape must be between 0.01 and 1000000', shape);
  requireParameter(scale > 0 && Number.isFinite(scale), 'gamma', 'the scale must be positive and finite', scale);
  return {
    sample: (random) => scale * gammaQuantile(shape, openUniform(random)),
    mean: shape * scale,
    standardDeviation: Math.sqrt(shape) * scale,
    quantile: (p) => scale * gammaQuantile(shape, p),
    survival: (x) => (x <= 0 ? 1 : regularizedGamma(shape, x / scale).upper),
  };
}
