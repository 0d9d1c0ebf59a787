/**
 * Alea, a generator of uniform numbers on three lagged fractions and a carry. All four are 32-bit integers here, the
 * fractions times 2³², and are stored in the caller's array. That packs four streams into a cache line, and needs no
 * closure per stream. The package seedrandom seeds the state, and a test checks that the draws equal its own.
 *
 * Source: J. Baagøe, "Better random numbers for JavaScript" (2010).
 */
import type seedrandom from 'seedrandom';
// @ts-expect-error: only the main entry has types, and it loads six other generators and Node's crypto.
import untypedAlea from 'seedrandom/lib/alea.js';

const alea: typeof seedrandom.alea = untypedAlea;

/** The number of array elements in a stream's state. */
export const ALEA_STATE = 4;

const TWO_TO_32 = 4294967296;
const TWO_TO_MINUS_32 = 2.3283064365386963e-10;

/** Writes the initial state of the stream `seed` to `states[at]` and the following elements. */
export function seedAlea(states: Uint32Array, at: number, seed: string): void {
  const { s0, s1, s2, c } = alea(seed, { state: true }).state();
  states[at] = s0 * TWO_TO_32;
  states[at + 1] = s1 * TWO_TO_32;
  states[at + 2] = s2 * TWO_TO_32;
  states[at + 3] = c;
}

/** The next number of the stream whose state begins at `at`: a multiple of 2⁻³² in [0, 1). */
export function drawAlea(states: Uint32Array, at: number): number {
  const first = states[at];
  const carry = states[at + 3];
  const next = (Math.imul(2091639, first) + carry) >>> 0;
  states[at] = states[at + 1];
  states[at + 1] = states[at + 2];
  states[at + 2] = next;
  // The sum is below 2⁵³ and therefore exact. Storing it drops the fraction.
  states[at + 3] = (2091639 * first + carry) * TWO_TO_MINUS_32;
  return next * TWO_TO_MINUS_32;
}
