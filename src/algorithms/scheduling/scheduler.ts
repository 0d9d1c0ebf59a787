/**
 * The contract of a scheduler: it decides which waiting task starts next, on which machine, and which tasks it
 * preempts. Tasks belong to jobs, and jobs to users. Resources are vectors (cores, bytes of memory).
 *
 * A scheduler is notified of changes and keeps its own state, so that a step need not scan all waiting tasks. The host
 * executes every placement that `next` returns, so the scheduler can treat it as done.
 */
import type { AlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { EnvironmentWith } from '../algorithm-environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

/** Amounts by kind of resource, in the same order everywhere. Sums are exact for integers. */
export type Resources = readonly number[];

export interface WaitingTask {
  readonly id: number;
  readonly job: number;
  readonly user: number;
  /** Tasks of one class are similar, so a scheduler may use the history of one to predict the others. */
  readonly jobClass: number;
  /** Higher is more important. Each algorithm documents whether it uses priorities and whether it preempts. */
  readonly priority: number;
  readonly demand: Resources;
  readonly submittedAt: Micros;
  /**
   * Its true runtime at nominal speed, unless it straggles. A real scheduler has only an estimate, which an algorithm can derive from
   * this. Absent only in a test's own task.
   */
  readonly runtime?: Micros;
  /** Tasks of the same gang start together or not at all; −1 for none. */
  readonly gang: number;
  /** A machine that the task must not run on, because the original of this speculative copy runs there; −1 for none. */
  readonly avoid: number;
}

export interface RunningTask extends WaitingTask {
  readonly machine: number;
  readonly startedAt: Micros;
}

/** One step. The host carries it out and asks again until the answer is undefined. */
export interface Placement {
  /** All tasks of a gang, or one task; each with its machine. */
  readonly place: readonly { readonly task: number; readonly machine: number }[];
  /** Running tasks to stop first, with gangs stopped as a whole. The host resubmits those that should wait again. */
  readonly preempt: readonly number[];
}

export interface Scheduler {
  /**
   * Marks a machine as available or unavailable; all are unavailable at first. Tasks on a machine that leaves have
   * `ended` before, or keep running if the machine is only unreachable.
   */
  machine(id: number, available: boolean): void;
  /** Queues one task, or all tasks of a gang that must start together. They may be new or resubmitted. */
  submit(tasks: readonly WaitingTask[]): void;
  /** Removes a waiting task from the queue. */
  withdraw(task: number): void;
  /** A task completed after `runtime`. If `runtime` is undefined, it failed or the host stopped it. */
  ended(task: number, runtime: Micros | undefined): void;
  /**
   * Returns the next placement that is possible now, or undefined. It never uses more than is free after its
   * preemptions.
   */
  next(now: Micros): Placement | undefined;
}

export interface SchedulerEnvironment extends EnvironmentWith<'random'> {
  /** The capacity of each machine, by id. */
  readonly machines: readonly Resources[];
}

export interface SchedulingAlgorithm extends AlgorithmEntry, MeteredAlgorithm {
  /** `options`: validated, defaults filled in. */
  create(environment: SchedulerEnvironment, options: ParameterValues): Scheduler;
}
