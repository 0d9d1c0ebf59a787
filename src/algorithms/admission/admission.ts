/**
 * The contract of admission control. Each server has a controller, which sees every request that the server would otherwise accept, before
 * the rate limit and the queue. A refused request costs no CPU time, and its caller gets an overload error.
 */
import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { PolicyEnvironment, RequestPolicy } from '../request-policy.ts';

export interface ArrivingRequest {
  /** Higher is more important. */
  readonly priority: number;
  /** The hash of its key, an integer in [0, 2³²). */
  readonly key: number;
  /** The caller's session; −1 for none. */
  readonly session: number;
  /** For how long its caller waits. */
  readonly timeout: Micros;
  /** From 1; hedges count as attempts. */
  readonly attempt: number;
}

export interface AdmissionEnvironment extends PolicyEnvironment {
  /** The server's slots. */
  readonly concurrency: number;
  /** The requests that have a slot. */
  inProgress(): number;
  /** The requests in the queue. */
  waiting(): number;
  /** How many of those would be served before a request of this priority. */
  ahead(priority: number): number;
}

/** `ok` and `failed`: it was served. `dropped`: the queue was full, dropped it, or found it expired. `cancelled`: by its caller or the rate limit. */
export type AdmittedOutcome = 'ok' | 'failed' | 'dropped' | 'cancelled';

export interface AdmissionController {
  admits(request: ArrivingRequest): boolean;
  /** Called once for each admitted request, after it has left. It was at the server for `sojourn`, and had a slot for `inProgress` of that. */
  ended?(outcome: AdmittedOutcome, sojourn: Micros, inProgress: Micros): void;
}

export interface AdmissionPolicy extends RequestPolicy {
  /** Whether it reads the priorities of requests with these options. Absent: it may. */
  readsPriorities?(options: ParameterValues): boolean;
  /** Called whenever a server starts. `options`: validated, defaults filled in. */
  create(environment: AdmissionEnvironment, options: ParameterValues): AdmissionController;
}
