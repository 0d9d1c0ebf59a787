/**
 * The messages of a sharded store, apart from those of its consensus protocol and of `store-messages.ts`. Every one of them may be
 * lost, duplicated or delayed. Nodes are numbered by their position in `ShardedStoreSpec.nodes`.
 */
import type { KeyValueSnapshot } from '../../algorithms/state-machine/key-value.ts';
import type { KeySpan } from './key-positions.ts';

/** Names one replica and is never reused. Consensus protocols see it as the process id. */
export type ReplicaId = number;
export type RangeId = number;

/** The consensus group of the placement driver. It owns no keys, and is moved and repaired like a range. */
export const DRIVER_GROUP: RangeId = 0;

export const CONTROL_BYTES = 64;

export interface ReplicaPlace {
  readonly id: ReplicaId;
  readonly node: number;
}

/** An entry of the routing table. */
export interface RangeRoute extends KeySpan {
  readonly id: RangeId;
  /** Counts the changes of its span. */
  readonly generation: number;
  readonly replicas: readonly ReplicaPlace[];
}

/** What a new replica starts from. It then learns the present state from the group's log or from a snapshot. */
export interface GroupOrigin extends KeySpan {
  readonly range: RangeId;
  /** The initial voters. The first one campaigns first. */
  readonly founders: readonly ReplicaId[];
}

/** Identifies the log of a group, since replica ids are never reused. */
export const logOf = ({ founders }: GroupOrigin): number => founders[0];

/** The voters that a group is to have. An intent replaces one with a lower id. */
export interface MembershipIntent {
  readonly id: number;
  /** Absent: a move is cancelled, so the group drops its learners and keeps the voters that it has. */
  readonly voters?: readonly ReplicaId[];
}

/** A range of the given generation gives up its keys from position `at` on. */
export interface ReleaseOrder {
  readonly generation: number;
  readonly at: number;
  readonly target: RangeRoute;
}

/** The keys that a range has released, with their values and the client sessions. */
export interface KeyHandoff extends KeySpan {
  readonly target: RangeRoute;
  readonly data: KeyValueSnapshot;
}

export interface ReplicaReport {
  readonly replica: ReplicaId;
  readonly range: RangeId;
  readonly generation: number;
  /** Defined if it leads. */
  readonly term: number | undefined;
  readonly bytes: number;
  /** Answered since the previous report, or since the span changed. */
  readonly requests: number;
  /** Where to split it, if it is above a threshold and can be split. */
  readonly splitAt: number | undefined;
}

/** From a node to the driver. */
export interface NodeHeartbeat {
  readonly kind: 'range/heartbeat';
  readonly node: number;
  /** Maintenance wants the node to lead no range. */
  readonly isCordoned: boolean;
  /** Once every `DriverSpec.interval`. */
  readonly report?: {
    readonly replicas: readonly ReplicaReport[];
    /** The replicas whose data is gone. */
    readonly erased: readonly ReplicaId[];
    /** A replica has stopped itself, as it does on a full disk. */
    readonly hasHalted: boolean;
    /** The mean number of busy cores. */
    readonly cores: number;
    /** The bytes that the disk has for the initial data of ranges, beside the logs and other services. Absent: no limit. */
    readonly capacity?: number;
  };
}

/** From a leader to the driver: the voters are committed, and no intent or handoff is in progress. */
export interface GroupSettled {
  readonly kind: 'range/settled';
  readonly range: RangeId;
  readonly leader: ReplicaId;
  readonly term: number;
  readonly intent: number;
  readonly voters: readonly ReplicaId[];
  readonly generation: number;
}

export interface RoutingTable {
  readonly kind: 'range/table';
  readonly version: number;
  readonly routes: readonly RangeRoute[];
}

/** The request had no effect, because the range does not own the key. */
export interface WrongRange {
  readonly kind: 'range/wrong-range';
  readonly operation: number;
  readonly attempt: number;
  /** The range to which the key was handed, if this range knows it. */
  readonly forward: RangeRoute | undefined;
}

export type RangeMessage =
  | NodeHeartbeat
  | GroupSettled
  | RoutingTable
  | WrongRange
  // From the driver to a node.
  | { readonly kind: 'range/create'; readonly replica: ReplicaId; readonly origin: GroupOrigin }
  | { readonly kind: 'range/destroy'; readonly replica: ReplicaId }
  | { readonly kind: 'range/silent'; readonly node: number }
  // From the driver to the replicas of a group.
  | { readonly kind: 'range/intend'; readonly intent: MembershipIntent }
  | { readonly kind: 'range/release'; readonly order: ReleaseOrder }
  | { readonly kind: 'range/transfer'; readonly to: ReplicaId }
  // Between two ranges.
  | { readonly kind: 'range/handoff'; readonly handoff: KeyHandoff }
  | { readonly kind: 'range/adopted'; readonly range: RangeId; readonly generation: number }
  // Within a group.
  | { readonly kind: 'range/ping' | 'range/pong' }
  | { readonly kind: 'range/get-progress'; readonly serial: number }
  | { readonly kind: 'range/progress'; readonly serial: number; readonly applied: number }
  // From a client to the driver.
  | { readonly kind: 'range/get-table'; readonly version: number };
