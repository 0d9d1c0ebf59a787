/** Limits the hedges of a caller to a share of its calls. */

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
