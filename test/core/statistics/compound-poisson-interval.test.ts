import { describe, expect, it } from 'vitest';
import { compoundPoissonInterval } from '../../../src/core/statistics/compound-poisson-interval.ts';

const equalSizes = (count: number) => ({ count, sum: 2 * count, variance: 4 * count, largest: 2 });

describe('the interval of a compound Poisson sum', () => {
  it('is the exact Poisson interval for equal sizes', () => {
    // χ²(0.025, 200) / 2 = 81.364 and χ²(0.975, 202) / 2 = 121.627.
    const [low, high] = compoundPoissonInterval(equalSizes(100), 10);
    expect(low / 2).toBeCloseTo(81.364, 2);
    expect(high / 2).toBeCloseTo(121.627, 2);
  });

  it('has a lower bound near zero for a count that only just reached the minimum', () => {
    expect(compoundPoissonInterval(equalSizes(10), 10)[0]).toBe(0);
    // P(N ≥ 11 | N ≥ 10) is about λ / 11 for a small λ.
    expect(compoundPoissonInterval(equalSizes(11), 10)[0] / 2).toBeCloseTo(0.025 * 11, 2);
  });
});
