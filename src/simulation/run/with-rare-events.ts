/** Adds the estimate that a scenario's `rareEvents` asks for: of data loss if its services model durability, and otherwise of downtime. */

import type { RunResult } from '../../engine/measure/result.ts';
import { haveDurability } from '../../scenario/compile/compile-rare-events.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type SimulatedCycles, simulateCycles } from '../shortcuts/rare-events/simulate-cycles.ts';
import { withLosses } from '../shortcuts/rare-events/simulate-losses.ts';
import { untouchedInAll } from '../untouched-faults.ts';
import type { ProgressReporter } from './progress-reporter.ts';
import type { RunOptions } from './run-options.ts';

/** Returns undefined if `onProgress` stopped the cycles. */
export function withRareEvents(
  result: RunResult,
  scenario: Scenario,
  progress: ProgressReporter,
  { skip }: RunOptions,
): RunResult | undefined {
  const { rareEvents } = scenario;
  if (rareEvents === undefined) return result;
  const onProgress = (done: number, events?: number): boolean => progress.reportCycles(done, result.events, events);
  if (haveDurability(scenario.services)) return withLosses(result, scenario, rareEvents, onProgress);
  const cycles = simulateCycles(scenario, result.seed, rareEvents, { skip, onProgress });
  return cycles && withCycles(result, cycles);
}

function withCycles(result: RunResult, cycles: SimulatedCycles): RunResult {
  const { untouchedFaults: _, ...rest } = result;
  const stillUntouched = untouchedInAll([result, cycles]);
  return {
    ...rest,
    ...(stillUntouched.length > 0 && { untouchedFaults: stillUntouched }),
    rareEvents: cycles.moments,
    violations: [...result.violations, ...cycles.violations],
  };
}
