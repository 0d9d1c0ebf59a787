/** Statistics that many sections of a result use. */
import type { UsualPercentile } from './percentiles.ts';

export interface Quantiles extends Readonly<Record<UsualPercentile, number>> {
  readonly count: number;
  /** For latencies: how many requests had no response, and so are not included. Absent: none. */
  readonly unanswered?: number;
  /** For latencies: the values that `expect` and `compare` judge. Absent: no request timed out. */
  readonly withTimeouts?: LatencyWithTimeouts;
  /** How many values were simulated; the others are extrapolated from them. Absent: all. */
  readonly simulated?: number;
  readonly mean: number;
  readonly max: number;
  /** The statistics that are only lower bounds, because the end of a run cut durations off. Absent: none. */
  readonly censored?: readonly TimeStatistic[];
}

export type TimeStatistic = 'mean' | UsualPercentile | 'max';

export interface JudgedTime {
  readonly value: number;
  /** The value is only a lower bound. */
  readonly isCensored: boolean;
}

/** A percentile that `Quantiles` lacks. */
export interface OtherPercentile {
  /** Absent if the summary has no p99 of that time either, as without a single answer. */
  readonly value?: number;
  /** `value` is only a lower bound, because the end of a run cut durations off. */
  readonly censored?: true;
  /** For a latency: what `expect` judges. Absent: no request timed out. */
  readonly withTimeouts?: JudgedTime;
}

/** The requests of one operation that timed out, or were unanswered when the run was given up. */
export interface Timeouts {
  readonly count: number;
  /** The shortest wait of their callers; 0 if it is not known. */
  readonly waitedSeconds: number;
}

/** See `timed-out-latency.ts`. */
export interface LatencyWithTimeouts extends Readonly<Record<TimeStatistic, number>> {
  /** The statistics that are only lower bounds. */
  readonly censored: readonly TimeStatistic[];
}

/** The mean over runs, with its 95 % interval (Student's t); one run has none. */
export interface MeanOverRuns {
  readonly mean: number;
  readonly ci95: readonly [number, number] | null;
}

/** One metric over several runs. See `combine/`. */
export interface CombinedValue {
  /** The value: a mean, a share of all cases, a percentile of all observations, or a maximum. */
  readonly mean: number;
  /** Not adjusted for multiple comparisons. Null with one run, for a maximum, or if the runs do not support one. */
  readonly ci95: readonly [number, number] | null;
  readonly runs: number;
  /** The value is only a lower bound, because the end of a run or a timeout cut a duration off. */
  readonly censored?: true;
  /**
   * Present if the interval of a percentile has only its lower end. `few-runs`: a few runs or requests hold its whole tail.
   * `rare-fault`: a random fault that could fill the tail occurred in too few runs.
   */
  readonly openTail?: { readonly low: number; readonly reason: 'few-runs' | 'rare-fault' };
}
