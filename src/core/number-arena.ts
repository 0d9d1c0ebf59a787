/**
 * Stores the numeric fields of many small objects in one array. The JavaScript engine boxes each field that is not a
 * small integer. A large simulation visits its objects in random order, so each box would cost a cache miss.
 */
import { cacheAlignedArray, enlarged } from './cache-aligned-array.ts';
import { getOrCreate } from './get-or-create.ts';

export class NumberArena {
  /** `allocate` may replace this array. */
  values = cacheAlignedArray(1024);
  private used = 0;
  /** The offsets of released blocks, by block size. */
  private readonly free = new Map<number, number[]>();

  /** Allocates `count` zeros and returns their offset in `values`. */
  allocate(count: number): number {
    const again = this.free.get(count)?.pop();
    if (again !== undefined) {
      this.values.fill(0, again, again + count);
      return again;
    }
    const at = this.used;
    this.used += count;
    if (this.used > this.values.length) {
      this.values = enlarged(this.values, 2 * Math.max(this.values.length, this.used));
    }
    return at;
  }

  /** Frees a block that `allocate(count)` returned. */
  release(at: number, count: number): void {
    getOrCreate(this.free, count, () => []).push(at);
  }
}
