/** A rate limit as a token bucket. It starts full, fills at a constant rate, and each admitted request takes one token. */

import { type Micros, SECOND } from '../../core/time.ts';

export interface RateLimitSpec {
  readonly perSecond: number;
  /** The size of the bucket, at least 1. */
  readonly burst: number;
  /** Each server of a pool has a bucket of its own. Absent: the service has one. */
  readonly perInstance?: true;
}

/** Requests that arrive exactly at the rate must not be refused for a rounding error. */
const ROUNDING = 1e-9;

export class TokenBucket {
  private readonly spec: RateLimitSpec;
  private tokens: number;
  private filledAt: Micros | undefined = undefined;

  constructor(spec: RateLimitSpec) {
    this.spec = spec;
    this.tokens = spec.burst;
  }

  /** Whether a request is admitted. `now` must not decrease. */
  take(now: Micros): boolean {
    const { perSecond, burst } = this.spec;
    this.tokens = Math.min(burst, this.tokens + ((now - (this.filledAt ?? now)) * perSecond) / SECOND);
    this.filledAt = now;
    if (this.tokens < 1 - ROUNDING) return false;
    this.tokens--;
    return true;
  }
}
