/**
 * Binary search: the index of the first element for which `isTrue` holds, or the length of the list if there is none.
 * `isTrue` must also hold for all later elements.
 */
export function firstIndex<T>(sorted: ArrayLike<T>, isTrue: (each: T) => boolean): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isTrue(sorted[middle])) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** The index of the last element for which `isTrue` holds, or 0 if there is none. `isTrue` must also hold for all earlier elements. */
export const lastIndex = <T>(sorted: ArrayLike<T>, isTrue: (each: T) => boolean): number =>
  Math.max(0, firstIndex(sorted, (each) => !isTrue(each)) - 1);
