/** Relative error that a product of two doubles can have, with a wide margin. */
const TOLERANCE = 1e-13;

/**
 * `share × count`, safe to round up or down. In binary floating point 0.14 × 50 is 7.000000000000001 and 0.58 × 50 is
 * 28.999999999999996; a product that close to an integer is returned as that integer.
 */
export function shareOf(share: number, count: number): number {
  const product = share * count;
  const nearest = Math.round(product);
  return Math.abs(product - nearest) <= TOLERANCE * nearest ? nearest : product;
}
