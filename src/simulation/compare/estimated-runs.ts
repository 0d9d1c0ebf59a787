/**
 * Turns the estimates by incidents of several variants into the values that a comparison tests. The samples and the drawn runs are dealt
 * into groups, and
 * each group gives one pseudo-value: the estimate, plus the scaled deviations of the group's samples from their classes' means. The
 * pseudo-values have the estimate as their mean, and their spread is its standard error. A sample is in the same group in every variant,
 * so the groups pair the variants as seeds do.
 */

import { murmur3 } from '../../core/hash.ts';
import { downtimeSecondsPerYear } from '../../core/statistics/nines.ts';
import { YEAR } from '../../core/time.ts';
import { findMetric } from '../../engine/measure/metric-families.ts';
import type { Sums } from '../../engine/measure/metric-family.ts';
import { FAILED_REQUESTS } from '../../engine/measure/metrics.ts';
import { measureOfMetric } from '../expectation.ts';
import { blindSafeguardsOf } from '../run-warnings.ts';
import { GROUPS } from '../shortcuts/incidents/count/episode-counts.ts';
import { roughLoss } from '../shortcuts/incidents/rough/rough-loss.ts';
import type { Estimation } from '../shortcuts/incidents/summarize/estimation.ts';
import { estimatedServices } from '../shortcuts/incidents/summarize/family-metrics.ts';
import { faultEvidenceOf } from '../shortcuts/incidents/summarize/fault-evidence.ts';
import { availabilityOf } from '../shortcuts/incidents/summarize/summarize-estimate.ts';
import { meanOf, sumOf } from '../shortcuts/incidents/sums.ts';
import type { ComparedRun } from './assemble-comparison.ts';
import type { EstimateOfMetric } from './availability-intervals.ts';
import type { Comparison } from './comparison.ts';

const COMPARED =
  /^(availability\.(time|requests)(\.(mean|nines|downtimeSecondsPerYear|ci95\.(lo|hi)))?|availability\.requests\.lost|downtime\.seconds|objective\.(attained|budgetUsed)|cost\.perYear|violations)$/;

/** Whether a comparison by incidents has the metric. It must be linear in the samples. */
export const isComparedByIncidents = (metric: string): boolean =>
  COMPARED.test(metric) || findMetric(metric)?.metric.estimated !== undefined;

function pseudoValues(estimation: Estimation, amount: string): number[] {
  const deviations = estimation.groupDeviations(amount);
  for (const stratum of estimation.strata) {
    const own = estimation.values(stratum, amount);
    // A single sample is compared with those of the class's peers.
    const around =
      own.length > 1
        ? own
        : estimation
            .peersOf(stratum)
            .flatMap((peer) => estimation.values(peer, amount).map((value) => (value * stratum.size) / peer.size));
    const mean = meanOf(around, (value) => value);
    // A class with few samples is in only some groups, and its deviations lack the degree of freedom of their mean.
    const lacking = around.length / Math.max(1, around.length - 1);
    const correction = own.length < GROUPS ? Math.sqrt(((GROUPS - 1) / GROUPS) * lacking) : 1;
    const first = murmur3(stratum.key) >>> 0;
    own.forEach((value, i) => {
      deviations[(first + i) % GROUPS] += (GROUPS * correction * stratum.count * (value - mean)) / own.length;
    });
  }
  const offset = estimation.total(amount) - meanOf(deviations, (each) => each);
  return deviations.map((deviation) => offset + deviation);
}

/**
 * The pseudo-values of a function of sums, around its estimate. A denominator is estimated too: taken for exact, its error would be a
 * significant difference between variants that lose the same.
 */
function pseudoMetric(
  estimation: Estimation,
  sums: Readonly<Record<string, string>>,
  of: (sums: Sums) => number,
): number[] {
  const all = Object.entries(sums).map(([sum, amount]) => ({ sum, amount, values: pseudoValues(estimation, amount) }));
  const at = (value: (each: (typeof all)[number]) => number): number =>
    of(Object.fromEntries(all.map((each) => [each.sum, value(each)])));
  const values = Array.from({ length: GROUPS }, (_, group) => at((each) => each.values[group]));
  const offset = at(({ amount }) => estimation.total(amount)) - meanOf(values, (value) => value);
  return values.map((value) => value + offset);
}

