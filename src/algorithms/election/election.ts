/**
 * The contract of an election recipe: how workers agree, by way of a lock in a replicated store, on the one of them that
 * leads. A worker hosts one candidate, a deterministic state machine that touches nothing but its environment.
 *
 * Whoever holds a lock may be paused, and then acts when it has lost it. So a recipe numbers its leaders: the *fencing token*
 * of each is greater than those of all before it, and storage that checks tokens refuses what comes from a former one
 * (M. Kleppmann, "How to do distributed locking", 2016; M. Burrows, "The Chubby lock service", OSDI 2006, §2.4: sequencers).
 */
import type { OptionConflict, Parameters, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Environment, TimerId } from '../environment.ts';
import type { Scalar, Value } from '../state-machine/key-value-command.ts';

/** What a candidate asks of the store that holds the lock. */
export type LockRequest =
  | { readonly op: 'read' | 'delete'; readonly key: string }
  | { readonly op: 'write' | 'append'; readonly key: string; readonly value: number | string }
  /** `expected`: null for a key that is not there. */
  | { readonly op: 'cas'; readonly key: string; readonly value: number | string; readonly expected: Scalar };

export type LockAnswer =
  /** `value`: what a `read` found. */
  | { readonly status: 'ok'; readonly value: Value }
  /** It had no effect, because the store holds something else. */
  | { readonly status: 'mismatch' }
  /** It certainly had no effect: nobody took it. */
  | { readonly status: 'failed' }
  /** It may have had an effect, or still have one. */
  | { readonly status: 'unknown' };

export interface CandidateEnvironment
  extends Pick<Environment, 'now' | 'wallClock' | 'random' | 'setTimer' | 'cancelTimer'> {
  /** Names this worker, anew in each of its lives. */
  readonly identity: string;
  /** Names the lock that the workers compete for. Keys that belong to it begin with it. */
  readonly lock: string;
  /** `Candidate.answered(call, …)` hears of it, after `timeout` at the latest. */
  ask(call: number, request: LockRequest, timeout: Micros): void;
  /** `Candidate.gone(key)` hears of it as soon as the key is not there; at once if it is not. Once for each watch. */
  watch(key: string): void;
  /** From now on this worker acts as the leader. `token`: its fencing token. */
  lead(token: number): void;
  /** From now on it does not. */
  stop(): void;
}

export interface Candidate {
  /** Called once, before anything else. */
  start(): void;
  answered(call: number, answer: LockAnswer): void;
  timeout(timer: TimerId): void;
  gone?(key: string): void;
  /**
   * Called last, when the worker is stopped in good order. Returns the request that gives up its lock or its place in the queue.
   * Absent or undefined: the lock expires as after a crash.
   */
  release?(): LockRequest | undefined;
}

/** What a recipe promises beside tokens that grow: hunts hold it to that, and time their faults by it. */
export interface ElectionGuarantees {
  /** About how long it takes at worst until a leader that has vanished has a successor. */
  readonly takeover: Micros;
  /** A leader stays one as long as the store answers within so long. */
  readonly answersWithin: Micros;
  /**
   * A leader stops before the next begins, however late the store answers and whatever the time of day, unless it is paused or
   * clocks run at different rates.
   */
  readonly exclusive: boolean;
}

/** The calls that workers make while one of them leads and nothing fails. */
export interface Renewals {
  /** Between two writes of the leader. */
  readonly every: Micros;
  /** Of each other worker: the mean time between two calls, and whether they write. */
  readonly standby: { readonly every: Micros; readonly writes: boolean };
  /** Nothing changes as long as every call is answered within this time. */
  readonly timeout: Micros;
}

export interface ElectionRecipe {
  /** Kebab-case, as scenarios write it. */
  readonly name: string;
  /** One line for `fivenines list`. */
  readonly summary: string;
  readonly source: string;
  readonly options: Parameters;
  /** It needs a store that ends sessions: one whose state machine is the lock-service. Absent: any store will do. */
  readonly sessions?: true;
  /** What is wrong with options that are each well by themselves. */
  check?(options: ParameterValues): OptionConflict | undefined;
  /** Absent: it is not exclusive, and its times are guessed from the durations among its options. */
  guarantees?(options: ParameterValues): ElectionGuarantees;
  /** Absent: simulated time is never skipped in a scenario that uses this recipe. */
  renewals?(options: ParameterValues): Renewals;
  /** `options`: validated, defaults filled in. */
  create(environment: CandidateEnvironment, options: ParameterValues): Candidate;
}
