/**
 * The contract of the client library of replicated stores: calls of users in, requests to replicas out. Which replica is asked, for
 * reads too, when a call is made again and when it is given up, and what keeps a repeated write from taking effect twice.
 *
 * Requests and answers are those of `store-messages.ts`, whatever consensus protocol and state machine the store has.
 */
import type { Parameters, ParameterValues } from '../../core/parameters.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { Environment, Message, Process, ProcessId } from '../environment.ts';
import type { EntryPoints } from '../replication/replication.ts';
import type { RetrySpec } from '../retry/call-policy.ts';
import type { Value } from '../state-machine/key-value-command.ts';

export interface ClientLibrary {
  readonly name: string;
  /** One line for `fivenines list`. */
  readonly summary: string;
  readonly source: string;
  readonly options: Parameters;
  /**
   * Called for every incarnation of a client process. `environment.self` is the client id for session stamps and operation ids; it
   * differs in every incarnation. `options`: with defaults filled in.
   */
  create(
    environment: Environment<Message, unknown>,
    plan: ClientPlan,
    observer: ClientObserver,
    options: ParameterValues,
  ): StoreClient;
}

export type OperationName = 'read' | 'write' | 'cas' | 'append' | 'delete';

/** What a caller insists on; where it says nothing, the client chooses. */
export interface Demand {
  /** What is written or appended; absent: a value of its own. */
  readonly value?: number | string;
  /** Of a `cas`. */
  readonly expected?: number | string | null;
  /** Whom to ask first. */
  readonly via?: ProcessId;
  /** How long it may take, if that is less than the client's own timeout. */
  readonly timeout?: Micros;
}

/** Starts an operation on a client machine, on behalf of a user. */
export type Invoke = (f: OperationName, key: string, user: number, demand?: Demand) => void;

/** What its callers have set, and whom it may ask. */
export interface ClientPlan {
  /** The replicas to ask, tried in this order, starting with number `first`. */
  readonly replicas: readonly ProcessId[];
  readonly first: number;
  /** Whom to ask for what; absent: `one`. */
  readonly entryPoints?: EntryPoints;
  /** Replicas in the zone of the client machine, where there is a choice. */
  readonly near?: readonly ProcessId[];
  /** Spares, and replicas that an operator has switched off or has yet to start when the client starts. */
  readonly standby?: readonly ProcessId[];
  readonly timeout: Micros;
  readonly attemptTimeout: Micros;
  readonly retry: RetrySpec;
  readonly valueBytes: number;
  /** For back-off. */
  readonly random: RandomStream;
}

/** Why an operation did not end `ok`. */
export const FAILURE_REASONS = [
  ...(['timeout', 'not-leader', 'overload', 'disconnected', 'leadership-lost'] as const),
  ...(['session-expired', 'retry-budget', 'cas-mismatch'] as const),
] as const;

export type FailureReason = (typeof FAILURE_REASONS)[number];

/** An operation in flight. */
export interface StoreOperation {
  /** Unique in the run: `serial number · 10⁶ + process`, the same whatever other clients do. Also what it writes. */
  readonly id: number;
  readonly user: number;
  readonly f: OperationName;
  readonly key: string;
  /** As in a history: the element written; `[expected, new]` for a `cas`; null for `read` and `delete`. */
  readonly value: Value;
  attempts: number;
  /**
   * The longest time that an attempt waited for the replica that had answered this machine last, whether in vain or not; 0
   * if it asked others only.
   */
  waited: Micros;
}

export interface OperationOutcome {
  /** `fail`: it certainly had no effect, and never will. `info`: nobody knows. Histories are judged by it. */
  readonly type: 'ok' | 'fail' | 'info';
  /** What a `read` found, else the operation's own value. */
  readonly value: Value;
  readonly reason?: FailureReason;
  readonly position?: { readonly index: number; readonly term: number };
}

/** Told of every operation once when it begins and once when it is over: whoever called waits for that. */
export interface ClientObserver {
  invoked(operation: StoreOperation): void;
  completed(operation: StoreOperation, outcome: OperationOutcome): void;
}

/** The library at work on one client machine: a process that answers callers. */
export interface StoreClient extends Process {
  readonly invoke: Invoke;
  /** Operations in flight. */
  pending(): number;
  /** The same one by one, with what each has waited so far. */
  waiting(): readonly StoreOperation[];
}
