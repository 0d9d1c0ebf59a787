/** The difference between the combined values of two variants, over the seeds that both have, and its paired test. */

import { confidenceInterval } from '../../../core/statistics/confidence-interval.ts';
import { mean } from '../../../engine/measure/aggregate-runs.ts';
import { combineRuns, evenlyWeighted } from '../../../engine/measure/combine/combine-runs.ts';
import { observationsIn, sharesAbove } from '../../../engine/measure/combine/run-times.ts';
import { isPercentile, type Percentile, rankOf } from '../../../engine/measure/percentiles.ts';
import type { Interval } from '../comparison.ts';
import { pairedDifference, type RawDifference, unlessSignOpen } from '../paired-difference.ts';
import { mayExceed } from './open-tail.ts';
import type { SeedValues } from './seed-values.ts';

function onSeeds(own: SeedValues, isKept: readonly boolean[]): SeedValues {
  if (own.values.every((value, seed) => value === null || isKept[seed])) return own;
  const kept = <T>(bySeed: readonly T[]): (T | null)[] => bySeed.map((each, seed) => (isKept[seed] ? each : null));
  const part = { ...own, values: kept(own.values), times: own.times && kept(own.times) };
  const value = combineRuns(part);
  const open = own.mean?.openTail && { ci95: null, openTail: own.mean.openTail };
  const factor = own.times ? (own.factor ?? 1) : 1;
  return { ...part, mean: value && { ...value, ...open, mean: factor * value.mean } };
}

/** Both, combined over only the seeds that both have. */
export function onCommonSeeds(a: SeedValues, b: SeedValues): [SeedValues, SeedValues] {
  const isCommon = a.values.map((value, seed) => value !== null && b.values[seed] !== null);
  return [onSeeds(a, isCommon), onSeeds(b, isCommon)];
}

const combinedOf = (own: SeedValues): number => own.mean?.mean ?? 0;
const sharesOf = ({ times = [], factor = 1 }: SeedValues, threshold: number): readonly number[] =>
  sharesAbove(times, threshold / factor);

/** Values by seed that have the percentile as their mean, and an interval as wide as its own. Undefined if it has none. */
function linearized(own: SeedValues): number[] | undefined {
  if (!own.mean?.ci95) return undefined;
  const value = own.mean.mean;
  const [low, high] = own.mean.ci95;
  const shares = sharesOf(own, value);
  const { mean: share, ci95 } = confidenceInterval(shares);
  const slope = ci95[1] > ci95[0] ? ((own.factor ?? 1) * (high - low)) / (ci95[1] - ci95[0]) : 0;
  return shares.map((each) => value + slope * (each - share));
}

/**
 * Tests the shares of requests above a threshold midway between the two percentiles. Their difference alone misleads if the shapes
 * differ: a constant latency has a share of 100 %, which dwarfs the doubt whether its rival's is below 1 %. So the shares must also
 * differ when each is measured in its own distance from that of the percentile. Returns the weaker of the two tests.
 */
function testOfShares(a: SeedValues, b: SeedValues): RawDifference | undefined {
  const threshold = Math.sqrt(combinedOf(a) * combinedOf(b)) || (combinedOf(a) + combinedOf(b)) / 2;
  const excesses = [a, b].map((own) => {
    const tail = 1 - rankOf(own.over as Percentile);
    return sharesOf(own, threshold).map((share) => share - tail);
  });
  const distances = excesses.map(mean);
  if (!(distances[0] * distances[1] < 0)) return undefined;
  const requests = [a, b].map(({ times = [] }) => mean(times.flatMap((run) => (run ? observationsIn(run) : []))));
  const plain = pairedDifference(excesses[0], excesses[1], 1 / Math.min(...requests));
  const [first, second] = excesses.map((own, side) => own.map((excess) => excess / Math.abs(distances[side])));
  const relative = pairedDifference(first, second, Number.EPSILON);
  return plain && relative && relative.p > plain.p ? relative : plain;
}

/** The runs' own percentiles are another quantity, so their test counts only if every seed agrees with the pooled values. */
function percentileDifference(a: SeedValues, b: SeedValues, bySeed: RawDifference, pooled: Interval): RawDifference {
  const gap = pooled.mean;
  const isUnanimous = a.values.every((value, seed) => value === null || (value - (b.values[seed] ?? 0)) * gap > 0);
  const ofShares = testOfShares(a, b);
  const test = isUnanimous && bySeed.p <= (ofShares?.p ?? 1) ? bySeed : ofShares;
  const [lower, higher] = gap < 0 ? [a, b] : [b, a];
  const isTailOpen = mayExceed(lower, combinedOf(higher), higher.values);
  const first = linearized(a);
  const second = linearized(b);
  const ci95 = (first && second && pairedDifference(first, second)?.difference.ci95) ?? null;
  const spread = test && Math.abs((gap * test.standardDeviation) / test.difference.mean);
  return {
    difference: { ...pooled, ci95 },
    p: isTailOpen ? 1 : (test?.p ?? 1),
    standardDeviation: spread || bySeed.standardDeviation,
    varianceReduction: bySeed.varianceReduction,
    ...(isTailOpen && { isTailOpen }),
  };
}

const isOrderStatistic = ({ over }: SeedValues): boolean => over === 'max' || isPercentile(over);

/** `first` minus `second`. Undefined without a seed that both have. For `step` see `pairedDifference`. */
export function pooledDifference(first: SeedValues, second: SeedValues, step?: number): RawDifference | undefined {
  const [a, b] = onCommonSeeds(first, second);
  if (!isOrderStatistic(a) && !isOrderStatistic(b)) return pairedDifference(evenlyWeighted(a), evenlyWeighted(b), step);
  const bySeed = pairedDifference(a.values, b.values, step);
  const gap = combinedOf(a) - combinedOf(b);
  if (bySeed === undefined || (gap === 0 && bySeed.difference.mean === 0)) return bySeed;
  const pooled = { mean: gap, ci95: null, runs: bySeed.difference.runs };
  if (isPercentile(a.over) && isPercentile(b.over)) return percentileDifference(a, b, bySeed, pooled);
  // Maxima differ if those of the runs do, and in the same direction.
  return { ...bySeed, difference: pooled, p: gap * bySeed.difference.mean > 0 ? bySeed.p : 1 };
}

/** The same, but never significant if a lower bound leaves its sign open. */
export const signedDifference = (a: SeedValues, b: SeedValues, step?: number): RawDifference | undefined =>
  unlessSignOpen(pooledDifference(a, b, step), a.mean, b.mean);
