/** What a simulation asks of a kind of service, besides installing it. */

import type { Trace } from '../engine/kernel/trace.ts';
import { serviceKinds } from '../engine/service-runtime/registry.ts';
import type { RunCheckOptions } from '../engine/verify/check-run.ts';
import type { ReplicaView } from '../engine/verify/invariants/liveness.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { FormattedKind } from '../scenario/service-formats.ts';
import type { Simulation } from './build-simulation.ts';
import type { RowTakers } from './records/tables.ts';
import type { QueueingKind } from './settling/queue-sample.ts';

export interface SimulatedKind extends FormattedKind {
  /** Tells the invariants and the liveness check about the services of this kind. Called once for each run, even without any. */
  checks?(context: CheckContext): KindChecks;
  /** Absent: results do not check that its queues had settled. */
  readonly queueing?: QueueingKind;
  /** Adds the rows of its own tables. Called once for each run with records; the returned function at its end. */
  watchRecords?(simulation: Simulation, takers: RowTakers): (() => void) | undefined;
  /** @deprecated The member of `Simulation` that holds its groups, for released programs. */
  readonly alias?: string;
}

export interface CheckContext {
  readonly scenario: Scenario;
  readonly trace: Trace;
  /** Undefined until the simulation is built. */
  built(): Simulation | undefined;
}

export interface KindChecks
  extends Pick<
    RunCheckOptions,
    'services' | 'detectors' | 'elections' | 'linearizable' | 'pace' | 'flows' | 'further'
  > {
  readonly liveness?: Partial<ReplicaView>;
}

export const simulatedKinds = (): SimulatedKind[] => [...serviceKinds.values()] as SimulatedKind[];
