/** How evenly the load of a service was spread among the servers that were ready at the same time. `judge-balance.ts` has the method. */

import type { LoadResource, SecondsSpan } from './overview-result.ts';

/** The mean load of one server in a period. */
export interface ServerShare {
  readonly name: string;
  /** The share of the resource in use, or requests a second. */
  readonly use: number;
  /** The mean number of waiting requests. */
  readonly waiting: number;
  /** It is one of the servers that stand out. */
  readonly isHot: boolean;
}

/** The period in which the load was most uneven. */
export interface UnevenPeriod extends SecondsSpan {
  /** The period is nearly all of the time in which `server` was ready. */
  readonly isThroughout: boolean;
  /** The busiest server. */
  readonly server: string;
  /** Its use, and the mean use of the ready servers that do not stand out. */
  readonly use: number;
  readonly othersUse: number;
  /** The requests that arrived at it, divided by the mean of the ready servers. Absent if the servers count none. */
  readonly requestRatio?: number;
  /** The most requests that waited at it in a window. Absent unless it was overloaded, and 1 if only other work waited. */
  readonly peakWaiting?: number;
  /** The ready servers, and those of them that stand out. */
  readonly ready: number;
  readonly hot: number;
  /** Present if the servers that stand out are several, and those of one zone. */
  readonly zone?: string;
  /** For a service with several leaders: the mean number on `server`, and on all servers. */
  readonly leaders?: { readonly onServer: number; readonly all: number };
  /** Present if one shard had far more than its share of the clients' requests. */
  readonly hotShard?: { readonly name: string; readonly share: number };
  /** The busiest and the idlest servers, in the order of the service. */
  readonly servers: readonly ServerShare[];
}

export interface ServiceBalance {
  readonly resource: LoadResource;
  /**
   * `single`: no two servers were ready at the same time. `leader`: the service's one leader does most of the work, by design.
   * `undecided`: the servers differ, but by no more than chance allows with so few requests. `idle`: no server was used enough to matter.
   */
  readonly verdict: 'even' | 'uneven' | 'leader' | 'single' | 'undecided' | 'idle';
  /** The servers that were in use at some time, even if they were down. Absent in results of older releases. */
  readonly servers?: number;
  /** The fewest and the most servers that were ready in a window with any. */
  readonly ready: readonly [number, number];
  /** The mean use of a ready server. */
  readonly meanUse: number;
  /** The same in the busiest window; for `leader`, the use of the leader. Absent in results of older releases. */
  readonly peakUse?: number;
  /** The use of the busiest server, divided by the mean of those that were ready with it: over the whole run, and in its worst twentieth. */
  readonly imbalance: number;
  readonly worstImbalance: number;
  /** The largest mean number of requests that waited at one server in a window. */
  readonly peakWaiting: number;
  /** The length of a window. Shorter periods are averaged away. */
  readonly windowSeconds: number;
  /** For `leader`: the share of the requests that a node served while it led. */
  readonly leaderShare?: number;
  /** For `leader`: the mean use of the node that led. */
  readonly leaderUse?: number;
  /** For `even`: the least used server, if it was used far less than the mean. The other criteria see only the busiest. */
  readonly underused?: Pick<ServerShare, 'name' | 'use'>;
  readonly uneven?: UnevenPeriod;
  /** The longest period in which most of the ready servers, or the leader, were overloaded, and the length of all such periods. */
  readonly overloaded?: SecondsSpan & { readonly totalSeconds: number };
}

/** Numbers are means over the runs. The verdict and the periods are those of the first run with the most serious verdict. */
export interface BalanceSummary extends ServiceBalance {
  readonly seed: number;
  /** The runs that have this verdict. */
  readonly runs: number;
}

export const BALANCE_METRICS = ['imbalance', 'worstImbalance', 'peakWaiting'] as const;
