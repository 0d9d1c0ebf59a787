/**
 * Other luck from some moment on, for who asks what might have become of a run: its past stays, and every later draw is another
 * one, of streams that are open as of those that will be. Costs nothing per draw, and nobody else notices.
 */
import { ALEA_STATE, drawAlea, seedAlea } from './alea.ts';

/** Where the states of some streams lie, as long as they are used: from one place of the array up to another. */
export type StreamPositions = () => readonly [states: Uint32Array, from: number, to: number];

/** Alea's first outputs after seeding are correlated across similar seeds. */
const DISCARDED_DRAWS = 8;

/** undefined: nobody will want to change them. */
let open: StreamPositions[] | undefined;
let luck = '';

/** Writes the state of the stream `name` to `states[at]` and behind. */
export function startReseeded(states: Uint32Array, at: number, name: string): void {
  seedAlea(states, at, name + luck);
  for (let i = 0; i < DISCARDED_DRAWS; i++) drawAlea(states, at);
}

/** Enough for a loop to pay, few enough for the nearest cache. */
const AHEAD = 128;

/** How many numbers may be drawn at once. Those drawn before they are needed would be of the luck before a change. */
export const drawsAhead = (): number => (open === undefined ? AHEAD : 1);

/** To be told of every stream, or of an array that will have many. */
export function trackForReseed(places: StreamPositions): void {
  open?.push(places);
}

/**
 * Calls `act`, which may change its luck at any time; draws are those of `next` from then on, the same for the same number.
 * What is built within `act` is not to be used after it. Not to be called within itself.
 */
export function withReseed<T>(act: (change: (next: number) => void) => T): T {
  if (open !== undefined) throw new Error('a reseed is already in progress');
  const all: StreamPositions[] = [];
  open = all;
  try {
    return act((next) => {
      luck = `/luck ${next}`;
      for (const places of all) {
        const [states, from, to] = places();
        // A stream does not know its name, but no two have the same state.
        for (let at = from; at < to; at += ALEA_STATE)
          startReseeded(states, at, states.slice(at, at + ALEA_STATE).join());
      }
    });
  } finally {
    open = undefined;
    luck = '';
  }
}
