/** The metrics of a worker group, named `elections.<service>.<name>`, and how results store them. */

import type { HistogramData } from '../../../core/statistics/histogram.ts';
import { type MetricFamily, titled } from '../../../engine/measure/metric-family.ts';
import { means, TIMES } from '../../../engine/measure/metric-meaning.ts';
import type { MeanOverRuns, Quantiles } from '../../../engine/measure/result.ts';

/** An interval in the state of a worker. `waits`: it does not lead. `leads`: it believes that it is the leader. */
export interface LeaderSpan {
  readonly node: string;
  readonly state: 'waits' | 'leads' | 'paused' | 'down';
  readonly startSeconds: number;
  readonly endSeconds: number;
}

/** A group of workers in one run: see `watch-elections.ts`. */
export interface RunElection {
  /** Leaders elected in the measured period. */
  readonly elections: number;
  /** Seconds of the measured period without an acting leader, and with more than one. */
  readonly leaderlessSeconds: number;
  readonly twoLeadersSeconds: number;
  /**
   * The writes of acting leaders that reached the storage; those that the storage rejected; and those that took effect
   * although a later leader had already written.
   */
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

/** A worker group over all runs. The metrics of `RunElection` are means per run. */
export interface ElectionSummary {
  readonly elections: MeanOverRuns;
  /** Seconds. */
  readonly leaderless: MeanOverRuns;
  readonly twoLeaders: MeanOverRuns;
  readonly writes: MeanOverRuns;
  readonly refusedWrites: MeanOverRuns;
  readonly staleWrites: MeanOverRuns;
  /** Pooled over all runs. */
  readonly takeover: Quantiles;
}

export const electionFamily: MetricFamily<RunElection, ElectionSummary> = {
  section: 'elections',
  position: 60,
  needsNoClients: true,
  metrics: {
    elections: means('count', 'lower'),
    leaderless: {
      ...titled('time without a leader', 'seconds', 'lower'),
      summaryLabel: 'Time without a leader',
      ranks: true,
      of: ({ leaderlessSeconds }) => leaderlessSeconds,
    },
    twoLeaders: {
      ...titled('time with two leaders', 'seconds', 'lower'),
      summaryLabel: 'Time with two leaders',
      of: ({ twoLeadersSeconds }) => twoLeadersSeconds,
    },
    writes: means('count', 'higher'),
    refusedWrites: means('count', 'neither'),
    staleWrites: {
      ...means('count', 'lower'),
      ranks: true,
      isLostData: true,
      summaryLabel: 'Overwrites by a deposed leader',
    },
    takeover: { ...TIMES, title: 'takeover time' },
  },
};
