/** A pattern of trouble that has broken protocols before, with its amounts left open. Runs are made of a few of them. */
import type { Transport } from '../../cluster/topology.ts';
import type { ParameterValue } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { PlanBuilder } from './plan-builder.ts';

/** Of a configuration: where a motif has most to play with. */
export interface ConfigurationHints {
  /** One of these sizes. */
  readonly voters?: readonly number[];
  /** At least so many replicas outside the first membership. */
  readonly spares?: number;
  readonly transport?: Transport;
  /** Messages and disks that take little of the patience: what is timed by it comes about, and not by chance. */
  readonly quick?: boolean;
  /** Each message takes as long as the others: what is sent at once arrives at once. */
  readonly steadyLinks?: boolean;
  /** Each sync takes as long as the others, and some time: what is timed by a disk comes about. */
  readonly steadyDisk?: boolean;
  /** One of these values each, by the names that protocols share; the others keep their defaults more often. */
  readonly options?: Readonly<Record<string, readonly ParameterValue[]>>;
}

export interface FaultPattern {
  readonly name: string;
  /** How often it is drawn, among those that a run has on. */
  readonly weight: number;
  /** Many runs that have it on grant them; it must not need them. */
  readonly hints?: ConfigurationHints;
  /** Default: everywhere. */
  fits?(builder: PlanBuilder): boolean;
  /** Puts it onto the stage from `at` on, and answers when the next may begin: often before it is over. */
  inject(builder: PlanBuilder, at: Micros): Micros;
}
