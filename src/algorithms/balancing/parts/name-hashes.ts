/**
 * 64-bit hashes of backend names, in two halves, and hashes of a name with a number for consistent hashing. With 32
 * bits, two of a thousand backends would share all their points in one of ten thousand lists.
 */
import { mix32, murmur3 } from '../../../core/hash.ts';
import type { Backend } from '../balancer.ts';

const SECOND_SEED = 0x9e3779b9;

/** By position. */
export interface NameHashes {
  readonly first: Uint32Array;
  readonly second: Uint32Array;
}

export const hashNames = (backends: readonly Backend[], salt = 0): NameHashes => ({
  first: Uint32Array.from(backends, ({ name }) => murmur3(name, salt)),
  second: Uint32Array.from(backends, ({ name }) => murmur3(name, SECOND_SEED ^ salt)),
});

/** A hash of the backend's name and `number`, an integer in [0, 2³²). */
export const hashWith = ({ first, second }: NameHashes, backend: number, number: number): number =>
  mix32(first[backend] ^ mix32(second[backend] + number));

/** Positions in the order of the names, so that what is built does not depend on the order of the list. */
export const orderOfNames = (backends: readonly Backend[]): Int32Array =>
  Int32Array.from(backends.keys()).sort((a, b) => (backends[a].name < backends[b].name ? -1 : 1));
