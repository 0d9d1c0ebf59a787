/** Formats quantities for display, in a form that the parsers of this folder accept. */
import { DAY, HOUR, MILLISECOND, MINUTE, type Micros, SECOND, YEAR } from '../time.ts';

/** Larger unit, what it is called, the unit after it, the next larger one. */
const PAIRS = [
  { from: YEAR, name: 'y', rest: DAY, restName: 'd', below: Infinity },
  { from: DAY, name: 'd', rest: HOUR, restName: 'h', below: YEAR },
  { from: HOUR, name: 'h', rest: MINUTE, restName: 'min', below: DAY },
  { from: MINUTE, name: 'min', rest: SECOND, restName: 's', below: HOUR },
];

/**
 * Durations for people: `250 µs`, `1.5 s`, `2 min 30 s`, `3 d 4 h`, `1 y 20 d`. Up to three decimals below a minute, the
 * two largest units from there on; `parseDuration` reads it back. Microseconds, of either sign, whole or not.
 */
export function formatDuration(micros: Micros): string {
  if (Number.isNaN(micros)) return 'n/a';
  if (micros < 0) return `-${formatDuration(-micros)}`;
  if (micros === Infinity) return '∞';
  return belowMinute(micros) ?? fromMinute(micros);
}

/** Undefined if the rounded value is a minute or more. */
function belowMinute(micros: Micros): string | undefined {
  // A value that would round to 1000 moves to the next unit.
  if (micros < 999.5) return `${formatDecimal(micros, micros < 10 ? 3 : 0)} µs`;
  if (micros < 999.9995 * MILLISECOND) return `${formatDecimal(micros / MILLISECOND, 3)} ms`;
  if (micros < 59.9995 * SECOND) return `${formatDecimal(micros / SECOND, 3)} s`;
  return undefined;
}

function fromMinute(micros: Micros): string {
  const pair = PAIRS.find(({ from }) => micros >= from) ?? PAIRS[PAIRS.length - 1];
  const rounded = Math.round(micros / pair.rest) * pair.rest;
  if (rounded >= pair.below) return fromMinute(rounded);
  const whole = Math.floor(rounded / pair.from);
  const rest = Math.round((rounded - whole * pair.from) / pair.rest);
  return rest === 0 ? `${whole} ${pair.name}` : `${whole} ${pair.name} ${rest} ${pair.restName}`;
}

/** The most decimals to ask of `toFixed`. Further digits would only show the rounding of the double. */
const MOST_DECIMALS = 20;

/**
 * Formats a share as a percentage: `12.3 %`, `99.999 %`, `0.001 %`. It shows three significant digits of the share or,
 * above one half, of its distance from 100 %. So a share below 1 never appears as 100 %, and one above 0 never as 0 %.
 * Numbers outside 0..1 are shown as they are, and NaN as `n/a`.
 */
export function formatShare(share: number): string {
  if (!Number.isFinite(share)) return Number.isNaN(share) ? 'n/a' : `${share < 0 ? '-' : ''}∞ %`;
  if (share < 0) return `-${formatShare(-share)}`;
  const telling = share > 0.5 && share < 1 ? 1 - share : share;
  if (telling > 0 && telling < 1e-18) return `${share * 100} %`;
  return `${percent(share.toFixed(decimalsFor(telling)))} %`;
}

/** Three significant digits of `x`, at least three decimals (one of a per cent). */
function decimalsFor(x: number): number {
  let decimals = 3;
  for (let size = x; size > 0 && size < 0.1 && decimals < MOST_DECIMALS; size *= 10) decimals += 1;
  return decimals;
}

/** `0.12300` → `12.3`: the point moves in the text, since 100 · share could round. */
function percent(fixed: string): string {
  const [whole, fraction] = fixed.split('.');
  const integer = (whole + fraction.slice(0, 2)).replace(/^0+(?=\d)/, '');
  const rest = fraction.slice(2).replace(/0+$/, '');
  return rest === '' ? integer : `${integer}.${rest}`;
}

const UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** Sizes for people, in binary units: `512 B`, `1.5 GiB`. Up to two decimals; `parseSize` reads it back. Bytes ≥ 0. */
export function formatBytes(bytes: number): string {
  if (!Number.isFinite(bytes)) return Number.isNaN(bytes) ? 'n/a' : '∞';
  let value = bytes;
  let unit = 0;
  // A value that would round to 1024 moves to the next unit.
  while (value >= (unit === 0 ? 1023.5 : 1023.995) && unit < UNITS.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return `${formatDecimal(value, unit === 0 ? 0 : 2)} ${UNITS[unit]}`;
}

/** Formats a count with thousands separators: `1,234,567`. Fractions are rounded. */
export function formatCount(count: number): string {
  if (!Number.isFinite(count)) return Number.isNaN(count) ? 'n/a' : `${count < 0 ? '-' : ''}∞`;
  const rounded = Math.round(count);
  if (Math.abs(rounded) >= 1e21) return String(rounded);
  return `${rounded === 0 ? 0 : rounded}`.replace(/\B(?=(\d{3})+$)/g, ',');
}

/** A number with at most `decimals` decimals, without trailing zeros: 1.50 → `1.5`, 2.00 → `2`. */
export function formatDecimal(value: number, decimals: number): string {
  const text = value.toFixed(decimals);
  const trimmed = text.includes('.') ? text.replace(/\.?0+$/, '') : text;
  return trimmed === '-0' ? '0' : trimmed;
}
