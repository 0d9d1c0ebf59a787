/**
 * Ranks the choices within each condition by one metric: in the order of their means, and each tested against the best.
 *
 * The best is picked from the same runs, so its differences look larger than they are. A condition therefore first has to pass
 * Simes' test over all its pairs of variants, of which those with the best are the ones that can contribute (R. J. Simes, "An
 * improved Bonferroni procedure for multiple tests of significance", Biometrika 73, 1986). Holm's correction holds that test
 * to `level` over all conditions, and the tests against the best within each.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { holm } from '../../../core/statistics/holm.ts';
import { splitPercentile } from '../../../engine/measure/percentiles.ts';
import { isCensoredByTimeouts } from '../../../engine/measure/timed-out-latency.ts';
import { variedAxes } from '../axes.ts';
import { isChoice } from '../axis-role.ts';
import type { Comparison, Interval } from '../comparison.ts';
import { seedValues } from '../pooling/seed-values.ts';
import { judgeDifferences, levelOf } from '../rank.ts';
import { differenceTo } from './against-reference.ts';
import { marginOf, type TieMargin } from './margins.ts';
import { isLeading, type PlacedValues, type VariantVerdict, verdictsOf } from './verdicts.ts';

/**
 * What the tests of significance say, without the margin.
 * - `best`: the best mean, and the next one is significantly worse.
 * - `tied`: the best mean and the next ones, up to the first that is significantly worse.
 * - `behind`: significantly worse than the best, or a percentile that lies among the timeouts while that of the best does not.
 * - `open`: its mean is worse than one that is behind, or only a lower bound, and the runs cannot confirm the difference.
 * - `unmet`: it misses a requirement.
 */
export type StandingPlace = 'best' | 'tied' | 'behind' | 'open' | 'unmet' | 'unmeasured';

export interface VariantStanding {
  readonly variant: number;
  /** What reports show. */
  readonly verdict: VariantVerdict;
  readonly place: StandingPlace;
  /** Its mean minus that of the first row, over their common seeds. Absent in that row. */
  readonly difference?: Interval;
  readonly isSignificant?: boolean;
  /** As in `PairedDifference`. */
  readonly seedsNeeded?: number | null;
}

export interface ConditionStandings {
  /** By axis: the index of the condition's value, or −1 for an axis that is ranked. */
  readonly at: readonly number[];
  /** Best first, or smallest first if neither direction is better. The variants that miss a requirement follow. */
  readonly order: readonly VariantStanding[];
  readonly margin: TieMargin;
}

/** The variants that cannot be the best. Files before version 0.6.0 name no requirements but the invariants and `disqualified`. */
export const unmetVariants = ({ variants, expectations, metrics }: Comparison): Set<number> => {
  const violations = metrics.findIndex(({ name }) => name === 'violations');
  return new Set([
    ...expectations.flatMap(({ requirement }) => requirement?.unmetBy ?? []),
    ...variants.flatMap(({ disqualified, means }, variant) => (disqualified || means[violations]?.mean ? variant : [])),
  ]);
};

/** Whether a metric can have a best variant. */
export const hasBest = ({ axes, metrics }: Comparison, metric: number): boolean =>
  metrics[metric].better !== 'neither' && variedAxes(axes).some((axis) => isChoice(axes[axis]));

/** The variants that lead: the one with the best mean, and those that tie with it or are as lossless. */
export const leadersOf = ({ order }: ConditionStandings): number[] =>
  order.flatMap(({ variant, verdict }) => (isLeading(verdict) ? variant : []));

export const variantsWith = ({ order }: ConditionStandings, wanted: VariantVerdict): number[] =>
  order.flatMap(({ variant, verdict }) => (verdict === wanted ? variant : []));

/** Without any choice, all variants form one group, whose order shows only whether the conditions matter. */
function groupsOf({ axes, variants }: Comparison, among?: ReadonlySet<number>): { at: number[]; members: number[] }[] {
  const hasChoice = variedAxes(axes).some((axis) => isChoice(axes[axis]));
  const groups = new Map<string, { at: number[]; members: number[] }>();
  for (const [variant, point] of variants.entries()) {
    if (among?.has(variant) === false) continue;
    const at = point.at.map((value, axis) => (hasChoice && !isChoice(axes[axis]) ? value : -1));
    getOrCreate(groups, at.join(), () => ({ at, members: [] })).members.push(variant);
  }
  return [...groups.values()];
}

/** Whether a difference is zero with every seed. */
export const isSame = (difference: Interval | undefined): boolean =>
  difference?.mean === 0 && (difference.ci95 === null || difference.ci95[0] === difference.ci95[1]);

