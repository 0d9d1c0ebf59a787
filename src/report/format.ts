/** Formats numbers for reports, summaries and axes. */

import { log10 } from '../core/maths/log10.ts';
import { formatBytes, formatShare } from '../core/units/format-quantity.ts';
import { type Percentile, USUAL_PERCENTILES, valuesNeededFor } from '../engine/measure/percentiles.ts';
import type { AvailabilityEstimate, Quantiles, WithheldInterval } from '../engine/measure/result.ts';
import type { TimeStatistic } from '../engine/measure/statistics-result.ts';
import type { MetricInfo } from '../simulation/compare/comparison.ts';

const LADDER = [
  { seconds: 365 * 86_400, unit: 'y', next: 'd', nextSeconds: 86_400 },
  { seconds: 86_400, unit: 'd', next: 'h', nextSeconds: 3_600 },
  { seconds: 3_600, unit: 'h', next: 'min', nextSeconds: 60 },
  { seconds: 60, unit: 'min', next: 's', nextSeconds: 1 },
] as const;

const threeDigits = (value: number): string => String(Number(value.toPrecision(3)));

/** A point in time or a setting, as a person says it: `840 µs`, `2.41 s`, `5 min 15 s`, `12 d 4 h`. Not-a-number and infinities become `—`. */
export function formatSeconds(seconds: number): string {
  if (!Number.isFinite(seconds)) return '—';
  if (seconds < 0) return `−${formatSeconds(-seconds)}`;
  if (seconds === 0) return '0 s';
  if (seconds < 0.000_999_5) return `${threeDigits(seconds * 1e6)} µs`;
  if (seconds < 0.999_5) return `${threeDigits(seconds * 1e3)} ms`;
  if (seconds < 59.95) return `${threeDigits(seconds)} s`;
  for (const step of LADDER) {
    const parts = Math.round(seconds / step.nextSeconds);
    const perWhole = step.seconds / step.nextSeconds;
    if (parts < perWhole) continue;
    const whole = Math.floor(parts / perWhole);
    const rest = parts - whole * perWhole;
    return rest === 0 || whole >= 100 ? `${whole} ${step.unit}` : `${whole} ${step.unit} ${rest} ${step.next}`;
  }
  return `${threeDigits(seconds)} s`;
}

/** A count such as `1,234,567`, beyond ten million as `12.3 M`, `4.56 G`. */
export function formatCount(count: number): string {
  if (!Number.isFinite(count)) return '—';
  for (const [size, unit] of [
    [1e12, 'T'],
    [1e9, 'G'],
    [1e7, 'M'],
  ] as const) {
    if (Math.abs(count) >= size) return `${Number((count / (unit === 'M' ? 1e6 : size)).toPrecision(3))} ${unit}`;
  }
  const [whole, fraction] = String(Math.round(count * 100) / 100).split('.');
  const grouped = whole.replace(/\B(?=(\d{3})+$)/g, ',');
  return fraction === undefined ? grouped : `${grouped}.${fraction}`;
}

/** The mean of a count. No count has a fraction. */
export const formatWhole = (mean: number): string => (mean > 0 && mean < 0.95 ? '< 1' : formatCount(Math.round(mean)));

/** A number per second, three significant digits: `0.02`, `31.4`, `1,250`. */
export const formatRate = (perSecond: number): string =>
  Math.abs(perSecond) >= 100 ? formatCount(Math.round(perSecond)) : String(Number(perSecond.toPrecision(3)));

/** Decimals that show two significant digits of 1 − `share`; at most 9. */
function availabilityDecimals(share: number): number {
  const missing = (1 - share) * 100;
  if (!(missing > 0)) return 2;
  return Math.min(9, Math.max(2, Math.ceil(-log10(missing) - 1e-6) + 1));
}

/**
 * A share near one as a percentage that shows its nines: two significant digits of what is missing, and never rounded up to
 * 100 % (`99.99912 %`). `share` in 0..1. `decimals` defaults to what the share itself asks for.
 */
export function formatAvailability(share: number, decimals = availabilityDecimals(share)): string {
  if (!Number.isFinite(share)) return '—';
  if (share === 1) return '100 %';
  const scale = 10 ** decimals;
  // The tolerance takes back what multiplying lost; the minimum keeps the last nine from becoming a hundred.
  const units = Math.min(Math.floor(share * 100 * scale + 1e-6), 100 * scale - 1);
  return `${(units / scale).toFixed(decimals)} %`;
}

/** The number of nines: `4.87`; `no downtime seen` for none lost, which a longer run might disprove. */
export function formatNines(nines: number | null): string {
  return nines === null ? 'no downtime seen' : nines.toFixed(2);
}

/** A share far below one, to two digits: `1.2e-10`; 0 for none. */
export const formatRare = (share: number): string =>
  !Number.isFinite(share) ? '—' : share === 0 ? '0' : share.toExponential(1);

