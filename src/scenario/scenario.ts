/** A validated scenario: plain data, every default filled in, every quantity in base units. */

import type { Topology } from '../cluster/topology.ts';
import type { Micros } from '../core/time.ts';
import type { FaultSpec } from '../faults/fault.ts';
import type { ControlPlaneSpec } from '../services/control-plane/platform.ts';
import type { MaintenanceSpec } from '../services/maintenance/maintenance.ts';
import type { MonitoringSpec } from '../services/monitoring/monitoring.ts';
import { kindOf } from '../services/registry.ts';
import type { RepairRule } from '../services/repair/repair.ts';
import type { ServiceSpec } from '../services/service.ts';
import type { VerifySpec } from '../verify/verify-spec.ts';
import type { ClientSpec } from '../workload/client.ts';
import type { JobClassSpec } from '../workload/job-class.ts';
import type { CompareSpec } from './compare-spec.ts';

export interface Scenario {
  readonly name: string;
  readonly description: string;
  /** Of the file's bytes, 64 hex digits. */
  readonly sha256: string;
  /** Calendar time measured, after the warm-up. */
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
  /** Who submits jobs to batch clusters; absent: nobody. */
  readonly jobs?: readonly JobClassSpec[];
  /**
   * The platform that watches over the machines of pools and batch clusters, from the machine of that role in the topology: without
   * one there is nothing in the scenario that could silence a machine. Absent: none, and deaths are known at once.
   */
  readonly controlPlane?: ControlPlaneSpec;
  readonly faults: readonly FaultSpec[];
  /** Who watches it all, and which alerts there are; absent: nobody. */
  readonly monitoring?: MonitoringSpec;
  /** Who repairs what does not end by itself; absent: nobody. With it there is a control plane, which watches over every machine. */
  readonly repair?: readonly RepairRule[];
  /** Planned work on machines; absent: none. */
  readonly maintenance?: readonly MaintenanceSpec[];
  readonly expect: readonly Expectation[];
  readonly verify: VerifySpec;
  /** Whether busy services are fast-forwarded. Absent: in runs that would otherwise take long. */
  readonly fastForward?: 'always' | 'never';
  /** Absent: not looked for. */
  readonly rareEvents?: RareEventsSpec;
  /** What `fivenines compare` varies; absent: nothing. Runs do not look at it. */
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

/** How rare events are looked for, beside the plain runs. */
export interface RareEventsSpec {
  /** Regenerative cycles per run, each from everything up to everything up again. */
  readonly cycles: number;
  /** The chance that a further failure comes before a repair of mean length is over, in (0, 1). */
  readonly bias: number;
}

/** Of cores that machines get in the course of a run. */
export const exchangedSpeeds = ({ maintenance = [] }: Pick<Scenario, 'maintenance'>): readonly number[] =>
  maintenance.flatMap(({ speed }) => speed ?? []);

/** Arrivals that can be credited: as many are expected in any minute as in any other. */
const STEADY: ReadonlySet<string> = new Set(['poisson', 'constant']);

/** Why no calendar of a scenario can be skipped, as the end of a sentence; undefined if some may be. */
export function whyNeverAtRest({ services, clients }: Pick<Scenario, 'services' | 'clients'>): string | undefined {
  const busy = services.find((service) => kindOf(service).idle === undefined);
  if (busy !== undefined) return `${busy.name} is a ${busy.kind}, which is never known to be idle`;
  const [obstacle] = services.flatMap((service) => kindOf(service).idle?.obstacle?.(service) ?? []);
  if (obstacle !== undefined) return obstacle;
  for (const client of clients) {
    if (client.kind === 'closed') return `${client.name} sends whenever it has an answer`;
    if (client.kind === 'scripted') return `${client.name} makes calls one by one`;
    if (client.kind === 'open' && !STEADY.has(client.arrivals.kind)) return `${client.name} does not send at one rate`;
  }
  return undefined;
}
