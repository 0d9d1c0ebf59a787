/**
 * Samples a value conditional on exceeding `limit`, with one draw from the stream. It bisects the survival function,
 * which keeps full precision where a quantile near 1 does not.
 */
import { openUniform } from '../random/open-uniform.ts';
import type { RandomStream } from '../random/random-stream.ts';
import type { Distribution } from './distribution.ts';

const HALVINGS = 50;

/** `limit` must be positive, and P(X > limit) must be above 0. */
export function sampleTail({ survival }: Distribution, limit: number, random: RandomStream): number {
  const chance = survival(limit) * openUniform(random);
  let low = limit;
  let high = 2 * limit;
  while (survival(high) > chance) {
    low = high;
    high *= 2;
  }
  for (let i = 0; i < HALVINGS; i++) {
    const middle = (low + high) / 2;
    if (survival(middle) > chance) low = middle;
    else high = middle;
  }
  return high;
}
