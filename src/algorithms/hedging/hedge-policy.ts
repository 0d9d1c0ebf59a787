/**
 * The contract of a hedging policy: it decides whether and when a caller sends a second request while the first is in flight. A call has at
 * most one hedge. Each process of a caller has its own hedger.
 */
import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { PolicyEnvironment, RequestPolicy } from '../request-policy.ts';

export interface Hedger {
  /** A call begins. */
  called?(): void;
  /** A first request is sent. Returns the time until its hedge is due, 0 or more; Infinity for no hedge. */
  delay(): Micros;
  /** A hedge is due, and there is a server for it. Returns whether to send it. */
  allows(): boolean;
  /** A first request has succeeded, timed out or lost to its hedge after this time. */
  observed?(latency: Micros): void;
}

export interface HedgePolicy extends RequestPolicy {
  /** Called whenever a caller starts. `options`: validated, defaults filled in. */
  create(environment: PolicyEnvironment, options: ParameterValues): Hedger;
}
