/**
 * Decides whether a scenario needs *whole runs*, which skip and extrapolate no time, because of what its file or the command asks for.
 * Every such reason belongs in `needOf`, or in `lostByExtrapolation` if it only keeps a run whole that is of moderate size.
 */

import type { MeteredAlgorithm } from '../algorithms/own-metrics.ts';
import { faultKinds } from '../engine/faults/registry.ts';
import { findMetric } from '../engine/measure/metric-families.ts';
import { splitPercentile, valuesNeededFor } from '../engine/measure/percentiles.ts';
import { kindOf } from '../engine/service-runtime/registry.ts';
import type { CompareSpec } from './compare-spec.ts';
import { estimateCost } from './cost-estimate.ts';
import { shortcutOf } from './fast-forward-eligibility.ts';
import { algorithmsOf } from './memory/shortcuts.ts';
import type { Expectation, Scenario } from './scenario.ts';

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

/** The samples of a run have at least 100,000 requests, so they hold a hundred of the failures that this availability allows. */
const AVAILABILITY_MAX = 0.999;
/** The fast-forward is validated up to the p99, which one value in a hundred lies beyond. */
const TAIL_VALUES_MAX = 100;

/** Any metric that is not named here counts as too rare for samples. */
function isDecidedBySamples({ metric, value }: Expectation): boolean {
  if (metric === 'availability.requests' || metric === 'availability.time') return value <= AVAILABILITY_MAX;
  // Invariants are at risk around faults, and that time is simulated in full.
  if (metric === 'violations') return true;
  if (!metric.startsWith('latency.')) return false;
  const split = splitPercentile(metric);
  return split === undefined ? metric.endsWith('.mean') : valuesNeededFor(split.percentile) <= TAIL_VALUES_MAX;
}

/** Their counts are left out of an extrapolated run, or are too rare for its samples. */
const WHOLE_RUN_KEYS = ['monitoring', 'compression', 'security', 'countMessages', 'backups', 'rareEvents'] as const;

const hasOwnMetrics = (entry: object | undefined): boolean =>
  Object.keys((entry as MeteredAlgorithm | undefined)?.metrics ?? {}).length > 0;

/** What a whole run of the scenario gives, and an extrapolated one would omit or blur, as a noun; undefined if there is nothing. */
export function lostByExtrapolation(scenario: Scenario): string | undefined {
  const { expect, objective, verify, services, faults } = scenario;
  return (
    expect.find((expectation) => !isDecidedBySamples(expectation))?.metric ??
    (objective !== undefined && objective.share > AVAILABILITY_MAX ? 'objective' : undefined) ??
    (Object.values(verify).some(Boolean) ? 'verify' : undefined) ??
    WHOLE_RUN_KEYS.find((key) => scenario[key] !== undefined) ??
    algorithmsOf(scenario).find(({ entry }) => hasOwnMetrics(entry))?.subject ??
    services.find((spec) => !kindOf(spec).fastForward?.keepsMetrics?.(spec))?.name ??
    faults.find((fault) => faultKinds.get(fault.kind)?.losesData)?.kind
  );
}

/** The metrics that the section `compare` names. */
export const metricsAskedBy = ({ metrics, until, references = [], answer, claims = [] }: CompareSpec): string[] => [
  ...metrics,
  ...[until, ...references, ...(answer?.parts ?? []), ...claims.map(({ left }) => left)].flatMap((each) =>
    typeof each === 'object' ? each.metric : [],
  ),
];
