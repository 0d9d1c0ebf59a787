/** The fullest period of each resource of one service in one run, with its servers in the order of their use. */

import { type Micros, toSeconds } from '../../../../core/time.ts';
import type { Period } from '../../measured-requests.ts';
import type { PhaseSpan } from '../server-states.ts';
import type { UseLog } from '../use-log.ts';
import { fullestPeriod } from './fullest-period.ts';
import type { HottestPart, ResourcePeak, RunPeakLoad } from './peak-load-result.ts';
import { type ResourceSums, type SegmentRange, ServerSums } from './server-sums.ts';
import { splitPeriods } from './split-periods.ts';
import { rounded, spreadOverTime } from './spread-over-time.ts';

const RANKS_MAX = 50;
/** Shares of the requests are shown only for a service that is idle in nearly all runs. A run that uses this much of a resource omits them. */
const BUSY = 0.25;
/** A period with this share of the run counts as all of it. The first election takes less than the rest. */
const THROUGHOUT = 0.98;

export interface PeakContext {
  /** By server. */
  readonly names: readonly string[];
  /** Where use is extrapolated, the requests of a sample. */
  readonly sampledRequests?: number;
  /** The report draws this run. */
  readonly isDrawn: boolean;
  hottestPart(period: Period): HottestPart | undefined;
}

/** The position among `from` ranks that stands for position `rank` among `to` ranks. */
export const sameRank = (rank: number, to: number, from: number): number =>
  to > 1 ? Math.round((rank * (from - 1)) / (to - 1)) : 0;

/** The ranks of a picture that has at most `RANKS_MAX` bars. */
export const keptRanks = <Item>(ranked: readonly Item[]): Item[] => {
  const length = Math.min(RANKS_MAX, ranked.length);
  return Array.from({ length }, (_, i) => ranked[sameRank(i, length, ranked.length)]);
};

/** Empty for shares of the requests in a range without any. */
function usesIn(sums: ServerSums, { resource, amounts }: ResourceSums, range: SegmentRange) {
  const servers = sums.readyIn(range);
  const means = servers.map((server) => sums.meanOf(amounts, server, range));
  const capacity = resource === 'requests' ? means.reduce((sum, each) => sum + each, 0) : 1;
  return capacity > 0 ? servers.map((server, i) => ({ server, use: Math.min(1, means[i] / capacity) })) : [];
}

const leadsFor = (spans: readonly PhaseSpan[], { start, end }: Period): Micros =>
  spans.reduce(
    (sum, span) =>
      sum + (span.state === 'leader' ? Math.max(0, Math.min(end, span.end) - Math.max(start, span.start)) : 0),
    0,
  );

function peakOf(
  sums: ServerSums,
  spans: readonly (readonly PhaseSpan[])[],
  used: ResourceSums,
  context: PeakContext,
): ResourcePeak[] {
  const { amounts, ...resource } = used;
  const periods = splitPeriods(sums, amounts);
  const peak = fullestPeriod(sums, amounts, periods, context.sampledRequests);
  const ranked = peak === undefined ? [] : usesIn(sums, used, peak).sort((a, b) => b.use - a.use);
  if (peak === undefined || ranked.length === 0) return [];
  const kept = keptRanks(ranked);
  const byRank = (read: (server: number) => number): number[] => kept.map(({ server }) => rounded(read(server)));
  const period = { start: sums.start(peak), end: sums.end(peak) };
  const leader = kept.findIndex(({ server }) => leadsFor(spans[server], period) > sums.length(peak) / 2);
  const requests = sums.requests.over(sums.all, peak);
  const hottest = context.hottestPart(period);
  const spread =
    context.isDrawn &&
    spreadOverTime(sums, periods, peak, {
      usesIn: (range) => usesIn(sums, used, range).map(({ use }) => use),
      fitsLevels: used.resource === 'requests',
    });
  return [
    {
      ...resource,
      startSeconds: toSeconds(period.start),
      endSeconds: toSeconds(period.end),
      isThroughout: sums.length(peak) >= THROUGHOUT * sums.length(sums.whole),
      servers: ranked.length,
      mean: rounded(ranked.reduce((sum, { use }) => sum + use, 0) / ranked.length),
      names: kept.map(({ server }) => context.names[server]),
      use: kept.map(({ use }) => rounded(use)),
      cpu: byRank((server) => Math.min(1, sums.meanOf(sums.cpu, server, peak))),
      requests: kept.map(({ server }) => Math.round(sums.requests.over(server, peak))),
      waiting: byRank((server) => sums.waiting(server, peak)),
      ...(leader >= 0 && { leader }),
      ...(requests > 0 && { requestShare: rounded(sums.requests.over(kept[0].server, peak) / requests) }),
      ...(hottest && { hottest }),
      ...(spread && { spread }),
    },
  ];
}

/** `spans`: the states of each server. Empty for a service that did no work, or whose counters do not cover the run. */
export function measurePeakLoad(
  log: UseLog,
  spans: readonly (readonly PhaseSpan[])[],
  context: PeakContext,
): RunPeakLoad {
  if (spans.length === 0 || !log.service.isMeasured()) return [];
  const sums = new ServerSums(log, spans);
  const peaks: ResourcePeak[] = [];
  for (const used of sums.resources()) {
    const isNeeded = used.resource !== 'requests' || context.isDrawn || peaks.every(({ use }) => use[0] < BUSY);
    if (isNeeded) peaks.push(...peakOf(sums, spans, used, context));
  }
  return peaks;
}
