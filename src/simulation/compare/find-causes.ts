/** The search for causes in the calling thread. */

import type { MeasuredCauses } from '../../engine/measure/causes/measured-causes.ts';
import { summarizeRepairs } from '../../engine/measure/repair/repair-metrics.ts';
import type { RunResult } from '../../engine/measure/result.ts';
import { summarize } from '../../engine/measure/summarize.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import type { Override } from '../../scenario/parse-scenario.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { type CauseSearch, searchOfRuns } from '../causes/cause-search.ts';
import { runExperiment } from '../causes/run-experiment.ts';
import { evaluateAll, metricsNamedBy } from '../expectation.ts';
import { intervalContext } from '../shortcuts/fault-schedule/interval-context.ts';
import { harmsOf } from '../worst-harm.ts';
import { suspectSettings } from './remedies/suspect-settings.ts';

export interface CauseOptions {
  /** A factor for the work of the experiments, as `--cause-budget`. Default: 1. */
  readonly budget?: number;
  /** As for the runs. Default: true. */
  readonly skip?: boolean;
  /** What the scenario was parsed from, and its overrides. Without a source, no setting is tried. */
  readonly source?: ScenarioSource;
  readonly overrides?: readonly Override[];
}

/** Runs the scenario again without its sources, to find what the worst harm of `runs` is due to. Undefined if they have none. */
export function findCauses(
  scenario: Scenario,
  runs: readonly RunResult[],
  { budget, skip, source, overrides }: CauseOptions = {},
): MeasuredCauses | undefined {
  const summary = summarize(
    runs,
    intervalContext(scenario, summarizeRepairs(runs)?.timeToRepair.mean),
    metricsNamedBy(scenario.expect),
  );
  const [worst] = harmsOf({ summary, expectations: evaluateAll(scenario.expect, summary, runs.length) });
  if (worst === undefined) return undefined;
  const subject = source && { source, options: { overrides, force: true }, scenario };
  const search = searchOfRuns(scenario, runs, worst.measure, {
    effort: budget,
    findSuspects: (run) =>
      subject ? suspectSettings(subject, run, worst.measure, summary.system?.services) : undefined,
    thins: skip !== false,
  });
  completeSearch(search, skip);
  return search.causes();
}

export function completeSearch(search: CauseSearch, skip?: boolean): void {
  for (const round of search.rounds())
    for (const experiment of round) search.record(experiment, runExperiment(experiment, { skip }));
}
