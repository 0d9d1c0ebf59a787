/** The cost of an estimate by incidents, to an order of magnitude and before it starts. */

import { HOUR, toSeconds } from '../../../core/time.ts';
import { estimateCost } from '../../../scenario/cost-estimate.ts';
import { requestRate } from '../../../scenario/offered-load.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { scheduleOf } from '../fault-schedule/schedule.ts';
import { reducibleShare } from './reduce-load.ts';
import { sumOf } from './sums.ts';

/** Measured on the shipped scenarios. Samples are short, so much of their time goes to building them and to compiling code. */
const EVENTS_PER_CPU_SECOND = 150_000;
/** The samples of steady time, and those for each class of incidents. */
const SAMPLES = { steady: 10, perClass: 5 };
/** What a sample simulates in full: requests at least, and otherwise that many seconds. */
const SIMULATED = { requests: 1000, seconds: 60 };
/** What any estimate spends on its schedules, on samples for precision, on its checks and on its pictures. */
const FIXED_CPU_SECONDS = 10;
const INSPECTED_RUNS = 10;

export function estimateCpuSeconds(scenario: Scenario): number {
  const { clients, duration, warmup, runs } = scenario;
  const schedule = scheduleOf(scenario);
  const classes = new Set<string>();
  for (let run = 0; run < INSPECTED_RUNS; run++) for (const { type } of schedule.draw(run)) classes.add(type.name);
  const perSecond = estimateCost(scenario).events / runs / toSeconds(warmup + duration);
  const seconds = SIMULATED.seconds + Math.min(toSeconds(HOUR), SIMULATED.requests / sumOf(clients, requestRate));
  const samples = SAMPLES.steady + SAMPLES.perClass * classes.size;
  return FIXED_CPU_SECONDS + (samples * seconds * perSecond * reducibleShare(scenario)) / EVENTS_PER_CPU_SECOND;
}
