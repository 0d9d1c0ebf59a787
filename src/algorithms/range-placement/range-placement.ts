/**
 * The contract of a placement policy of a sharded store: it chooses the nodes of new replicas, and the moves that balance the cluster.
 * The placement driver decides when to split, merge, repair and drain, and carries the moves out.
 */
import type { CheckedAlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import type { AlgorithmEnvironment } from '../algorithm-environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';

export interface StorageNode {
  /** Its position in `RangeLayout.nodes`. */
  readonly id: number;
  /** The failure domain, such as a zone. */
  readonly domain: string;
  /** It is a member, sends heartbeats and is not being drained, so it may get replicas and leaders. */
  readonly isEligible: boolean;
  /** How many replicas it has once the moves in progress are complete. */
  readonly replicas: number;
}

export interface PlacedRange {
  readonly id: number;
  /** The nodes of its replicas once the moves in progress are complete. */
  readonly nodes: readonly number[];
  /** The node of its leader, as last reported. */
  readonly leader: number;
  /** Requests per second, as last reported. The leader serves all of them. */
  readonly load: number;
  readonly bytes: number;
  /** No operation on it is in progress, and all its replicas are on eligible nodes. */
  readonly isMovable: boolean;
}

/** The cluster as the placement driver knows it. */
export interface RangeLayout {
  readonly nodes: readonly StorageNode[];
  readonly ranges: readonly PlacedRange[];
  /** The most replicas of one range that a failure domain may have. */
  readonly perDomain: number;
  /** The seconds over which each `load` was counted. Absent: the loads are exact. */
  readonly loadSeconds?: number;
  /** Uniform in [0, 1). */
  random(): number;
}

/** A replica, or the leadership, of a range goes from one node to another. */
export interface RangeMove {
  readonly range: number;
  readonly from: number;
  readonly to: number;
}

/** The methods must not change the layout. A list of moves names each range at most once, and only movable ones. */
export interface RangePlacer {
  /** The node for a replica that replaces a lost or drained one. `candidates` are the allowed nodes, at least one. */
  chooseNode(candidates: readonly StorageNode[], layout: RangeLayout): StorageNode;
  /** At most `limit` moves of replicas, each of which `mayMoveReplica` allows. */
  moveReplicas(layout: RangeLayout, limit: number): readonly RangeMove[];
  /** At most `limit` transfers from the leader of a range to another of its replicas. */
  moveLeaders(layout: RangeLayout, limit: number): readonly RangeMove[];
}

export interface RangePlacement extends CheckedAlgorithmEntry, MeteredAlgorithm {
  /**
   * Called at every start of a replica of the placement driver. `options` has the defaults filled in. `environment` is absent only in a
   * test's own call.
   */
  create(options: ParameterValues, environment?: AlgorithmEnvironment): RangePlacer;
}
