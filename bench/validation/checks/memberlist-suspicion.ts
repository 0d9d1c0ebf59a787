/**
 * How long memberlist suspects a member before it holds it for failed: what its own tests expect to be left of up to 30 s
 * when some have confirmed the suspicion.
 *
 * Source: hashicorp/memberlist, suspicion_test.go.
 */
import { remainingSuspicion } from '../../../src/algorithms/detection/swim/suspicion.ts';
import { SECOND, toSeconds } from '../../../src/core/time.ts';
import type { Check } from '../check.ts';

/** Accusers beside the first, seconds that have passed, and what is left. Three of them are enough. */
const VECTORS = [
  [0, 0, 30],
  [1, 2, 14],
  [2, 3, 4.81],
] as const;

export const memberlistSuspicion: Check = {
  name: 'detection/suspicion',
  title: "memberlist's suspicion, between 2 s and 30 s",
  source: 'hashicorp/memberlist, suspicion_test.go',
  exercised: 'swim: remainingSuspicion',
  nullModel: 'confirmations have no effect; without any, the timeout starts at its minimum',
  figures: VECTORS.map(([accusers, elapsed, expected]) => ({
    quantity: `left after ${elapsed} s with ${accusers} confirmations, s`,
    expected,
    nullValue: accusers === 0 ? 2 : 30 - elapsed,
    tolerance: { kind: 'absolute', by: 1e-6 },
  })),
  trials: { full: 1, short: 1 },
  simulate: () =>
    VECTORS.map(([accusers, elapsed]) => {
      const bounds = { min: 2 * SECOND, max: 30 * SECOND, enough: 3 };
      return { value: toSeconds(remainingSuspicion(bounds, accusers, elapsed * SECOND)) };
    }),
};
