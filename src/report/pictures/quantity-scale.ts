/** The scale of a quantity in a picture: where values lie, and ticks with their units. */
import { formatCount } from '../format.ts';
import type { Quantity } from './picture.ts';

export interface PictureScale {
  readonly title: string;
  readonly quantity: Quantity;
  /** `at` in the terms of Vega-Lite, which lacks the type `nines`. The domain of that type is in nines. */
  readonly mapping: {
    readonly type: 'linear' | 'log' | 'symlog' | 'nines';
    readonly domain: readonly [low: number, high: number];
    readonly constant?: number;
  };
  /** In ascending order. */
  readonly ticks: readonly (readonly [value: number, text: string])[];
  /** Where a value lies, from 0 to 1. Values beyond the scale lie at its ends. */
  at(value: number): number;
}

type DisplayUnit = readonly [suffix: string, size: number];

const LARGE_NUMBERS: readonly DisplayUnit[] = [
  [' G', 1e9],
  [' M', 1e6],
  ['', 1],
];

/** Largest first. */
const DISPLAY_UNITS: Readonly<Record<Quantity['unit'], readonly DisplayUnit[]>> = {
  seconds: [
    [' d', 86_400],
    [' h', 3600],
    [' min', 60],
    [' s', 1],
    [' ms', 1e-3],
    [' µs', 1e-6],
  ],
  bytes: [
    [' TiB', 2 ** 40],
    [' GiB', 2 ** 30],
    [' MiB', 2 ** 20],
    [' KiB', 2 ** 10],
    [' B', 1],
  ],
  share: [[' %', 0.01]],
  'per second': [['/s', 1]],
  money: LARGE_NUMBERS,
  count: LARGE_NUMBERS,
  number: LARGE_NUMBERS,
};

/** Above this ratio of the values, a linear scale shows only the largest. */
const RATIO_FOR_LOG = 20;
/** The room for markers at the ends, as a share of the scale. */
const MARGIN = 0.05;

export const displayUnits = ({ unit, unitName }: Quantity): readonly DisplayUnit[] =>
  unitName === undefined || unit === 'share' ? DISPLAY_UNITS[unit] : LARGE_NUMBERS;

/** The largest unit of which the value is at least `times` as much. */
function unitFor(quantity: Quantity, value: number, times: number): DisplayUnit {
  const units = displayUnits(quantity);
  return units.find(([, size]) => value >= times * size) ?? units[units.length - 1];
}

function tickOf({ unit }: Quantity, amount: number, [suffix, size]: DisplayUnit): [number, string] {
  const exact = Number(amount.toPrecision(12));
  const digits = Number.isInteger(exact) ? formatCount(exact) : String(exact);
  return [exact * size, exact === 0 && unit !== 'share' ? '0' : `${unit === 'money' ? '$' : ''}${digits}${suffix}`];
}

function linearTicks(quantity: Quantity, low: number, high: number, room: number): [number, string][] {
  const most = Math.max(high, -low);
  // Fractions of a minute or an hour are hard to read.
  const unit = unitFor(quantity, most, quantity.unit === 'seconds' && most > 60 ? room : 2);
  const from = low / unit[1];
  const to = high / unit[1];
  const decade = 10 ** Math.floor(Math.log10((to - from) / room));
  const step = decade * ([1, 2, 5].find((digit) => digit * decade >= (to - from) / room) ?? 10);
  const first = Math.ceil(from / step);
  const count = Math.floor(to / step + 1e-9) - first + 1;
  return Array.from({ length: count }, (_, i) => tickOf(quantity, (first + i) * step, unit));
}

/** Each tick has its own unit: 10 ms, 100 ms, 1 s. Seconds stay seconds, since their larger units are no powers of ten. */
function logTicks(quantity: Quantity, low: number, high: number, room: number): [number, string][] {
  const base = quantity.unit === 'bytes' ? unitFor(quantity, low, 1)[1] : 1;
  const from = Math.floor(Math.log10(low / base));
  const to = Math.floor(Math.log10(high / base));
  const digits = 3 * Math.log10(high / low) <= room + 1 ? [1, 2, 5] : [1];
  return Array.from({ length: to - from + 1 }, (_, i) => digits.map((digit) => base * Number(`${digit}e${from + i}`)))
    .flat()
    .filter((value) => value >= low && value <= high)
    .map((value) => {
      const unit = unitFor(quantity, quantity.unit === 'seconds' ? Math.min(value, 1) : base > 1 ? base : value, 1);
      return tickOf(quantity, value / unit[1], unit);
    });
}

/** The range of the finite values; [0, 0] without any. */
function extent(values: readonly number[]): [least: number, most: number] {
  const finite = values.filter(Number.isFinite);
  return finite.length === 0
    ? [0, 0]
    : [finite.reduce((a, b) => Math.min(a, b)), finite.reduce((a, b) => Math.max(a, b))];
}

export const ninesOf = (share: number): number => -Math.log10(Math.max(0, 1 - share));

const SCALE_NOTES = { linear: '', log: ', logarithmic', symlog: ', logarithmic', nines: ', in steps of one nine' };

