/** What runs measure of a batch cluster, as it is stored in results. */
import type { HistogramData } from '../../core/statistics/histogram.ts';
import type { MeanOverRuns, Quantiles } from '../result.ts';

/** One of at most `BATCH_WINDOWS` stretches of the measured period; means over it. */
export interface BatchWindow {
  readonly startSeconds: number;
  readonly seconds: number;
  /** Shares held by tasks. */
  readonly cores: number;
  readonly memory: number;
  /** Jobs of which no task has started. */
  readonly waiting: number;
  /** Seconds that jobs had waited whose first task started in it; 0 without any. */
  readonly p50: number;
  readonly p99: number;
  readonly max: number;
}

/** A batch cluster in one run. */
export interface RunBatch {
  /** Rows of the heat map, as in `RunPool`. */
  readonly nodes: readonly string[];
  /** Share of each row's cores that tasks hold, by window; kept for the run with the timeline. */
  readonly heat?: readonly (readonly number[])[];
  /** Jobs submitted in the measured period, and what became of them by its end. */
  readonly submitted: number;
  readonly finished: number;
  readonly failed: number;
  readonly late: number;
  readonly preemptions: number;
  readonly copies: number;
  readonly taskFailures: number;
  /** Seconds by class of job: from submission to the first task, and to the end. */
  readonly wait: Readonly<Record<string, HistogramData>>;
  readonly response: Readonly<Record<string, HistogramData>>;
  readonly windows: readonly BatchWindow[];
  /** Mean shares of cores and memory held by tasks, and of core time that went into tasks which were thrown away. */
  readonly cores: number;
  readonly memory: number;
  readonly wasted: number;
  /** Mean over time of each user's dominant share. */
  readonly dominantShare: Readonly<Record<string, number>>;
}

/** A batch cluster over all runs. */
export interface BatchSummary {
  /** A run, on average. */
  readonly submitted: MeanOverRuns;
  readonly finished: MeanOverRuns;
  readonly failed: MeanOverRuns;
  /** Neither by the end of the run, which does not wait for jobs: with the two above, all that were submitted. */
  readonly unfinished: MeanOverRuns;
  readonly late: MeanOverRuns;
  readonly preemptions: MeanOverRuns;
  readonly copies: MeanOverRuns;
  readonly taskFailures: MeanOverRuns;
  readonly cores: MeanOverRuns;
  readonly memory: MeanOverRuns;
  readonly wasted: MeanOverRuns;
  /** Jain's index of the users' dominant shares: 1 is even. */
  readonly fairness: MeanOverRuns;
  /** By user. */
  readonly dominantShare: Readonly<Record<string, number>>;
  /** By class of job, of all runs together, in seconds. */
  readonly wait: Readonly<Record<string, Quantiles>>;
  readonly response: Readonly<Record<string, Quantiles>>;
}
