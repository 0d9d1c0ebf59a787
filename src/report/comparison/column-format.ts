/** The values of one metric as text: in one unit if that suits them all, and each rounded to what its interval supports. */
import type { Interval, MetricInfo } from '../../simulation/compare/comparison.ts';
import { RESOLUTION } from '../../simulation/compare/paired-difference.ts';
import { atLeast } from '../format.ts';
import { keepingSides } from '../near-limits.ts';

export interface ColumnFormat {
  /** `316 ms`, `≥ 1.2 s`, `99.97 %`. */
  mean(value: Interval): string;
  /** `(304 to 328)`. Empty without an interval, or if it has no width. */
  margin(value: Interval): string;
  /** With its sign. Shares differ by percentage points. */
  difference(value: Interval): string;
  differenceMargin(value: Interval): string;
}

/** `from`: the largest value of a column must be at least this many of the unit. */
type ColumnUnit = readonly [suffix: string, size: number, from: number];

/** Largest first. */
const UNITS: Readonly<Record<MetricInfo['unit'], readonly ColumnUnit[]>> = {
  seconds: [
    [' d', 86_400, 2],
    [' h', 3600, 2],
    [' min', 60, 2],
    [' s', 1, 1],
    [' ms', 1e-3, 1],
    [' µs', 1e-6, 0],
  ],
  bytes: [
    [' TiB', 2 ** 40, 1],
    [' GiB', 2 ** 30, 1],
    [' MiB', 2 ** 20, 1],
    [' KiB', 2 ** 10, 1],
    [' B', 1, 0],
  ],
  share: [[' %', 0.01, 0]],
  'per second': [['/s', 1, 0]],
  money: [['', 1, 0]],
  count: [['', 1, 0]],
  number: [['', 1, 0]],
};

/** Significant digits: the most are those of a value without an interval. Those of an availability count in what it lacks. */
const DIGITS = { least: 2, most: 3 };
/** Rounding noise, relative to the mean. */
const NOISE = 1e-12;

function unitFor(unit: MetricInfo['unit'], magnitudes: readonly number[]): ColumnUnit {
  const units = UNITS[unit];
  const positive = magnitudes.filter((each) => each > 0);
  if (positive.length === 0) return units.find(([, size]) => size === 1) ?? units[0];
  const at = units.findIndex(([, size, from]) => Math.max(...positive) >= from * size);
  // The smallest value should not be mostly zeros, nor a fraction of a minute.
  const least = unit === 'seconds' && units[at][1] > 1 ? units[at][1] : units[at][1] / 5;
  return Math.min(...positive) < least ? (units[at + 1] ?? units[at]) : units[at];
}

/** The decimals that show the first digit of `value`. */
const firstDecimal = (value: number): number => -Math.floor(Math.log10(value) + 1e-9);

function withDecimals(value: number, decimals: number): string {
  const step = 10 ** -decimals;
  const text = Math.abs(decimals < 0 ? Math.round(value / step) * step : value).toFixed(
    Math.min(20, Math.max(0, decimals)),
  );
  const [whole, fraction] = text.split('.');
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return `${value < 0 ? '−' : ''}${grouped}${fraction === undefined ? '' : `.${fraction}`}`;
}

function halfWidth({ mean, ci95, openTail }: Interval): number {
  const half = ci95 === null ? mean - (openTail?.low ?? mean) : (ci95[1] - ci95[0]) / 2;
  return half > NOISE * Math.abs(mean) && Number.isFinite(half) ? half : 0;
}

/** `limits`: those of a goal. No value is rounded onto or across one. */
export function columnFormat(
  unit: MetricInfo['unit'],
  column: readonly (Interval | null)[],
  limits: readonly number[] = [],
): ColumnFormat {
  const means = column.flatMap((value) => (value !== null && Number.isFinite(value.mean) ? [value.mean] : []));
  const [suffix, size] = unitFor(
    unit,
    means.map((mean) => Number(Math.abs(mean).toPrecision(DIGITS.most))),
  );
  const largest = Math.max(...means) / size;
  const smallest = Math.min(...means.filter((mean) => mean > 0)) / size;
  if (unit === 'seconds' && (largest >= 1000 || smallest < 0.1) && means.length > 1) {
    const own = (value: Interval): ColumnFormat => columnFormat(unit, [value], limits);
    return {
      mean: (value) => own(value).mean(value),
      margin: (value) => own(value).margin(value),
      difference: (value) => own(value).difference(value),
      differenceMargin: (value) => own(value).differenceMargin(value),
    };
  }
  const range = Math.max(...means) - Math.min(...means);
  const prefix = unit === 'money' ? '$' : '';
  const decimalsOf = (value: Interval, isDifference: boolean): number => {
    const { mean } = value;
    if (unit === 'money' && Math.abs(mean) >= 100 && halfWidth(value) === 0) return 0;
    const isNearOne = !isDifference && unit === 'share' && mean > 0.9 && mean < 1;
    const half = halfWidth(value) / size;
    const first = firstDecimal(Math.abs(isNearOne ? 1 - mean : mean) / size || half || 1) - Number(isNearOne);
    // An interval that begins with 1 or 2 keeps two digits, as in the rule of the Particle Data Group.
    const wanted = half > 0 ? firstDecimal(half / 3) : first + DIGITS.most - 1;
    const decimals = Math.min(first + DIGITS.most - 1, Math.max(first + DIGITS.least - 1, wanted));
    // Paired differences can be far more precise than the means, and must stay visible.
    const least = (unit === 'seconds' ? RESOLUTION : NOISE) * Math.abs(mean);
    const visible = !isDifference && range > least ? firstDecimal(range / size) : -Infinity;
    return Math.max(decimals, visible, half > 0 ? -Infinity : 0);
  };
  const number = (value: number, of: Interval, isDifference = false): string => {
    if (value === Infinity) return '∞';
    if (value === 0 || (unit === 'share' && value === 1)) return String(value / size);
    const usual = decimalsOf(of, isDifference);
    const decimals = keepingSides(of.mean / size, isDifference ? [] : limits.map((limit) => limit / size), usual);
    const text = withDecimals(value / size, decimals);
    return halfWidth(of) === 0 && (unit !== 'money' || Number.isInteger(value)) && text.includes('.')
      ? text.replace(/\.?0+$/, '')
      : text;
  };
  const ends = (value: Interval, isDifference: boolean): string => {
    if (value.openTail) return `(${number(value.openTail.low, value)}${suffix} or more)`;
    if (value.ci95 === null || halfWidth(value) === 0) return '';
    const isWhole = unit === 'share' && value.mean === 1 && !isDifference;
    const like = isWhole ? { ...value, mean: value.ci95[0], ci95: null } : value;
    const [low, high] = value.ci95.map((end) => number(end, like, isDifference));
    return low === high ? '' : `(${low} to ${high})`;
  };
  const ofDifferences = unit === 'share' ? ' pp' : suffix;
  return {
    mean: (value) => atLeast(value.censored, `${prefix}${number(value.mean, value)}${suffix}`),
    margin: (value) => ends(value, false),
    difference: (value) =>
      `${value.mean > 0 ? '+' : value.mean < 0 ? '−' : ''}${prefix}${number(Math.abs(value.mean), value, true)}${ofDifferences}`,
    differenceMargin: (value) => ends(value, true),
  };
}
