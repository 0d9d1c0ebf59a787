/** Chooses V8's flags for sequential runs by their forecast cost. The choice never changes a result. */

import { estimateCost } from '../../../scenario/cost-estimate.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { EVENTS_PER_CPU_SECOND, sequentialCpuSeconds } from '../../../simulation/sequential-cost.ts';
import { tuneEngine } from '../../process/tune-engine.ts';

/** The flags for brief work save about a CPU-second a thread and slow its events by a tenth, so they break even here. */
const BRIEF_CPU_SECONDS = 10;

/** `scenarios`: the variants of a comparison, or a single scenario. */
export function isBrief(scenarios: readonly Scenario[], threads: number, skip: boolean): boolean {
  const costOf = (scenario: Scenario): number =>
    skip ? sequentialCpuSeconds(scenario) : estimateCost(scenario).events / EVENTS_PER_CPU_SECOND;
  const runs = scenarios.reduce((sum, scenario) => sum + scenario.runs, 0);
  const seconds = scenarios.reduce((sum, scenario) => sum + costOf(scenario), 0);
  return seconds / Math.min(threads, runs) < BRIEF_CPU_SECONDS;
}

export function tuneForRuns(scenarios: readonly Scenario[], threads: number, skip: boolean): void {
  tuneEngine(isBrief(scenarios, threads, skip) ? 'brief' : 'simulation');
}
