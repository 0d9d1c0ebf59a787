/** The contract of a plug-in: `import type { Plugin } from 'fivenines'`. */

import '../../service-kinds/registry.ts';
import type { AdmissionPolicy } from '../../algorithms/admission/admission.ts';
import { registerAdmission } from '../../algorithms/admission/registry.ts';
import type { AlertingRule } from '../../algorithms/alerting/alerting.ts';
import { registerAlertingRule } from '../../algorithms/alerting/registry.ts';
import type { AutoscalingAlgorithm } from '../../algorithms/autoscaling/autoscaler.ts';
import { registerAutoscaling } from '../../algorithms/autoscaling/registry.ts';
import type { BalancingAlgorithm } from '../../algorithms/balancing/balancer.ts';
import { registerBalancing } from '../../algorithms/balancing/registry.ts';
import type { BlockPlacement } from '../../algorithms/block-placement/block-placement.ts';
import { registerBlockPlacement } from '../../algorithms/block-placement/registry.ts';
import type { BlockRepair } from '../../algorithms/block-repair/block-repair.ts';
import { registerBlockRepair } from '../../algorithms/block-repair/registry.ts';
import type { CachePolicy } from '../../algorithms/caching/cache-policy.ts';
import { registerCachePolicy } from '../../algorithms/caching/registry.ts';
import type { ClientLibrary } from '../../algorithms/client-library/client-library.ts';
import { registerClientLibrary } from '../../algorithms/client-library/registry.ts';
import type { ConsensusProtocol } from '../../algorithms/consensus/consensus.ts';
import { registerConsensus } from '../../algorithms/consensus/registry.ts';
import type { DetectionAlgorithm } from '../../algorithms/detection/detector.ts';
import { registerDetection } from '../../algorithms/detection/registry.ts';
import type { ElectionRecipe } from '../../algorithms/election/election.ts';
import { registerElection } from '../../algorithms/election/registry.ts';
import type { HedgePolicy } from '../../algorithms/hedging/hedge-policy.ts';
import { registerHedgePolicy } from '../../algorithms/hedging/registry.ts';
import type { QueueingDiscipline } from '../../algorithms/queueing/discipline.ts';
import { registerQueueing } from '../../algorithms/queueing/registry.ts';
import type { RangePlacement } from '../../algorithms/range-placement/range-placement.ts';
import { registerRangePlacement } from '../../algorithms/range-placement/registry.ts';
import { registerReplication } from '../../algorithms/replication/registry.ts';
import type { ReplicationScheme } from '../../algorithms/replication/replication.ts';
import { registerRetryPolicy } from '../../algorithms/retry/registry.ts';
import type { RetryPolicy } from '../../algorithms/retry/retry-policy.ts';
import { registerScheduling } from '../../algorithms/scheduling/registry.ts';
import type { SchedulingAlgorithm } from '../../algorithms/scheduling/scheduler.ts';
import { registerStateMachine } from '../../algorithms/state-machine/registry.ts';
import type { MachineState, ReplicatedStateMachine } from '../../algorithms/state-machine/state-machine.ts';
import type { FaultKind } from '../../engine/faults/fault-kind.ts';
import { registerFault } from '../../engine/faults/registry.ts';
import { type RepairAction, registerRepairAction } from '../../engine/service-runtime/repair/actions.ts';
import type { HistoryValue } from '../../engine/verify/history/history-value.ts';
import type { Invariant } from '../../engine/verify/invariant.ts';
import { registerInvariant } from '../../engine/verify/invariants.ts';
import { registerModel } from '../../engine/verify/linearizability/models.ts';
import type { SequentialSpecification } from '../../engine/verify/linearizability/sequential-specification.ts';
import type { ProgramAdapter } from '../../programs/adapter.ts';
import type { Product } from '../../scenario/products/product.ts';
import { registerProduct } from '../../scenario/products/registry.ts';
import type { ServiceKindDefinition } from '../../service-kinds/custom/definition.ts';
import { registerServiceKind } from '../../service-kinds/custom/register-service-kind.ts';
import { registerSystem } from '../../service-kinds/custom/register-system.ts';

/** Each function registers one item of its kind under the item's name, and may be called any number of times. */
export interface PluginRegistries {
  registerConsensus(protocol: ConsensusProtocol): void;
  registerReplication(scheme: ReplicationScheme): void;
  registerStateMachine<State extends MachineState, Snapshot>(machine: ReplicatedStateMachine<State, Snapshot>): void;
  registerClientLibrary(library: ClientLibrary): void;
  registerRangePlacement(policy: RangePlacement): void;
  registerBalancing(algorithm: BalancingAlgorithm): void;
  registerAutoscaling(algorithm: AutoscalingAlgorithm): void;
  registerQueueing(discipline: QueueingDiscipline): void;
  registerAdmission(policy: AdmissionPolicy): void;
  registerRetryPolicy(policy: RetryPolicy): void;
  registerHedgePolicy(policy: HedgePolicy): void;
  registerScheduling(algorithm: SchedulingAlgorithm): void;
  registerElection(recipe: ElectionRecipe): void;
  registerDetection(algorithm: DetectionAlgorithm): void;
  registerBlockPlacement(policy: BlockPlacement): void;
  registerBlockRepair(policy: BlockRepair): void;
  registerCachePolicy(policy: CachePolicy): void;
  registerAlertingRule(rule: AlertingRule): void;
  registerRepairAction(action: RepairAction): void;
  registerServiceKind(definition: ServiceKindDefinition): void;
  /** A protocol from `defineSystem`. Its name becomes a kind of service. */
  registerSystem: typeof registerSystem;
  registerFault(kind: FaultKind): void;
  registerInvariant(invariant: Invariant): void;
  /** For the key `product` of services. */
  registerProduct(product: Product): void;
  /** For services of kind `program`. */
  registerProgram(adapter: ProgramAdapter): void;
  /** For `fivenines linearizable --model`. */
  registerModel<State extends HistoryValue>(specification: SequentialSpecification<State>): void;
}

/** The default export of a module that `--plugin` names. Called once in every thread, before anything is run. */
export type Plugin = (registries: PluginRegistries) => void | Promise<void>;

export const REGISTRIES: PluginRegistries = {
  registerConsensus,
  registerReplication,
  registerStateMachine,
  registerClientLibrary,
  registerRangePlacement,
  registerBalancing,
  registerAutoscaling,
  registerQueueing,
  registerAdmission,
  registerRetryPolicy,
  registerHedgePolicy,
  registerScheduling,
  registerElection,
  registerDetection,
  registerBlockPlacement,
  registerBlockRepair,
  registerCachePolicy,
  registerAlertingRule,
  registerRepairAction,
  registerServiceKind,
  registerSystem,
  registerFault,
  registerInvariant,
  registerModel,
  registerProduct,
  // `loadPlugins` has its own, which knows the plug-in's file.
  registerProgram() {
    throw new Error('programs need Node.js, and cannot run in the playground');
  },
};