const fourDigits = (value: number): string =>
  value >= 1000 ? formatCount(Math.round(value)) : String(Number(value.toPrecision(4)));

/** A measured length of time has one unit: `95.8 s`, `6.35 min`. */
export function formatMeasuredTime(seconds: number): string {
  if (seconds < 59.95) return formatSeconds(seconds);
  if (seconds < 120) return `${threeDigits(seconds)} s`;
  const [size, unit] = seconds < 7_200 ? [60, 'min'] : seconds < 172_800 ? [3_600, 'h'] : [86_400, 'd'];
  return `${Number((seconds / size).toPrecision(3))} ${unit}`;
}

/**
 * A value of a comparison in its unit: `12.3 ms`, `99.987 %`, `$0.192`, `1,234`, `0.874`. Infinite and missing ones are
 * `—`.
 */
export function formatFigure(unit: MetricInfo['unit'], value: number): string {
  if (!Number.isFinite(value)) return '—';
  if (value < 0) return `−${formatFigure(unit, -value)}`;
  switch (unit) {
    case 'seconds':
      return formatMeasuredTime(value);
    case 'share':
      return formatShare(value);
    case 'bytes':
      return formatBytes(value);
    case 'per second':
      return `${fourDigits(value)}/s`;
    case 'money':
      return `$${fourDigits(value)}`;
    default:
      return fourDigits(value);
  }
}

const NO_INTERVAL: Readonly<Record<WithheldInterval['reason'], string>> = {
  'one-run': 'none from one run',
  'no-incident': 'none: nothing failed',
  'few-incidents': 'none: few incidents',
  'unvisited-states': 'none: states missed',
};

/** The 95 % interval of an availability, or why there is none. */
export function formatInterval({ mean, ci95, withheld }: AvailabilityEstimate): string {
  if (ci95 === null) return NO_INTERVAL[withheld?.reason ?? 'few-incidents'];
  const [low, high] = ci95;
  const decimals = availabilityDecimals(mean < 1 ? mean : low);
  return `${formatAvailability(low, decimals).replace(' %', '')} to ${formatAvailability(high, decimals)}`;
}

/**
 * A difference of two values in their unit, with its sign: `+12.3 ms`, `−0.4 pp`. Shares differ by percentage points.
 */
export function formatDifference(unit: MetricInfo['unit'], value: number): string {
  return `${value > 0 ? '+' : value < 0 ? '−' : ''}${formatSpread(unit, Math.abs(value))}`;
}

/** What stands behind the ± of a difference: without a sign. */
export const formatSpread = (unit: MetricInfo['unit'], value: number): string =>
  unit === 'share' && Number.isFinite(value) ? `${Number((100 * value).toPrecision(3))} pp` : formatFigure(unit, value);

const NO_BREAK = '\u00a0';

/** Where a line must not break: before a unit, and after a sign. */
const WITHIN_NUMBERS =
  /(?<=\d) (?=(?:%|pp|y|d|h|min|m?s|µs|[TGM]|requests\/s)(?![\p{L}\d]))|(?<=[±≥<×]|\(seed) |(?<=\d (?:d|h|min)) (?=\d+ (?:h|min|s)\b)/gu;

/** Text in which lines break between numbers and words, but not within numbers nor before their units. */
export const holdNumbers = (text: string): string => text.replace(WITHIN_NUMBERS, NO_BREAK);

/** With plain spaces again, as terminals and those who copy from them expect. */
export const releaseNumbers = (text: string): string => text.replaceAll(NO_BREAK, ' ');

/** One statistic of a sample of times; a dash for an empty sample. */
export const timeText = (times: Quantiles, figure: TimeStatistic): string =>
  times.count === 0 ? '—' : atLeast(times.censored?.includes(figure), formatMeasuredTime(times[figure]));

/** Marks a value that is only a lower bound. */
export const atLeast = (isLowerBound: boolean | undefined, value: string): string =>
  isLowerBound ? `≥ ${value}` : value;

/**
 * Formats the usual percentiles and the maximum. A quantile with less than one sampled value beyond it would only
 * repeat the maximum, so it is shown as a dash. If other values are extrapolated from the simulated ones, the simulated
 * maximum is a lower bound.
 */
export function quantileTexts(quantiles: Quantiles): string[] {
  const { count, simulated = count } = quantiles;
  const isRepeated = (name: Percentile): boolean => simulated < (name === 'p50' ? 1 : valuesNeededFor(name));
  const greatest = timeText(quantiles, 'max');
  return [
    ...USUAL_PERCENTILES.map((name) => (isRepeated(name) ? '—' : timeText(quantiles, name))),
    atLeast(simulated < count && quantiles.censored === undefined, greatest),
  ];
}
