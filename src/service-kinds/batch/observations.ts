/** What a batch cluster publishes on the trace. */

import type { Histogram } from '../../core/statistics/histogram.ts';
import type { Micros } from '../../core/time.ts';
import type { OfService, OfServiceOnNode } from '../../engine/kernel/observation.ts';
import type { TaskAttempt } from './batch-messages.ts';

/** A task of a batch cluster starts or ends on a machine. */
export interface TaskObservation
  extends OfServiceOnNode,
    Pick<TaskAttempt, 'job' | 'task' | 'copy' | 'cores' | 'memory'> {
  readonly kind: 'task';
  /** `superseded`: another copy has finished first. `failed`: its machine went down. */
  readonly change: 'started' | 'finished' | 'preempted' | 'superseded' | 'failed';
}

/** A job of a batch cluster is submitted or is over. */
export interface JobObservation extends OfService {
  readonly kind: 'job';
  readonly job: number;
  /** The name of the job's class, and its user. */
  readonly jobClass: string;
  readonly user: string;
  readonly tasks: number;
  /** That of its longest task, at nominal speed. */
  readonly runtime?: Micros;
  readonly change: 'submitted' | 'finished' | 'failed';
  readonly submittedAt: Micros;
  /** When its first task started; absent if none did. */
  readonly startedAt?: Micros;
  /** Absent without a deadline. */
  readonly dueAt?: Micros;
  readonly late: boolean;
}

/** A gap in the simulated jobs of a batch cluster begins, goes on or ends. In a gap, `job` and `task` observations must not be counted. */
export interface ExtrapolatedJobsObservation extends OfService {
  readonly kind: 'extrapolated-jobs';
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

declare module '../../engine/kernel/observation.ts' {
  interface Observations {
    task: TaskObservation;
    job: JobObservation;
    'extrapolated-jobs': ExtrapolatedJobsObservation;
  }
}
