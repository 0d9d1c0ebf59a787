/** Availability in nines: −log₁₀(1 − availability). 0.99999 has five. */
import { log10 } from '../maths/log10.ts';
import { toSeconds, YEAR } from '../time.ts';

/** Results have six decimals. For up to nine nines, the rounding error of 1 − availability starts at the seventh. */
const RESOLUTION = 1_000_000;

/** The nines of an availability in 0..1, rounded to six decimals. Infinity at 1. */
export const nines = (availability: number): number =>
  Math.round((0 - log10(1 - availability)) * RESOLUTION) / RESOLUTION;

/** The seconds of downtime in a year of 365 days, for an availability in 0..1. Five nines allow 315.36 s. */
export const downtimeSecondsPerYear = (availability: number): number => (1 - availability) * toSeconds(YEAR);
