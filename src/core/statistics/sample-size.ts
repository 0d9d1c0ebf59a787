/**
 * The number of pairs that a two-sided t-test needs to detect a mean difference: the least n with n ≥ ((t(1 − α/2, n −
 * 1) + t(power, n − 1)) σ/δ)².
 * Source: NIST/SEMATECH e-Handbook of Statistical Methods, §7.2.2.2. The quantile of the central t stands for that of
 * the noncentral one, which is right to about one pair.
 */
import { normalQuantile } from '../maths/normal-quantile.ts';
import { studentTQuantile } from '../maths/student-t-quantile.ts';

export interface SampleSizeQuestion {
  /** The standard deviation of the individual differences. */
  readonly standardDeviation: number;
  /** The mean difference to detect, positive or negative. */
  readonly difference: number;
  /** The two-sided significance level. */
  readonly alpha: number;
  /** The probability of detecting the difference if it exists. */
  readonly power: number;
  /** The largest sample size to consider. */
  readonly most: number;
}

/** At least 2; undefined where `most` pairs would not do, as for a difference of zero. */
export function sampleSize(question: SampleSizeQuestion): number | undefined {
  const { standardDeviation, difference, alpha, power, most } = question;
  if (difference === 0) return undefined;
  const ratio = standardDeviation / difference;
  const least = (normalQuantile(1 - alpha / 2) + normalQuantile(power)) * ratio;
  // Student's quantiles exceed the normal ones and approach them quickly, so this takes few steps.
  for (let pairs = Math.max(2, Math.ceil(least * least)); pairs <= most; pairs++) {
    const needed = quantiles(alpha, power, pairs) * ratio;
    if (pairs >= needed * needed) return pairs;
  }
  return undefined;
}

const quantiles = (alpha: number, power: number, pairs: number): number =>
  studentTQuantile(1 - alpha / 2, pairs - 1) + studentTQuantile(power, pairs - 1);
