/** The facts about an uneven period: which servers stand out, by how much, and the counts that may explain it. */

import type { ServerShare, UnevenPeriod } from './balance-result.ts';
import { type CandidatePeriod, SIGNIFICANT, UNEVEN_RATIO } from './find-uneven-period.ts';
import type { ObservedServers } from './observed-servers.ts';
import { largest, mean, type Peers, type WindowRange } from './server-peers.ts';
import type { ServiceUse } from './server-use.ts';

const THROUGHOUT = 0.85;
const SERVERS_SHOWN = 8;

export interface BalanceContext {
  readonly service: ObservedServers;
  /** By server. */
  readonly names: readonly string[];
  /** Where use is extrapolated, the requests of a sample. Their noise lasts for as long as the sample is used. */
  readonly sampledRequests?: number;
  /** The clients' requests by shard. */
  readonly shardRequests?: ReadonlyMap<string, number>;
}

/** `shards` also counts those without a request. */
function hotShardOf(requests: BalanceContext['shardRequests'], shards: number): Pick<UnevenPeriod, 'hotShard'> {
  const counts = [...(requests ?? [])].sort(([, a], [, b]) => b - a);
  const all = Math.max(shards, counts.length);
  if (counts.length === 0 || all < 2) return {};
  const [[name, count]] = counts;
  const usual = counts.reduce((sum, [, each]) => sum + each, 0) / all;
  const isHot = count >= UNEVEN_RATIO * usual && count - usual >= SIGNIFICANT * Math.sqrt(usual);
  return isHot ? { hotShard: { name, share: Math.min(1, count / usual / all) } } : {};
}

/** The number of shards. A mean over the range would leave out those that have no leader for a while. */
function mostLeaders(leads: ServiceUse['leads'], { from, to }: WindowRange): number {
  let most = 0;
  for (let window = Math.max(0, from - 1); window < to; window++)
    most = Math.max(
      most,
      leads.reduce((sum, row) => sum + row[window], 0),
    );
  return most;
}

/**
 * The requests that arrived at a server, divided by the mean. An overloaded server serves fewer than it gets, and later more. Served
 * requests stand in where most were extrapolated, since a steady state serves what arrives.
 */
function arrivalRatio(peers: Peers, server: number, range: WindowRange): number {
  const { requests, arrived } = peers.use;
  const usual = peers.usualRequests(server, range);
  const usualArrived = peers.sum(server, range, peers.means(arrived));
  return usualArrived > usual / 2
    ? peers.sum(server, range, arrived[server]) / usualArrived
    : peers.sum(server, range, requests[server]) / usual;
}

export function describeUnevenPeriod(
  peers: Peers,
  { server, ...range }: CandidatePeriod,
  context: BalanceContext,
): UnevenPeriod {
  const { use, waiting, queued, overload, leads } = peers.use;
  const { service, names } = context;
  const length = peers.sum(server, range, 1);
  const ready = peers.servers.filter((each) => peers.sum(each, range, 1) >= length / 2);
  const ownRatio = peers.ratio(server, range);
  const ownQueue = peers.average(server, range, queued);
  const peakWaiting = largest(overload[server].subarray(range.from, range.to), 0);
  const isHot = (each: number): boolean =>
    ownRatio >= UNEVEN_RATIO
      ? peers.ratio(each, range) - 1 >= (ownRatio - 1) / 2
      : peers.average(each, range, queued) >= ownQueue / 2;
  const hot = new Set(ready.filter(isHot));
  const others = ready.filter((each) => !hot.has(each));
  const zone = service.zones[server];
  const isZone = hot.size > 1 && ready.every((each) => hot.has(each) === (service.zones[each] === zone));
  const requestRatio = arrivalRatio(peers, server, range);
  const leaders = mostLeaders(leads, range);
  const ranked = ready.toSorted((a, b) => peers.average(b, range, use) - peers.average(a, range, use));
  const shown = new Set([server, ...ranked.slice(0, SERVERS_SHOWN / 2 - 1), ...ranked.slice(-SERVERS_SHOWN / 2)]);
  const shareOf = (each: number): ServerShare => ({
    name: names[each],
    use: peers.average(each, range, use),
    waiting: peers.average(each, range, waiting),
    isHot: hot.has(each),
  });
  return {
    ...peers.span(range),
    isThroughout: length >= THROUGHOUT * peers.whole.to,
    server: names[server],
    use: peers.average(server, range, use),
    othersUse: mean(others.map((each) => peers.average(each, range, use))),
    ...(Number.isFinite(requestRatio) && { requestRatio }),
    ...(peakWaiting > 0 && { peakWaiting }),
    ready: ready.length,
    hot: hot.size,
    ...(isZone && { zone }),
    ...(leaders > 0 && { leaders: { onServer: peers.average(server, range, leads), all: leaders } }),
    ...hotShardOf(context.shardRequests, Math.round(leaders)),
    servers: ready.filter((each) => ready.length <= SERVERS_SHOWN || shown.has(each)).map(shareOf),
  };
}
