/**
 * Finds the period in which the load of a service was most uneven. The load is uneven in a period if one server
 * - is overloaded, with a queue many times as long as that of the median server, or
 * - is used a quarter more than the mean, by more than the variation between windows and the number of requests can explain.
 */

import { largestSum, mean, type Peers, type WindowRange } from './server-peers.ts';
import type { ServiceUse } from './server-use.ts';

export const UNEVEN_RATIO = 1.25;
/** Below this use of its resource a server is idle: it has room for twenty times its load, so a difference does not matter. */
const IDLE_USE = 0.05;
/** The same in requests a second, where no resource comes near its limit: about what probes alone send. */
const IDLE_RATE = 1;
/** In standard errors. Every period of every server is a candidate, so the usual 2 would find one in most runs. */
export const SIGNIFICANT = 5;
/** In standard errors: a period differs from the rest of the run. It has already passed the stricter test against the other servers. */
const DISTINCT = 4;
/** A few long requests can fill a short period. A period therefore needs some requests for each server, and many if it has few windows. */
const PERIOD_MIN = { windows: 3, requests: 50, requestsInFewWindows: 500 };
const BLOCK = 5;
/** A queue stands out from this length on, if it is this many times the median. It must last for, or hold, this many requests. */
const LONG_QUEUE = { waiting: 20, ratio: 10, requests: 100 };

export const isIdleAt = ({ resource }: ServiceUse, use: number): boolean =>
  use < (resource === 'requests' ? IDLE_RATE : IDLE_USE);

export type CandidatePeriod = WindowRange & { readonly server: number; readonly sum: number };
const strongest = (candidates: readonly CandidatePeriod[]): CandidatePeriod | undefined =>
  candidates.filter(({ sum }) => sum > 0).sort((a, b) => b.sum - a.sum)[0];

/** The period in which a server had the most work in a queue that the others did not have. */
function longQueue(peers: Peers): CandidatePeriod | undefined {
  const { queued, overload, windows } = peers.use;
  const isLong = (server: number, w: number): boolean =>
    overload[server][w] > 0 && queued[server][w] >= LONG_QUEUE.waiting;
  const suspects = peers.servers.filter((server) => overload[server].some((_, w) => isLong(server, w)));
  if (suspects.length === 0) return undefined;
  const medians = peers.ready.map(
    (servers, w) => servers.map((server) => queued[server][w]).sort((a, b) => a - b)[(servers.length - 1) >> 1],
  );
  const standsOut = (server: number, w: number): boolean =>
    peers.isCompared(server, w) && isLong(server, w) && queued[server][w] >= LONG_QUEUE.ratio * medians[w];
  const periods = suspects.map((server) => ({
    server,
    ...largestSum(windows.count, (w) => (standsOut(server, w) ? queued[server][w] : Number.NEGATIVE_INFINITY)),
  }));
  return strongest(
    periods.filter(
      ({ server, ...range }) =>
        Math.max(peers.usualRequests(server, range), ...queued[server].subarray(range.from, range.to)) >=
        LONG_QUEUE.requests,
    ),
  );
}

/**
 * Whether the period is only the noisiest part of a steady excess that stays below `UNEVEN_RATIO`. Among many servers with such an
 * excess, some will cross the limit for a while.
 */
function isNoiseAroundLimit(peers: Peers, { server, ...period }: CandidatePeriod): boolean {
  const { whole, meanUse } = peers;
  const inPeriod = peers.usualRequests(server, period);
  const inRest = peers.usualRequests(server, whole) - inPeriod;
  const overall = peers.ratio(server, whole);
  if (overall >= UNEVEN_RATIO || inPeriod === 0 || inRest <= 0) return false;
  const excessOfRest = peers.excess(server, whole) - peers.excess(server, period);
  const ratioOfRest = 1 + excessOfRest / (peers.sum(server, whole, meanUse) - peers.sum(server, period, meanUse));
  return peers.ratio(server, period) - ratioOfRest < DISTINCT * Math.sqrt(overall * (1 / inPeriod + 1 / inRest));
}

/** For each server, the period in which it was used most beyond the others, if chance does not explain that. */
function highUse(peers: Peers, sampledRequests: number | undefined): CandidatePeriod[] {
  const { use, windows } = peers.use;
  const sampled = (sampledRequests ?? Number.POSITIVE_INFINITY) / mean(peers.ready.map(({ length }) => length));
  const commonNoise = peers.noise(peers.servers, BLOCK);
  const isSignificant = ({ server, ...range }: CandidatePeriod): boolean => {
    const length = peers.sum(server, range, 1);
    const count = peers.usualRequests(server, range);
    const ratio = peers.ratio(server, range);
    const countMin = length >= PERIOD_MIN.windows ? PERIOD_MIN.requests : PERIOD_MIN.requestsInFewWindows;
    const isWhole = range.to - range.from === windows.count;
    const hasRequests =
      (isWhole || count >= countMin) && ratio - 1 >= SIGNIFICANT / Math.sqrt(Math.min(count, sampled));
    return (
      ratio >= UNEVEN_RATIO &&
      !isIdleAt(peers.use, peers.average(server, range, use)) &&
      // Some kinds count no requests.
      (count === 0 ? length >= PERIOD_MIN.windows : hasRequests) &&
      peers.excess(server, range) >= SIGNIFICANT * Math.max(commonNoise, peers.noise([server], 1)) * Math.sqrt(length)
    );
  };
  return peers.servers.flatMap((server) => {
    const beyond = (w: number): number =>
      peers.isCompared(server, w) ? use[server][w] - UNEVEN_RATIO * peers.meanUse[w] : 0;
    const best = { server, ...largestSum(windows.count, beyond) };
    if (best.sum === 0 || isNoiseAroundLimit(peers, best)) return [];
    // If the rest of the run is nearly as uneven, the best range is only where the noise was highest.
    const rest = [
      { from: 0, to: best.from },
      { from: best.to, to: windows.count },
    ].filter((part) => peers.sum(server, part, 1) >= PERIOD_MIN.windows);
    const isLasting = rest.every((part) => peers.ratio(server, part) - 1 >= (peers.ratio(server, best) - 1) / 2);
    const whole = { ...best, ...peers.whole };
    return (isLasting ? [whole, best] : [best, whole]).find(isSignificant) ?? [];
  });
}

/** A queue takes time to build up, so its period includes the high use that led to it. */
export function findUnevenPeriod(peers: Peers, sampledRequests: number | undefined): CandidatePeriod | undefined {
  const queue = longQueue(peers);
  const used = highUse(peers, sampledRequests);
  if (queue === undefined) return strongest(used);
  const around = used.find(({ server, from, to }) => server === queue.server && from < queue.to && to > queue.from);
  return {
    ...queue,
    from: Math.min(queue.from, around?.from ?? queue.from),
    to: Math.max(queue.to, around?.to ?? queue.to),
  };
}
