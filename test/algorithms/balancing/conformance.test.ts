import { describe, expect, it } from 'vitest';
import { balancingAlgorithms } from '../../../src/algorithms/balancing/registry.ts';
import { checkBalancer } from '../../../src/testing/conformance/check-balancer.ts';
import { breadth } from '../../full.ts';

describe.each([...balancingAlgorithms])('%s', (name, algorithm) => {
  it('is described for people', () => {
    expect(algorithm.name).toBe(name);
    expect(name).toMatch(/^[a-z]+(-[a-z]+)*$/);
    expect(algorithm.summary).toMatch(/^\S.{10,110}[^.]$/);
    expect(algorithm.source.length).toBeGreaterThan(10);
    expect(algorithm.complexity).toMatch(/pick .*update /);
    for (const option of Object.values(algorithm.options)) {
      expect(option.doc.length).toBeGreaterThan(5);
      expect(option.source).toBeDefined();
      if (!option.optional) expect(option.swarm).toContainEqual(option.default);
    }
  });

  it('passes the conformance tests of balancers', () =>
    checkBalancer(algorithm, { numRuns: breadth({ ci: 8, full: 20 }) }));
});
