/** Decides whether failure biasing can estimate the outage states that a set of runs missed, and with how many cycles. */
import { toSeconds } from '../../../core/time.ts';
import type { Result } from '../../../engine/measure/result.ts';
import { allowsRareEvents } from '../../../scenario/compile/compile-rare-events.ts';
import { whyNeverIdle } from '../../../scenario/memory/shortcuts.ts';
import type { RareEventsSpec, Scenario } from '../../../scenario/scenario.ts';
import { intervalContext } from '../fault-schedule/interval-context.ts';

export interface CyclePlan {
  /** The cycles are split over these seeds, so that threads can share them. */
  readonly seeds: readonly number[];
  readonly spec: RareEventsSpec;
}

/** A few CPU-seconds. */
const EVENTS_MAX = 2_000_000;
/** Fewer cycles say nothing, and more are a job for `--rare-events`. */
const CYCLES = { min: 40, max: 400 } as const;
const PARTS = 4;
/** Requests during an outage cannot be skipped. With its retries, each takes about this many events. */
const EVENTS_PER_FAILED_REQUEST = 10;
/** Cycles estimate the long-run availability, which is that of a run only if runs are much longer than outages. */
const OUTAGE_SHARE_MAX = 0.1;
/** The default of `rareEvents.bias`. */
const BIAS = 0.5;

/** Undefined if no outage state was missed, if failure biasing does not apply, or if it would cost too much. */
export function planCycles(scenario: Scenario, { summary, runs }: Result): CyclePlan | undefined {
  if (summary.availability.time?.corrected === undefined || scenario.rareEvents !== undefined) return undefined;
  if (!allowsRareEvents(scenario) || whyNeverIdle(scenario) !== undefined || scenario.repair !== undefined)
    return undefined;
  const seeds = runs.map(({ seed }) => seed);
  const survey = intervalContext(scenario).survey('time', seeds);
  if (survey === undefined) return undefined;
  // Biasing favours long outages, so their mean is weighted by their length.
  const outageShare = Math.max(
    ...survey.outageStates.map(({ expected, variance }) => (expected > 0 ? variance / expected : 0)),
  );
  const requestsPerRun = scenario.clients.reduce((sum, client) => {
    if (client.kind === 'probe') return sum + (client.zones.length * scenario.duration) / client.every;
    return client.kind === 'open' && 'rate' in client.arrivals
      ? sum + client.arrivals.rate * toSeconds(scenario.duration)
      : sum;
  }, 0);
  const eventsPerRun = runs.reduce((sum, { events }) => sum + events, 0) / runs.length;
  const eventsPerCycle =
    eventsPerRun / survey.occurrencesPerRun + EVENTS_PER_FAILED_REQUEST * requestsPerRun * outageShare;
  const cycles = Math.min(CYCLES.max, EVENTS_MAX / eventsPerCycle);
  if (outageShare > OUTAGE_SHARE_MAX || !(cycles >= CYCLES.min)) return undefined;
  return {
    seeds: Array.from({ length: PARTS }, (_, i) => scenario.seed + i),
    spec: { cycles: Math.floor(cycles / PARTS), bias: BIAS },
  };
}
