/** Balancers at their edges: many instances side by side, and pools of one to three backends. */
import { describe, expect, it } from 'vitest';
import type { Backend } from '../../../src/algorithms/balancing/balancer.ts';
import { balancingAlgorithms } from '../../../src/algorithms/balancing/registry.ts';
import { defaultValues, type ParameterValues } from '../../../src/core/parameters.ts';
import { backendsOf, type FakeProxy, fakeProxy } from '../../../src/testing/conformance/fake-proxy.ts';

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

describe('many instances', () => {
  const INSTANCES = 400;
  const HALF_HEAVY = new Array<number>(10).fill(4);
  const LISTS: [string, Backend[][]][] = [
    ['equal backends', [backendsOf(20)]],
    ['unequal backends', [backendsOf(20, HALF_HEAVY)]],
    ['a backend that joins with a low weight', [backendsOf(20), backendsOf(21, [...new Array(20).fill(1), 0.1])]],
    ['a pool that has grown', [backendsOf(2), backendsOf(20)]],
    ['a pool that has shrunk and grown', [backendsOf(20), backendsOf(2), backendsOf(20)]],
  ];

  /** The most instances that pick one backend at the same step, as a multiple of that backend's share. */
  function crowding(name: string, options: ParameterValues, lists: readonly Backend[][]): number {
    const proxies = Array.from({ length: INSTANCES }, (_, seed) =>
      fakeProxy(name, options, { seed, instances: INSTANCES }),
    );
    for (const list of lists) for (const { balancer } of proxies) balancer.update(list);
    const weights = lists.at(-1)!.map(({ weight }) => Math.max(1, weight));
    let most = 0;
    for (let step = 0; step < 10; step++) {
      const counts = weights.map(() => 0);
      for (const proxy of proxies) counts[proxy.pick()]++;
      most = Math.max(most, ...counts.map((count, i) => count / ((INSTANCES * weights[i]) / sum(weights))));
    }
    return most;
  }

  describe.each(['round-robin', 'smooth-weighted-round-robin', 'least-connections', 'envoy-least-request'])(
    'of %s',
    (name) => {
      // The smallest share is 400 / 50 = 8 instances. A Poisson count with that mean exceeds 24 once in a million.
      it.each(LISTS)('do not march in step over %s', (_, lists) => {
        expect(crowding(name, {}, lists)).toBeLessThanOrEqual(3);
      });
    },
  );

  it('do not march in step within a zone', () => {
    const firstPicks = Array.from({ length: 100 }, (_, seed) => {
      const proxy = fakeProxy('nearest', { over: 'least-connections' }, { seed, instances: 100 });
      proxy.balancer.update(backendsOf(12));
      return proxy.pick();
    });
    expect(new Set(firstPicks)).toEqual(new Set([0, 3, 6, 9]));
  });

  it('of round-robin march in step with start: first', () => {
    expect(crowding('round-robin', { start: 'first' }, [backendsOf(2), backendsOf(20)])).toBe(20);
  });
});

describe('tiny pools', () => {
  const PICKS = 4000;
  const weighing = [...balancingAlgorithms.values()]
    .filter(({ options, ignoresWeights }) => !ignoresWeights?.(defaultValues(options)))
    // It divides latencies by weights, so at no load the heaviest backend gets everything.
    .filter(({ name }) => name !== 'least-response-time')
    .map(({ name, options }): [string, ParameterValues] => [
      name,
      'virtualNodes' in options ? { virtualNodes: 2000 } : {},
    ]);

  function proxyOf(name: string, options: ParameterValues, weights: readonly number[]): FakeProxy {
    const proxy = fakeProxy(name, options);
    proxy.balancer.update(backendsOf(weights.length, weights).map((backend) => ({ ...backend, zone: 'a' })));
    return proxy;
  }

  it.each([...weighing, ['power-of-d-choices', { d: 5 }] as const])('%s %j follows weights', (name, options) => {
    for (const weights of [[3], [9, 1], [8, 1, 1]]) {
      const proxy = proxyOf(name, options, weights);
      const counts = weights.map(() => 0);
      for (let key = 0; key < PICKS; key++) counts[proxy.pick({ key })]++;
      // The standard error of a share is at most 0.007, and a ring adds as much.
      weights.forEach((weight, backend) => {
        expect(Math.abs(counts[backend] / PICKS - weight / sum(weights))).toBeLessThan(0.03);
      });
    }
  });

  it('power-of-two draws by weight only among the least loaded', () => {
    const proxy = proxyOf('power-of-two', {}, [1e6, 1]);
    proxy.balancer.sent(0);
    expect(new Set(Array.from({ length: 50 }, () => proxy.pick()))).toEqual(new Set([1]));
  });
});
