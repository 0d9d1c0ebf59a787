/** A replicated key-value store: plain data. */

import type { Transport } from '../../cluster/topology.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { AlgorithmChoice, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { BaseSpec } from '../service.ts';
import type { ReconfigurationOrder } from './reconfiguration/reconfiguration.ts';

/** A key-value store with several copies. */
export interface ReplicatedStoreSpec {
  readonly kind: 'replicated-store';
  readonly name: string;
  /** Name of what keeps its copies in step: a consensus protocol or, beside those, a replication scheme. */
  readonly consensus: string;
  readonly options: ParameterValues;
  /** With a scheme that needs one: the store that keeps its configuration; absent: a service that does not fail. */
  readonly configuration?: string;
  /** What applies its log; absent: `key-value`. */
  readonly stateMachine?: AlgorithmChoice;
  /** How its clients ask it; absent: `session-client`. */
  readonly clientLibrary?: AlgorithmChoice;
  /** Groups of replicas that share the machines and the keys; absent: one. */
  readonly shards?: number;
  /** Of a shard: which one it is, and of what store. */
  readonly shard?: { readonly index: number; readonly of: number; readonly store: string };
  /** One replica on each. All of them, with a replication scheme. */
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** Nodes that run a replica outside the initial membership, waiting to be added. */
  readonly spares: readonly NodeId[];
  /** Nodes on which a replica is started when an order needs it; absent: none. */
  readonly reserves?: readonly NodeId[];
  readonly transport: Transport;
  /** CPU time for a client request, on any core. */
  readonly requestCost: DistributionSpec;
  /** CPU time for a message between replicas, one at a time per replica. */
  readonly messageCost: DistributionSpec;
  /** Requests that may wait for the CPU before more are refused. */
  readonly queueLimit: number;
  /** Orders from an operator: membership changes, leadership transfers, restarts and upgrades, at calendar times. */
  readonly operations: readonly ServiceOperation[];
}

interface OperationBase {
  /** Calendar time. */
  readonly at: Micros;
  /** How long the operator insists on it before it turns to the next; absent: until it is carried out. */
  readonly for?: Micros;
}

export type ServiceOperation = OperationBase &
  (
    | { readonly type: 'add-voter' | 'add-learner' | 'remove' | 'transfer-leadership'; readonly node: NodeId }
    | { readonly type: 'replace'; readonly voters: readonly NodeId[]; readonly learners: readonly NodeId[] }
    /** Not one step but all that it takes until these vote and nobody else does, see `reconfiguration/`. */
    | { readonly type: 'run-on'; readonly nodes: readonly NodeId[]; readonly order: ReconfigurationOrder }
    /** In order, and at once. `version`: of the protocol, which it runs from then on; absent: the one that is installed. */
    | { readonly type: 'restart'; readonly node: NodeId; readonly version?: string }
    /** As soon as all replicas run it. From then on nobody may go back. */
    | { readonly type: 'finalize'; readonly version: string }
  );

export const isStore = (spec: BaseSpec): spec is ReplicatedStoreSpec => spec.kind === 'replicated-store';

export const replicaNodes = ({ voters, learners, spares, reserves = [] }: ReplicatedStoreSpec): NodeId[] => [
  ...voters,
  ...learners,
  ...spares,
  ...reserves,
];
