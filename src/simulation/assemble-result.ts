/** From finished runs to the contents of result.json. */
import { lookUpMetric } from '../measure/metrics.ts';
import type { Result, RunResult, ScenarioText } from '../measure/result.ts';
import { summarize } from '../measure/summarize.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { evaluateExpectation } from './expectation.ts';

export interface FinishedRun {
  readonly result: RunResult;
  readonly wallSeconds: number;
}

/** At least one run. */
export function assembleResult(
  scenario: Scenario,
  finished: readonly FinishedRun[],
  context: Pick<Result, 'version' | 'engine' | 'interrupted'> & Pick<ScenarioText, 'text' | 'overrides' | 'plugins'>,
): Result {
  const runs = finished.map(({ result }) => result);
  const summary = summarize(runs);
  return {
    schema: 1,
    version: context.version,
    ...(context.engine === undefined ? {} : { engine: context.engine }),
    scenario: {
      name: scenario.name,
      sha256: scenario.sha256,
      text: context.text,
      overrides: context.overrides,
      ...(context.plugins === undefined ? {} : { plugins: context.plugins }),
      durationSeconds: scenario.duration / 1e6,
      runs: scenario.runs,
    },
    interrupted: context.interrupted,
    runs: finished.map(({ result, wallSeconds }) => ({
      seed: result.seed,
      fingerprint: result.fingerprint,
      virtualSeconds: result.virtualSeconds,
      skippedSeconds: result.skippedSeconds,
      wallSeconds,
      events: result.events,
      incidents: result.incidents,
      ...(result.histories === undefined ? {} : { histories: result.histories }),
    })),
    summary,
    violations: runs.flatMap(({ violations }) => violations),
    expectations: scenario.expect.map((expectation) =>
      evaluateExpectation(expectation, (metric) => lookUpMetric(summary, metric)),
    ),
  };
}
