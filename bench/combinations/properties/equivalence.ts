/**
 * Two ways to run the same system must give the same metrics, apart from chance.
 *
 * Both are run with one seed after another. A metric stays suspect while all its values on one side lie below all on the other,
 * by more than `TOLERANCE`. If the two sides have the same distribution, that happens over n seeds with a probability of at most
 * 2 / C(2n, n). For `SEEDS_MAX` this is 5·10⁻⁸, so a campaign that compares 10⁵ metrics reports one by chance in 200 campaigns.
 */
import type { Finding } from './finding.ts';

const SEEDS_MAX = 14;
/** Relative. A smaller difference is not reported, even if it is systematic. */
const TOLERANCE = 0.05;
/**
 * Absolute, for the imbalance of load. It can be exactly 0, and then one request more on a node exceeds any relative tolerance.
 * `stddev` is `cv` times `mean`, which are both compared.
 */
const IMBALANCE_TOLERANCES: Readonly<Record<string, number>> = {
  cv: 0.01,
  gini: 0.01,
  stddev: Number.POSITIVE_INFINITY,
};
const ROUNDING = 1e-9;

export type Metrics = ReadonlyMap<string, number>;

/** A metric that a run does not have counts as 0. */
export function sameMetrics(
  property: string,
  sides: readonly [(seed: number) => Metrics, (seed: number) => Metrics],
  firstSeed: number,
  isCompared: (name: string) => boolean,
): Finding[] {
  const samples: [Metrics[], Metrics[]] = [[], []];
  const valuesOf = (name: string): number[][] => samples.map((runs) => runs.map((metrics) => metrics.get(name) ?? 0));
  let suspects: string[] | undefined;
  for (let seed = firstSeed; seed < firstSeed + SEEDS_MAX && suspects?.length !== 0; seed++) {
    for (const [side, run] of sides.entries()) samples[side].push(run(seed));
    suspects ??= [...new Set(samples.flatMap(([metrics]) => [...metrics.keys()]))].filter(isCompared);
    suspects = suspects.filter((name) => {
      const [a, b] = valuesOf(name);
      const margin = IMBALANCE_TOLERANCES[/^load\..+\.(\w+)$/.exec(name)?.[1] ?? ''] ?? ROUNDING;
      return isBelow(a, b, margin) || isBelow(b, a, margin);
    });
  }
  return (suspects ?? []).map((name) => ({
    property,
    detail: `${name}: ${valuesOf(name).map(range).join(' against ')}`,
  }));
}

const isBelow = (low: readonly number[], high: readonly number[], margin: number): boolean =>
  Math.max(...low) < Math.min(...high) * (1 - TOLERANCE) - margin;

const range = (values: readonly number[]): string =>
  `${Math.min(...values).toPrecision(4)} … ${Math.max(...values).toPrecision(4)}`;
