/** Which scenarios get the statistical fast-forward (`simulation/shortcuts/fast-forward/`). */

import { estimateCost } from './cost-estimate.ts';
import { whyNoFastForward } from './memory/shortcuts.ts';
import type { Scenario } from './scenario.ts';
import { whyNoIdleSkips } from './simulated-seconds.ts';

/** A run with fewer estimated events is simulated in full, unless `run` chooses otherwise (`extrapolatesSooner`). */
export const IN_FULL_EVENTS_MAX = 1e8;

/** Unless it is forced, the fast-forward is left to long runs for which idle skipping does not apply. */
export function usesFastForward(scenario: Scenario): boolean {
  if (whyNoFastForward(scenario) !== undefined) return false;
  if (scenario.fastForward === 'always') return true;
  return whyNoIdleSkips(scenario) !== undefined && estimateCost({ ...scenario, runs: 1 }).events >= IN_FULL_EVENTS_MAX;
}

/** How a sequential run avoids simulating every event. */
export type Shortcuts = 'fast-forward' | 'skipping' | 'none';

export function shortcutOf(scenario: Scenario): Shortcuts {
  if (scenario.wholeRunsFor !== undefined) return 'none';
  if (usesFastForward(scenario)) return 'fast-forward';
  return whyNoIdleSkips(scenario) === undefined ? 'skipping' : 'none';
}

/** Why every second of the scenario is simulated, as a clause; undefined if time is skipped or extrapolated. */
export function whyAllIsSimulated(scenario: Scenario): string | undefined {
  if (shortcutOf(scenario) !== 'none') return undefined;
  if (scenario.wholeRunsFor !== undefined) return `${scenario.wholeRunsFor} needs whole runs`;
  const obstacle = whyNoFastForward(scenario);
  return obstacle === undefined
    ? 'runs of this length are simulated in full; --fast-forward extrapolates their steady time'
    : `no time can be skipped or extrapolated: ${obstacle}`;
}
