/**
 * Counts of non-negative numbers in buckets of constant relative width, mergeable. Unit-agnostic: values from 6·10⁻⁸ to
 * 10¹³ have buckets 1.6 % wide, smaller ones count as 0, larger ones go to the last bucket (`max` and `sum` stay
 * exact).
 *
 * A bucket is an exponent and the six leading bits of the mantissa (64 buckets an octave), read off the double's upper
 * half: what HdrHistogram (G. Tene) does for integers. Each bucket stores its minimum and maximum, between which
 * quantiles are interpolated. A quantile is therefore exact if all values in its bucket are equal, as with constant
 * latencies. Recording allocates only when the range of buckets grows.
 */

import { highWord } from '../maths/float-bits.ts';
import { POWERS_OF_TWO } from '../maths/powers-of-two.ts';
import { shareOf } from '../maths/share-of.ts';

/** Plain data that crosses threads. Buckets ascend; those without values are left out. */
export interface HistogramData {
  readonly count: number;
  readonly sum: number;
  readonly max: number;
  readonly buckets: readonly HistogramBucket[];
  /** How many of the values are only lower bounds, and the least of those. Absent: none. */
  readonly censored?: { readonly count: number; readonly least: number };
}

export type HistogramBucket = readonly [count: number, least: number, greatest: number];

const LOWEST_EXPONENT = -24;
const HIGHEST_EXPONENT = 43;
const BUCKETS_PER_OCTAVE = 64;
/** Applied to the high word, it keeps six of that word's 20 mantissa bits. */
const SHIFT = 14;
const SMALLEST = POWERS_OF_TWO[1074 + LOWEST_EXPONENT];
const FIRST = ((LOWEST_EXPONENT + 1023) << 6) - 1;
const LAST = (HIGHEST_EXPONENT - LOWEST_EXPONENT + 1) * BUCKETS_PER_OCTAVE;

/** The values that have buckets of the usual width. `limit` is exclusive. */
export const HISTOGRAM_RANGE = { least: SMALLEST, limit: POWERS_OF_TWO[1074 + HIGHEST_EXPONENT + 1] } as const;

/** Buckets are numbered from 1. Bucket 0 holds the values below `SMALLEST`. */
function bucketOf(value: number): number {
  if (value < SMALLEST) return 0;
  return Math.min((highWord(value) >>> SHIFT) - FIRST, LAST);
}

/** Array elements per bucket: count, minimum and maximum. */
const CELL = 3;

export interface Scaling {
  /** Values of the source above this are left out. */
  readonly limit?: number;
  /** Values are multiplied by this. Default: 1. */
  readonly unit?: number;
  /** Turns the expected count of a bucket into a random one. */
  readonly draw?: (expected: number) => number;
  /** In [0, 1): it is added to the cumulative counts before they are rounded down. Default: 0.5. */
  readonly offset?: number;
}

/** Empty, or holding `data`. */
export const createHistogram = (data?: HistogramData): Histogram => {
  const histogram = new Histogram();
  if (data) histogram.merge(data);
  return histogram;
};

/** This is a class for speed: numbers that closures modify would be boxed again at each change. */
export class Histogram {
  count = 0;
  sum = 0;
  /** 0 when empty. */
  max = 0;
  censored: HistogramData['censored'] = undefined;
  private zeros = 0;
  /** The buckets offset, offset + 1, …, with `CELL` numbers each. */
  private cells = new Float64Array(0);
  private offset = 1;

  /** NaN when empty. */
  get mean(): number {
    return this.count === 0 ? Number.NaN : this.sum / this.count;
  }

  /** Throws a RangeError on negative numbers, infinities and NaN. */
  record(value: number): void {
    if (!(value >= 0 && value < Infinity)) throw new RangeError(`histogram: cannot record ${value}`);
    this.count += 1;
    this.sum += value;
    if (value > this.max) this.max = value;
    const { cells } = this;
    const at = CELL * (bucketOf(value) - this.offset);
    // Fast path: the bucket already holds values.
    if (at >= 0 && at < cells.length && cells[at] > 0) {
      cells[at]++;
      if (value < cells[at + 1]) cells[at + 1] = value;
      else if (value > cells[at + 2]) cells[at + 2] = value;
    } else this.add(1, value, value);
  }

  /** Records a duration that has lasted `value` and has not ended. */
  recordCensored(value: number): void {
    this.record(value);
    this.addCensored(1, value);
  }

  merge(other: HistogramData | Histogram): void {
    if (other.censored !== undefined) this.addCensored(other.censored.count, other.censored.least);
    if (other instanceof Histogram) {
      const { cells, offset } = other;
      this.zeros += other.zeros;
      if (cells.length > 0) this.cover(offset, offset + cells.length / CELL - 1);
      for (let at = 0; at < cells.length; at += CELL) {
        if (cells[at] > 0) this.add(cells[at], cells[at + 1], cells[at + 2]);
      }
    } else {
      const { buckets } = other;
      const first = buckets.find(([, least]) => least >= SMALLEST);
      if (first !== undefined) this.cover(bucketOf(first[1]), bucketOf(buckets[buckets.length - 1][1]));
      for (const bucket of buckets) this.add(bucket[0], bucket[1], bucket[2]);
    }
    this.count += other.count;
    this.sum += other.sum;
    this.max = Math.max(this.max, other.max);
  }

