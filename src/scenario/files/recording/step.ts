/** The interval at which a time series was sampled. Rows may be missing, repeated, out of order or a little late. */
import { MINUTE, type Micros, SECOND } from '../../../core/time.ts';

/** A row that comes later than this many steps after the previous one leaves a gap. */
export const GAP_STEPS = 1.5;
/** A sample may be off by this share of a step, as when a scheduler starts it or months differ in length. */
const JITTER = 0.1;

const gcd = (a: number, b: number): number => (b === 0 ? a : gcd(b, a % b));

/** The differences between successive distinct times, ascending. */
export const intervalsOf = (times: ArrayLike<Micros>): Float64Array => {
  const sorted = Float64Array.from(times).sort();
  const intervals = new Float64Array(sorted.length);
  let count = 0;
  for (let index = 1; index < sorted.length; index++) {
    if (sorted[index] > sorted[index - 1]) intervals[count++] = sorted[index] - sorted[index - 1];
  }
  return intervals.subarray(0, count).sort();
};

/** Undefined if the times do not lie on a grid. */
export const stepOf = (times: ArrayLike<Micros>): Micros | undefined => {
  const intervals = intervalsOf(times);
  if (intervals.length === 0) return undefined;
  const shareOf = (test: (interval: Micros) => boolean): number =>
    intervals.reduce((count, interval) => count + (test(interval) ? 1 : 0), 0) / intervals.length;
  const grid = intervals.reduce((common, interval) => gcd(interval, common), 0);
  if (shareOf((interval) => interval === grid) >= 0.1) return grid;
  const median = intervals[(intervals.length - 1) >> 1];
  const typical =
    median > 5 * SECOND || Math.abs(median - SECOND) < JITTER * SECOND ? Math.round(median / SECOND) * SECOND : median;
  const isNear = (interval: Micros): boolean =>
    Math.abs(interval - Math.max(1, Math.round(interval / typical)) * typical) <= JITTER * typical;
  if (shareOf(isNear) >= 0.8) return typical;
  return grid % MINUTE === 0 ? grid : undefined;
};
