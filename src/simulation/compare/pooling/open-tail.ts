/** What may be concluded from a percentile whose interval has no upper end. */

import { ln } from '../../../core/maths/ln.ts';
import { studentTTails } from '../../../core/maths/student-t-tails.ts';
import { createRunningMoments } from '../../../core/statistics/running-moments.ts';
import { isPercentile, rankOf } from '../../../engine/measure/percentiles.ts';
import type { SeedValues } from './seed-values.ts';

/** With this many runs, a test of shares keeps its level even then. `npm run validate -- findings` measures that. */
const SEEDS_FOR_OPEN_TAIL = 80;

/** Whether a further run would lie below its limit but for a chance of `level`: Student's prediction interval, of ratios if there are any. */
function staysBelow({ values }: SeedValues, limits: SeedValues['values'], level: number): boolean {
  const hasRatios = [...values, ...limits].every((value) => value !== 0);
  const room = createRunningMoments();
  for (const [seed, value] of values.entries()) {
    const limit = limits[seed];
    if (value !== null && limit !== null) room.record(hasRatios ? ln(limit / value) : limit - value);
  }
  const { count, mean, standardDeviation } = room;
  if (count < 2 || mean <= 0) return false;
  const spread = standardDeviation * Math.sqrt(1 + 1 / count);
  return spread === 0 || studentTTails(mean / spread, count - 1) / 2 <= level;
}

/**
 * Whether runs that were not made could lift the percentile above a limit that a test of these runs confirms.
 * `bySeed`: the values of the rival, if the limit is its percentile.
 */
export function mayExceed(own: SeedValues, limit: number, bySeed?: SeedValues['values']): boolean {
  if (own.mean?.openTail === undefined || !isPercentile(own.over)) return false;
  if (own.mean.openTail.reason === 'rare-fault') return true;
  if (own.mean.runs >= SEEDS_FOR_OPEN_TAIL) return false;
  // A run that exceeds the limit can do so with most of its requests, so such runs must be rarer than the tail.
  const level = 1 - rankOf(own.over);
  return ![own.values.map(() => limit), bySeed].some((limits) => limits && staysBelow(own, limits, level));
}
