/**
 * A named stream of random numbers: the same seed and name give the same draws, whatever else the run draws.
 * That is what makes two algorithms comparable under the same arrivals and faults (common random numbers).
 * Names read as paths: `network/n1→n2`, `arrivals/web`, `node/n3/election`.
 */
import { ALEA_STATE, drawAlea } from './alea.ts';
import { startReseeded, trackForReseed } from './reseed.ts';

/** Draws uniform numbers in [0, 1). Zero can occur: take `ln(1 - u)`, never `ln(u)`. */
export type RandomStream = () => number;

/** How many streams share an array. */
const SHARED = 256;
let shared = new Uint32Array(ALEA_STATE * SHARED);
let used = 0;

/** The stream `name` of the run `seed`. */
export function randomStream(seed: number | string, name: string): RandomStream {
  if (used === SHARED) {
    shared = new Uint32Array(ALEA_STATE * SHARED);
    used = 0;
  }
  const states = shared;
  const at = ALEA_STATE * used++;
  startStream(states, at, seed, name);
  trackForReseed(() => [states, at, at + ALEA_STATE]);
  return () => drawAlea(states, at);
}

/**
 * Writes the state of `randomStream(seed, name)` to `states[at]` and the following elements, for callers that keep many
 * streams.
 */
export function startStream(states: Uint32Array, at: number, seed: number | string, name: string): void {
  startReseeded(states, at, `${seed}/${name}`);
}

/** Uniform integer in [0, n). */
export const randomInteger = (stream: RandomStream, n: number): number => Math.floor(stream() * n);
