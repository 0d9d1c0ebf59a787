/**
 * Ids that stay unique across restarts. A reply to a request of a previous incarnation can reach the restarted process, over
 * datagrams and over streams. A counter that numbers requests must therefore start at `firstId` and not at 0.
 */
import type { Environment } from './environment.ts';

/**
 * 2³² divided by the golden ratio (Fibonacci hashing). Ranges of this size do not overlap as doubles, and their starts lie far
 * apart also when a counter keeps only the low 32 bits.
 */
const IDS_PER_INCARNATION = 2_654_435_769;
/** Ids of up to this many incarnations are exact integers. */
const INCARNATIONS_MAX = 3_000_000;

/**
 * The start of the id range of this incarnation: 0 in the first one. If the environment does not count incarnations, the range is
 * drawn at random, so call this once for each counter.
 */
export function firstId(environment: Pick<Environment, 'incarnation' | 'random'>): number {
  const incarnation = environment.incarnation ?? Math.floor(environment.random() * INCARNATIONS_MAX);
  return (incarnation % INCARNATIONS_MAX) * IDS_PER_INCARNATION;
}
