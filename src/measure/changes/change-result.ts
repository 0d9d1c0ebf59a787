/** Releases, maintenance and other planned changes, as results store them. */

import type { MeanOverRuns } from '../statistics-result.ts';

export type ChangeOutcome = 'done' | 'rolled back' | 'superseded' | 'given up' | 'not over';

/** A planned change in one run: a release, maintenance, or an admin operation that moves a store to other machines. */
export interface RunChange {
  /** A description such as `release 1 of web`. */
  readonly what: string;
  readonly outcome: ChangeOutcome;
  readonly startSeconds: number;
  /** Its duration, up to the end of the run. */
  readonly seconds: number;
  /** Why the change is blocked. Absent if it is not. */
  readonly waitsFor?: string;
  /** The requests made during the change. `lostRequests` counts those that failed or timed out. */
  readonly requests: number;
  readonly lostRequests: number;
  /** Downtime by time, as probes saw it. Absent without probes. */
  readonly downSeconds?: number;
  /** The hours of extra servers and replicas, or of machines that were out of service. */
  readonly machineHours: number;
}

/** A planned change over all runs in which it has begun. */
export interface ChangeSummary {
  readonly what: string;
  /** The number of runs with each outcome. */
  readonly outcomes: Readonly<Partial<Record<ChangeOutcome, number>>>;
  /** The share of the runs in which the change did not finish. */
  readonly undone: number;
  /** Why it was blocked, in one of the runs in which it did not finish. */
  readonly waitsFor?: string;
  readonly seconds: MeanOverRuns;
  readonly requests: MeanOverRuns;
  readonly lostRequests: MeanOverRuns;
  readonly downSeconds?: MeanOverRuns;
  readonly machineHours: MeanOverRuns;
}
