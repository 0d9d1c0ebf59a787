/** The metrics of a batch cluster, as results store them. */
import type { HistogramData } from '../../../core/statistics/histogram.ts';
import type { BacklogPeaks } from '../../../engine/measure/overview/overview-result.ts';
import type { MeanOverRuns, Quantiles } from '../../../engine/measure/result.ts';

/** One of at most `BATCH_WINDOWS` windows of the measured period. Values are means over the window. */
export interface BatchWindow {
  readonly startSeconds: number;
  readonly seconds: number;
  /** Shares held by tasks. */
  readonly cores: number;
  readonly memory: number;
  /** Jobs of which no task has started. */
  readonly waiting: number;
  /** The wait in seconds of the jobs whose first task started in this window; 0 if there were none. */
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
  /** The jobs submitted in the measured period, and their state at its end. */
  readonly submitted: number;
  readonly finished: number;
  readonly failed: number;
  readonly late: number;
  /** The jobs of the warm-up that finished in the measured period. They count only for the throughput. Absent: none. */
  readonly finishedFromWarmup?: number;
  readonly preemptions: number;
  readonly copies: number;
  readonly taskFailures: number;
  /** Seconds by class of job: from submission to the first task, and to the end. */
  readonly wait: Readonly<Record<string, HistogramData>>;
  readonly response: Readonly<Record<string, HistogramData>>;
  readonly windows: readonly BatchWindow[];
  /** Those of the waiting jobs; kept for the run with the timeline. */
  readonly backlogPeaks?: BacklogPeaks;
  /**
   * The mean shares of cores and memory held by tasks, and the share of core time spent on tasks whose work was
   * discarded.
   */
  readonly cores: number;
  readonly memory: number;
  readonly wasted: number;
  /** Mean over time of each user's dominant share. */
  readonly dominantShare: Readonly<Record<string, number>>;
}

/** A batch cluster over all runs. */
export interface BatchSummary {
  /** Means per run. */
  readonly submitted: MeanOverRuns;
  readonly finished: MeanOverRuns;
  readonly failed: MeanOverRuns;
  /**
   * The jobs that had not ended when the run did; the run does not wait for them. With the two counts above, they add
   * up to all submitted jobs.
   */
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
  /** By job class, over all runs, in seconds. */
  readonly wait: Readonly<Record<string, Quantiles>>;
  readonly response: Readonly<Record<string, Quantiles>>;
}
