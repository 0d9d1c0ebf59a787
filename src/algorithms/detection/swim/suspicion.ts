/**
 * How long a member stays suspected before it is marked failed, as memberlist computes it. Like the time that gossip
 * takes, it grows with log₁₀ of the group size, so that a wrongly accused member can hear of the suspicion and refute
 * it.
 *
 * With Lifeguard's LHA-Suspicion, the time starts at its maximum and shrinks with every *independent* accuser. A member
 * that receives nothing and accuses all others remains their only accuser, so they have time to respond.
 *
 * Source: hashicorp/memberlist, util.go and suspicion.go; A. Dadgar, J. Phillips and J. Currey, "Lifeguard: Local
 * health awareness for more accurate failure detection" (DSN 2018).
 */
import { ln } from '../../../core/maths/ln.ts';
import { log10 } from '../../../core/maths/log10.ts';
import { MILLISECOND, type Micros } from '../../../core/time.ts';

/** `multiplier` · max(1, log₁₀ `members`) · `interval`. */
export const suspicionTime = (multiplier: number, members: number, interval: Micros): Micros =>
  Math.floor(multiplier * Math.max(1, log10(Math.max(1, members))) * interval);

export interface SuspicionBounds {
  readonly min: Micros;
  readonly max: Micros;
  /** The number of accusers, besides the first, that brings the time down to `min`. */
  readonly enough: number;
}

/** The suspicion time that remains after `elapsed`, with `accusers` besides the first. Negative if it has expired. */
export function remainingSuspicion({ min, max, enough }: SuspicionBounds, accusers: number, elapsed: Micros): Micros {
  const time = enough < 1 ? min : max - (ln(accusers + 1) / ln(enough + 1)) * (max - min);
  return Math.max(min, Math.floor(time / MILLISECOND) * MILLISECOND) - elapsed;
}
