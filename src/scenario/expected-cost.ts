/**
 * What the runs of a scenario are expected to cost once time is skipped or extrapolated, and why. It is right to an order of magnitude.
 */
import { SECOND } from '../core/time.ts';
import { formatCount, formatShare } from '../core/units/format-quantity.ts';
import { plannedChanges } from '../services/planned-changes.ts';
import { offeredAt, responseTimes } from './compile/check-load.ts';
import { estimateCost } from './cost-estimate.ts';
import { usesFastForward, whyNoFastForward } from './fast-forward-eligibility.ts';
import type { Scenario } from './scenario.ts';
import { formatOf } from './service-formats.ts';
import { occurrencesOf, whyNoIdleSkips } from './simulated-seconds.ts';

export interface ExpectedCost {
  /** Over all runs. */
  readonly events: number;
  /** Where most of them come from, as a clause that follows "because". */
  readonly reason: string;
}

/** Measured with a fast-forward: the seconds simulated for each fault or planned change, and the requests sampled in a run. */
const SECONDS_PER_DISTURBANCE = 60;
const SAMPLED_REQUESTS = 1e6;
/** As in `simulation/fast-forward/sampler.ts`. */
const NEAR_SATURATION = 0.9;
/** The number of times in a run at which the load is sampled. A prime, so that they fall on all phases of a day. */
const LOAD_POINTS = 211;

const reasons = {
  noSkip: '--no-skip simulates every second',
  short: 'runs of this length are simulated in full',
  neither: (obstacle: string) => `no time can be skipped or extrapolated: ${obstacle}`,
  faults: 'the time around every fault is simulated in full',
  disturbances: (count: number) =>
    `a run has about ${formatCount(Math.round(count))} faults and planned changes, and the time around each is simulated in full`,
  saturated: (service: string, resource: string, share: number) =>
    `the ${resource} of ${service} are near saturation ${formatShare(share)} of the time, which cannot be extrapolated`,
} as const;

export function expectedCost(scenario: Scenario, skip = true): ExpectedCost {
  const { events, expectedEvents } = estimateCost(scenario);
  if (!skip) return { events, reason: reasons.noSkip };
  if (usesFastForward(scenario)) return extrapolatedCost(scenario, events);
  const notIdle = whyNoIdleSkips(scenario);
  if (notIdle === undefined) return { events: expectedEvents, reason: reasons.faults };
  const obstacle = whyNoFastForward(scenario);
  return { events, reason: obstacle === undefined ? reasons.short : reasons.neither(obstacle) };
}

function extrapolatedCost(scenario: Scenario, events: number): ExpectedCost {
  const { duration, faults, services, maintenance } = scenario;
  const disturbances = faults.reduce(
    (sum, fault) => sum + occurrencesOf(fault, scenario),
    plannedChanges(services, maintenance).length,
  );
  const loads = Array.from({ length: LOAD_POINTS }, (_, i) =>
    offeredAt(scenario, ((i + 0.5) * duration) / LOAD_POINTS),
  );
  const rate = loads.reduce((sum, load) => sum + Math.max(0, ...load.values()), 0) / LOAD_POINTS;
  const seconds = disturbances * SECONDS_PER_DISTURBANCE + (rate > 0 ? SAMPLED_REQUESTS / rate : 0);
  const usual = { share: (seconds * SECOND) / duration, reason: reasons.disturbances(disturbances) };
  const context = { places: scenario.topology, responseTimeOf: responseTimes(services, scenario.topology) };
  const saturated = services.flatMap((service) => {
    const capacity = formatOf(service).capacity?.(service, context);
    if (capacity === undefined) return [];
    const share =
      loads.filter((load) => (load.get(service.name) ?? 0) >= NEAR_SATURATION * capacity.perSecond).length /
      LOAD_POINTS;
    return [{ share, reason: reasons.saturated(service.name, capacity.resource, share) }];
  });
  const { share, reason } = saturated.reduce((most, each) => (each.share > most.share ? each : most), usual);
  return { events: events * Math.min(1, share), reason };
}
