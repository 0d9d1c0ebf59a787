/**
 * The numbers of very many small objects, side by side. To the engine a number of an object that is no small integer is an
 * object of its own, somewhere in memory; in a large simulation each is a wait, and their owners are looked at in no order.
 */
import { cacheAlignedArray, enlarged } from './cache-aligned-array.ts';
import { getOrCreate } from './get-or-create.ts';

export class NumberArena {
  /** Another array after `allocate`. */
  values = cacheAlignedArray(1024);
  private used = 0;
  /** What is free again, by its size. */
  private readonly free = new Map<number, number[]>();

  /** Room for `count` numbers, all 0: where they begin in `values`. */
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

  /** Takes back what `allocate(count)` gave. */
  release(at: number, count: number): void {
    getOrCreate(this.free, count, () => []).push(at);
  }
}
