import { describe, expect, it } from 'vitest';
import { byCount } from '../../../src/algorithms/range-placement/by-count.ts';
import type { RangePlacer } from '../../../src/algorithms/range-placement/range-placement.ts';
import { rangePlacements } from '../../../src/algorithms/range-placement/registry.ts';
import { checkRangePlacement } from '../../../src/testing/conformance/check-range-placement.ts';

describe('a range placement', () => {
  it.each([...rangePlacements])('%s passes the conformance tests', (_, policy) => {
    expect(() => checkRangePlacement(policy, { numRuns: 40 })).not.toThrow();
  });

  const BUGS: [string, Partial<RangePlacer>][] = [
    ['candidates', { chooseNode: (_, { nodes }) => nodes[0] }],
    ['moves', { moveReplicas: ({ ranges: [{ id, nodes }] }) => [{ range: id, from: nodes[0], to: nodes[1] }] }],
    [
      'convergence',
      {
        moveLeaders: ({ ranges }) =>
          ranges
            .filter(({ isMovable }) => isMovable)
            .slice(0, 1)
            .map(({ id, leader, nodes }) => ({ range: id, from: leader, to: nodes[Number(nodes[0] === leader)] })),
      },
    ],
  ];
  it.each(BUGS)('with a bug fails the test of %s', (test, bug) => {
    const policy = { ...byCount, create: () => ({ ...byCount.create({}), ...bug }) };
    expect(() => checkRangePlacement(policy)).toThrow(`fails the conformance test of ${test}`);
  });
});
