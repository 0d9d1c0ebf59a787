/**
 * The contract of a retry policy: it decides whether a caller repeats a failed attempt, and after what time. Each process of a caller has
 * its own retrier. The keys `attempts`, `on` and `timeout` apply first, so a policy can only forbid or delay what they allow.
 */
import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { PolicyEnvironment, RequestPolicy } from '../request-policy.ts';
import type { RetryCondition } from './call-policy.ts';

export interface EndedAttempt {
  /** From 1. */
  readonly number: number;
  readonly condition: RetryCondition;
  /** The attempt has waited for a timeout. A connection that nothing answers is refused in this way. */
  readonly timedOut: boolean;
  readonly now: Micros;
  /** The end of the whole call, on the same clock. */
  readonly deadline: Micros;
}

export interface Retrier {
  /** A call begins. */
  called?(now: Micros): void;
  /** A call has succeeded, with this attempt, counted from 1. */
  succeeded?(attempt: number): void;
  /** An attempt has failed, whether or not it can be repeated. */
  failed?(attempt: EndedAttempt): void;
  /** Returns the time until the next attempt, or undefined to let the call fail. `backoff` is the time that the key `backoff` has drawn. */
  retry(attempt: EndedAttempt, backoff: Micros): Micros | undefined;
}

export interface RetryPolicy extends RequestPolicy {
  /** Called whenever a caller starts. `options`: validated, defaults filled in. */
  create(environment: PolicyEnvironment, options: ParameterValues): Retrier;
}
