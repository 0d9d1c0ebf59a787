/**
 * The contract of an election recipe: how workers use a lock in a replicated store to agree on a leader. A worker hosts
 * one candidate, a deterministic state machine that touches nothing but its environment.
 *
 * A lock holder may be paused and then act after it has lost the lock. A recipe therefore numbers its leaders: each has
 * a greater *fencing token* than all before it, and storage that checks tokens rejects writes from a former leader (M.
 * Kleppmann, "How to do distributed locking", 2016; M. Burrows, "The Chubby lock service", OSDI 2006, §2.4:
 * sequencers).
 */
import type { CheckedAlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Environment, TimerId } from '../environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';
import type { Scalar, Value } from '../state-machine/key-value-command.ts';

/** A candidate's request to the store that holds the lock. */
export type LockRequest =
  | { readonly op: 'read' | 'delete'; readonly key: string }
  | { readonly op: 'write' | 'append'; readonly key: string; readonly value: number | string }
  /** `expected` is null for a key that does not exist. */
  | { readonly op: 'cas'; readonly key: string; readonly value: number | string; readonly expected: Scalar };

export type LockAnswer =
  /** `value`: what a `read` found. */
  | { readonly status: 'ok'; readonly value: Value }
  /** The request had no effect, because the store holds a different value. */
  | { readonly status: 'mismatch' }
  /** The request certainly had no effect: no replica accepted it. */
  | { readonly status: 'failed' }
  /** The request may have taken effect, or may still do so. */
  | { readonly status: 'unknown' };

export interface CandidateEnvironment
  extends Pick<Environment, 'now' | 'wallClock' | 'random' | 'record' | 'setTimer' | 'cancelTimer'> {
  /** Identifies this worker. It differs in each incarnation. */
  readonly identity: string;
  /** The name of the lock that the workers compete for. It is the prefix of all keys that belong to the lock. */
  readonly lock: string;
  /** Sends a request. `Candidate.answered(call, …)` is called with the outcome, after `timeout` at the latest. */
  ask(call: number, request: LockRequest, timeout: Micros): void;
  /** `Candidate.gone(key)` is called as soon as the key does not exist, which may be at once. Each watch fires once. */
  watch(key: string): void;
  /** From now on this worker acts as the leader. `token`: its fencing token. */
  lead(token: number): void;
  /** From now on this worker no longer acts as the leader. */
  stop(): void;
}

export interface Candidate {
  /** Called once, before anything else. */
  start(): void;
  answered(call: number, answer: LockAnswer): void;
  timeout(timer: TimerId): void;
  gone?(key: string): void;
  /**
   * Called last, when the worker is shut down gracefully. Returns the request that gives up its lock or its place in
   * the queue. Absent or undefined: the lock expires as after a crash.
   */
  release?(): LockRequest | undefined;
}

/** A recipe's guarantees besides increasing tokens. Hunts check them, and use them to time faults. */
export interface ElectionGuarantees {
  /** The approximate worst-case time until a vanished leader has a successor. */
  readonly takeover: Micros;
  /** A leader keeps its lock as long as the store answers within this time. */
  readonly answersWithin: Micros;
  /**
   * A leader stops before the next one starts, regardless of store latency and wall clocks, unless it is paused or
   * clocks run at different rates.
   */
  readonly exclusive: boolean;
  /**
   * The least time from the end of one leader to the start of the next, unless the first was paused or shut down
   * gracefully. Negative: they may overlap for that long. Absent: 0 if `exclusive`, and otherwise no bound.
   */
  readonly gap?: Micros;
}

/** The calls that workers make while one of them leads and nothing fails. */
export interface Renewals {
  /** The time between two writes of the leader. */
  readonly every: Micros;
  /** For each standby worker: the mean time between two calls, and whether they are writes. */
  readonly standby: { readonly every: Micros; readonly writes: boolean };
  /** Nothing changes as long as every call is answered within this time. */
  readonly timeout: Micros;
}

export interface ElectionRecipe extends CheckedAlgorithmEntry, MeteredAlgorithm {
  /**
   * The recipe needs a store that expires sessions, that is, one with the lock-service state machine. Absent: any store
   * works.
   */
  readonly sessions?: true;
  /** Absent: the recipe is not exclusive, and its times are estimated from the durations among its options. */
  guarantees?(options: ParameterValues): ElectionGuarantees;
  /** Absent: simulated time is never skipped in a scenario that uses this recipe. */
  renewals?(options: ParameterValues): Renewals;
  /** `options`: validated, defaults filled in. */
  create(environment: CandidateEnvironment, options: ParameterValues): Candidate;
}
