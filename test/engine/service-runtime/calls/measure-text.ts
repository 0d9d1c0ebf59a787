/** Helpers for the tests of calls. Texts are scenarios without their `name`. */
import { lookUpMetric } from '../../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { assembleEstimate } from '../../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { followPlan, planEstimates } from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';
import { compiled } from '../../../scenario/describe-system.ts';

/** Runs a scenario, after checking that it is printed back. The result gives a metric by name; NaN if there is none. */
export function measure(text: string, seed = 1): (metric: string) => number {
  const run = runScenario(compiled(`warmup: 0s\n${text}`), seed, { skip: true });
  if (run === undefined || run.violations.length > 0) throw new Error(JSON.stringify(run?.violations));
  const summary = summarize([run]);
  return (metric) => lookUpMetric(summary, metric) ?? Number.NaN;
}

/** The share of the requests that fail, by an estimate. Throws if the scenario would be run in another way. */
export function estimatedLostShare(text: string): number {
  const scenario = compiled(text);
  const { name, reason } = chooseMethod(scenario);
  if (name !== 'incidents') throw new Error(reason);
  const plan = followPlan(planEstimates([scenario], { precision: 0.1, samplesMax: 20 }));
  if (!Array.isArray(plan)) throw new Error(JSON.stringify(plan));
  const about = { version: '0', interrupted: false, text: '', overrides: [] };
  return 1 - lookUpMetric(assembleEstimate(plan[0] as Estimation, 0.1, about).summary, 'availability.requests')!;
}

export function warningsOf(text: string): string[] {
  const parsed = parseScenario({ name: 'test.yaml', text: `name: test\n${text}`, sha256: '' });
  return parsed.warnings.map(({ message }) => message);
}
