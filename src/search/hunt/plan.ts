/**
 * A plan holds every choice made for one run of a hunt, as plain data. A run is a pure function of its plan. A
 * counterexample is a shrunk plan, and is written as a scenario file.
 *
 * Machines are numbered from 0 and named `n1`, `n2`, …, voters first and then spares. Times count from the start of the
 * run, when the cluster boots; there is no warm-up.
 */

import type { OperationName } from '../../algorithms/client-library/client-library.ts';
import type { AlgorithmChoice, ParameterValues, Range } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Transport } from '../../engine/cluster/topology.ts';
import type { ScriptedOperation } from '../../engine/workload/client.ts';
import type { HuntedScenario } from './general/hunted-scenario.ts';

/** The name of the run's store. */
export const STORE = 'store';
/** The store that keeps the configuration of a replication scheme, if the plan has `keepers`. */
export const KEEPER = 'keeper';
/** The client that calls after the healing, and does nothing else. */
export const HEALED_CLIENT = 'healed';
/** The machine of client 0, as a fault target. It is the only client machine that plans name. */
export const FIRST_CLIENT_MACHINE = 'c1@a';

export interface Plan {
  /** The seed of the run's random streams, which decide latencies and timeouts. */
  readonly seed: number;
  /** Name of the protocol, replication scheme, failure detector or election recipe in its registry. */
  readonly protocol: string;
  /** The options that differ from the protocol's defaults. */
  readonly options: ParameterValues;
  /** The store's state machine. Absent: the default. */
  readonly stateMachine?: AlgorithmChoice;
  /** The state machine's options that were drawn in place of their defaults. */
  readonly machineOptions?: ParameterValues;
  /** The library that clients use. Absent: the default. */
  readonly clientLibrary?: AlgorithmChoice;
  /** Present if the replicas forward requests. */
  readonly forwarding?: { readonly timeout: Micros };
  /** Present in the general space. The machines are then the scenario's, and `protocol` is only a title. */
  readonly scenario?: HuntedScenario;
  readonly voters: number;
  /** Replicas outside the first membership. */
  readonly spares: number;
  /** For a scheme with a configuration: the replicas of the Raft store that keeps it. Absent: a service that never fails. */
  readonly keepers?: number;
  readonly transport: Transport;
  /** One way, microseconds, uniform; constant where both ends are equal. */
  readonly latency: Range;
  /** Microseconds for an fsync, uniform. */
  readonly fsync: Range;
  /** The range of the clients' exponential back-off between attempts. Absent: 10 to 200 ms. */
  readonly backoff?: Range;
  readonly duration: Micros;
  /** Ascending in time. */
  readonly operations: readonly PlannedOperation[];
  /** Admin operations, ascending in time. */
  readonly adminOperations: readonly PlannedAdminOperation[];
  /** Ascending in time. */
  readonly faults: readonly PlannedFault[];
  /** Absent if liveness is not required, because the faults exceed the protocol's fault model. */
  readonly healing: Healing | undefined;
}

export interface PlannedOperation extends Pick<ScriptedOperation, 'at' | 'f' | 'key'> {
  /** The calling client, from 0. Each client has its own machine and its own guess at the leader. */
  readonly client: number;
  /** The replica asked first. */
  readonly via?: number;
}

export interface PlannedAdminOperation {
  readonly at: Micros;
  /** How long the operator retries. Absent: until the operation succeeds. */
  readonly for?: Micros;
  readonly type:
    | 'add-voter'
    | 'add-learner'
    | 'remove'
    | 'transfer-leadership'
    | 'replace'
    | 'restart'
    | 'finalize'
    | ('split' | 'merge' | 'move' | 'join' | 'drain');
  /** For `split`, `merge` and `move` in a sharded store: selects the range. */
  readonly key?: string;
  /** One machine; for `replace`, the new voters; for `finalize`, none. */
  readonly nodes: readonly number[];
  /** The protocol version to finalize, or to run after a `restart`. Absent: the version that ran before. */
  readonly version?: string;
}

/** A fault as written in scenario files, injected once. */
export interface PlannedFault {
  readonly kind: string;
  /** Targets as in scenario files: `n1`, `leader of store`, `n1 and n2`, `rest`. */
  readonly groups: readonly string[];
  readonly at: Micros;
  /** The duration. Absent for instantaneous kinds. */
  readonly for?: Micros;
  /** The parameters, without defaults filled in. */
  readonly parameters: ParameterValues;
}

/** The point at which all faults end. Only a majority may be connected afterwards, and it must make progress again. */
export interface Healing {
  readonly at: Micros;
  /** Machines that stay cut off (their processes go on). */
  readonly without: readonly number[];
  /** The cut-off machines can still send, but receive nothing. */
  readonly deaf?: boolean;
  /**
   * The first call after the healing. Default: a write. A read is followed only by reads, because a write could help it
   * to complete.
   */
  readonly first?: OperationName;
  /** Within this time after `at`, calls must be answered and all connected replicas must have caught up. */
  readonly within: Micros;
}
