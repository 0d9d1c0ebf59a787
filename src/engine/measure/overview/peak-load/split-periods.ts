/**
 * Cuts a run into periods of steady use. A period ends at a recorded event, or where the use of one server or the mean use shifts by more
 * than chance can explain: a daily curve, a backup and a moving hot spot have no events. A peak of noise never ends one.
 */

import type { RunningTotals, SegmentRange, ServerSums } from './server-sums.ts';

/** A smaller relative difference of use does not end a period. */
export const RELEVANT = 0.05;
/** The relative variance of the work that one request adds, with random arrivals and exponential service times. */
export const REQUEST_VARIANCE = 2;
/** In standard errors. Every range of every server is a candidate, so the usual 2 would find a shift in most runs. */
const SIGNIFICANT = 5;
/** The median of the square of a standard normal variable. */
const MEDIAN_SQUARE = 0.455;
const ROUNDS_MAX = 8;

class ShiftSearch {
  private readonly sums: ServerSums;
  private readonly amounts: RunningTotals;

  constructor(sums: ServerSums, amounts: RunningTotals) {
    this.sums = sums;
    this.amounts = amounts;
  }

  split(range: SegmentRange): SegmentRange[] {
    if (range.to - range.from < 2) return range.to > range.from ? [range] : [];
    const part = this.raisedPart(this.sums.all, range) ?? this.raisedPart(this.leastSteadyServer(range), range);
    if (part === undefined) return [range];
    const parts = [{ from: range.from, to: part.from }, part, { from: part.to, to: range.to }];
    return parts.flatMap((each) => this.split(each));
  }

  private leastSteadyServer(range: SegmentRange): number {
    let best = { server: 0, excess: 0 };
    for (let server = 0; server < this.sums.all; server++) {
      const level = this.sums.meanOf(this.amounts, server, range);
      if (level === 0) continue;
      const { excess } = this.largestExcess(server, range, level);
      if (excess > best.excess) best = { server, excess };
    }
    return best.server;
  }

  /** The part of the range that has the most use above `level`, by Kadane's algorithm. */
  private largestExcess(row: number, { from, to }: SegmentRange, level: number): SegmentRange & { excess: number } {
    const amounts = this.amounts.values;
    const ready = this.sums.ready.values;
    const at = row * this.amounts.rowLength;
    const best = { from, to: from, excess: 0 };
    // The excess of a part is the difference between the running totals at its ends.
    let lowest = Number.POSITIVE_INFINITY;
    let toBeat = lowest;
    let excess = 0;
    for (let k = from, start = from; k <= to; k++) {
      const total = amounts[at + k] - level * ready[at + k];
      if (total <= lowest) {
        start = k;
        lowest = total;
        toBeat = total + excess;
      } else if (total > toBeat) {
        best.from = start;
        best.to = k;
        excess = total - lowest;
        toBeat = total;
      }
    }
    best.excess = excess;
    return best;
  }

  /** The level that separates the part from the rest is refined until it lies halfway between the two. */
  private raisedPart(row: number, range: SegmentRange): SegmentRange | undefined {
    const { sums, amounts } = this;
    let level = sums.meanOf(amounts, row, range);
    for (let round = 1; ; round++) {
      const part = this.largestExcess(row, range, level);
      const time = sums.ready.over(row, part);
      const otherTime = sums.ready.over(row, range) - time;
      if (time === 0 || otherTime === 0) return undefined;
      const high = amounts.over(row, part) / time;
      const low = (amounts.over(row, range) - amounts.over(row, part)) / otherTime;
      if (level === (high + low) / 2 || round === ROUNDS_MAX) {
        const isBeyond = (variance: number): boolean =>
          high - low > SIGNIFICANT * Math.sqrt(variance / time + variance / otherTime);
        const isShift =
          high - low > RELEVANT * high &&
          isBeyond(this.varianceOfRequests(row, range)) &&
          isBeyond(this.measuredVariance(row, range, part));
        return isShift ? { from: part.from, to: part.to } : undefined;
      }
      level = (high + low) / 2;
    }
  }

  /** The variance of the mean use over a unit of time that random requests cause; 0 without requests. */
  private varianceOfRequests(row: number, range: SegmentRange): number {
    const { sums, amounts } = this;
    const rate = sums.meanOf(sums.offered, row, range);
    const use = sums.meanOf(amounts, row, range);
    return rate > 0 ? (REQUEST_VARIANCE * use * use) / rate : 0;
  }

  /** The same from the differences of successive segments, without those at the ends of `part`. Other shifts hardly move their median. */
  private measuredVariance(row: number, { from, to }: SegmentRange, part: SegmentRange): number {
    const amounts = this.amounts.values;
    const ready = this.sums.ready.values;
    const squares: number[] = [];
    for (let k = from + 1; k < to; k++) {
      const at = row * this.amounts.rowLength + k;
      const before = ready[at] - ready[at - 1];
      const after = ready[at + 1] - ready[at];
      if (before === 0 || after === 0 || k === part.from || k === part.to) continue;
      const step = (amounts[at + 1] - amounts[at]) / after - (amounts[at] - amounts[at - 1]) / before;
      squares.push((step * step) / (1 / before + 1 / after));
    }
    return (Float64Array.from(squares).sort()[squares.length >> 1] ?? 0) / MEDIAN_SQUARE;
  }
}

/** The periods tile the run. */
export function splitPeriods(sums: ServerSums, amounts: RunningTotals): SegmentRange[] {
  const { segments } = sums.log;
  const starts = [0];
  for (let k = 1; k < segments.length; k++) if (segments[k].followsEvent) starts.push(k);
  const search = new ShiftSearch(sums, amounts);
  return starts.flatMap((from, i) => search.split({ from, to: starts[i + 1] ?? segments.length }));
}
