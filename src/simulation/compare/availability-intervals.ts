/** The availabilities of one variant, with the same confidence intervals that `run` reports. */

import { downtimeSecondsPerYear } from '../../core/statistics/nines.ts';
import { type RareFault, rareFaultsOf } from '../../engine/measure/combine/rare-faults.ts';
import { estimateAvailability } from '../../engine/measure/intervals/estimate-availability.ts';
import { NO_SCENARIO } from '../../engine/measure/intervals/fault-survey.ts';
import { AVAILABILITY_MEASURES, type RunLosses } from '../../engine/measure/intervals/run-losses.ts';
import type { AvailabilityEstimate } from '../../engine/measure/result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { measureOfMetric } from '../expectation.ts';
import { intervalContext } from '../shortcuts/fault-schedule/interval-context.ts';
import type { ComparedRun } from './assemble-comparison.ts';
import type { Interval } from './comparison.ts';
import { type CombinableRun, variantValues } from './pooling/variant-values.ts';

/** Undefined for a metric that is no availability, or that no run measured. */
export type EstimateOfMetric = (metric: string) => AvailabilityEstimate | undefined;

/** `runs` are those of one variant, ordered by seed. */
export function availabilitiesOf(scenario: Scenario | undefined, runs: readonly ComparedRun[]): EstimateOfMetric {
  const context = scenario === undefined ? NO_SCENARIO : intervalContext(scenario, meanRepairSeconds(runs));
  const losses = runs.map(lossesOf);
  const estimates = new Map(AVAILABILITY_MEASURES.map((each) => [each, estimateAvailability(each, losses, context)]));
  return (metric) => {
    const measure = measureOfMetric(metric);
    return measure && estimates.get(measure);
  };
}

/** The groups of a comparison by incidents are no runs, and have no percentiles. */
export function rareFaultsIn(
  scenario: Scenario | undefined,
  runs: readonly (Pick<ComparedRun, 'seed' | 'metrics' | 'parts'> | undefined)[],
): RareFault[] {
  const seeds = runs.map((run) => run?.parts && run.seed);
  return scenario === undefined ? [] : rareFaultsOf(intervalContext(scenario, meanRepairSeconds(runs)), seeds);
}

/** `interval` is Student's interval of `metric`, which is an availability or its yearly downtime. */
export function withEstimate(metric: string, interval: Interval, estimate: AvailabilityEstimate): Interval {
  const { ci95, withheld, unvisitedStates, corrected } = estimate;
  if (!metric.endsWith('.downtimeSecondsPerYear')) {
    return {
      ...interval,
      ci95,
      ...(withheld && { withheld }),
      ...(unvisitedStates && { unvisitedStates }),
      ...(corrected && { corrected }),
    };
  }
  return { ...interval, ci95: ci95 && [downtimeSecondsPerYear(ci95[1]), downtimeSecondsPerYear(ci95[0])] };
}

/** The smallest change of an availability in one run: one probe, or one request. Undefined for other metrics. */
export function stepOf(
  metric: string,
  scenarios: readonly Scenario[] = [],
  runs: readonly ComparedRun[],
): number | undefined {
  if (metric === 'availability.time' && scenarios.length > 0) {
    return scenarios.reduce((most, scenario) => Math.max(most, intervalContext(scenario).probeShare), 0);
  }
  if (metric !== 'availability.requests') return undefined;
  return (
    runs.reduce(
      (most, { metrics }) => Math.max(most, 1 / (metrics['availability.requests.attempted'] || Infinity)),
      0,
    ) || undefined
  );
}

function lossesOf({ seed, metrics, incidents, sampling, atSetTimes }: ComparedRun): RunLosses {
  const requests = (count: string): number => metrics[`availability.requests.${count}`] ?? 0;
  return {
    seed,
    availability: {
      time: metrics['availability.time'],
      requests: metrics['availability.requests'],
      userUptime: metrics['availability.userUptime'],
    },
    incidents: incidents ?? { count: 0, sum: 0, squares: 0, largest: 0 },
    sampling,
    atSetTimes,
    requests: requests('attempted'),
    lostRequests: requests('failed') + requests('unknown'),
  };
}

const meanRepairSeconds = (runs: readonly (CombinableRun | undefined)[]): number =>
  variantValues(runs)('repair.timeToRepair.mean').mean?.mean ?? 0;
