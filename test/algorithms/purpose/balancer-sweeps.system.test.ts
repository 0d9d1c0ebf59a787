import { describe, expect, it } from 'vitest';
import type { BalancingAlgorithm } from '../../../src/algorithms/balancing/balancer.ts';
import { random } from '../../../src/algorithms/balancing/random.ts';
import { balancingAlgorithms } from '../../../src/algorithms/balancing/registry.ts';
import { balancerSweep } from '../../../src/testing/conformance/balancer-sweep.ts';
import { checkBalancer } from '../../../src/testing/conformance/check-balancer.ts';
import { leftToOthers } from './share-of.ts';

describe('the neutral sweep of balancers', () => {
  const algorithms = [...balancingAlgorithms.values()];

  it.each(algorithms)('passes $name', (algorithm) => {
    const ignore = leftToOthers(balancerSweep(algorithm, {}), algorithms.indexOf(algorithm), algorithms.length);
    checkBalancer(algorithm, { simulate: true, numRuns: 1, ignore });
  });

  it('fails a balancer that keeps the contract, but sends bursts to one server', () => {
    const inBursts: BalancingAlgorithm = {
      ...random,
      name: 'in-bursts',
      options: { burst: { type: 'integer', doc: 'requests in a row' } },
      create(environment, { burst }) {
        const inner = random.create(environment, {});
        let picks = 0;
        let last = -1;
        return {
          ...inner,
          update(backends) {
            last = -1;
            inner.update(backends);
          },
          pick(request) {
            if (picks++ % Number(burst) === 0 || last < 0 || !environment.available(last)) last = inner.pick(request);
            return last;
          },
        };
      },
    };
    const options = { burst: [20] };
    checkBalancer(inBursts, { options });
    expect(() => checkBalancer(inBursts, { options, simulate: true })).toThrow(
      /neutral \(servers \d+.*: its mean latency is/,
    );
    expect(balancingAlgorithms.has('in-bursts')).toBe(false);
  });
});
