/**
 * Finds an order statistic in O(n), without a full sort. Non-negative doubles have the same order as their bit
 * patterns, so a count by leading bits narrows the search to one bucket.
 */
import { highWord } from '../maths/float-bits.ts';

/** Applied to the high word, it keeps the exponent and six mantissa bits. */
const SHIFT = 14;
const BUCKETS = 1 << (31 - SHIFT);
/** Below this many values, sorting is faster than counting. */
const FEW = 1 << 14;

/** The value of `rank` (from 1 to the length) among non-negative `values`. May reorder `values`. */
export function valueOfRank(values: Float64Array, rank: number): number {
  if (values.length < FEW) return values.sort()[rank - 1];
  const counts = new Int32Array(BUCKETS);
  for (let i = 0; i < values.length; i++) counts[highWord(values[i]) >>> SHIFT]++;
  let bucket = 0;
  let before = 0;
  while (before + counts[bucket] < rank) before += counts[bucket++];
  const among = new Float64Array(counts[bucket]);
  for (let i = 0, found = 0; i < values.length; i++) {
    if (highWord(values[i]) >>> SHIFT === bucket) among[found++] = values[i];
  }
  return among.sort()[rank - before - 1];
}
