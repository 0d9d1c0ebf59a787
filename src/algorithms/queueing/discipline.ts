/**
 * The contract of a queueing discipline. It holds the requests of one server for which there is no free slot, picks the next one, and picks
 * one to drop when it is full. It may also interrupt a request in favour of one that arrives.
 *
 * A request is a small whole number, which is reused after the request has ended. −1 stands for none.
 */
import type { ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { PolicyEnvironment, RequestPolicy } from '../request-policy.ts';

export type QueuedRequest = number;

/** The properties of the requests at a server. */
export interface RequestRecords {
  arrivedAt(request: QueuedRequest): Micros;
  /** Higher is more important. */
  priority(request: QueuedRequest): number;
  /** The CPU time that it still needs, at nominal speed. It does not include `waitTime` or calls. */
  work(request: QueuedRequest): Micros;
  /** For how much longer its caller waits; 0 or less if the caller has timed out. */
  timeLeft(request: QueuedRequest, now: Micros): Micros;
  /** The hash of its key, an integer in [0, 2³²). */
  key(request: QueuedRequest): number;
  /** The caller's session; −1 for none. */
  session(request: QueuedRequest): number;
  /** Two links that a queue may use while it holds the request, so that a list allocates nothing. */
  next(request: QueuedRequest): QueuedRequest;
  previous(request: QueuedRequest): QueuedRequest;
  setNext(request: QueuedRequest, next: QueuedRequest): void;
  setPrevious(request: QueuedRequest, previous: QueuedRequest): void;
}

export interface QueueEnvironment extends PolicyEnvironment {
  readonly requests: RequestRecords;
  /** The most requests that may wait, 0 or more. */
  readonly limit: number;
  /** `queue.target` and `queue.interval` of the scenario. */
  readonly target: Micros;
  readonly interval: Micros;
  /** Refuses a request that the queue has taken out during `shift`. */
  drop(request: QueuedRequest): void;
}

export interface RequestQueue {
  readonly length: number;
  /** Enqueues the request. If that exceeds the limit, it takes one out and returns it, which may be this one. Otherwise it returns −1. */
  push(request: QueuedRequest): QueuedRequest;
  /** A slot is free. Takes out the next request and returns it. Returns −1 only if the queue is empty. */
  shift(now: Micros): QueuedRequest;
  /** Takes out a waiting request that its caller has cancelled. */
  remove(request: QueuedRequest): void;
  /** How many waiting requests would be served before one of this priority that arrives now, at most. */
  ahead(priority: number): number;
  /**
   * A request has arrived, and no slot is free. Returns one of `computing` to give its slot to the new request, or −1 to have the new
   * one pushed. The interrupted request is pushed instead, and later resumes without loss. Absent: no request is interrupted.
   */
  preempt?(arrived: QueuedRequest, computing: readonly QueuedRequest[]): QueuedRequest;
}

export interface QueueingDiscipline extends RequestPolicy {
  /** It reads the priorities of requests. */
  readonly byPriority?: boolean;
  /** It reads `target` and `interval`. */
  readonly byWait?: boolean;
  /** It reads the CPU times of requests. */
  readonly bySize?: boolean;
  /** The requests in progress share the cores equally, and none is interrupted. Only those beyond `concurrency` queue. */
  readonly sharesCores?: boolean;
  /** Called whenever a server starts. `options`: validated, defaults filled in. */
  create(environment: QueueEnvironment, options: ParameterValues): RequestQueue;
}
