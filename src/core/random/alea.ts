/**
 * Alea, a generator of uniform numbers on three lagged fractions and a carry. All four are 32-bit integers here, the
 * fractions times 2³², and are stored in the caller's array. That packs four streams into a cache line, and needs no
 * closure per stream. A test checks that the numbers equal those of the package seedrandom.
 *
 * Source: J. Baagøe, "Better random numbers for JavaScript" (2010).
 */

/** The number of array elements in a stream's state. */
export const ALEA_STATE = 4;

const TWO_TO_32 = 4294967296;
const TWO_TO_MINUS_32 = 2.3283064365386963e-10;

/** The two constants of Mash, the hash function that seeds Alea. */
const MASH_START = 0xefc8249d;
const MASH_FACTOR = 0.02519603282416938;

/** Returns Mash's state after it has read `text`. The integer part of a state, modulo 2³², is the hash. */
function mash(start: number, text: string): number {
  let state = start;
  for (let i = 0; i < text.length; i++) {
    const scaled = MASH_FACTOR * (state + text.charCodeAt(i));
    // Both numbers are in [0, 2³²), where this equals the original `>>> 0` without two slow conversions.
    const whole = Math.floor(scaled);
    const product = (scaled - whole) * whole;
    const high = Math.floor(product);
    state = high + (product - high) * TWO_TO_32;
  }
  return state;
}

/** Every seeding begins by hashing three blanks. */
const BLANKS = [' ', '  ', '   '].map((text) => mash(MASH_START, text));

/** Writes the initial state of the stream `seed` to `states[at]` and the following elements. */
export function seedAlea(states: Uint32Array, at: number, seed: string): void {
  let state = BLANKS[2];
  for (let i = 0; i < BLANKS.length; i++) {
    state = mash(state, seed);
    states[at + i] = (BLANKS[i] >>> 0) - (state >>> 0);
  }
  states[at + 3] = 1;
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
