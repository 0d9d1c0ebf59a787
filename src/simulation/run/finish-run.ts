/** Turns a run that has reached the end of its measured period into its result. */

import { toSeconds } from '../../core/time.ts';
import { type LimitCounts, limitCountersOf } from '../../engine/measure/limit-counts.ts';
import type { RunFacts } from '../../engine/measure/observe-run.ts';
import { policyMetersOf } from '../../engine/measure/policy-metrics.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import type { Simulation } from '../build-simulation.ts';
import { SPARED_MESSAGES } from '../defaults/attack-defaults.ts';
import { finishRequests } from '../finish-requests.ts';
import { neverAnsweredIn } from '../never-answered.ts';
import { withServiceSeries } from '../observe-servers.ts';
import { systemCost } from '../system-cost.ts';
import { untouchedFaults } from '../untouched-faults.ts';
import type { RunParts } from './build-run.ts';
import type { ProgressReporter } from './progress-reporter.ts';

/** Returns undefined if `onProgress` stopped the run. */
export function finishRun(run: RunParts, progress: ProgressReporter): RunResult | undefined {
  const { simulation, driver, observer } = run;
  const { scenario } = simulation;
  // The facts are read first: the events after the measured period only decide the outcome of its in-flight requests.
  const facts = factsOf(run);
  const isWhole = simulation.kernel.now >= simulation.end;
  if (isWhole && !finishRequests(simulation, () => observer.inFlight, progress.report)) return undefined;
  const measured = observer.finish({ ...facts, ...driver.shortcut?.facts?.() });
  run.records?.addFailovers(measured.failovers);
  run.records?.finish();
  const untouched = untouchedFaults(simulation);
  const blind = [...simulation.services.values()].flatMap(({ blindSafeguards = [] }) => [...blindSafeguards]);
  blind.push(...(simulation.gated?.blindSafeguards() ?? []));
  const limitCounts = limitCountsOf(simulation);
  return {
    ...measured,
    ...(measured.overview && { overview: withServiceSeries(measured.overview, scenario, measured) }),
    cost: systemCost(scenario, measured),
    ...(untouched.length > 0 && { untouchedFaults: untouched }),
    ...neverAnsweredIn(simulation, measured),
    ...(blind.length > 0 && { blindSafeguards: blind }),
    ...(Object.keys(limitCounts).length > 0 && { limitCounts }),
  };
}

function limitCountsOf({ scenario, kernel, faults }: Simulation): LimitCounts {
  const spared = new Map<string, number>();
  for (const [name, kind] of new Map(scenario.faults.map((spec) => [spec.partOf ?? spec.name, spec.kind]))) {
    const count = faults.reachOf(name).spared;
    if (count > 0) spared.set(kind, (spared.get(kind) ?? 0) + count);
  }
  return {
    ...limitCountersOf(kernel).results(),
    ...policyMetersOf(kernel).limitCounts(),
    ...(spared.size > 0 && { [SPARED_MESSAGES]: Object.fromEntries(spared) }),
  };
}

function factsOf({ simulation, limit, check, machineLoad }: RunParts): RunFacts {
  const { scenario, seed, kernel } = simulation;
  return {
    seed,
    fingerprint: kernel.fingerprint.toString(),
    virtualSeconds: toSeconds(scenario.duration),
    skippedSeconds: toSeconds(kernel.skipped - kernel.fastForwarded),
    events: kernel.events,
    violations: [...limit.violations, ...check.finish(kernel.now)].sort((a, b) => a.atSeconds - b.atSeconds),
    histories: scenario.verify.linearizability ? check.histories : undefined,
    unchecked: check.unchecked,
    load: machineLoad.read(),
  };
}
