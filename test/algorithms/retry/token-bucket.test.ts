import { expect, it } from 'vitest';
import type { EndedAttempt } from '../../../src/algorithms/retry/retry-policy.ts';
import { tokenBucket } from '../../../src/algorithms/retry/token-bucket.ts';

it('starts full, earns a retry with ten successes, and saves no more than its capacity', () => {
  const retrier = tokenBucket.create({ now: () => 0, random: () => 0, record() {} }, { capacity: 3, refill: 0.1 });
  const retriesAfter = (successes: number): number => {
    for (let i = 0; i < successes; i++) retrier.succeeded?.(1);
    return Array.from({ length: 10 }).filter(() => retrier.retry({} as EndedAttempt, 70) === 70).length;
  };
  expect([0, 9, 1, 20, 1000].map(retriesAfter)).toEqual([3, 0, 1, 2, 3]);
});
