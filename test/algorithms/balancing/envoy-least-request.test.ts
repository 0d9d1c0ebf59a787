/** Envoy's least request: draws with replacement, and turns by deadline where weights differ. */
import { describe, expect, it } from 'vitest';
import type { Backend, BalancerEnvironment } from '../../../src/algorithms/balancing/balancer.ts';
import { envoyLeastRequest } from '../../../src/algorithms/balancing/envoy-least-request.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';

const REQUEST = { key: 0, session: -1 };

function balancerOf(weights: readonly number[], options = {}, away = new Set<number>()) {
  const environment: BalancerEnvironment = {
    zone: 'a',
    now: () => 0,
    random: randomStream(1, 'draws'),
    available: (backend) => !away.has(backend),
    reportedLoad: () => 0,
  };
  const balancer = envoyLeastRequest.create(environment, { choices: 2, bias: 1, ...options });
  balancer.update(weights.map((weight, i): Backend => ({ name: `b${i}`, weight, zone: 'a' })));
  const picks = (count: number): number[] => {
    const tally = weights.map(() => 0);
    for (let i = 0; i < count; i++) tally[balancer.pick(REQUEST)]++;
    return tally.map((picked) => picked / count);
  };
  return { balancer, picks };
}

describe('with equal weights', () => {
  it('the busiest of n backends is still picked once in n² times', () => {
    const { balancer, picks } = balancerOf([1, 1, 1, 1]);
    balancer.sent(2);
    // 40 000 draws: five standard errors are 0.006.
    expect(Math.abs(picks(40_000)[2] - 1 / 16)).toBeLessThan(0.006);
  });

  it('picks no backend from an empty list', () => {
    expect(balancerOf([1, 1], {}, new Set([0, 1])).balancer.pick(REQUEST)).toBe(-1);
  });
});

describe('with unequal weights', () => {
  it('idle backends get their shares exactly', () => {
    expect(balancerOf([1, 2, 5]).picks(800)).toEqual([0.125, 0.25, 0.625]);
  });

  it('an active request halves the share, unless bias is 0', () => {
    const share = (bias: number): number => {
      const { balancer, picks } = balancerOf([2, 2, 1], { bias });
      balancer.sent(0);
      return picks(1000)[0];
    };
    // The first turns were counted before the request.
    expect(share(1)).toBeCloseTo(1 / 4, 2);
    expect(share(0)).toBeCloseTo(2 / 5, 2);
  });

  it('one that was away gets no more than one turn for it', () => {
    const away = new Set([0]);
    const { balancer, picks } = balancerOf([1, 2], {}, away);
    expect(picks(30)).toEqual([0, 1]);
    away.clear();
    expect([1, 2, 3, 4].map(() => balancer.pick(REQUEST)).filter((backend) => backend === 0)).toHaveLength(2);
  });
});
