/**
 * Reseeds a run at a chosen moment, to explore how else it might have continued. Its past is unchanged, and all later
 * draws differ, in existing and in new streams. This costs nothing per draw and is invisible to other code.
 */
import { ALEA_STATE, drawAlea, seedAlea } from './alea.ts';

/** Locates the states of some streams while they are in use: a range of an array. */
export type StreamPositions = () => readonly [states: Uint32Array, from: number, to: number];

/** Alea's first outputs after seeding are correlated across similar seeds. */
const DISCARDED_DRAWS = 8;

/** Undefined if the run will not be reseeded. */
let open: StreamPositions[] | undefined;
let suffix = '';

/** Writes the state of the stream `name` to `states[at]` and the following elements. */
export function startReseeded(states: Uint32Array, at: number, name: string): void {
  seedAlea(states, at, name + suffix);
  for (let i = 0; i < DISCARDED_DRAWS; i++) drawAlea(states, at);
}

/** Large enough to amortize the loop, and small enough for the L1 cache. */
const AHEAD = 128;

/** How many numbers may be drawn ahead. Numbers drawn before they are needed would miss a reseed. */
export const drawsAhead = (): number => (open === undefined ? AHEAD : 1);

/** Must be called for every stream, or for an array that will hold many. */
export function trackForReseed(places: StreamPositions): void {
  open?.push(places);
}

/**
 * Calls `act`, which may reseed at any time. Draws are then determined by the number `next`. Objects built within `act`
 * must not be used after it returns. Calls must not be nested.
 */
export function withReseed<T>(act: (change: (next: number) => void) => T): T {
  if (open !== undefined) throw new Error('a reseed is already in progress');
  const all: StreamPositions[] = [];
  open = all;
  try {
    return act((next) => {
      suffix = `/luck ${next}`;
      for (const places of all) {
        const [states, from, to] = places();
        // A stream does not know its name, but no two have the same state.
        for (let at = from; at < to; at += ALEA_STATE)
          startReseeded(states, at, states.slice(at, at + ALEA_STATE).join());
      }
    });
  } finally {
    open = undefined;
    suffix = '';
  }
}
