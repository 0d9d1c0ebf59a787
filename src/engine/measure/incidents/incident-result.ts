/** Incidents and failovers, as results store them. */

import type { Attribution } from '../causes/attribution.ts';
import type { RepairPhases } from '../repair/repair-result.ts';

/** A part of an incident with one attribution. Results of version 0.1.0 have only its cause. */
export interface Segment extends Partial<Attribution> {
  readonly cause: string;
  readonly startSeconds: number;
  /** Absent in results before 0.8.0. */
  readonly endSeconds?: number;
  /** Its downtime, which is less than its length if only some probes failed. */
  readonly seconds: number;
}

/** A period in which probes failed from at least one zone. */
export interface Incident {
  readonly startSeconds: number;
  readonly endSeconds: number;
  /** The incident's downtime: its length, weighted by the share of zones that were down. */
  readonly downSeconds: number;
  readonly zones: readonly string[];
  /** The first cause; `segments` has all, and they add up to `downSeconds`. */
  readonly cause: string;
  readonly segments: readonly Segment[];
  /** The name or the description of the fault that triggered it. Absent if no fault began shortly before. */
  readonly trigger?: string;
  /** The phases of a failover: leader lost to first suspicion, suspicion to new leader, new leader to first answered write. */
  readonly detectionSeconds?: number;
  readonly electionSeconds?: number;
  readonly recoverySeconds?: number;
  /** Seconds from its start until an alert fired, and until all alerts had resolved. Absent if that did not happen. */
  readonly noticedSeconds?: number;
  readonly resolvedSeconds?: number;
  /**
   * The part of `downSeconds` in which the service waited for the repair of a machine, by phase of the repair. Absent if it
   * waited for none.
   */
  readonly repair?: RepairPhases;
  /** The run ended before the incident did. */
  readonly censored: boolean;
}

/** Leader lost to new leader elected. */
export interface Failover {
  readonly startSeconds: number;
  readonly seconds: number;
  readonly service: string;
  readonly cause: string;
  readonly term: number;
  /** The number of voting rounds without a winner during the failover. */
  readonly splitVotes: number;
  /** No leader worked at the end of the run, so `seconds` is a lower bound. */
  readonly censored?: true;
}
