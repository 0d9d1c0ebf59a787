/**
 * The observations of a statistical fast-forward (`simulation/fast-forward/`). Each covers the requests that would have been made from
 * `from` to `time`, and is published at `time`. Counts are whole numbers. The histograms belong to samples that may still grow.
 */
import type { Histogram } from '../core/statistics/histogram.ts';
import type { WeightedHistogram } from '../core/statistics/histogram-mixture.ts';
import type { Micros } from '../core/time.ts';
import type { CallFailure } from './call-failure.ts';
import type { NodeId } from './observation.ts';
import type { Caller, FAILED, OUTCOMES, UNKNOWN } from './observation-columns.ts';

/** The requests of all clients. */
export interface ExtrapolationObservation {
  readonly kind: 'extrapolation';
  readonly time: Micros;
  readonly from: Micros;
  readonly requests: readonly ExtrapolatedCalls[];
  /** Present if requests were in flight when the cluster's timers stopped: when that was. The time since is not part of their latency. */
  readonly carriedSince?: Micros;
}

export interface ExtrapolatedCalls {
  readonly caller: Caller;
  readonly answered: number;
  /** In seconds. Answers take no longer than `latencyLimit`. */
  readonly latencies: readonly WeightedHistogram[];
  readonly latencyLimit: number;
  readonly failures: readonly ExtrapolatedFailures[];
}

/** How a sampled request failed. */
export interface FailureExample {
  readonly change: typeof FAILED | typeof UNKNOWN;
  readonly reason: string | undefined;
  /** Its times are those of the sampled request. */
  readonly failure: CallFailure | undefined;
}

export interface ExtrapolatedFailures extends FailureExample {
  readonly count: number;
  /** For a probe: the ticks of the failed requests, ascending. */
  readonly ticks?: readonly Micros[];
}

export type AttemptCount =
  | (typeof OUTCOMES)[number]
  | 'late'
  | 'retries'
  | 'hedges'
  | 'noBackend'
  | 'breakerRefused'
  | 'degraded'
  | 'ejections'
  | 'breakerOpened'
  | 'answered'
  | 'unanswered';

/** The calls to one pool, and the attempts at its servers. */
export interface ExtrapolatedAttemptsObservation {
  readonly kind: 'extrapolated-attempts';
  readonly time: Micros;
  readonly from: Micros;
  readonly service: string;
  /** `answered` and `unanswered` count calls. */
  readonly counts: Readonly<Record<AttemptCount, number>>;
  /** The attempts that arrived at each of `nodes`; not whole numbers. */
  readonly nodes: readonly NodeId[];
  readonly arrived: readonly number[];
  /** Seconds at the server, for attempts that were answered ok. */
  readonly wait: readonly WeightedHistogram[];
  readonly sojourn: readonly WeightedHistogram[];
}

/** A gap in the simulated jobs of a batch cluster begins, goes on or ends. In a gap, `job` and `task` observations must not be counted. */
export interface ExtrapolatedJobsObservation {
  readonly kind: 'extrapolated-jobs';
  readonly time: Micros;
  readonly service: string;
  /** Whether the time that follows is in a gap. */
  readonly isInGap: boolean;
  /** The time since the previous observation. Absent when a gap begins. */
  readonly estimate?: ExtrapolatedJobs;
}

export interface ExtrapolatedJobs {
  readonly from: Micros;
  /** Means over the time. */
  readonly levels: JobLevels;
  readonly classes: readonly ExtrapolatedJobClass[];
  /** The tasks that started on each machine of the cluster; not whole numbers. */
  readonly started: readonly number[];
  readonly preemptions: number;
  readonly copies: number;
  readonly taskFailures: number;
  /** Core-microseconds of the tasks that ended, and of those among them whose work was discarded. */
  readonly held: number;
  readonly wasted: number;
}

export interface JobLevels {
  /** Cores and bytes that tasks hold. */
  readonly cores: number;
  readonly memory: number;
  /** Jobs of which no task has started. */
  readonly waiting: number;
  /** By machine of the cluster. */
  readonly coresOn: Float64Array;
  /** By user. */
  readonly dominantShares: ReadonlyMap<string, number>;
}

export interface ExtrapolatedJobClass {
  readonly jobClass: string;
  readonly submitted: number;
  /** Jobs whose first task started. */
  readonly began: number;
  readonly finished: number;
  readonly failed: number;
  readonly late: number;
  /** The distributions, in seconds. */
  readonly wait: Histogram;
  readonly response: Histogram;
}
