/** How a caller handles attempts that fail or are slow: plain data. */
import type { AlgorithmChoice } from '../../core/parameters.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';

/** The timeouts, retries and hedging of a call. */
export interface CallPolicy {
  /**
   * The time limit for all attempts together. Where deadlines propagate, it never exceeds the remaining time of the
   * upstream request. Infinity: the caller waits for ever.
   */
  readonly timeout: Micros;
  /** The time limit for one attempt. `next-attempt.ts` has the rule. */
  readonly attemptTimeout: Micros;
  /** How long an attempt waits for the handshake of a new connection. Absent: as for a response. For calls to pools, and to stores through a proxy or a name. */
  readonly connectTimeout?: Micros;
  readonly retry: RetrySpec;
  readonly hedge?: HedgeSpec;
  readonly circuitBreaker?: CircuitBreakerSpec;
  readonly connections?: ConnectionPoolSpec;
  /** Absent: each attempt chooses its server anew. */
  readonly persistentConnections?: PersistentConnectionsSpec;
  /** All requests to a server share one connection. `persistentConnections` implies it. Absent: each has a connection to itself. */
  readonly sharedConnection?: SharedConnectionSpec;
}

export interface SharedConnectionSpec {
  /** The connection breaks if nothing gets through for so long. Absent: `Topology.streamTimeout`, or else the limit of TCP. */
  readonly timeout?: Micros;
}

/** Connections that stay with the server to which they were opened. See `persistent-connections.ts`. */
export interface PersistentConnectionsSpec {
  readonly count: number;
  /** A connection is replaced after this time, or after this many attempts. Infinity for no limit. */
  readonly lifetime: Micros;
  readonly requests: number;
  /** The failures after which the caller closes it. A connection that is refused or reset is always gone. */
  readonly closeOn: readonly RetryCondition[];
}

/** A caller's connections to one service. Each attempt in flight holds one, and the others wait in the order of their arrival. */
export interface ConnectionPoolSpec {
  readonly max: number;
  /** The longest wait for a connection. Infinity: the attempt's own timeout ends the wait. */
  readonly timeout: Micros;
}

/** One for each caller, over the whole service (Nygard, "Release It!", 2007, §5.2): closed → open → half-open. */
export interface CircuitBreakerSpec {
  readonly window: Micros;
  /** The minimum number of responses in the window before the breaker may open. */
  readonly minimum: number;
  /** Share of failures in the window at which it opens. */
  readonly failures: number;
  /** How long it stays open. */
  readonly open: Micros;
  /** Requests let through half-open; all must succeed to close it. */
  readonly probes: number;
  /** The maximum number of requests that a caller may have in flight; Infinity for no limit. */
  readonly maxInFlight: number;
}

export interface RetrySpec {
  /** The total number of attempts; 1 means no retries. */
  readonly attempts: number;
  /** Exponential back-off from min to max, with full jitter (AWS architecture blog, "Exponential Backoff And Jitter"). */
  readonly backoff: Backoff;
  /** A number is its `share`: 0 for no retries at all, Infinity for no budget. */
  readonly budget: number | RetryBudgetSpec;
  /** It replaces `budget`, which is then Infinity. */
  readonly policy?: AlgorithmChoice;
  /** The failures that are retried. Absent: all. */
  readonly on?: readonly RetryCondition[];
  /** For calls to pools only. `untried`: the call ends when every available server has failed it. Absent: another than the last, if there is one. */
  readonly server?: 'same' | 'untried';
  /** `attemptTimeout` also ends the last attempt. Absent: that gets all the time left. */
  readonly limitLast?: true;
  /** For calls to stores only: an attempt stays open after its `attemptTimeout`, and the first answer counts. Absent: a late answer is ignored. */
  readonly lateAnswers?: true;
  /** Only a connection that was refused at once is followed by the back-off. Absent: every failure is. */
  readonly backoffAfter?: 'refusal';
  /** No retry starts this long after the start of the call, or later. Absent: only the call's timeout limits them. */
  readonly within?: Micros;
}

export interface Backoff {
  readonly min: Micros;
  readonly max: Micros;
  /** Each back-off is its upper bound. Absent: full jitter. */
  readonly jitter?: false;
}

/** What becomes of a new connection: nothing answers for a machine that has no power or is cut off. A paused server accepts it. */
export type ConnectionAttempt = 'accepted' | 'refused' | 'unanswered';

/**
 * `refused`: no connection could be made or the server was not ready, so it has not executed the request. `reset`: the connection broke later. `error`: any
 * error reply. `overload`: only the reply of a server that sheds load.
 */
export const RETRY_CONDITIONS = ['refused', 'reset', 'timeout', 'error', 'overload'] as const;

export type RetryCondition = (typeof RETRY_CONDITIONS)[number];

/** Limits the number of retries (`retry-budget.ts`). */
export interface RetryBudgetSpec {
  /** Retries allowed as a share of the requests in the last `ttl`, 0..1. */
  readonly share: number;
  /** Additional retries allowed per second. */
  readonly minimum: number;
  readonly ttl: Micros;
}

/**
 * A second attempt while the first is in flight; the first answer counts (Dean & Barroso, "The tail at scale", CACM 56,
 * 2013).
 */
export interface HedgeSpec {
  /** The hedge is sent after this time, or after this quantile (0..1) of the latencies that the caller has observed. */
  readonly after: { readonly time: Micros } | { readonly quantile: number };
  /** Hedges allowed per request, 0..1. */
  readonly budget: number;
  /** It replaces `after` and `budget`. */
  readonly policy?: AlgorithmChoice;
  /** For calls to pools: whether the losing request is never cancelled, or also while it is served. Absent: only while it is queued. */
  readonly cancel?: 'never' | 'in-service';
}

/**
 * Exponential back-off with full jitter: a uniform draw between 0 and min(max, min · 2^(attempt − 1)).
 *
 * Source: M. Brooker, "Exponential Backoff And Jitter", AWS Architecture Blog (2015). How long to wait after attempt number
 * `attempt` (from 1) failed. One draw.
 */
export function fullJitter(attempt: number, backoff: Backoff, random: RandomStream): Micros {
  let ceiling = backoff.min;
  for (let i = 1; i < attempt && ceiling > 0 && ceiling < backoff.max; i++) ceiling *= 2;
  return Math.floor((backoff.jitter === false ? 1 : random()) * Math.min(ceiling, backoff.max));
}
