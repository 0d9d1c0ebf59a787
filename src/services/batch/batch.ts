/** A cluster that runs jobs made of tasks: plain data. */

import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { BaseSpec } from '../service.ts';

export interface BatchSpec {
  readonly kind: 'batch';
  readonly name: string;
  /** Machines that run tasks. Cores are those of the machine. */
  readonly nodes: readonly NodeId[];
  /** Bytes on each of `nodes`. */
  readonly memory: readonly number[];
  /** Name of the scheduling algorithm in its registry. */
  readonly scheduler: string;
  readonly options: ParameterValues;
  /** Second copies of tasks that take long; the first to end counts. Absent: none. */
  readonly speculation?: SpeculationSpec;
}

export interface SpeculationSpec {
  /** A task is a straggler when it has run for this many times the median of its job's finished tasks. */
  readonly slowerThan: number;
  /** Of a job's tasks, in 0..1, that must be finished before. */
  readonly finishedShare: number;
  /** Of a job's tasks, in 0..1, that may have a copy. */
  readonly maxShare: number;
}

/** A job as it is handed in. */
export interface SubmittedJob {
  readonly jobClass: string;
  readonly user: string;
  readonly priority: number;
  /** Of each task: whole cores, and bytes. */
  readonly cores: number;
  readonly memory: number;
  /** All tasks start together or none. */
  readonly gang: boolean;
  /** Failures of one task that end the job. */
  readonly maxFailures: number;
  /** From now to the end wanted; Infinity for none. */
  readonly deadline: Micros;
  /** Of each task, on a machine of nominal speed: the same wherever and however often it runs. */
  readonly runtimes: readonly Micros[];
  /** How many times as long an attempt takes; attempts are numbered from 0. The same in every run of a seed. */
  stretch(task: number, attempt: number): number;
}

export const isBatch = (spec: BaseSpec): spec is BatchSpec => spec.kind === 'batch';
