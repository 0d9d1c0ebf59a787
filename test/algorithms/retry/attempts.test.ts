import { describe, expect, it } from 'vitest';
import { nextAttempt } from '../../../src/algorithms/retry/next-attempt.ts';
import { PersistentConnections } from '../../../src/algorithms/retry/persistent-connections.ts';

describe('the next attempt', () => {
  const ended = { number: 2, condition: 'overload', timedOut: false, now: 100, deadline: 200 } as const;

  it.each([
    ['follows after the time that the policy chooses', {}, 99, 99],
    ['does not begin at the deadline', {}, 100, 'used-up'],
    ['does not exceed the attempts', { attempts: 2 }, 1, 'used-up'],
    ['begins within the limit from the start of the call', { within: 120 }, 30, 'used-up'],
    ['takes an overload for an error', { on: ['error'] }, 1, 1],
    ['needs a listed condition', { on: ['refused'] }, 1, 'excluded'],
    ['needs the consent of the policy', {}, undefined, 'retry-budget'],
  ])('%s', (_, keys, chosen, outcome) => {
    const retry = { attempts: 3, backoff: { min: 0, max: 0 }, ...keys } as Parameters<typeof nextAttempt>[0];
    expect(nextAttempt(retry, { retry: () => chosen }, () => 0, ended, 10)).toBe(outcome);
  });
});

describe('persistent connections', () => {
  function twoConnections() {
    const connections = new PersistentConnections({ count: 2, lifetime: 100, requests: 3, closeOn: [] });
    let opened = 0;
    return {
      connections,
      serversAt: (...times: number[]) => times.map((now) => connections.take(now, () => opened++)?.server),
    };
  }

  it('take turns until their requests are used up', () => {
    expect(twoConnections().serversAt(0, 0, 0, 0, 0, 0, 0)).toEqual([0, 1, 0, 1, 0, 1, 2]);
  });

  it('are replaced at the end of their lifetime', () => {
    expect(twoConnections().serversAt(0, 0, 99, 100)).toEqual([0, 1, 0, 2]);
  });

  it('are replaced when their server closes them', () => {
    const { connections, serversAt } = twoConnections();
    serversAt(0, 0);
    connections.closeAllTo(1);
    expect(serversAt(0, 0)).toEqual([0, 2]);
  });
});
