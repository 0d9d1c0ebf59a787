/** What the observers of a run are told about the system that they observe. */

import type { ProcessId } from '../../algorithms/environment.ts';
import type { Micros } from '../../core/time.ts';
import type { FaultObservation, NodeId } from '../kernel/observation.ts';
import type { CallFailure } from '../kernel/observations/call-failure.ts';
import type { Trace } from '../kernel/trace.ts';
import type { ObservedAlerts } from './alerts/watch-alerts.ts';
import type { Blame } from './causes/inquiry.ts';
import type { ObservedService } from './causes/watch-system.ts';
import type { DisturbedPeriod } from './final-state.ts';
import type { HarmLog } from './harm-log.ts';
import type { DegradationOf } from './incidents/fault-log.ts';
import type { observeUntil, Period } from './measured-requests.ts';
import type { ObjectiveSpec } from './objective/objective.ts';
import type { ObservedClient } from './observed-client.ts';
import type { HottestPart } from './overview/peak-load/peak-load-result.ts';
import type { OverviewOptions } from './overview/watch-overview.ts';
import type { ObservedRepairs } from './repair/watch-repairs.ts';
import type { ObservedStore } from './replication/watch-stores.ts';
import type { SteadyStateLatencies } from './steady-state-latencies.ts';

export interface ObserveRunOptions {
  readonly trace: Trace;
  /** Names by node id. */
  readonly nodes: readonly string[];
  /** All services, whatever their kind. */
  readonly system: readonly ObservedService[];
  /** By store: its lost writes, given those that the observers have counted. Absent for a store that has nothing to add. */
  readonly lostWrites?: ReadonlyMap<string, (counted: number) => number>;
  /** Starts the observers of the services. */
  readonly observeServices?: (run: MeasuredRun) => readonly ServiceObserver[];
  /** Absent if the scenario has no alerts. */
  readonly alerts?: ObservedAlerts;
  readonly clients: readonly ObservedClient[];
  /** The measured period in simulated time, from the end of the warm-up to the end of the run. */
  readonly start: Micros;
  readonly end: Micros;
  readonly degradationOf: DegradationOf;
  /** Whether a fault cannot overload a service. Absent: any fault can. */
  readonly isMild?: (fault: FaultObservation) => boolean;
  /** Absent if the scenario has no repair rules. */
  readonly repairs?: ObservedRepairs;
  /** Whether the scenario has planned changes. */
  readonly changes?: boolean;
  readonly objective?: ObjectiveSpec;
  /** Present if messages are counted: see `watchTraffic`. */
  readonly serviceAt?: (process: ProcessId, node: NodeId) => string | undefined;
  /** Keep the timeline. */
  readonly timeline: boolean;
  /** Absent: neither the balance of the services is judged, nor an overview kept. */
  readonly overview?: OverviewOptions;
  /** The disturbances that are no faults. Absent: the final state is not judged. */
  readonly planned?: readonly DisturbedPeriod[];
  /** The latencies of the steady states in which time is skipped. */
  readonly steady?: SteadyStateLatencies;
}

/** What an observer of a kind of service is given. */
export interface MeasuredRun {
  /** The observations until the end of the measured period. */
  readonly trace: ReturnType<typeof observeUntil>;
  /** All observations, including the outcomes of the requests that were in flight at the end. */
  readonly wholeTrace: Trace;
  /** Node names by id. */
  readonly names: readonly string[];
  readonly period: { readonly start: Micros; readonly end: Micros };
  /** Whether this run keeps a timeline for the charts. */
  readonly timeline: boolean;
  readonly degradationOf: DegradationOf;
  /** Finds the service, the cause and the fault source of a failure that has just happened. */
  attribute(failure: CallFailure): Blame;
  /** Takes the times of lost data and of missed objectives. Absent if this run keeps none. */
  readonly harms?: HarmLog;
}

/** Observes services, and never influences the run. */
export interface ServiceObserver {
  /** Its groups of replicas, whose lost writes, copies and leaders the shared observers then follow. */
  readonly stores?: readonly ObservedStore[];
  /** See `RunObserver`. */
  readonly nextLook?: Micros;
  look?(now: Micros): void;
  /** Called once, at the end of the run. What it has measured, by section and then by service. */
  finish?(): Readonly<Record<string, unknown>>;
  /** After `finish`: the load of a node, if the service counts it itself. Undefined for another service. */
  load?(service: string, node: NodeId): { readonly requests: number; readonly queueMean?: number } | undefined;
  /** After `finish`: the key range with the most requests in a period. Undefined for another service. */
  hottestRange?(service: string, period: Period): HottestPart | undefined;
}
