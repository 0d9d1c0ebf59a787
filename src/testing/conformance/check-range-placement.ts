/** Conformance tests for the placement policies of sharded stores, on arbitrary clusters. */
import * as fc from 'fast-check';
import { detachedEnvironment } from '../../algorithms/inert-environment.ts';
import { brokenMoveRule } from '../../algorithms/range-placement/parts/move-rules.ts';
import type {
  PlacedRange,
  RangeLayout,
  RangeMove,
  RangePlacement,
} from '../../algorithms/range-placement/range-placement.ts';
import { deepEqual } from '../../core/deep-equal.ts';
import { randomInteger, randomStream } from '../../core/random/random-stream.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

const REPLICAS = 3;
/** Far more than balancing these clusters takes. */
const ROUNDS_MAX = 500;

const clusters = fc.record({
  nodes: fc.integer({ min: REPLICAS + 1, max: 12 }),
  domains: fc.integer({ min: REPLICAS, max: 12 }),
  ranges: fc.integer({ min: 1, max: 30 }),
  limit: fc.integer({ min: 1, max: 4 }),
  seed: fc.nat(1000),
});

type ClusterSize = typeof clusters extends fc.Arbitrary<infer Size> ? Size : never;

/**
 * Checks a placement policy. Throws an Error that names the failed test and shows a small case:
 *
 * - `candidates`: `chooseNode` returns one of the candidates;
 * - `moves`: every move is allowed and within the limit, and the layout is not changed;
 * - `convergence`: while sizes and loads stay the same, the moves come to an end;
 * - `repeatability`: the same layout and random numbers give the same moves.
 *
 * @example
 * it('conforms', () => checkRangePlacement(byDiskSpace));
 */
export function checkRangePlacement(policy: RangePlacement, options: ConformanceOptions = {}): void {
  const values = optionValues(policy.options, options.options);
  const tests = {
    candidates: fc.property(values, clusters, (chosen, size) => {
      const layout = drawLayout(size);
      const candidates = layout.nodes.filter(({ isEligible }) => isEligible).slice(-size.limit);
      const node = policy.create(chosen, detachedEnvironment(policy)).chooseNode(candidates, layout);
      demand(
        candidates.some(({ id }) => id === node?.id),
        `it chooses ${JSON.stringify(node)}, which is no candidate`,
      );
    }),
    moves: fc.property(values, clusters, (chosen, size) => {
      const placer = policy.create(chosen, detachedEnvironment(policy));
      const layout = drawLayout(size);
      const before = drawLayout(size);
      const broken =
        brokenMoveRule(layout, 'replica', placer.moveReplicas(layout, size.limit), size.limit) ??
        brokenMoveRule(layout, 'leader', placer.moveLeaders(layout, size.limit), size.limit);
      demand(broken === undefined, broken ?? '');
      demand(deepEqual([layout.nodes, layout.ranges], [before.nodes, before.ranges]), 'it changes the layout');
    }),
    convergence: fc.property(values, clusters, (chosen, size) => {
      const placer = policy.create(chosen, detachedEnvironment(policy));
      let layout = drawLayout(size);
      for (let round = 0; round < ROUNDS_MAX; round++) {
        const replicas = placer.moveReplicas(layout, size.limit);
        layout = afterMoves(layout, replicas, []);
        const leaders = placer.moveLeaders(layout, size.limit);
        layout = afterMoves(layout, [], leaders);
        if (replicas.length + leaders.length === 0) return;
      }
      demand(false, `it still moves replicas or leaders after ${ROUNDS_MAX} rounds`);
    }),
    repeatability: fc.property(values, clusters, (chosen, size) => {
      const [first, second] = [0, 1].map(() => {
        const placer = policy.create(chosen, detachedEnvironment(policy));
        const layout = drawLayout(size);
        return [placer.moveReplicas(layout, size.limit), placer.moveLeaders(layout, size.limit)];
      });
      demand(deepEqual(first, second), `it returns ${JSON.stringify(first)} and then ${JSON.stringify(second)}`);
    }),
  };
  runConformanceTests(policy.name, tests, options);
}

/** The last node is empty. With an odd seed the first node is not eligible. */
function drawLayout(size: ClusterSize): RangeLayout {
  const random = randomStream(size.seed, 'layout');
  const isEligible = (node: number): boolean => node > 0 || size.seed % 2 === 0;
  const ranges = Array.from({ length: size.ranges }, (_, index): PlacedRange => {
    const holders: number[] = [];
    while (holders.length < REPLICAS) {
      const node = randomInteger(random, size.nodes - 1);
      if (holders.every((other) => other % size.domains !== node % size.domains)) holders.push(node);
    }
    const load = randomInteger(random, 10) * randomInteger(random, 100);
    const bytes = randomInteger(random, 1e8);
    return { id: index + 1, nodes: holders, leader: holders[0], load, bytes, isMovable: holders.every(isEligible) };
  });
  const nodes = Array.from({ length: size.nodes }, (_, id) => ({
    id,
    domain: `zone ${id % size.domains}`,
    isEligible: isEligible(id),
    replicas: 0,
  }));
  return afterMoves({ nodes, ranges, perDomain: 1, random }, [], []);
}

function afterMoves(layout: RangeLayout, replicas: readonly RangeMove[], leaders: readonly RangeMove[]): RangeLayout {
  const ranges = layout.ranges.map((range) => {
    const follow = (moves: readonly RangeMove[], node: number): number =>
      moves.find((move) => move.range === range.id && move.from === node)?.to ?? node;
    return {
      ...range,
      nodes: range.nodes.map((node) => follow(replicas, node)),
      leader: follow([...replicas, ...leaders], range.leader),
    };
  });
  const nodes = layout.nodes.map((node) => ({
    ...node,
    replicas: ranges.filter(({ nodes: holders }) => holders.includes(node.id)).length,
  }));
  return { ...layout, nodes, ranges };
}
