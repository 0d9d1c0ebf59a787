/**
 * Arrays of records that are aligned to cache lines. An unaligned 64-byte record spans two lines and causes two cache
 * misses. JavaScript cannot see addresses, but glibc maps every allocation above 32 MiB separately, at a fixed offset
 * from a page boundary, so arrays are cut from slabs of that size. Untouched parts of a slab take no memory, and no
 * part is reused.
 */

const LINE = 64;
const SLAB = 33 * 1024 * 1024;
/** Smaller arrays stay in the caches. */
const LARGE = 64 * 1024;

/** The distance from the start of a slab to the next cache line, in bytes. */
const TO_NEXT_LINE = 48;

let slab = new ArrayBuffer(0);
let used = 0;

/** Returns `length` zeros. In a large array, the elements at multiples of 8 begin a cache line. */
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

/** Returns a longer copy, padded with zeros. */
export function enlarged(numbers: Float64Array, length = 2 * numbers.length): Float64Array {
  const larger = cacheAlignedArray(length);
  larger.set(numbers);
  return larger;
}

/** The same memory as 32-bit integers, two for each number. */
export const integersOf = ({ buffer, byteOffset, length }: Float64Array): Int32Array =>
  new Int32Array(buffer, byteOffset, 2 * length);
