/** What keeps further attempts from multiplying an overload: budgets for retries and for hedges. */
import { type Micros, SECOND } from '../../core/time.ts';
import type { CallPolicy, RetryBudgetSpec, RetrySpec } from './call-policy.ts';

/** Finagle's defaults, for a budget that is given as a share alone. */
export const STANDARD_BUDGET = { minimum: 10, ttl: 10 * SECOND } as const satisfies Partial<RetryBudgetSpec>;

const SLICES = 10;
/** What a share times a whole number may lack to the next one by rounding. */
const ROUNDING = 1e-9;

export interface RetryBudget {
  readonly share: number;
  /** The retries that are allowed in each `ttl` regardless of the requests. */
  readonly reserve: number;
  readonly sliceLength: Micros;
  /** By slice, in a circle; with their sums. */
  readonly requests: Float64Array;
  readonly retries: Float64Array;
  requestsInAll: number;
  retriesInAll: number;
  /** The slice that is being filled, and when it is over. */
  slice: number;
  sliceEnd: Micros;
}

const inFull = (budget: RetrySpec['budget']): RetryBudgetSpec => {
  if (typeof budget === 'object') return budget;
  // A share of 0 means no retries at all, not even the minimum.
  return { share: budget, ...STANDARD_BUDGET, ...(budget === 0 ? { minimum: 0 } : {}) };
};

/** The policy of a caller with `factor` times the requests, which may retry the same share of them. */
export function withScaledBudget<Policy extends CallPolicy>(policy: Policy, factor: number): Policy {
  const budget = inFull(policy.retry.budget);
  if (!Number.isFinite(budget.share)) return policy;
  return { ...policy, retry: { ...policy.retry, budget: { ...budget, minimum: budget.minimum * factor } } };
}

/** For how long earlier requests add to the retries that are allowed; 0 if they do not. */
export function budgetWindow({ attempts, budget }: RetrySpec): Micros {
  const { share, ttl } = inFull(budget);
  return attempts > 1 && share > 0 && Number.isFinite(share) ? ttl : 0;
}

/** The most attempts for each request that a busy caller makes in a period of that length. It may spend its whole budget in it. */
export function mostAttempts({ attempts, budget }: RetrySpec, period: Micros): number {
  const { share, ttl } = inFull(budget);
  return Math.min(attempts, 1 + share * Math.ceil(ttl / period));
}

/**
 * A retry budget, so that retries cannot multiply an overload. It allows retries for a share of the requests of the
 * last `ttl`, plus `minimum` retries a second for callers that have just started or call rarely.
 *
 * Source: Finagle's RetryBudget (percentCanRetry, minRetriesPerSec, ttl), which Linkerd adopted. Time is cut into
 * tenths of `ttl`, and the oldest is dropped as a whole. The invariant, over the ten current slices:
 * retries ≤ share · requests + minimum · ttl.
 */
export function createRetryBudget(budget: RetrySpec['budget']): RetryBudget {
  const { share, minimum, ttl } = inFull(budget);
  return {
    share,
    reserve: (minimum * ttl) / SECOND,
    sliceLength: ttl / SLICES,
    requests: new Float64Array(SLICES),
    retries: new Float64Array(SLICES),
    requestsInAll: 0,
    retriesInAll: 0,
    slice: 0,
    sliceEnd: ttl / SLICES,
  };
}

/** A request was sent. */
export function deposit(budget: RetryBudget, now: Micros): void {
  if (now >= budget.sliceEnd) turn(budget, now);
  budget.requests[budget.slice]++;
  budget.requestsInAll++;
}

/** Takes what a retry costs; false if there is not as much, and the retry must not be sent. */
export function withdraw(budget: RetryBudget, now: Micros): boolean {
  if (budget.share === Number.POSITIVE_INFINITY) return true;
  if (now >= budget.sliceEnd) turn(budget, now);
  const allowed = budget.share * budget.requestsInAll + budget.reserve;
  if (allowed - budget.retriesInAll < 1 - ROUNDING) return false;
  budget.retries[budget.slice]++;
  budget.retriesInAll++;
  return true;
}

/** Goes on to the slice of `now`, and empties those that are used again for it. */
function turn(budget: RetryBudget, now: Micros): void {
  const { requests, retries, sliceLength } = budget;
  const passed = 1 + Math.floor((now - budget.sliceEnd) / sliceLength);
  for (let i = Math.min(passed, SLICES); i > 0; i--) {
    budget.slice = (budget.slice + 1) % SLICES;
    budget.requestsInAll -= requests[budget.slice];
    budget.retriesInAll -= retries[budget.slice];
    requests[budget.slice] = 0;
    retries[budget.slice] = 0;
  }
  budget.sliceEnd += passed * sliceLength;
}

export interface HedgeBudget {
  /** Hedges saved up. */
  tokens: number;
  readonly share: number;
}

/** Hedges that a caller has in hand at the start, and at most. */
export const HEDGE_BURST = 10;

/**
 * A hedge budget: a token bucket that requests fill and hedges empty, so that hedging stays the few per cent of extra load
 * that it is meant to be, also when everything takes long (Dean & Barroso, "The tail at scale", CACM 56, 2013).
 *
 * The invariant: hedges ≤ share · requests + burst, at any time; and since the bucket is full at `burst`, what was
 * saved up in quiet times is worth no more than that. A share of 0 allows none at all, not even the burst. `share`:
 * hedges allowed per request.
 */
export const createHedgeBudget = (share: number): HedgeBudget => ({ tokens: share === 0 ? 0 : HEDGE_BURST, share });

/** A request was sent. */
export function earnHedge(budget: HedgeBudget): void {
  budget.tokens = Math.min(HEDGE_BURST, budget.tokens + budget.share);
}

/** Takes the token for a hedge; false if there is none, and the hedge must not be sent. */
export function spendHedge(budget: HedgeBudget): boolean {
  if (budget.tokens < 1) return false;
  budget.tokens -= 1;
  return true;
}
