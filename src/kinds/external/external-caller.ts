/**
 * The client library of an external service, in a process on the caller's node. No message is sent: the outcome of an attempt is
 * drawn when it is made, and a timer delivers it. Faults of the network therefore do not affect these calls.
 */

import type { Environment, Process, TimerId } from '../../algorithms/environment.ts';
import { createRetryBudget, deposit, type RetryBudget, withdraw } from '../../algorithms/retry/budgets.ts';
import { type CallPolicy, fullJitter } from '../../algorithms/retry/call-policy.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';

/** `slow`: the service works, but would reply too late. */
export type AttemptOutcome = 'ok' | 'error' | 'outage' | 'slow';

export interface DrawnAttempt {
  readonly outcome: Exclude<AttemptOutcome, 'slow'>;
  /** Infinity if there is no reply. */
  readonly latency: Micros;
}

export interface ExternalCall {
  readonly deadline: Micros;
  readonly done: (outcome: AttemptOutcome) => void;
  attempts: number;
  /** The outcome of the latest attempt. */
  outcome: AttemptOutcome;
  isBackingOff: boolean;
}

export class ExternalCaller implements Process {
  private readonly environment: Environment;
  private readonly policy: CallPolicy;
  private readonly draw: () => DrawnAttempt;
  private readonly backoff: RandomStream;
  private readonly budget: RetryBudget;
  /** By timer. Timers are reused, so that their ids stay small. */
  private readonly calls: (ExternalCall | undefined)[] = [];
  private readonly freeTimers: TimerId[] = [];

  constructor(environment: Environment, policy: CallPolicy, draw: () => DrawnAttempt, backoff: RandomStream) {
    this.environment = environment;
    this.policy = policy;
    this.draw = draw;
    this.backoff = backoff;
    this.budget = createRetryBudget(policy.retry.budget);
  }

  get inFlight(): number {
    return this.calls.length - this.freeTimers.length;
  }

  call(timeout: Micros, done: ExternalCall['done']): ExternalCall {
    const now = this.environment.now();
    const timer = this.freeTimers.pop() ?? this.calls.length;
    const call: ExternalCall = { deadline: now + timeout, done, attempts: 0, outcome: 'ok', isBackingOff: false };
    this.calls[timer] = call;
    if (this.policy.retry.attempts > 1) deposit(this.budget, now);
    this.attempt(timer, call, now);
    return call;
  }

  timeout(timer: TimerId): void {
    const call = this.calls[timer] as ExternalCall;
    const now = this.environment.now();
    if (call.isBackingOff) this.attempt(timer, call, now);
    else if (call.outcome === 'ok' || !this.backOff(timer, call, now)) {
      this.calls[timer] = undefined;
      this.freeTimers.push(timer);
      call.done(call.outcome);
    }
  }

  start(): void {}
  receive(): void {}
  synced(): void {}
  storageFailed(): void {}

  /** The last attempt has all the time that is left. */
  private attempt(timer: TimerId, call: ExternalCall, now: Micros): void {
    const { attemptTimeout, retry } = this.policy;
    const { outcome, latency } = this.draw();
    const left = Math.max(0, call.deadline - now);
    const limit = ++call.attempts < retry.attempts ? Math.min(attemptTimeout, left) : left;
    call.outcome = outcome === 'ok' && latency > limit ? 'slow' : outcome;
    call.isBackingOff = false;
    this.environment.setTimer(timer, Math.min(latency, limit));
  }

  /** Returns whether there will be another attempt. */
  private backOff(timer: TimerId, call: ExternalCall, now: Micros): boolean {
    const { retry } = this.policy;
    if (call.attempts >= retry.attempts) return false;
    const pause = fullJitter(call.attempts, retry.backoff, this.backoff);
    if (now + pause >= call.deadline || !withdraw(this.budget, now)) return false;
    call.isBackingOff = true;
    this.environment.setTimer(timer, pause);
    return true;
  }
}
