/** Twelve servers, in racks of three and zones of six. */
import { expect, it } from 'vitest';
import type { BlockPlacement, BlockPlacer } from '../../../src/algorithms/block-placement/block-placement.ts';
import { copysets } from '../../../src/algorithms/block-placement/copysets.ts';
import { rackAware } from '../../../src/algorithms/block-placement/rack-aware.ts';
import { randomPlacement } from '../../../src/algorithms/block-placement/random.ts';
import { twoRacks } from '../../../src/algorithms/block-placement/two-racks.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';

const ALL = [...Array(12).keys()];
const servers = ALL.map((server) => ({ zone: `z${Math.floor(server / 6)}`, rack: `r${Math.floor(server / 3)}` }));
const placerOf = (policy: BlockPlacement, options = {}, width = 3) =>
  policy.create({ servers, width, random: randomStream(1, 'layout') }, options);

/** Every server that some draw chooses. */
function choices(placer: BlockPlacer, holders: number[], down: number[] = []): number[] {
  const isEligible = (server: number) => ![...holders, ...down].includes(server);
  const chosen = ALL.map((draw) => placer.choose(holders, isEligible, () => (draw + 0.5) / 12));
  return ALL.filter((server) => chosen.includes(server));
}

it('rack-aware prefers another zone, then another rack', () => {
  const placer = placerOf(rackAware);
  expect(choices(placer, [0])).toEqual(ALL.slice(6));
  expect(choices(placer, [0, 6])).toEqual([3, 4, 5, 9, 10, 11]);
  expect(choices(placer, [0], ALL.slice(6))).toEqual([3, 4, 5]);
  // A pair counts from both sides: the width for a zone, and one more for a rack.
  expect(
    [
      [0, 6],
      [0, 3, 6],
      [0, 1, 6],
      [0, 1, 3],
    ].map(placer.misplacement!),
  ).toEqual([0, 0, 2, 2 * (4 + 3)]);
});

it('rack-aware moves the most crowded fragment, and never to a worse server', () => {
  const { allowsMove } = placerOf(rackAware);
  expect([allowsMove?.([0, 6], 3, 9), allowsMove?.([0, 6], 3, 1), allowsMove?.([0, 1], 6, 9)]).toEqual([
    true,
    false,
    false,
  ]);
});

it('two-racks puts the third replica beside the second, or else the first, and two in a rack at most', () => {
  const placer = placerOf(twoRacks, {}, 4);
  expect([choices(placer, [0, 6]), choices(placer, [0, 6], [7, 8]), choices(placer, [0, 1])]).toEqual([
    [7, 8],
    [1, 2],
    ALL.slice(3),
  ]);
  expect(choices(placer, [0, 6, 7])).toEqual([1, 2, 3, 4, 5, 9, 10, 11]);
  expect([[0], [0, 1], [0, 1, 3], [0, 1, 2], [0, 1, 2, 3]].map(placer.misplacement!)).toEqual([0, 1, 0, 2, 1]);
  expect([2, 6].map((to) => placer.allowsMove?.([0, 1], 3, to))).toEqual([false, true]);
});

it('random keeps to a window after the first holder, which wraps around and fits a block', () => {
  const placer = placerOf(randomPlacement, { scatterWidth: 3 });
  expect(choices(placer, [10, 0])).toEqual([1, 11]);
  expect(choices(placerOf(randomPlacement, { scatterWidth: 1 }), [4])).toEqual([5, 6]);
  expect(
    [
      [1, 10, 11],
      [2, 10, 11],
      [0, 4, 8],
    ].map(placer.misplacement!),
  ).toEqual([0, 1, 2]);
});

it('copysets span racks, and have one fixed substitute in another rack', () => {
  const placer = placerOf(copysets);
  const racks = (...holders: number[]) => new Set(holders.map((server) => servers[server].rack)).size;
  for (const first of ALL) {
    const [second] = choices(placer, [first]);
    const pair = [first, second];
    const [third] = choices(placer, pair);
    const [substitute, ...others] = choices(placer, pair, [third]);
    expect([racks(...pair, third), racks(...pair, substitute), others]).toEqual([3, 3, []]);
    expect([third, substitute].map((last) => placer.misplacement?.([last, ...pair]))).toEqual([0, 1]);
    expect([placer.allowsMove?.(pair, substitute, third), placer.allowsMove?.(pair, third, substitute)]).toEqual([
      true,
      false,
    ]);
  }
});

it('copysets round the number of permutations up', () => {
  expect(choices(placerOf(copysets, { scatterWidth: 3 }), [0])).toHaveLength(2);
});