export function scaleOf(
  quantity: Quantity,
  ticks: PictureScale['ticks'],
  mapping: PictureScale['mapping'],
): PictureScale {
  const { title, direction = '', unitName } = quantity;
  const { type, domain, constant = 0 } = mapping;
  const [low, high] = domain;
  const bend = type === 'log' || type === 'symlog' ? (value: number): number => Math.log(value + constant) : Number;
  return {
    title: `${title}${direction}${unitName === undefined ? '' : ` (${unitName})`}${SCALE_NOTES[type]}`,
    quantity,
    mapping,
    ticks,
    at(value) {
      const within = Math.min(high, Math.max(low, type === 'nines' ? ninesOf(value) : value));
      return (bend(within) - bend(low)) / (bend(high) - bend(low) || 1);
    },
  };
}

/** Settings from 0 over several orders of magnitude need a scale that is linear near 0 and logarithmic beyond. */
function settingsScale(quantity: Quantity, ticks: PictureScale['ticks'], values: readonly number[]): PictureScale {
  const [least, most] = extent([...ticks.map(([value]) => value), ...values]);
  const [smallest] = extent(ticks.flatMap(([value]) => (value > 0 ? value : [])));
  const sorted = ticks.toSorted(([a], [b]) => a - b);
  // Evenly spaced settings stay so, however wide their range is.
  const isSkewed = sorted[(sorted.length - 1) >> 1][0] < (least + most) / 4;
  const isLog = least >= 0 && smallest > 0 && most >= RATIO_FOR_LOG * smallest && isSkewed;
  const type = isLog ? (least > 0 ? 'log' : 'symlog') : 'linear';
  const scale = scaleOf(quantity, sorted, {
    type,
    domain: [least, most],
    ...(type === 'symlog' && { constant: smallest / 2 }),
  });
  return { ...scale, at: (value) => MARGIN + (1 - 2 * MARGIN) * scale.at(value) };
}

/** Losses this far below the largest would all lie on the line of 100 %. */
const RATIO_FOR_NINES = 50;

/** Each further nine takes the same height, and 100 % lies a step above the last. Undefined if a linear scale tells the means apart. */
function ninesScale(quantity: Quantity, means: readonly number[]): PictureScale | undefined {
  const losses = [...new Set(means)].map((mean) => 1 - mean).sort((a, b) => a - b);
  const largest = losses[losses.length - 1];
  if (losses[0] < 0 || !(RATIO_FOR_NINES * losses[1] <= largest)) return undefined;
  const first = Math.max(0, Math.floor(-Math.log10(largest)));
  const last = Math.ceil(-Math.log10(losses[0] || losses[1]));
  const shares = Array.from({ length: last - first + 1 }, (_, i) => 1 - 10 ** -(first + i));
  const ticks = [...shares, ...(losses[0] === 0 ? [1] : [])].map(
    (share) => [share, `${Number((100 * share).toPrecision(14))} %`] as const,
  );
  return scaleOf(quantity, ticks, { type: 'nines', domain: [first, losses[0] === 0 ? last + 1 : last] });
}

/** `ends`: those of the intervals around the `means`. `room`: about how many ticks fit. `isExact`: it ends at the largest value. */
export function quantityScale(
  quantity: Quantity,
  means: readonly number[],
  ends: readonly number[],
  room: number,
  isExact = false,
): PictureScale {
  if (quantity.settings) return settingsScale(quantity, quantity.settings, means);
  const inNines = quantity.isAvailability && quantity.isLog === undefined && ninesScale(quantity, means);
  if (inNines) return inNines;
  const [leastMean, mostMean] = extent(means);
  const [smallest] = extent(means.filter((mean) => mean > 0));
  if (
    smallest > 0 &&
    (quantity.isLog ?? (!quantity.isAvailability && leastMean > 0 && mostMean >= RATIO_FOR_LOG * leastMean))
  ) {
    const [least, most] = extent([...means, ...ends].filter((end) => end > smallest / 3));
    const low = least / 1.25;
    const high = most * 1.25;
    const ticks = logTicks(quantity, low, high, room);
    return scaleOf(quantity, ticks.length > 1 ? ticks : linearTicks(quantity, low, high, room), {
      type: 'log',
      domain: [low, high],
    });
  }
  // What matters of shares near 100 % is what they lack.
  const isNearOne = quantity.unit === 'share' && leastMean > 0.5 && mostMean <= 1;
  const [least, most] = extent([...means, ...ends, ...(isNearOne ? [] : [0])]);
  const spare = isExact ? 0 : (most - least) * MARGIN || Math.abs(most) * 0.01 || 1;
  const low = least === 0 ? 0 : least - spare;
  const finite = isNearOne ? Math.min(1, most + spare) : most + spare;
  const ticks = linearTicks(quantity, low, finite, room);
  if (!means.includes(Infinity)) return scaleOf(quantity, ticks, { type: 'linear', domain: [low, finite] });
  const high = finite + (finite - low) / room;
  return scaleOf(quantity, [...ticks, [high, '∞']], { type: 'linear', domain: [low, high] });
}
