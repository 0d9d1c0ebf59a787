/**
 * The contract of a client library for replicated stores. It turns user calls into requests to replicas. It decides
 * which replica gets a write or a read, when a call is retried or abandoned, and how a retried write is kept from
 * taking effect twice.
 *
 * Requests and responses are those of `store-messages.ts`, for every consensus protocol and state machine.
 */

import type { AlgorithmEntry, ParameterValues } from '../../core/parameters.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { Environment, Message, Process, ProcessId } from '../environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';
import type { EntryPoints } from '../replication/replication.ts';
import type { PolicyRecorder } from '../request-policy.ts';
import type { ConnectionAttempt, RetryCondition, RetrySpec, SharedConnectionSpec } from '../retry/call-policy.ts';
import type { Handshake } from '../retry/handshake.ts';
import type { PooledConnection } from '../retry/pooled-connection.ts';
import type { Retrier } from '../retry/retry-policy.ts';
import type { Value } from '../state-machine/key-value-command.ts';

export interface ClientLibrary extends AlgorithmEntry, MeteredAlgorithm {
  /** Its messages may overtake each other, so each request can have a connection to itself. Absent: they share one, as between replicas. */
  readonly hasIndependentRequests?: boolean;
  /** It follows no redirects, so the store's replicas must forward requests. */
  readonly needsForwarding?: boolean;
  /** Present if it keeps one connection to each replica, as if every caller had this `sharedConnection`. */
  sharedConnection?(options: ParameterValues): SharedConnectionSpec;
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

/** The caller's requirements for one operation. The client chooses any value that is absent. */
export interface Demand {
  /** For the `route`: the operation's place in a bounded connection pool. */
  readonly place?: PooledConnection | undefined;
  /** The value to write or append. Absent: the client generates a unique value. */
  readonly value?: number | string;
  /** The size of that value, in place of `ClientPlan.valueBytes`. For a read: the least size of the value in the answer. */
  readonly valueBytes?: number | undefined;
  /** The expected value of a `cas`. */
  readonly expected?: number | string | null;
  /** The replica to ask first. */
  readonly via?: ProcessId;
  /** The time limit, if it is shorter than the client's own timeout. */
  readonly timeout?: Micros;
}

/** Starts an operation on a client machine, on behalf of a user. */
export type Invoke = (f: OperationName, key: string, user: number, demand?: Demand) => void;

/** The client's settings and the replicas that it may contact. */
export interface ClientPlan {
  /** The replicas to ask, tried in this order, starting with number `first`. */
  readonly replicas: readonly ProcessId[];
  readonly first: number;
  /** Which replicas take which operations. Default: `one`. */
  readonly entryPoints?: EntryPoints;
  /** The replicas in the client machine's zone, preferred if the client has a choice. */
  readonly near?: readonly ProcessId[];
  /** Spares, and replicas that an operator has switched off or has yet to start when the client starts. */
  readonly standby?: readonly ProcessId[];
  readonly timeout: Micros;
  readonly attemptTimeout: Micros;
  readonly retry: RetrySpec;
  /** Keeps the retry budget, if the library shares it with other code. Absent: it creates its own. */
  readonly retrier?: Retrier;
  /** For the metrics of `retry.policy`. Absent: they are discarded. */
  readonly recorder?: PolicyRecorder;
  /** What becomes of a new connection to a replica now. Absent: a broken connection never counts as refused. */
  readonly connect?: (replica: ProcessId) => ConnectionAttempt;
  /** Chooses the replica of each attempt, so that the library follows no hints. Only the session client gets one. */
  readonly route?: ReplicaRoute;
  /** The caller keeps one connection to a replica, and silence does not make it turn to another. */
  readonly sharesConnection?: boolean;
  /** The replicas forward this caller's requests, so it may keep to any of them. */
  readonly isForwarded?: boolean;
  /** The caller looks for the leader itself, so the replicas redirect it even if they forward the requests of others. */
  readonly followsRedirects?: boolean;
  /** The name of a replica's node. */
  readonly nameOf?: (replica: ProcessId) => string;
  /** To be called when a connection of `StoreClient.connections` has opened, closed, or resumed after a stall. */
  readonly connectionsChanged?: () => void;
  readonly valueBytes: number;
  /** The random stream for back-off. */
  readonly random: RandomStream;
}

/** A name, a proxy or a balancer between a client and the replicas. */
export interface ReplicaRoute {
  /** See `CallPolicy.connectTimeout`. */
  readonly connectTimeout: Micros | undefined;
  /** Undefined if it knows no replica to ask. `place`: see `Demand.place`. */
  next(place?: PooledConnection): RouteChoice | undefined;
  /** An attempt waits while `next` knows no replica. Absent: the operation fails at once. */
  readonly waits?: boolean;
  /** The wait before a failed request is sent again within its attempt, after `repeats` earlier ones. Undefined: the attempt has failed. */
  repeatAfter?(operation: StoreOperation, reason: FailureReason, repeats: number): Micros | undefined;
}

export interface RouteChoice {
  readonly replica: ProcessId;
  /** Absent: the request can be sent at once. */
  readonly handshake?: Handshake | undefined;
  /** The handshake has succeeded. */
  connected?(): void;
  /** The attempt has failed. */
  failed?(condition: RetryCondition): void;
}

/** Why an operation did not end `ok`. */
export const FAILURE_REASONS = [
  ...(['timeout', 'not-leader', 'overload', 'disconnected', 'leadership-lost'] as const),
  ...(['session-expired', 'retry-budget', 'cas-mismatch', 'failed', 'denied'] as const),
] as const;

export type FailureReason = (typeof FAILURE_REASONS)[number];

/** An operation in flight. */
export interface StoreOperation {
  /**
   * `serial number · 10⁶ + process`: unique in the run and independent of other clients. It is also the value that the
   * operation writes.
   */
  readonly id: number;
  readonly user: number;
  readonly f: OperationName;
  readonly key: string;
  /** As in a history: the element written; `[expected, new]` for a `cas`; null for `read` and `delete`. */
  readonly value: Value;
  attempts: number;
  /**
   * The longest time that an attempt waited, successfully or not, for the replica that last answered this machine. 0 if
   * only other replicas were asked.
   */
  waited: Micros;
  /** The replica that was asked last, unless it has answered with a result. Only observers use it. */
  asked?: ProcessId;
  /** Its last attempt has timed out, but answers have lately taken as long. The next one should go to the same replica. */
  isUsuallySlow?: boolean;
}

export interface OperationOutcome {
  /**
   * `fail`: the operation had no effect and never will. `info`: the outcome is unknown. History checks rely on this.
   */
  readonly type: 'ok' | 'fail' | 'info';
  /** What a `read` found, else the operation's own value. */
  readonly value: Value;
  readonly reason?: FailureReason;
  readonly position?: { readonly index: number; readonly term: number };
  /** For observers: the node that has answered. Only a library that ends the operation after `receive` has returned needs to name it. */
  readonly server?: number;
}

/** Notified once when each operation begins and once when it ends. The caller waits for the second notification. */
export interface ClientObserver {
  invoked(operation: StoreOperation): void;
  completed(operation: StoreOperation, outcome: OperationOutcome): void;
  /** An attempt got no result within `elapsed`, so the library turns to another replica. Libraries need not report this. */
  attemptLost?(operation: StoreOperation, reason: FailureReason, elapsed: Micros): void;
}

/** The replicas that a client uses, and those that it would use if it could connect to them. */
export interface ClientConnections {
  readonly open: readonly ProcessId[];
  readonly closed: readonly ProcessId[];
  /** Earlier faults have decided which are open, and not the present state of the store. */
  readonly isSticky?: boolean;
}

/** The client library on one client machine: a process that serves callers. */
export interface StoreClient extends Process {
  readonly invoke: Invoke;
  /** Operations in flight. */
  pending(): number;
  /** The operations in flight, each with the time that it has waited so far. */
  waiting(): readonly StoreOperation[];
  /**
   * For a library that keeps to its replicas through their faults: long runs then skip no time until its connections have followed a
   * fault. Undefined before the first operation.
   */
  connections?(): ClientConnections | undefined;
}
