import { expect, it } from 'vitest';
import { cacheAlignedArray, enlarged, integersOf } from '../../src/core/cache-aligned-array.ts';

it('keeps its numbers when it grows, and shows them as integers', () => {
  const numbers = cacheAlignedArray(2);
  integersOf(numbers).set([0, 0x3ff00000], 2);
  expect([...numbers]).toEqual([0, 1]);
  const larger = enlarged(numbers);
  expect([...larger]).toEqual([0, 1, 0, 0]);
  expect([...integersOf(larger)]).toEqual([0, 0, 0, 0x3ff00000, 0, 0, 0, 0]);
});

it('hands out zeroed memory that is not shared, whatever the size', () => {
  const arrays = [8191, 8193, 3_000_001, 2_000_000, 5_000_000, 9000].map(cacheAlignedArray);
  for (const numbers of arrays) {
    expect(numbers.some((number) => number !== 0)).toBe(false);
    numbers.fill(1);
  }
  expect(new Set(arrays.map(({ byteOffset }) => byteOffset % 64)).size).toBe(1);
});
