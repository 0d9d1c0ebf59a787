/** The cost of the sequential runs of a scenario, to an order of magnitude and before they start. A run measures it: see `work-forecast.ts`. */
import { MINUTE, type Micros } from '../core/time.ts';
import { plannedChanges } from '../engine/service-runtime/planned-changes.ts';
import { estimateCost } from '../scenario/cost-estimate.ts';
import { usesFastForward } from '../scenario/fast-forward-eligibility.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { occurrencesOf } from '../scenario/simulated-seconds.ts';
import { ClientLoad } from './shortcuts/fast-forward/client-load.ts';
import { SAMPLE_MIN, sampleRatio } from './shortcuts/fast-forward/sample-size.ts';

/** Measured with several tiers and a store, on one core of a cloud machine. */
export const EVENTS_PER_CPU_SECOND = 500_000;
/** Pilots and the oversampling of small clients make the samples this many times as large. */
const SAMPLING_EFFORT = 4;
/** The time that is simulated around the start and the end of a fault or planned change. */
const PER_DISTURBANCE: Micros = 2 * MINUTE;
/** Measured: a crash and a restart, with their observers and the checks for idleness, take as long as this many events. */
const EVENTS_PER_DISTURBANCE = 75;

/** Over all runs. It does not foresee overload or backlogs, which are simulated in full. */
export function sequentialCpuSeconds(scenario: Scenario): number {
  const { events, expectedEvents } = estimateCost(scenario);
  if (scenario.wholeRunsFor !== undefined) return events / EVENTS_PER_CPU_SECOND;
  const { services, maintenance, faults, duration, runs } = scenario;
  const planned = plannedChanges(services, maintenance).length;
  const disturbances = faults.reduce((sum, fault) => sum + occurrencesOf(fault, scenario), planned);
  if (!usesFastForward(scenario))
    return Math.max(expectedEvents, runs * disturbances * EVENTS_PER_DISTURBANCE) / EVENTS_PER_CPU_SECOND;
  const requests = Math.max(1, new ClientLoad(scenario).total());
  const simulated =
    SAMPLING_EFFORT / sampleRatio(requests) + disturbances * (PER_DISTURBANCE / duration + SAMPLE_MIN / requests);
  return (events * Math.min(1, simulated)) / EVENTS_PER_CPU_SECOND;
}