/** The `seed` of each is the number of its group. */
export function estimatedRuns(estimation: Estimation, variant: number): ComparedRun[] {
  const { scenario, headline } = estimation;
  const [down, cost] = ['down', 'cost'].map((amount) => pseudoValues(estimation, amount));
  const lost = pseudoMetric(estimation, { lost: 'lost', all: 'requests' }, (sums) => sums.lost / sums.all);
  const bad = pseudoMetric(estimation, { bad: 'bad', all: 'objective' }, (sums) => sums.bad / sums.all);
  const seconds = estimation.whole('down');
  const requests = estimation.whole('lost');
  const objective = estimation.total('objective') > 0 ? scenario.objective : undefined;
  const violations = sumOf(estimation.data.outcomes, (outcome) => sumOf(outcome.violations, ({ count = 1 }) => count));
  const availability = (name: string, share: number): Record<string, number> => ({
    [`availability.${name}`]: share,
    [`availability.${name}.downtimeSecondsPerYear`]: downtimeSecondsPerYear(share),
  });
  const ofServices = estimatedServices(estimation).flatMap(({ family, service, sums, metrics, amountOf }) => {
    const amounts = Object.fromEntries(Object.keys(sums).map((sum) => [sum, amountOf(sum)]));
    return metrics.map(({ name, of }) => ({
      name: `${family.section}.${service}.${name}`,
      values: pseudoMetric(estimation, amounts, of),
    }));
  });
  const blindSafeguards = blindSafeguardsOf(estimation.data.outcomes);
  const evidence = { ...faultEvidenceOf(estimation), ...(blindSafeguards.length > 0 && { blindSafeguards }) };
  return Array.from({ length: GROUPS }, (_, group) => {
    const metrics = {
      ...(headline === 'down' && availability('time', 1 - down[group] / seconds)),
      ...(requests > 0 && availability('requests', 1 - lost[group])),
      'downtime.seconds': down[group],
      [FAILED_REQUESTS]: requests > 0 ? lost[group] * requests : 0,
      'availability.requests.attempted': requests,
      ...(objective && {
        'objective.attained': 1 - bad[group],
        'objective.budgetUsed': bad[group] / (1 - objective.share),
      }),
      ...Object.fromEntries(ofServices.map(({ name, values }) => [name, values[group]])),
      'cost.perYear': (cost[group] * YEAR) / scenario.duration,
      violations: violations / GROUPS,
    };
    return { variant, seed: group + 1, metrics, ...evidence };
  });
}

/** The availabilities with the intervals that `run` reports. */
export const estimatedAvailabilities =
  (estimation: Estimation): EstimateOfMetric =>
  (metric) => {
    const measure = measureOfMetric(metric);
    if (measure === 'time') return estimation.headline === 'down' ? availabilityOf(estimation, 'down') : undefined;
    return measure === 'requests' ? availabilityOf(estimation, 'lost') : undefined;
  };

/** The same with the ranges of a rough answer. */
export const roughAvailabilities =
  (estimation: Estimation): EstimateOfMetric =>
  (metric) => {
    const estimate = estimatedAvailabilities(estimation)(metric);
    if (estimate === undefined) return undefined;
    const { low, high } = roughLoss(estimation, measureOfMetric(metric) === 'time' ? 'down' : 'lost');
    return { ...estimate, ci95: [1 - high, 1 - low] };
  };

/** More seeds are not what narrows a comparison by incidents. */
export const withoutSeedsNeeded = ({ rankings, changes, ...comparison }: Comparison): Comparison => ({
  ...comparison,
  rankings: rankings.map((each) => ({ ...each, pairs: each.pairs.map((pair) => ({ ...pair, seedsNeeded: null })) })),
  ...(changes && { changes: { ...changes, ranked: changes.ranked.map((each) => ({ ...each, seedsNeeded: null })) } }),
});
