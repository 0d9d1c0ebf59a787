/** Where to split a range: in the middle of its bytes, or in the middle of its recent requests. */
import type { RangeState } from './range-state.ts';

/** The least share of the sampled requests that each side of a split by load must get. One hot key cannot be split. */
const SIDE_SHARE_MIN = 1 / 8;

/** `bytesPerPosition`: the initial data, which is spread evenly. Undefined if one key holds most of the range. */
export function middleOfBytes(
  { start, end, store }: RangeState,
  bytesPerPosition: number,
  positionOf: (key: string) => number,
): number | undefined {
  const written = [...store.cells].map(([key, { bytes }]) => ({ at: positionOf(key), bytes: key.length + bytes }));
  let left = ((end - start) * bytesPerPosition + store.contentBytes) / 2;
  let position = start;
  for (const { at, bytes } of [...written.sort((a, b) => a.at - b.at), { at: end, bytes: 0 }]) {
    const before = (at - position) * bytesPerPosition;
    if (before >= left) {
      position += Math.floor(left / bytesPerPosition);
      break;
    }
    position = at;
    left -= before + bytes;
    if (left <= 0) break;
  }
  return position > start && position < end ? position : undefined;
}

/** The position that divides the sampled positions most evenly. */
export function middleOfRequests(sample: readonly number[]): number | undefined {
  const sorted = [...sample].sort((a, b) => a - b);
  const smallerSide = (index: number): number => Math.min(index, sorted.length - index);
  let best = 0;
  for (let i = 1; i < sorted.length; i++) if (sorted[i] > sorted[i - 1] && smallerSide(i) > smallerSide(best)) best = i;
  return best > 0 && smallerSide(best) >= SIDE_SHARE_MIN * sorted.length ? sorted[best] : undefined;
}
