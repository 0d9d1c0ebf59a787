/**
 * Decides whether a scenario needs *whole runs*, which skip and extrapolate no time, because of what its file or the command asks for.
 * Every such reason belongs in `needOf`.
 */

import { findMetric } from '../engine/measure/metric-families.ts';
import type { CompareSpec } from './compare-spec.ts';
import { estimateCost } from './cost-estimate.ts';
import { shortcutOf } from './fast-forward-eligibility.ts';
import type { Scenario } from './scenario.ts';

/** What a command asks for, beside the scenario's `expect`. */
export interface Asked {
  readonly metrics?: readonly string[];
}

/** About a CPU-minute. The limit is for one run, so that asking for more runs does not change the method. */
const AFFORDABLE_EVENTS = 3e7;

/** What only whole runs can give, as a noun; undefined if there is nothing. */
function needOf({ expect }: Scenario, { metrics = [] }: Asked): string | undefined {
  return [...expect.map(({ metric }) => metric), ...metrics].find((name) => findMetric(name)?.metric.needsWholeRun);
}

const isAffordable = (scenario: Scenario): boolean =>
  estimateCost({ ...scenario, runs: 1 }).events <= AFFORDABLE_EVENTS;

/** The scenario with `wholeRunsFor`, if whole runs are needed and affordable. */
export function withWholeRuns(scenario: Scenario, asked: Asked = {}): Scenario {
  const need = needOf(scenario, asked);
  return need !== undefined && isAffordable(scenario) ? { ...scenario, wholeRunsFor: need } : scenario;
}

/** A sentence for the user if whole runs are needed, but too long to be made without `--no-skip`. */
export function wholeRunsWarning(scenarios: readonly Scenario[], asked: Asked = {}): string | undefined {
  const skipping = scenarios.find((each) => needOf(each, asked) && !isAffordable(each) && shortcutOf(each) !== 'none');
  return (
    skipping &&
    `${needOf(skipping, asked)} is not measured if time is skipped, and a whole run would take over a minute: shorten the duration, or use --no-skip`
  );
}

/** The metrics that the section `compare` names. */
export const metricsAskedBy = ({ metrics, until, references = [], answer, claims = [] }: CompareSpec): string[] => [
  ...metrics,
  ...[until, ...references, ...(answer?.parts ?? []), ...claims.map(({ left }) => left)].flatMap((each) =>
    typeof each === 'object' ? each.metric : [],
  ),
];
