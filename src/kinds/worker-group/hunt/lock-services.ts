/** The services of a run in which an election recipe is hunted: its workers, and three replicas of Raft that keep their lock. */

import { raft } from '../../../algorithms/consensus/raft/raft.ts';
import { lockService } from '../../../algorithms/state-machine/lock-service.ts';
import { constantSpec } from '../../../core/distributions/distribution.ts';
import { defaultValues } from '../../../core/parameters.ts';
import { MILLISECOND } from '../../../core/time.ts';
import { huntedAlgorithm } from '../../../hunt/hunted-algorithm.ts';
import { type Plan, STORE } from '../../../hunt/plan.ts';
import { defaultService } from '../../../scenario/print/default-values.ts';
import { storeKind } from '../../replicated-store/kind.ts';
import type { ReplicatedStoreSpec } from '../../replicated-store/store-spec.ts';
import { workerGroupKind } from '../kind.ts';
import type { WorkerGroupSpec } from '../worker-group.ts';
import { leaseTerms } from './lease-terms.ts';
import { needsFence } from './needs-fence.ts';

/** The voters of a plan are these workers, and the lock store runs on the machines after them. */
export const WORKERS = 'workers';
const REPLICAS = 3;
/** Heartbeats of the store, and writes of the leader, in the time of a takeover: a long lease costs no more events than a short one. */
const BEATS = 20;
const SHORTEST_BEAT = 100 * MILLISECOND;

export function lockServices(plan: Plan): readonly [ReplicatedStoreSpec, WorkerGroupSpec] {
  const heartbeat = Math.max(SHORTEST_BEAT, leaseTerms(plan).takeover / BEATS);
  const timeouts = { heartbeatInterval: heartbeat, electionTimeout: { min: 2 * heartbeat, max: 4 * heartbeat } };
  return [
    {
      ...defaultService<ReplicatedStoreSpec>(storeKind),
      name: STORE,
      consensus: raft.name,
      options: defaultValues(raft.options, timeouts),
      stateMachine: { name: lockService.name, options: defaultValues(lockService.options) },
      voters: Array.from({ length: REPLICAS }, (_, replica) => plan.voters + replica),
      requestCost: constantSpec(0),
      messageCost: constantSpec(0),
    },
    {
      kind: workerGroupKind.name,
      name: WORKERS,
      nodes: Array.from({ length: plan.voters }, (_, worker) => worker),
      store: STORE,
      election: plan.protocol,
      options: defaultValues(huntedAlgorithm(plan.protocol).options, plan.options),
      writeEvery: constantSpec(heartbeat),
      fence: needsFence(plan),
    },
  ];
}
