/** The only file of the campaign that calls the estimator. */
import type { Result } from '../../src/engine/measure/result.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { assembleEstimate } from '../../src/simulation/assemble-result.ts';
import { whyNoEstimate } from '../../src/simulation/shortcuts/choose-method.ts';
import { followPlan, planEstimates, USUAL_GOAL } from '../../src/simulation/shortcuts/incidents/plan-estimates.ts';

/** Some scenarios would take minutes to reach the usual precision. They stop earlier, with a wider interval. */
const GOAL = { ...USUAL_GOAL, samplesMax: 150, eventsMax: 1_500_000 };

/** The contents of result.json, or why the estimator refuses the scenario. */
export function estimate(scenario: Scenario): Result | string {
  const estimations = whyNoEstimate(scenario) ?? followPlan(planEstimates([scenario], GOAL));
  if (typeof estimations === 'string') return estimations;
  const context = { version: '', interrupted: false, text: '', overrides: [] };
  return assembleEstimate(estimations[0], USUAL_GOAL.precision, context);
}
