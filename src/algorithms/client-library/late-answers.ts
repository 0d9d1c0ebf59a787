/**
 * Tells a distant or slow store from a lost replica. While answers arrive after the timeout of their attempt, such a timeout is no reason
 * to leave the replica: every new operation would start at the wrong one, and lose a round trip.
 */
import { type Micros, SECOND } from '../../core/time.ts';

/** The factor by which a latency may exceed the last one. An own value, which leaves room for a redirect. */
const VARIATION = 2;

export class LateAnswers {
  /** The latency of the last answer, or 0 if that was in time. */
  private latency: Micros = 0;
  private receivedAt: Micros = 0;

  answeredInTime(): void {
    this.latency = 0;
  }

  answeredLate(startedAt: Micros, now: Micros): void {
    this.latency = now - startedAt;
    this.receivedAt = now;
  }

  /** An operation has run out of time. If no other was answered meanwhile, the replica may be gone. */
  unanswered(startedAt: Micros): void {
    if (this.receivedAt < startedAt) this.latency = 0;
  }

  isUsual(wait: Micros): boolean {
    return wait < VARIATION * this.latency;
  }
}

/** A client can try at least this many replicas within its timeout, so that a lost leader does not use all of it. */
const REPLICAS_WITHIN_TIMEOUT = 3;

/** A caller without a timeout must also leave a lost leader. It does so as early as one with the default timeout. */
const USUAL_TIMEOUT: Micros = 5 * SECOND;

/** When a store's caller without an `attemptTimeout` asks the next replica. It then takes late answers. */
export const defaultAttemptTimeout = (timeout: Micros, { attempts }: { readonly attempts: number }): Micros =>
  timeout === Infinity && attempts > 1
    ? defaultAttemptTimeout(USUAL_TIMEOUT, { attempts })
    : Math.ceil(timeout / Math.min(attempts, REPLICAS_WITHIN_TIMEOUT));
