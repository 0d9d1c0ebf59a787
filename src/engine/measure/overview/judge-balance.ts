/**
 * Judges whether the load of a service was even. In each window it compares the servers that were ready, by the resource that limits
 * them. Equal counts of requests say little: a server that is three times slower gets its share and is overloaded.
 * `find-uneven-period.ts` has the criteria for an uneven load.
 */

import { toSeconds } from '../../../core/time.ts';
import { windowLength } from '../windows.ts';
import type { ServiceBalance } from './balance-result.ts';
import { type BalanceContext, describeUnevenPeriod } from './describe-uneven-period.ts';
import { findUnevenPeriod, isIdleAt, UNEVEN_RATIO } from './find-uneven-period.ts';
import { largest, largestSum, mean, Peers, READY_MIN } from './server-peers.ts';
import type { ServiceUse } from './server-use.ts';

const WORST_PART = 20;
/** Servers enter and leave a common overload at different times. That is no uneven load if the overload is so much longer. */
const OVERLOAD_DOMINATES = 4;
/** Chance that keeps the busiest server below `UNEVEN_RATIO` does not put another one this far below the mean. */
const UNDERUSED_RATIO = 2 / 3;

/** The largest ratio of a server in any range of `length` windows in all of which it is compared. */
function worstRatio(peers: Peers, length: number): number {
  let worst = 1;
  for (const server of peers.servers) {
    for (let from = 0; from + length <= peers.whole.to; from++) {
      const range = { from, to: from + length };
      if (peers.sum(server, range, 1) === length) worst = Math.max(worst, peers.ratio(server, range));
    }
  }
  return worst;
}

/** The share of the requests that a node served in a window in which it led. */
function leaderShareOf({ requests, leading }: ServiceUse): number {
  let byLeader = 0;
  let all = 0;
  for (const [server, row] of requests.entries()) {
    for (let window = 0; window < row.length; window++) {
      all += row[window];
      if (leading[server][window] > 0) byLeader += row[window];
    }
  }
  return byLeader / all || 0;
}

/** The use of the leader, in each window that had one throughout. */
function leaderUses({ use, leading }: ServiceUse, { ready }: Peers): number[] {
  return ready.flatMap((servers, w) => servers.filter((s) => leading[s][w] >= READY_MIN).map((s) => use[s][w]));
}

/** The largest mean use of a server in `length` successive windows. */
function busiestUse({ use }: ServiceUse, length: number): number {
  let most = 0;
  for (const row of use) {
    let sum = 0;
    for (let w = 0; w < row.length; w++) {
      sum += (row[w] || 0) - (w >= length ? row[w - length] || 0 : 0);
      most = Math.max(most, sum);
    }
  }
  return most / length;
}

/** Undefined for a service that did no work, or had no ready server. */
export function judgeBalance(use: ServiceUse, context: BalanceContext): ServiceBalance | undefined {
  const { resource, windows, overload, waiting } = use;
  const peers = new Peers(use);
  const counts = peers.ready.map(({ length }) => length).filter((count) => count > 0);
  if (resource === undefined || counts.length === 0) return undefined;
  // Only windows with a measurement count. A run that skips time may have few, and the others show neither idleness nor an even load.
  const part = Math.ceil(counts.length / WORST_PART);
  const comparedMin = Math.ceil(counts.filter((count) => count > 1).length / WORST_PART);
  const compared = peers.servers.filter((server) => peers.sum(server, peers.whole, 1) >= comparedMin);
  const imbalance = largest(
    compared.map((server) => peers.ratio(server, peers.whole)),
    1,
  );
  const mostAreOverloaded = (w: number): boolean =>
    peers.ready[w].some((server) => overload[server][w] > 0 && use.leading[server][w] > 0) ||
    2 * peers.ready[w].filter((server) => overload[server][w] > 0).length > peers.ready[w].length;
  const overloaded = largestSum(windows.count, (w) => (mostAreOverloaded(w) ? 1 : Number.NEGATIVE_INFINITY));
  const windowSeconds = toSeconds(windowLength(windows, 0));
  const measured = {
    resource,
    servers: use.servers,
    ready: [Math.min(...counts), Math.max(...counts)] as const,
    meanUse: mean(peers.meanUse.filter((_, w) => peers.ready[w].length > 0)),
    peakUse: largest(peers.meanUse, 0),
    imbalance,
    worstImbalance: Math.max(imbalance, worstRatio(peers, part)),
    peakWaiting: largest(
      waiting.map((row) => largest(row, 0)),
      0,
    ),
    windowSeconds,
    ...(overloaded.sum > 0 && {
      overloaded: {
        ...peers.span(overloaded),
        totalSeconds: windowSeconds * peers.ready.filter((_, w) => mostAreOverloaded(w)).length,
      },
    }),
  };
  const hadOverload = overload.some((row) => largest(row, 0) > 0);
  if (!hadOverload && isIdleAt(use, busiestUse(use, part))) return { ...measured, verdict: 'idle' };
  if (measured.ready[1] === 1) return { ...measured, verdict: 'single' };
  const leaderShare = leaderShareOf(use);
  // Every replica writes what its leader serves, so their disks can be compared.
  if (resource !== 'disk' && leaderShare >= UNEVEN_RATIO / measured.ready[1]) {
    const uses = leaderUses(use, peers);
    const ofLeader = uses.length > 0 && { leaderUse: mean(uses), peakUse: largest(uses, 0) };
    return { ...measured, verdict: 'leader', leaderShare, ...ofLeader };
  }
  const worst = findUnevenPeriod(peers, context.sampledRequests);
  if (worst !== undefined && (worst.to - worst.from) * OVERLOAD_DOMINATES >= overloaded.sum)
    return { ...measured, verdict: 'uneven', uneven: describeUnevenPeriod(peers, worst, context) };
  if (imbalance >= UNEVEN_RATIO) return { ...measured, verdict: 'undecided' };
  const [least] = compared.toSorted((a, b) => peers.ratio(a, peers.whole) - peers.ratio(b, peers.whole));
  if (least === undefined || peers.ratio(least, peers.whole) >= UNDERUSED_RATIO)
    return { ...measured, verdict: 'even' };
  const underused = { name: context.names[least], use: peers.average(least, peers.whole, use.use) };
  return { ...measured, verdict: 'even', underused };
}
