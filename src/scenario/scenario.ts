/** A validated scenario: plain data, every default filled in, every quantity in base units. */

import type { Micros } from '../core/time.ts';
import type { Topology } from '../engine/cluster/topology.ts';
import type { FaultSpec } from '../engine/faults/fault.ts';
import type { ObjectiveSpec } from '../engine/measure/objective/objective.ts';
import type { BackupSpec } from '../engine/service-runtime/backups/backup-spec.ts';
import type { CompressionSpec } from '../engine/service-runtime/channels/compression.ts';
import type { SecuritySpec } from '../engine/service-runtime/channels/security-spec.ts';
import type { ConfigChangeSpec } from '../engine/service-runtime/config-changes/config-change.ts';
import type { ControlPlaneSpec } from '../engine/service-runtime/control-plane/platform.ts';
import type { MaintenanceSpec } from '../engine/service-runtime/maintenance/maintenance.ts';
import type { MonitoringSpec } from '../engine/service-runtime/monitoring/monitoring.ts';
import type { RepairRule } from '../engine/service-runtime/repair/repair.ts';
import type { ServiceSpec } from '../engine/service-runtime/service.ts';
import type { VerifySpec } from '../engine/verify/verify-spec.ts';
import type { ClientSpec } from '../engine/workload/client.ts';
import type { JobClassSpec } from '../engine/workload/job-class.ts';
import type { CompareSpec } from './compare-spec.ts';

export interface Scenario {
  readonly name: string;
  readonly description: string;
  /** The SHA-256 hash of the file's bytes, 64 hex digits. */
  readonly sha256: string;
  /** The simulated time that is measured, after the warm-up. */
  readonly duration: Micros;
  /** Not measured. Faults and measurements start after it. */
  readonly warmup: Micros;
  /** Independent seeds: seed, seed + 1, … */
  readonly runs: number;
  readonly seed: number;
  /** Servers first, then one client machine per client and zone. */
  readonly topology: Topology;
  readonly services: readonly ServiceSpec[];
  readonly clients: readonly ClientSpec[];
  /** The classes of jobs that are submitted to batch clusters. Absent: none. */
  readonly jobs?: readonly JobClassSpec[];
  /**
   * The control plane that monitors the machines of pools and batch clusters. It runs on the topology's `control-plane`
   * machine, which is missing if nothing in the scenario could make a machine unreachable. Absent: there is no control
   * plane, and crashes are detected at once.
   */
  readonly controlPlane?: ControlPlaneSpec;
  readonly faults: readonly FaultSpec[];
  /** The monitoring system and its alerts. Absent: none. */
  readonly monitoring?: MonitoringSpec;
  /**
   * The rules for repairing faults that do not end by themselves. They imply a control plane that monitors every
   * machine. Absent: none.
   */
  readonly repair?: readonly RepairRule[];
  /** Planned work on machines; absent: none. */
  readonly maintenance?: readonly MaintenanceSpec[];
  /** The backups of stores; absent: none. */
  readonly backups?: readonly BackupSpec[];
  /** Changes of configuration; absent: none. */
  readonly configChanges?: readonly ConfigChangeSpec[];
  /** The services whose messages are compressed; absent: none. */
  readonly compression?: readonly CompressionSpec[];
  /** Absent: no message is authenticated, and no request is checked. */
  readonly security?: SecuritySpec;
  /** The service level objective; absent: none. */
  readonly objective?: ObjectiveSpec;
  readonly expect: readonly Expectation[];
  readonly verify: VerifySpec;
  /** Whether busy services are fast-forwarded. Absent: in runs that would otherwise take long. */
  readonly fastForward?: 'always' | 'never';
  /** What its runs simulate every second for, such as a metric: see `whole-runs.ts`. It is no key of the file. */
  readonly wholeRunsFor?: string;
  /** Absent: idle time is skipped where that is possible. */
  readonly skipIdle?: false;
  /** Measures the metrics `traffic.*`, for which every second is simulated. */
  readonly countMessages?: true;
  /** Absent: no rare-event estimation. */
  readonly rareEvents?: RareEventsSpec;
  /** The paths of the values that are guesses, and the parts of the real system that are not modelled. Absent: none. */
  readonly assumed?: readonly string[];
  readonly leftOut?: readonly string[];
  /** What `fivenines compare` varies. Runs ignore it. Absent: nothing. */
  readonly compare?: CompareSpec;
}

/** `availability.time >= 99.999%`, parsed. */
export interface Expectation {
  /** As written. */
  readonly expression: string;
  /** Path into `summary` (or a shorthand for one), e.g. `availability.time`. */
  readonly metric: string;
  readonly operator: '<' | '<=' | '==' | '!=' | '>=' | '>';
  /** In result units: seconds, shares, counts. */
  readonly value: number;
}

/** The settings of rare-event estimation, which is done in addition to the plain runs. */
export interface RareEventsSpec {
  /** Regenerative cycles per run, each from everything up to everything up again. */
  readonly cycles: number;
  /** The biased probability that another failure occurs before a repair of mean length ends, in (0, 1). */
  readonly bias: number;
}

/** The core speeds that maintenance gives to machines during a run. */
export const exchangedSpeeds = ({ maintenance = [] }: Pick<Scenario, 'maintenance'>): readonly number[] =>
  maintenance.flatMap(({ speed }) => speed ?? []);
