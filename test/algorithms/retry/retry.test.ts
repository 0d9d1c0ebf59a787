import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createHedgeBudget,
  earnHedge,
  HEDGE_BURST,
  spendHedge,
} from '../../../src/algorithms/hedging/parts/hedge-budget.ts';
import { fullJitter, type RetrySpec } from '../../../src/algorithms/retry/call-policy.ts';
import { createRetrier } from '../../../src/algorithms/retry/next-attempt.ts';
import type { Retrier } from '../../../src/algorithms/retry/retry-policy.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { SECOND } from '../../../src/core/time.ts';

const createRetryBudget = (budget: RetrySpec['budget']): Retrier =>
  createRetrier({ attempts: 2, backoff: { min: 0, max: 0 }, budget }, { now: () => 0, random: () => 0 });
const deposit = (retrier: Retrier, now: number): void => retrier.called?.(now);
const withdraw = (retrier: Retrier, now: number): boolean =>
  retrier.retry({ number: 1, condition: 'error', timedOut: false, now, deadline: Infinity }, 0) !== undefined;

describe('retry budget', () => {
  /** Retries that it allows at one instant to callers that send `requests` and try each of them again. */
  const retried = (spec: RetrySpec['budget'], requests: number): number => {
    const budget = createRetryBudget(spec);
    let retries = 0;
    for (let i = 0; i < requests; i++) {
      deposit(budget, 0);
      if (withdraw(budget, 0)) retries++;
    }
    return retries;
  };

  it.each([
    [{ share: 0.1, minimum: 0, ttl: 60 * SECOND }, 1000],
    [{ share: 0.5, minimum: 0, ttl: 60 * SECOND }, 5000],
    [{ share: 0.999, minimum: 0, ttl: 60 * SECOND }, 9990],
    [{ share: 0.0001, minimum: 0, ttl: 60 * SECOND }, 1],
    [{ share: 0, minimum: 10, ttl: SECOND }, 10],
    [{ share: 0.1, minimum: 10, ttl: SECOND }, 1010],
    [{ share: 0.5, minimum: 5, ttl: 2 * SECOND }, 5010],
    [0.2, 2100],
    [0, 0],
    [Number.POSITIVE_INFINITY, 10_000],
  ])('%j lets 10 000 requests be retried as often as Finagle does', (spec, retries) => {
    expect(retried(spec, 10_000)).toBe(retries);
  });

  it('adds ten retries a second to the share, for as long as it lasts', () => {
    const budget = createRetryBudget(0.2);
    const allowed = (from: number, to: number, perSecond: number): number => {
      let retries = 0;
      for (let i = from * perSecond; i < to * perSecond; i++) {
        const now = (i * SECOND) / perSecond;
        deposit(budget, now);
        if (withdraw(budget, now)) retries++;
      }
      return retries / (to - from);
    };
    expect(allowed(0, 100, 10)).toBe(10);
    expect(allowed(200, 1200, 100)).toBeCloseTo(30, 0);
    expect(allowed(2000, 3000, 1000)).toBeCloseTo(210, 0);
  });

  it('forgets what was sent ten seconds ago', () => {
    const left = (seconds: number): number => {
      const budget = createRetryBudget(0.2);
      for (let i = 0; i < 1000; i++) deposit(budget, 500_000);
      let retries = 0;
      while (withdraw(budget, seconds * SECOND)) retries++;
      return retries;
    };
    expect([1, 9, 10, 11, 1e6].map(left)).toEqual([300, 300, 100, 100, 100]);
  });

  it('follows its formula at any time', () => {
    const event = fc.record({ after: fc.nat(3 * SECOND), requests: fc.nat(30), retries: fc.nat(30) });
    fc.assert(
      fc.property(fc.constantFrom(0, 0.1, 0.25, 1), fc.array(event, { maxLength: 100 }), (share, events) => {
        const budget = createRetryBudget({ share, minimum: 2, ttl: 10 * SECOND });
        const seen: { readonly slice: number; readonly requests: number; readonly retries: number }[] = [];
        let now = 0;
        for (const { after, requests, retries } of events) {
          now += after;
          for (let i = 0; i < requests; i++) deposit(budget, now);
          let granted = 0;
          while (granted < retries && withdraw(budget, now)) granted++;
          const slice = Math.floor(now / SECOND);
          seen.push({ slice, requests, retries: granted });
          const recent = seen.filter((each) => each.slice > slice - 10);
          const sent = recent.reduce((sum, each) => sum + each.requests, 0);
          const again = recent.reduce((sum, each) => sum + each.retries, 0);
          if (granted > 0) expect(again).toBeLessThanOrEqual(share * sent + 20 + 1e-6);
          if (granted < retries) expect(again).toBeGreaterThan(share * sent + 20 - 1 - 1e-6);
        }
      }),
      { seed: 1, numRuns: 300 },
    );
  });
});

describe('hedge budget', () => {
  it('lets through at most share · requests + burst, at any time', () => {
    fc.assert(
      fc.property(fc.constantFrom(0, 0.1, 0.25, 1), fc.array(fc.boolean(), { maxLength: 500 }), (share, events) => {
        const budget = createHedgeBudget(share);
        let [requests, hedges] = [0, 0];
        for (const isRequest of events) {
          if (isRequest) {
            requests++;
            earnHedge(budget);
          } else if (spendHedge(budget)) {
            hedges++;
          }
          expect(hedges).toBeLessThanOrEqual(share * requests + HEDGE_BURST + 1e-9);
        }
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  it('is used in full by callers that hedge whenever they may', () => {
    const budget = createHedgeBudget(0.125);
    let hedges = 0;
    for (let i = 0; i < 10_000; i++) {
      earnHedge(budget);
      if (spendHedge(budget)) hedges++;
    }
    expect(hedges).toBe(1250 + HEDGE_BURST - 1);
  });

  it('is worth no more than the burst after a quiet time', () => {
    const budget = createHedgeBudget(1);
    for (let i = 0; i < 1000; i++) earnHedge(budget);
    let hedges = 0;
    while (spendHedge(budget)) hedges++;
    expect(hedges).toBe(HEDGE_BURST);
  });

  it('of nothing allows nothing', () => {
    const budget = createHedgeBudget(0);
    for (let i = 0; i < 100; i++) earnHedge(budget);
    expect(spendHedge(budget)).toBe(false);
  });
});

describe('full jitter', () => {
  const backoff = { min: 50_000, max: 1_000_000 };
  const delays = (attempt: number) => {
    const random = randomStream(5, `attempt ${attempt}`);
    return Array.from({ length: 20_000 }, () => fullJitter(attempt, backoff, random));
  };

  it.each([
    [1, 50_000],
    [2, 100_000],
    [5, 800_000],
    [6, 1_000_000],
    [60, 1_000_000],
  ])('after attempt %i is even between 0 and %i µs', (attempt, ceiling) => {
    const drawn = delays(attempt);
    expect(Math.min(...drawn)).toBeGreaterThanOrEqual(0);
    expect(Math.max(...drawn)).toBeLessThan(ceiling);
    // Standard error of the mean: ceiling / √(12 · 20 000) = 0.2 % of the ceiling.
    expect(Math.abs(drawn.reduce((a, b) => a + b) / drawn.length - ceiling / 2)).toBeLessThan(0.007 * ceiling);
  });
});
