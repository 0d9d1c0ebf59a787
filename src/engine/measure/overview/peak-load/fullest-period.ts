/** Chooses the period with the busiest server, and extends it over the neighbouring periods that are as full. */

import { ln } from '../../../../core/maths/ln.ts';
import type { RunningTotals, SegmentRange, ServerSums } from './server-sums.ts';
import { RELEVANT, REQUEST_VARIANCE } from './split-periods.ts';

/** In standard errors: a neighbouring period is less full. */
const DISTINCT = 3;

interface Candidate {
  readonly period: number;
  readonly server: number;
  readonly score: number;
}

/**
 * Chance raises the largest of many values most where it rests on few samples. Periods are therefore compared by their use less what
 * chance may have added. If that leaves nothing of any, the one with the most work wins.
 */
function bestCandidate(
  sums: ServerSums,
  amounts: RunningTotals,
  periods: readonly SegmentRange[],
): Candidate | undefined {
  const deviations = Math.sqrt(2 * ln(sums.all * periods.length + 1));
  const total = amounts.over(sums.all, sums.whole);
  let best: Candidate | undefined;
  for (const [period, range] of periods.entries()) {
    let server = -1;
    let use = -1;
    for (const each of sums.readyIn(range)) {
      const own = sums.meanOf(amounts, each, range);
      if (own <= use) continue;
      server = each;
      use = own;
    }
    if (server < 0 || sums.isOverbooked(server, range)) continue;
    const certain = Math.min(1, use) * (1 - deviations * Math.sqrt(REQUEST_VARIANCE / sums.samples(server, range)));
    const score = certain > 0 ? certain : amounts.over(server, range) / total - 1;
    if (best === undefined || score > best.score) best = { period, server, score };
  }
  return best;
}

/** `sampledRequests`: in an extrapolated run, the requests on which the use of all servers in a period rests. */
export function fullestPeriod(
  sums: ServerSums,
  amounts: RunningTotals,
  periods: readonly SegmentRange[],
  sampledRequests = Number.POSITIVE_INFINITY,
): SegmentRange | undefined {
  const best = bestCandidate(sums, amounts, periods);
  if (best === undefined) return undefined;
  const peak = periods[best.period];
  const ratioTo = (other: SegmentRange, row: number): number =>
    sums.meanOf(amounts, row, other) / sums.meanOf(amounts, row, peak);
  const isLower = (other: SegmentRange, row: number): boolean => {
    const sampled = (sampledRequests * sums.ready.over(row, peak)) / sums.ready.over(sums.all, peak);
    const variance = (range: SegmentRange): number => REQUEST_VARIANCE / Math.min(sampled, sums.samples(row, range));
    return 1 - ratioTo(other, row) > Math.max(RELEVANT, DISTINCT * Math.sqrt(variance(peak) + variance(other)));
  };
  const ready = new Set(sums.readyIn(peak));
  /** Otherwise the bars would show servers side by side that were never ready together. */
  const hasSameServers = (other: SegmentRange): boolean => {
    const own = sums.readyIn(other);
    const common = own.filter((server) => ready.has(server)).length;
    return sums.isReady(best.server, other) && Math.max(own.length, ready.size) - common <= RELEVANT * ready.size;
  };
  /** A period that is too short to be judged is crossed, but the result ends with one that measures nearly as much. */
  const lastAsFull = (direction: 1 | -1): SegmentRange => {
    let last = peak;
    for (let i = best.period + direction; periods[i] !== undefined; i += direction) {
      const other = periods[i];
      if (!hasSameServers(other) || isLower(other, best.server) || isLower(other, sums.all)) break;
      if (Math.min(ratioTo(other, best.server), ratioTo(other, sums.all)) >= 1 - 2 * RELEVANT) last = other;
    }
    return last;
  };
  return { from: lastAsFull(-1).from, to: lastAsFull(1).to };
}
