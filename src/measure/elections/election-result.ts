/** What runs measure of a worker group, as it is stored in results. */
import type { HistogramData } from '../../core/statistics/histogram.ts';
import type { MeanOverRuns, Quantiles } from '../result.ts';

/** A stretch of a worker's time. `waits`: it does not lead, `leads`: it believes so. */
export interface LeaderSpan {
  readonly node: string;
  readonly state: 'waits' | 'leads' | 'paused' | 'down';
  readonly startSeconds: number;
  readonly endSeconds: number;
}

/** A group of workers in one run: see `elections/watch-elections.ts`. */
export interface RunElection {
  /** Leaders elected in the measured period. */
  readonly elections: number;
  /** Of the period, without an acting leader and with more than one. */
  readonly leaderlessSeconds: number;
  readonly twoLeadersSeconds: number;
  /** Writes of acting leaders that reached the storage; of them, those that it refused, and those that took effect though a later leader had written. */
  readonly writes: number;
  readonly refusedWrites: number;
  readonly staleWrites: number;
  /** Seconds from the crash of the acting leader to the next leader. */
  readonly takeover: HistogramData;
  /** Kept for the run with the timeline. */
  readonly timeline?: {
    readonly spans: readonly LeaderSpan[];
    readonly writes: readonly {
      readonly node: string;
      readonly atSeconds: number;
      readonly effect: 'stale' | 'refused';
    }[];
  };
}

/** A group of workers over all runs: the figures of `RunElection` for a run, on average. */
export interface ElectionSummary {
  readonly elections: MeanOverRuns;
  /** Seconds. */
  readonly leaderless: MeanOverRuns;
  readonly twoLeaders: MeanOverRuns;
  readonly writes: MeanOverRuns;
  readonly refusedWrites: MeanOverRuns;
  readonly staleWrites: MeanOverRuns;
  /** Of all runs together. */
  readonly takeover: Quantiles;
}
