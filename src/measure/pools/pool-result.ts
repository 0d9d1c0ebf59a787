/** What runs measure of a pool, as it is stored in results. */
import type { HistogramData } from '../../core/statistics/histogram.ts';
import type { MeanOverRuns, Quantiles } from '../result.ts';

/** What became of the calls to a pool and of the attempts that reached its servers in the measured period, and what callers did. */
export interface PoolCounts {
  /** Calls that were made, and those of them that their caller had an answer to in time, however many attempts it took. */
  readonly calls: number;
  readonly answered: number;
  /** The sum of those that follow up to `unfinished`, but for `late`, which is part of `ok`. */
  readonly arrived: number;
  readonly ok: number;
  /** Answered ok when the caller had given up: work for nothing. */
  readonly late: number;
  readonly refused: number;
  readonly dropped: number;
  readonly expired: number;
  /** Overtaken by the other of a hedged pair. */
  readonly cancelled: number;
  readonly failed: number;
  readonly lost: number;
  /** Still at a server when all calls were over: their callers had given up. */
  readonly unfinished: number;
  readonly retries: number;
  readonly hedges: number;
  readonly noBackend: number;
  readonly breakerRefused: number;
  readonly breakerOpened: number;
  readonly ejections: number;
}

/** One of at most `POOL_WINDOWS` stretches of the measured period. */
export interface PoolWindow {
  readonly startSeconds: number;
  readonly seconds: number;
  /** Calls answered in time, attempts that came to nothing (also for want of a server), and retries, per second. */
  readonly goodput: number;
  readonly failures: number;
  readonly retries: number;
  /** Means over the window: servers that are ready, servers that the autoscaler wants, requests in all queues. */
  readonly ready: number;
  readonly wanted: number;
  readonly queued: number;
  /** Core time in use over core time of the servers that were on; 0 if none was. */
  readonly utilization: number;
  /** Seconds at the server of attempts answered ok; 0 without any. */
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

/** What a heat map shows, kept for the run with the timeline: a row for each of `RunPool.nodes`, a column for each window. */
export interface PoolHeat {
  /** Busy share of the cores; −1 while all of them are off. */
  readonly busy: readonly (readonly number[])[];
  /** Mean number of requests that wait, a server. */
  readonly queued: readonly (readonly number[])[];
}

export interface ScalingStep {
  readonly atSeconds: number;
  readonly from: number;
  readonly to: number;
  readonly request?: number;
  readonly reason: string;
}

/** How keys moved between servers, of up to some thousand keys: see `pools/key-remapping.ts`. */
export interface KeyMoves {
  /** Keys looked at after changes of the list of servers, and those that another server answered from then on. */
  readonly followed: number;
  readonly moved: number;
  /** Answers to keys that had been answered before under the same list, and those by the same server. */
  readonly repeated: number;
  readonly same: number;
}

/** A pool of servers in one run. */
export interface RunPool {
  /** Rows of the heat map: a machine each, or `n1 … n12` where there are too many. */
  readonly nodes: readonly string[];
  readonly counts: PoolCounts;
  /** Seconds at the server of attempts answered ok: waiting, and waiting and in progress. */
  readonly wait: HistogramData;
  readonly sojourn: HistogramData;
  readonly windows: readonly PoolWindow[];
  readonly heat?: PoolHeat;
  /** Σ load / Σ capacity: core time used over core time of servers that were on. */
  readonly utilization: number;
  /** Means over the measured period. */
  readonly readyMean: number;
  readonly queueMean: number;
  /** US dollars, for servers that were on or being provisioned; and for how many hours that was. */
  readonly cost: number;
  readonly serverHours: number;
  /** The first `POOL_DECISIONS`. */
  readonly decisions: readonly ScalingStep[];
  /** More decisions may have been taken than are kept here. */
  readonly decisionCount: number;
  readonly keys: KeyMoves;
  /** Answers to sessions that had been answered before, and those by the same server as the last time. */
  readonly sessions: Pick<KeyMoves, 'repeated' | 'same'>;
}

/** A pool over all runs. Rates are per second of the measured period. */
export interface PoolSummary {
  /** Calls answered in time, and calls that were not, per second: together, all that were made. */
  readonly goodput: MeanOverRuns;
  readonly unanswered: MeanOverRuns;
  /** Attempts that came to nothing (also for want of a server), per second. */
  readonly failures: MeanOverRuns;
  /** The share of retries among the attempts that callers made. */
  readonly retryShare: MeanOverRuns;
  /** Attempts answered too late, of those answered ok. */
  readonly lateShare: MeanOverRuns;
  readonly utilization: MeanOverRuns;
  /** Servers that are ready, and requests in all queues. */
  readonly readyMean: MeanOverRuns;
  readonly queueMean: MeanOverRuns;
  /** US dollars for the servers of a run, and their hours. */
  readonly cost: MeanOverRuns;
  readonly serverHours: MeanOverRuns;
  readonly scalingDecisions: MeanOverRuns;
  /** Share of the keys that moved to another server when the list of servers changed; absent if it never did. */
  readonly keysMoved?: MeanOverRuns;
  /** Share of answers by the server that answered the same key before, the list being unchanged; absent without any. */
  readonly affinity?: MeanOverRuns;
  /** Share of answers by the server that answered the same session before, whatever has happened since; absent without any. */
  readonly sessionAffinity?: MeanOverRuns;
  /** A run, on average. */
  readonly counts: PoolCounts;
  /** Of all runs together, in seconds. */
  readonly wait: Quantiles;
  readonly sojourn: Quantiles;
}
