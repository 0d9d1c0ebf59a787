import { describe, expect, it } from 'vitest';
import { TokenBucket } from '../../../src/algorithms/admission/rate-limiter.ts';
import { admissionPolicies } from '../../../src/algorithms/admission/registry.ts';
import { defaultValues, type ParameterValues } from '../../../src/core/parameters.ts';
import { SECOND } from '../../../src/core/time.ts';

const SLOTS = 2;

function serverWith(name: string, options: ParameterValues) {
  const policy = admissionPolicies.get(name)!;
  let present = 0;
  const waiting = () => Math.max(0, present - SLOTS);
  const inProgress = () => Math.min(SLOTS, present);
  const environment = {
    concurrency: SLOTS,
    inProgress,
    waiting,
    ahead: waiting,
    now: () => 0,
    random: () => 0,
    record() {},
  };
  const controller = policy.create(environment, defaultValues(policy.options, options));
  return {
    end(outcome: 'ok' | 'failed' | 'dropped' | 'cancelled', time: number, remaining = 0): void {
      present = remaining;
      controller.ended?.(outcome, time, time);
    },
    /** How many of a burst of 100 requests the empty server admits. */
    admitted(priority = 0): number {
      present = 0;
      while (present < 100 && controller.admits({ priority, key: 0, session: -1, timeout: SECOND, attempt: 1 }))
        present++;
      return present;
    },
  };
}

describe('expected-wait', () => {
  it('queues as many requests as its slots serve within the wait, by a moving average', () => {
    const server = serverWith('expected-wait', { wait: 200 });
    server.end('dropped', 1000);
    expect(server.admitted()).toBe(100);
    server.end('ok', 10);
    expect(server.admitted()).toBe(SLOTS + (SLOTS * 200) / 10);
    server.end('failed', 90);
    expect(server.admitted()).toBe(SLOTS + (SLOTS * 200) / (10 + 80 / 8));
  });

  it('always admits to a free slot, and from the exempt priority on', () => {
    const server = serverWith('expected-wait', { wait: 1, exempt: 3 });
    server.end('ok', 1000);
    expect(server.admitted(2)).toBe(SLOTS);
    expect(server.admitted(3)).toBe(100);
  });
});

describe('adaptive-limit', () => {
  it.each([
    ['adds one after a fast request at half of the limit', 'ok', 50, 9, {}, 21],
    ['keeps a limit of which less than half is used', 'ok', 50, 8, {}, 20],
    ['takes a tenth off after a slow request', 'ok', 51, 9, {}, 18],
    ['rounds down after a dropped request', 'dropped', 1, 9, { initial: 22 }, 19],
    ['ignores a cancelled request', 'cancelled', 51, 9, {}, 20],
    ['stops at its maximum', 'ok', 1, 9, { max: 20 }, 20],
    ['stops at its minimum', 'dropped', 1, 9, { min: 19 }, 19],
  ] as const)('%s', (_, outcome, time, remaining, options, limit) => {
    const server = serverWith('adaptive-limit', { latency: 50, initial: 20, ...options });
    server.end(outcome, time, remaining);
    expect(server.admitted()).toBe(limit);
  });
});

it('a rate limit starts with its burst, fills at its rate, and saves no more than the burst', () => {
  const bucket = new TokenBucket({ perSecond: 2, burst: 5 });
  const admittedAt = (seconds: number) => Array.from({ length: 10 }).filter(() => bucket.take(seconds * SECOND)).length;
  expect([0, 1, 1.25, 1.5, 60].map(admittedAt)).toEqual([5, 2, 0, 1, 5]);
});
