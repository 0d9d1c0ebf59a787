/**
 * The contract of the state machine of a replicated store: it takes committed commands and returns responses. It also
 * defines the client sessions, which detect duplicates until they expire, and the snapshot format.
 *
 * All functions take a state, which `apply` changes in place. Replicas that apply the same commands in the same order
 * must reach the same state, including which sessions have expired, so a state machine must not use clocks or
 * randomness.
 */
import type { AlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { KeyValueCommand, KeyValueResponse, Scalar, Value } from './key-value-command.ts';

/** The value of a key, and the size in bytes that it represents. */
export interface Cell {
  readonly value: Value;
  readonly bytes: number;
}

export interface MachineState {
  /**
   * The number of commands executed since the state was created or restored, excluding reads and duplicates. Observers
   * use it to detect double execution regardless of the responses, so increment it where the state is changed.
   */
  readonly carriedOut: number;
}

/** A key that exists only as long as a client renews it. */
export interface Lease {
  readonly key: string;
  /** The key's value, which changes with each renewal. */
  readonly value: Scalar;
  readonly duration: Micros;
}

export interface ReplicatedStateMachine<State extends MachineState = MachineState, Snapshot = unknown>
  extends AlgorithmEntry {
  /** Returns the initial state. `options` has its defaults filled in. */
  create(options: ParameterValues): State;
  /** Executes one committed command, or answers a duplicate from its session. */
  apply(state: State, command: KeyValueCommand): KeyValueResponse;
  /** Returns the value of `key`, or undefined if it has none. Must not change the state. */
  read(state: State, key: string): Cell | undefined;
  /** Plain data that later commands do not change, and its size on disk and on the wire. */
  snapshot(state: State): { readonly data: Snapshot; readonly bytes: number };
  /** Returns a state restored from `data`. Must not modify `data`, since other states may be restored from it. */
  restore(data: Snapshot): State;
  /**
   * The keys that expire unless renewed. When a key has kept the same value for its duration, the leader deletes it
   * with a `delete` whose `expected` is that value. No other command may remove a key. Absent: nothing expires.
   */
  leases?(state: State): Iterable<Lease>;
  /**
   * The simulator's cost of a snapshot, such as the number of keys and sessions. If it is known, a replica that
   * restarts after thousands of entries need not reapply them, which takes no simulated time in any case. Absent:
   * replicas reapply all entries.
   */
  size?(state: State): number;
}
