/** Numbers of findings, rounded to what they can tell. */

import { formatAvailability, formatCount, formatSeconds } from '../format.ts';

export const digits = (value: number, count: number): number => Number(value.toPrecision(count));

/** A mean or an estimate of a time, to two digits or to its larger unit's half: `50 s`, `4 min`, `2.5 h`. */
export function roughSeconds(seconds: number): string {
  if (seconds < 100) return seconds < 59.5 ? formatSeconds(digits(seconds, 2)) : `${Math.round(seconds)} s`;
  const [size, unit] = seconds < 6000 ? [60, 'min'] : seconds < 172_800 ? [3600, 'h'] : [86_400, 'd'];
  return `${digits(seconds / size, 2)} ${unit}`;
}

export const roughCount = (count: number): string =>
  count < 1 ? String(digits(count, 2)) : formatCount(count < 10 ? digits(count, 2) : Math.round(count));

/** A share to two digits, which is never rounded up to all. */
export const roughPercent = (share: number): string =>
  share >= 0.995 && share < 1 - 1e-9
    ? '> 99 %'
    : `${digits(100 * share, 2).toLocaleString('en-US', { maximumSignificantDigits: 2 })} %`;

/** `like`: the availability whose digits it has. */
export const roughAvailability = (share: number, like = share): string =>
  share === 0 ? '0 %' : formatAvailability(share, like < 0.99 ? 1 : undefined);

/** With two digits of what is missing to 100 %. From two nines on it is rounded down, as the nines beside it are. */
export function twoDigitAvailability(share: number): string {
  if (share >= 0.99) return formatAvailability(share);
  const lost = digits(100 * (1 - share), 2);
  return `${(100 - lost).toFixed(lost === 0 ? 0 : Math.max(0, 1 - Number(lost.toExponential().split('e')[1])))} %`;
}

/** One digit of an estimate's nines is all that its interval supports. */
export const roughNines = (nines: number): string => (Math.floor(10 * nines) / 10).toFixed(1);
