/** The servers by their use over time, in steps that are long enough for noise not to look like skew. */

import { toSeconds } from '../../../../core/time.ts';
import type { SpreadOverTime, SpreadStep } from './peak-load-result.ts';
import type { SegmentRange, ServerSums } from './server-sums.ts';

const LEVELS = 20;
/** A level is drawn across its whole step. One that a server had only for a moment, such as during an election, is left out. */
const SERVERS_AT_LEVEL_MIN = 0.2;
/** A period is divided into steps with so many samples of a server, and with this share of the run. */
const DIVIDED = { samples: 200, share: 1 / 50 };
/** A period with less than either is drawn together with its neighbours, unless it is the fullest. */
const JOINED = { samples: 50, share: 1 / 100 };

/** More digits than a report shows would only make files longer. */
export const rounded = (value: number): number => Number(value.toPrecision(4));

interface Piece {
  readonly range: SegmentRange;
  /** The use of each ready server. */
  readonly uses: readonly number[];
}

/** A value of at least 1 means that the range is as long as `least` asks. */
function sizeOf(sums: ServerSums, range: SegmentRange, least: typeof JOINED): number {
  const ready = sums.ready.over(sums.all, range) / sums.length(range);
  const samples = Math.max(sums.meanRequests(range), sums.samples(sums.all, range) / Math.max(1, ready));
  return Math.min(samples / least.samples, sums.length(range) / sums.length(sums.whole) / least.share);
}

function divide(sums: ServerSums, period: SegmentRange): SegmentRange[] {
  const segments = period.to - period.from;
  const count = Math.max(1, Math.min(segments, Math.floor(sizeOf(sums, period, DIVIDED))));
  const bound = (i: number): number => period.from + Math.round((i * segments) / count);
  return Array.from({ length: count }, (_, i) => ({ from: bound(i), to: bound(i + 1) }));
}

/** No group reaches across an end of `peak`, or across a time without servers that is long enough to be seen. */
function groupShort(sums: ServerSums, pieces: readonly Piece[], peak: SegmentRange): Piece[][] {
  const groups: Piece[][] = [];
  const isShort = (group: readonly Piece[]): boolean =>
    sizeOf(sums, { from: group[0].range.from, to: group[group.length - 1].range.to }, JOINED) < 1;
  const visibleGap = JOINED.share * sums.length(sums.whole);
  const mayJoin = (group: readonly Piece[], next: Piece): boolean => {
    const { range } = group[group.length - 1];
    const crosses = (bound: number): boolean => range.to <= bound && bound <= next.range.from;
    return !crosses(peak.from) && !crosses(peak.to) && sums.start(next.range) - sums.end(range) < visibleGap;
  };
  for (const piece of pieces) {
    const last = groups.at(-1);
    if (last !== undefined && isShort(last) && mayJoin(last, piece)) last.push(piece);
    else groups.push([piece]);
  }
  // A group that is still short had no later piece to join.
  return groups.reduce((kept: Piece[][], group) => {
    const last = kept.at(-1);
    if (last !== undefined && isShort(group) && mayJoin(last, group[0])) last.push(...group);
    else kept.push(group);
    return kept;
  }, []);
}

/** The pieces are weighted by their lengths. Each is ranked by itself, so a leader that moves within a step keeps its level. */
function stepOf(sums: ServerSums, pieces: readonly Piece[], levelSize: number): SpreadStep {
  const length = pieces.reduce((sum, { range }) => sum + sums.length(range), 0);
  const levels = new Array<number>(LEVELS).fill(0);
  const step = { ready: 0, busiest: 0, mean: 0 };
  for (const { range, uses } of pieces) {
    const weight = sums.length(range) / length;
    step.ready += weight * uses.length;
    step.busiest += weight * uses.reduce((most, use) => Math.max(most, use));
    for (const use of uses) {
      step.mean += (weight * use) / uses.length;
      levels[Math.min(LEVELS - 1, Math.floor(use / levelSize))] += weight / uses.length;
    }
  }
  const held = levels.map((share) => (share * step.ready < SERVERS_AT_LEVEL_MIN ? 0 : rounded(share)));
  return {
    startSeconds: toSeconds(sums.start(pieces[0].range)),
    endSeconds: toSeconds(sums.end(pieces[pieces.length - 1].range)),
    ready: Math.round(step.ready),
    busiest: rounded(step.busiest),
    mean: rounded(step.mean),
    levels: held.slice(0, held.findLastIndex((share) => share > 0) + 1),
  };
}

/** `usesIn`: the use of each ready server. `fitsLevels`: the levels end at the highest use, and not at 1. */
export function spreadOverTime(
  sums: ServerSums,
  periods: readonly SegmentRange[],
  peak: SegmentRange,
  { usesIn, fitsLevels }: { usesIn(range: SegmentRange): number[]; readonly fitsLevels: boolean },
): SpreadOverTime {
  const pieces = periods
    .flatMap((period) => divide(sums, period))
    .map((range) => ({ range, uses: usesIn(range) }))
    .filter(({ uses }) => uses.length > 0);
  const groups = groupShort(sums, pieces, peak);
  const highest = groups.reduce((most, group) => Math.max(most, stepOf(sums, group, 1).busiest), 0);
  const levelSize = rounded(((fitsLevels && highest) || 1) / LEVELS);
  return { levelSize, steps: groups.map((group) => stepOf(sums, group, levelSize)) };
}
