import { describe, expect, it } from 'vitest';
import { byCount } from '../../../src/algorithms/range-placement/by-count.ts';
import { byLoad } from '../../../src/algorithms/range-placement/by-load.ts';
import { mayMoveReplica } from '../../../src/algorithms/range-placement/parts/move-rules.ts';
import { random } from '../../../src/algorithms/range-placement/random.ts';
import type { RangeLayout } from '../../../src/algorithms/range-placement/range-placement.ts';

/** Nodes 0 and 1 hold every range. Node 2 is empty, and shares the failure domain of node 1. */
const layoutOf = (leaders: number[], loads: number[] = []): RangeLayout => ({
  nodes: ['a', 'b', 'b'].map((domain, id) => ({ id, domain, isEligible: true, replicas: id < 2 ? leaders.length : 0 })),
  ranges: leaders.map((leader, id) => ({ id, nodes: [0, 1], leader, load: loads[id] ?? 0, bytes: 1, isMovable: true })),
  perDomain: 1,
  random: () => 0.5,
});

describe('by-count', () => {
  const placer = byCount.create({});

  it('moves followers until the counts differ by one', () => {
    expect(placer.moveReplicas(layoutOf([1, 0, 1]), 9)).toEqual([{ range: 1, from: 1, to: 2 }]);
    expect(placer.moveReplicas(layoutOf([0, 0, 0, 0]), 9)).toHaveLength(2);
  });

  it('transfers two of five leaders', () => {
    expect(placer.moveLeaders(layoutOf([0, 0, 0, 0, 0]), 9)).toMatchObject([{ to: 1 }, { to: 1 }]);
  });

  it('puts a new replica on the emptiest node', () => {
    const layout = layoutOf([0]);
    expect(placer.chooseNode(layout.nodes, layout).id).toBe(2);
  });
});

describe('by-load', () => {
  const placer = byLoad.create({ tolerance: 0.1 });
  const uneven = layoutOf([0, 0, 1], [50, 20, 30]);

  it('transfers the leader that evens out the load', () => {
    expect(placer.moveLeaders(uneven, 9)).toEqual([{ range: 1, from: 0, to: 1 }]);
  });

  it('moves the replica of the busiest range', () => {
    expect(placer.moveReplicas(layoutOf([0, 0, 0], [1, 9, 5]), 9)).toEqual([{ range: 1, from: 1, to: 2 }]);
  });

  it('needs a gain above its tolerance', () => {
    expect(placer.moveLeaders(layoutOf([0, 0], [91, 9]), 9)).toMatchObject([{ range: 1 }]);
    expect(placer.moveLeaders(layoutOf([0, 0, 1], [50, 50, 41]), 9)).toEqual([]);
  });

  it('needs a difference of three standard deviations', () => {
    // 70 − 30 = 3 √(100 / t) at t = 0.5625 s.
    expect(placer.moveLeaders({ ...uneven, loadSeconds: 0.56 }, 9)).toHaveLength(0);
    expect(placer.moveLeaders({ ...uneven, loadSeconds: 0.57 }, 9)).toHaveLength(1);
  });
});

it('random draws a node, and never rebalances', () => {
  const placer = random.create({});
  const layout = layoutOf([0, 0, 0]);
  const chosen = [0.3, 0.6, 0.9].map((draw) => placer.chooseNode(layout.nodes, { ...layout, random: () => draw }).id);
  expect(chosen).toEqual([0, 1, 2]);
  expect(placer.moveReplicas(layout, 9)).toEqual([]);
  expect(placer.moveLeaders(layout, 9)).toEqual([]);
});

it('a replica may move within its failure domain, and not into a full one', () => {
  expect(mayMoveReplica(layoutOf([0]), [0, 1], 1, 2)).toBe(true);
  expect(mayMoveReplica(layoutOf([0]), [0, 1], 0, 2)).toBe(false);
});