/** The smallest level at which Simes' test over the pairs of these variants rejects. `values`: the p-values against the best. */
function simes(values: readonly number[]): number {
  const pairs = (values.length * (values.length + 1)) / 2;
  return values.toSorted((a, b) => a - b).reduce((least, p, i) => Math.min(least, (p * pairs) / (i + 1)), 1);
}

/** `among`: the variants that are ranked. Default: all. */
export function standingsOf(
  comparison: Comparison,
  metric: number,
  level = levelOf(comparison),
  among?: ReadonlySet<number>,
): ConditionStandings[] {
  const { variants, metrics, method } = comparison;
  const info = metrics[metric];
  const unmet = hasBest(comparison, metric) ? unmetVariants(comparison) : new Set<number>();
  // One timeout makes a mean a lower bound, which may still be close. A percentile among the timeouts was never reached.
  const isPercentile = isCensoredByTimeouts(info.name) && splitPercentile(info.name) !== undefined;
  const meanOf = (variant: number): Interval | null => variants[variant].means[metric];
  const tierOf = (variant: number): number =>
    meanOf(variant) === null ? 4 : 2 * Number(unmet.has(variant)) + Number(meanOf(variant)?.censored === true);
  const score = (variant: number): number => (info.better === 'higher' ? -1 : 1) * (meanOf(variant)?.mean ?? 0);
  const groups = groupsOf(comparison, among).map(({ at, members }) => {
    const sorted = members.sort((a, b) => tierOf(a) - tierOf(b) || score(a) - score(b) || a - b);
    const first = seedValues(comparison, metric, sorted[0]);
    const tested = sorted.slice(1).flatMap((variant) => {
      const raw = differenceTo(info, first, seedValues(comparison, metric, variant));
      return raw === undefined ? [] : { variant, raw };
    });
    // A variant that equals the best with every seed poses no hypothesis, and must not cost the other tests their power.
    const rivals = tested.filter(({ variant, raw }) => !unmet.has(variant) && !isSame(raw.difference));
    return { at, sorted, rivals, others: tested.filter((each) => !rivals.includes(each)) };
  });
  const gates = holm(groups.map(({ rivals }) => simes(rivals.map(({ raw }) => raw.p))));
  return groups.map(({ at, sorted, rivals, others }, group) => {
    const judged = new Map<number, Omit<VariantStanding, 'variant' | 'place' | 'verdict'>>();
    for (const family of [rivals, others]) {
      const mayDiffer = family !== rivals || gates[group].p <= level;
      for (const [i, { difference, adjusted, seedsNeeded }] of judgeDifferences(
        family.map(({ raw }) => raw),
      ).entries()) {
        judged.set(family[i].variant, {
          difference,
          isSignificant: mayDiffer && adjusted <= level,
          seedsNeeded: method?.name === 'incidents' ? null : seedsNeeded,
        });
      }
    }
    const end = sorted.findIndex((variant) => tierOf(variant) > 0 || judged.get(variant)?.isSignificant);
    const near = end < 0 ? sorted : sorted.slice(0, end);
    const equal = near.filter((variant, row) => row === 0 || isSame(judged.get(variant)?.difference));
    // Where several variants reach the very same value, such as no stale read, a near miss is no part of their tie.
    const isExact = equal.length > 1 && rivals.some(({ variant }) => judged.get(variant)?.isSignificant);
    const leaders = isExact ? equal : near;
    const placeOf = (variant: number): StandingPlace => {
      if (meanOf(variant) === null) return 'unmeasured';
      if (unmet.has(variant)) return 'unmet';
      if (leaders.includes(variant)) return leaders.length === 1 ? 'best' : 'tied';
      const timesOut = isPercentile && leaders.length > 0 && meanOf(variant)?.censored;
      return timesOut || judged.get(variant)?.isSignificant ? 'behind' : 'open';
    };
    // A lower bound below the best mean may belong to the best variant.
    const isCutOff = sorted.some(
      (variant) => meanOf(variant)?.censored && placeOf(variant) === 'open' && score(variant) <= score(sorted[0]),
    );
    const lacksRivals =
      sorted.length > 1 && sorted.slice(1).every((variant) => meanOf(variant) === null && !variants[variant].failure);
    const rows = sorted.map(
      (variant): PlacedValues => ({
        ...seedValues(comparison, metric, variant),
        place: (isCutOff || lacksRivals) && leaders.includes(variant) ? 'open' : placeOf(variant),
        hasFailed: variants[variant].failure !== undefined,
      }),
    );
    const margin = marginOf(comparison, metric, sorted);
    const verdicts = verdictsOf(info, margin, rows);
    const order = sorted.map((variant, i) => ({
      variant,
      verdict: verdicts[i],
      place: rows[i].place,
      ...judged.get(variant),
    }));
    return { at, order, margin };
  });
}

export const possibleBest = (condition: ConditionStandings): number[] => [
  ...leadersOf(condition),
  ...variantsWith(condition, 'undecided'),
];
