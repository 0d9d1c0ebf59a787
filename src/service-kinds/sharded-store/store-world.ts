/** What the processes of a sharded store get from the simulation, in addition to their `Environment`. */
import type { ConsensusProtocol } from '../../algorithms/consensus/consensus.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import type { PolicyRecorder } from '../../algorithms/request-policy.ts';
import type { Range } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { RangeLogWatcher } from '../../engine/measure/replication/lost-by-range.ts';
import type { ReplicaSpread } from './failure-domains.ts';
import type { RangeObservation } from './observations.ts';
import type { RangeId, ReplicaId } from './range-messages.ts';
import type { ShardedStoreSpec } from './sharded-spec.ts';

/** Resolves addresses, as DNS would. It says nothing about who runs, leads or owns a key. */
export interface AddressBook {
  /** Undefined until the replica has been created. */
  processOf(replica: ReplicaId): ProcessId | undefined;
  /** Undefined for a process that is no replica. */
  replicaOf(process: ProcessId): ReplicaId | undefined;
  nodeOf(replica: ReplicaId): number | undefined;
  agentOf(node: number): ProcessId;
  /** The replicas of the placement driver. */
  drivers(): readonly ProcessId[];
}

export interface StoreWorld {
  readonly spec: ShardedStoreSpec;
  readonly protocol: ConsensusProtocol;
  /** For the metrics of the protocol and of the autoscaler. */
  readonly recorder: PolicyRecorder;
  readonly spread: ReplicaSpread;
  readonly addresses: AddressBook;
  /** Those of the consensus protocol. Retries of the store's own messages follow them. */
  readonly timing: { readonly heartbeat: Micros; readonly election: Range };
  positionOf(key: string): number;
  /** Whether no fault has cut the way from the one process to the other. */
  reaches(from: ProcessId, to: ProcessId): boolean;
  /** Copies data from one replica to another. Both must exist. Returns the function that abandons the copy. */
  copy(from: ReplicaId, to: ReplicaId, bytes: number, finished: () => void): () => void;
  /** For observers, which may clear it: the groups of which a replica has had an event. */
  readonly active: Set<RangeId>;
  /** For observers: a replica has answered a client. */
  served(range: RangeId, node: number, isWrite: boolean): void;
  /** Set by the observer of lost writes. */
  logWatcher: RangeLogWatcher | undefined;
  /** For observers: a replica has applied a change of its span, or has restored a snapshot. */
  spanChanged(node: number, change: Omit<RangeObservation, 'kind' | 'time' | 'service' | 'node'>): void;
}
