/** A replicated key-value store: plain data. */

import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { AlgorithmChoice, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Transport } from '../../engine/cluster/topology.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import type { ReconfigurationOrder } from './reconfiguration/reconfiguration.ts';

/** A replicated key-value store. */
export interface ReplicatedStoreSpec {
  readonly kind: 'replicated-store';
  readonly name: string;
  /** The name of its consensus protocol or replication scheme. */
  readonly consensus: string;
  readonly options: ParameterValues;
  /**
   * For a scheme that needs a configuration service: the store that provides it. Absent: a service that never fails.
   */
  readonly configuration?: string;
  /** For primary-backup: the monitors that decide on a failover. Absent: the backups decide. */
  readonly sentinels?: SentinelsSpec;
  /** The state machine. Default: `key-value`. */
  readonly stateMachine?: AlgorithmChoice;
  /** The client library. Default: `session-client`. */
  readonly clientLibrary?: AlgorithmChoice;
  /** Replicas pass on the requests that they cannot serve. Absent: they answer with a redirect. */
  readonly forwarding?: ForwardingSpec;
  /** The number of replica groups, which share the machines and partition the keys. Default: 1. */
  readonly shards?: number;
  /** For a shard: its position, and the store to which it belongs. */
  readonly shard?: { readonly index: number; readonly of: number; readonly store: string };
  /** The nodes of the initial voters, one replica on each. With a replication scheme, these are all the replicas. */
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** Nodes that run a replica outside the initial membership, waiting to be added. */
  readonly spares: readonly NodeId[];
  /** Nodes on which a replica is started when an admin operation needs it. Absent: none. */
  readonly reserves?: readonly NodeId[];
  readonly transport: Transport;
  /** CPU time for a client request, on any core. */
  readonly requestCost: DistributionSpec;
  /** CPU time for sending a message to another replica, one at a time per replica. */
  readonly messageCost: DistributionSpec;
  /** Further CPU time at the receiver of a message between replicas. Absent: none. */
  readonly receiveCost?: DistributionSpec;
  /** Requests that may wait for the CPU before more are refused. */
  readonly queueLimit: number;
  /** The time after which a supervisor restarts a replica that the fault `kill` has ended. Absent: there is no supervisor. */
  readonly restartInPlace?: DistributionSpec;
  /** The store refuses membership changes that endanger its quorum. See `reconfiguration/endangers-quorum.ts`. */
  readonly strictReconfiguration?: true;
  /** See `BaseSpec.callersLag`. */
  readonly callersLag?: Micros;
  /** Admin operations at given simulated times: membership changes, leadership transfers, restarts and upgrades. */
  readonly operations: readonly ServiceOperation[];
}

export interface ForwardingSpec {
  /** How long a replica holds a request, or waits for its answer. */
  readonly timeout: Micros;
}

export interface SentinelsSpec {
  /** One Sentinel runs on each, and fails with it. */
  readonly nodes: readonly NodeId[];
  /** How many of them must take the primary for down. */
  readonly quorum: number;
  /** Redis's `failover-timeout`. Absent: its default. */
  readonly failoverTimeout?: Micros;
}

interface OperationBase {
  /** In simulated time. */
  readonly at: Micros;
  /** How long the operator retries before it moves on to the next operation. Absent: until the operation completes. */
  readonly for?: Micros;
}

export type ServiceOperation = OperationBase &
  (
    | { readonly type: 'add-voter' | 'add-learner' | 'remove' | 'transfer-leadership'; readonly node: NodeId }
    | { readonly type: 'replace'; readonly voters: readonly NodeId[]; readonly learners: readonly NodeId[] }
    /** All the steps needed to make exactly these nodes the voters. See `reconfiguration/`. */
    | { readonly type: 'run-on'; readonly nodes: readonly NodeId[]; readonly order: ReconfigurationOrder }
    /**
     * An immediate, graceful restart. `version`: the protocol version to run from then on. Default: the installed one.
     */
    | { readonly type: 'restart'; readonly node: NodeId; readonly version?: string }
    /** Finalizes the version as soon as all replicas run it. No replica may roll back afterwards. */
    | { readonly type: 'finalize'; readonly version: string }
  );

export const isStore = (spec: BaseSpec): spec is ReplicatedStoreSpec => spec.kind === 'replicated-store';

export const replicaNodes = ({ voters, learners, spares, reserves = [] }: ReplicatedStoreSpec): NodeId[] => [
  ...voters,
  ...learners,
  ...spares,
  ...reserves,
];
