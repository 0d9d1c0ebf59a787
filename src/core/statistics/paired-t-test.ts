/**
 * Is the mean of paired differences other than zero? Student's one-sample test on them, two-sided.
 * Source: "Student", "The Probable Error of a Mean", Biometrika 6 (1908); Casella and Berger, "Statistical Inference"
 * (2002), §8.3. It supposes differences that are roughly normal, which averages over long runs are.
 *
 * Differences that are all the same have no spread, and t would be infinite. They can be the same by chance if the metric moves
 * in steps, such as a count. So the test takes one step as their standard deviation: a difference of many steps is significant
 * with two pairs, and one of a single step is not. The exact sign test, by which n equal signs have a chance of 2^(1−n), is
 * used where it gives a smaller value. Neither is ever below the t-test's own value of 0, so the test keeps its level.
 */
import { normalSurvival } from '../maths/normal-survival.ts';
import { studentTTails } from '../maths/student-t-tails.ts';
import { createRunningMoments } from './running-moments.ts';

export interface PairedTest {
  /** 0 or ±Infinity where the differences have no spread; NaN with fewer than two. */
  readonly t: number;
  /** The two-sided p-value; 1 with fewer than two pairs. */
  readonly p: number;
}

/** `step` is the resolution of the differences. Without it, equal differences get the sign test alone. */
export function pairedTTest(differences: readonly number[], step = Infinity): PairedTest {
  const moments = createRunningMoments();
  for (const difference of differences) moments.record(difference);
  const { count, mean, standardDeviation } = moments;
  if (count < 2) return { t: Number.NaN, p: 1 };
  if (mean === 0) return { t: 0, p: 1 };
  if (standardDeviation === 0) {
    const bySteps = 2 * normalSurvival((Math.abs(mean) * Math.sqrt(count)) / step);
    return { t: mean < 0 ? -Infinity : Infinity, p: Math.min(bySteps, chanceOfEqualSigns(count)) };
  }
  const t = (mean * Math.sqrt(count)) / standardDeviation;
  return { t, p: studentTTails(t, count - 1) };
}

/** 2^(1−n), exact. */
function chanceOfEqualSigns(count: number): number {
  let chance = 1;
  for (let i = 1; i < count && chance > 0; i++) chance /= 2;
  return chance;
}