  /**
   * Adds `count` values that are distributed like those of `source`. They are rounded by cumulative counts, so no bucket is off by
   * more than one.
   */
  addScaled(source: Histogram, count: number, { limit = Infinity, unit = 1, draw, offset = 0.5 }: Scaling = {}): void {
    const { cells, zeros } = source;
    const total = Math.round(source.count * (1 - source.shareAbove(limit)));
    if (count <= 0 || total === 0) return;
    if (this.cells.length === 0 && zeros === 0)
      this.cover(bucketOf(source.quantile(0) * unit), bucketOf(source.max * unit));
    let seen = 0;
    let given = 0;
    let sum = 0;
    const give = (times: number, least: number, greatest: number): void => {
      seen += times;
      const share = draw?.((times / total) * count) ?? Math.floor((seen / total) * count + offset) - given;
      if (share <= 0) return;
      this.add(share, least, greatest);
      this.max = Math.max(this.max, greatest);
      given += share;
      sum += (share * (least + greatest)) / 2;
    };
    if (zeros > 0) give(zeros, 0, 0);
    for (let at = 0; at < cells.length && seen < total; at += CELL) {
      if (cells[at] > 0) give(cells[at], unit * cells[at + 1], unit * Math.min(limit, cells[at + 2]));
    }
    this.count += given;
    this.sum += total === source.count ? given * unit * source.mean : sum;
  }

  /** The share of the values that lie in buckets above `limit`. */
  shareAbove(limit: number): number {
    const { cells } = this;
    if (!(this.max > limit)) return 0;
    let above = 0;
    for (let at = cells.length - CELL; at >= 0 && (cells[at] === 0 || cells[at + 1] > limit); at -= CELL)
      above += cells[at];
    return above / this.count;
  }

  /** Resets the counts but keeps the range of buckets, so that further values need no allocation. */
  clear(): void {
    this.count = 0;
    this.sum = 0;
    this.max = 0;
    this.zeros = 0;
    this.censored = undefined;
    this.cells.fill(0);
  }

  /**
   * The value of rank ⌈p · count⌉, `max` itself at p = 1. NaN when empty. Never off by more than the 1.6 % of a bucket; by a
   * few hundredths of a per cent where values are spread smoothly.
   */
  quantile(p: number): number {
    const { count, cells } = this;
    if (count === 0) return Number.NaN;
    if (p >= 1) return this.max;
    const rank = Math.max(1, Math.ceil(shareOf(p, count)));
    let seen = this.zeros;
    if (seen >= rank) return 0;
    for (let at = 0; at < cells.length; at += CELL) {
      const times = cells[at];
      const before = rank - seen - 1;
      seen += times;
      if (seen < rank) continue;
      const least = cells[at + 1];
      const greatest = cells[at + 2];
      return seen === rank ? greatest : least + ((greatest - least) * before) / (times - 1);
    }
    return this.max;
  }

  toData(): HistogramData {
    const { count, sum, max, zeros, cells } = this;
    const buckets: HistogramBucket[] = zeros > 0 ? [[zeros, 0, 0]] : [];
    for (let at = 0; at < cells.length; at += CELL) {
      if (cells[at] > 0) buckets.push([cells[at], cells[at + 1], cells[at + 2]]);
    }
    return { count, sum, max, buckets, ...(this.censored && { censored: this.censored }) };
  }

  private addCensored(count: number, least: number): void {
    const { censored = { count: 0, least } } = this;
    this.censored = { count: censored.count + count, least: Math.min(censored.least, least) };
  }

  private add(times: number, least: number, greatest: number): void {
    const bucket = bucketOf(least);
    if (bucket === 0) {
      this.zeros += times;
      return;
    }
    let at = CELL * (bucket - this.offset);
    if (at < 0 || at >= this.cells.length) {
      // Also cover half an octave on each side, because similar values will follow.
      this.cover(bucket - BUCKETS_PER_OCTAVE / 2, bucket + BUCKETS_PER_OCTAVE / 2);
      at = CELL * (bucket - this.offset);
    }
    const { cells } = this;
    const empty = cells[at] === 0;
    cells[at] += times;
    if (empty || least < cells[at + 1]) cells[at + 1] = least;
    if (greatest > cells[at + 2]) cells[at + 2] = greatest;
  }

  /** Makes room for these buckets and all between them. */
  private cover(first: number, last: number): void {
    const { cells, offset } = this;
    const empty = cells.length === 0;
    const end = offset + cells.length / CELL - 1;
    const low = Math.max(1, empty ? first : Math.min(offset, first));
    const high = Math.min(LAST, empty ? last : Math.max(end, last));
    if (!empty && low === offset && high === end) return;
    const grown = new Float64Array(CELL * Math.max(0, high - low + 1));
    grown.set(cells, empty ? 0 : CELL * (offset - low));
    this.cells = grown;
    this.offset = low;
  }
}

/**
 * The same distribution with another number of observations: what a steady state would have added. Rounded by cumulative
 * counts, so that they add up to `count` and no bucket is off by more than one.
 */
export function scaleHistogram(data: HistogramData, count: number): HistogramData {
  if (data.count === 0 || count <= 0) return { count: 0, sum: 0, max: 0, buckets: [] };
  const buckets: HistogramBucket[] = [];
  let seen = 0;
  let given = 0;
  for (const [n, least, greatest] of data.buckets) {
    seen += n;
    const upTo = Math.round((seen / data.count) * count);
    if (upTo > given) buckets.push([upTo - given, least, greatest]);
    given = upTo;
  }
  return { count, sum: (data.sum / data.count) * count, max: buckets[buckets.length - 1][2], buckets };
}
