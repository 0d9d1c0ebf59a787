/**
 * Arrays of records that begin at a cache line: otherwise a record of 64 bytes lies on two lines, which is two waits for memory
 * in place of one. No program here can see an address. But glibc maps whatever is larger than 32 MiB by itself, a fixed number of
 * bytes behind the beginning of a page, so arrays are cut from slabs of that size. What is not touched of one takes no memory,
 * and nothing of it is used twice.
 */

const LINE = 64;
const SLAB = 33 * 1024 * 1024;
/** Smaller arrays stay in the caches. */
const LARGE = 64 * 1024;

/** From where a slab begins to the next cache line, in bytes. */
const TO_NEXT_LINE = 48;

let slab = new ArrayBuffer(0);
let used = 0;

/** So many zeros. If they are many, those at multiples of 8 begin a cache line. */
export function cacheAlignedArray(length: number): Float64Array {
  const bytes = LINE * Math.ceil((8 * length) / LINE);
  if (bytes < LARGE) return new Float64Array(length);
  if (bytes >= SLAB) return new Float64Array(new ArrayBuffer(TO_NEXT_LINE + bytes), TO_NEXT_LINE, length);
  if (used + bytes > slab.byteLength) {
    slab = new ArrayBuffer(TO_NEXT_LINE + SLAB);
    used = TO_NEXT_LINE;
  }
  used += bytes;
  return new Float64Array(slab, used - bytes, length);
}

/** The same numbers with zeros behind them. */
export function enlarged(numbers: Float64Array, length = 2 * numbers.length): Float64Array {
  const larger = cacheAlignedArray(length);
  larger.set(numbers);
  return larger;
}

/** The same memory as 32-bit integers, two for each number. */
export const integersOf = ({ buffer, byteOffset, length }: Float64Array): Int32Array =>
  new Int32Array(buffer, byteOffset, 2 * length);
