/** Decides whether an effect is named, from how strong it is in the explained run and from what other seeds say. */
import { sum } from '../../engine/measure/aggregate-runs.ts';
import { amountOf } from './loss-record.ts';

/** `confirmed` and `close` effects are named. Other seeds contradict a `close` one, and have not supported an `unconfirmed` one. */
export type EffectVerdict = 'none' | 'unconfirmed' | 'close' | 'confirmed';

/** An effect in the run of one seed. */
export interface EffectSample {
  readonly amount: number;
  /** As of Poisson counts, and for some effects also of reseeding. */
  readonly variance: number;
  /** Most of that variance is of reseeding. */
  readonly isDrawn?: boolean;
  /** That of its period, with all sources. */
  readonly loss: number;
}

/** `clear`: beyond the noise of that run. `suspected`: clear, and the attribution by timing also names its source. */
export type EffectStrength = 'noisy' | 'clear' | 'suspected';

/** `divided`: half of the seeds lack the effect or the loss itself, or they agree but leave it within the noise. */
export type SeedVote = 'not run' | 'for' | 'divided' | 'against';

/** A suspect stands even against the other seeds, as when only this seed has the leader on the crashed node. */
export const EFFECT_VERDICTS: Readonly<Record<EffectStrength, Readonly<Record<SeedVote, EffectVerdict>>>> = {
  noisy: { 'not run': 'unconfirmed', for: 'confirmed', divided: 'unconfirmed', against: 'none' },
  clear: { 'not run': 'confirmed', for: 'confirmed', divided: 'close', against: 'unconfirmed' },
  suspected: { 'not run': 'confirmed', for: 'confirmed', divided: 'close', against: 'close' },
};

/** The further seeds that an effect is repeated with at most. */
export const REPETITIONS = 4;
/** In standard deviations. */
const BEYOND_NOISE = 3;

export const isBeyondNoise = (samples: readonly EffectSample[]): boolean =>
  amountOf(samples) >= BEYOND_NOISE * Math.sqrt(sum(samples.map(({ variance }) => variance)));

/** Another seed may lose much less for the same reasons. */
const agrees = (own: EffectSample, { amount, loss }: EffectSample): boolean =>
  amount > 0 && 2 * amount >= own.amount * Math.min(1, loss / own.loss);

/** It takes no more of `others` than it needs, since each costs experiments. */
export function voteOfSeeds(own: EffectSample, others: Iterable<EffectSample>): SeedVote {
  const samples = [own];
  const count = { for: 0, against: 0, lossless: 0 };
  // Four elections are all shorter by chance in one of 16 cases, but rarely half as long.
  const isUnanimous = (): boolean =>
    count.for === REPETITIONS && (!own.isDrawn || 2 * amountOf(samples) >= sum(samples.map(({ loss }) => loss)));
  const exceedsNoise = (): boolean => isBeyondNoise([own]) || isBeyondNoise(samples) || isUnanimous();
  for (const sample of others) {
    samples.push(sample);
    count[sample.variance === 0 ? 'lossless' : agrees(own, sample) ? 'for' : 'against']++;
    if (count.for > 0 && count.against === 0 && exceedsNoise()) return count.lossless > count.for ? 'divided' : 'for';
    if (count.for === 0 && count.against >= 2 && !isBeyondNoise([own])) return 'against';
  }
  if (samples.length === 1) return 'not run';
  if (count.against > count.for) return 'against';
  return count.for > count.against + count.lossless && exceedsNoise() ? 'for' : 'divided';
}
