/** The static description of a service whose runs are checked. */
import type { LogStructure, SlotRule } from '../algorithms/consensus/consensus.ts';
import type { NodeId } from '../kernel/observation.ts';

export interface CheckedService {
  readonly name: string;
  /** Absent if the service has no log for invariants to inspect. */
  readonly logs?: LogStructure;
  /** False if the service does not promise linearizability, which is then not checked. */
  readonly linearizable?: boolean;
  /** True if a failover must not lose acknowledged writes. */
  readonly durable?: boolean;
  /** See `Guarantees.copiesKept`. */
  readonly copiesKept?: number;
  /** The slot rule of a slot-based log, if known. */
  readonly slotRule?: SlotRule;
  /** True if every replica handles client requests. */
  readonly leaderless?: boolean;
  /** For schemes that store copies by key: returns what currently remains of a key. See `ReplicationScheme.left`. */
  readonly left?: (key: string) => unknown;
  /** The voters of the initial membership. */
  readonly voters?: readonly NodeId[];
  /** The number of votes of the replica on a node. Default: one each. */
  readonly votes?: (node: NodeId) => number;
}
