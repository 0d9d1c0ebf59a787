/** Rounding must not contradict a verdict: 14.996 s is no "15 s" beside a limit of 15 s. */

/** A double has no more. */
const DIGITS_MAX = 15;

/** Sums and changes of unit leave noise in the last digits. */
const sideOf = (value: number, limit: number): number =>
  Math.sign(Number(value.toPrecision(DIGITS_MAX)) - Number(limit.toPrecision(DIGITS_MAX)));

/** The fewest decimals, from `usual` on, with which the value stays on its side of each limit. They may be negative, for hundreds. */
export function keepingSides(value: number, limits: readonly number[], usual: number): number {
  const keepsSides = (decimals: number): boolean => {
    const rounded = Math.round(value * 10 ** decimals) / 10 ** decimals;
    return limits.every((limit) => sideOf(rounded, limit) === sideOf(value, limit));
  };
  let decimals = usual;
  while (decimals < usual + DIGITS_MAX && !keepsSides(decimals)) decimals++;
  return decimals;
}

/** The value in the unit of `size`, with at least these decimals, and with as many more as keep it on its side of the limit. */
export function besideLimit(value: number, limit: number, size: number, usual: number): string {
  const decimals = keepingSides(value / size, [limit / size], usual);
  return (value / size).toLocaleString('en-US', { maximumFractionDigits: Math.min(20, Math.max(0, decimals)) });
}
