/** The only file of the campaign that calls the estimator. */

import type { Result } from '../../src/engine/measure/result.ts';
import { rulesOutFastForward } from '../../src/scenario/memory/messages.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { assembleEstimate } from '../../src/simulation/assemble-result.ts';
import { assembleRough } from '../../src/simulation/assemble-rough.ts';
import { whyNoEstimate } from '../../src/simulation/shortcuts/choose-method.ts';
import type { Estimation } from '../../src/simulation/shortcuts/incidents/estimation.ts';
import { followPlan, planEstimates, USUAL_GOAL } from '../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { planRoughChain } from '../../src/simulation/shortcuts/incidents/rough-chain.ts';

/** Some scenarios would take minutes to reach the usual precision. They stop earlier, with a wider interval. */
const GOAL = { ...USUAL_GOAL, samplesMax: 150, eventsMax: 1_500_000 };

const CONTEXT = { version: '', interrupted: false, text: '', overrides: [] };

export interface Estimated {
  /** The contents of result.json, or why the estimator refuses the scenario. */
  readonly result: Result | string;
  /** The first answer that stands: that of the first round, or of a chained run if the estimate is refused. */
  readonly rough: Result | undefined;
  /** If one of the checks has refused it: the estimate that would have been the answer. */
  readonly unchecked?: Result;
}

export function estimate(scenario: Scenario): Estimated {
  const rounds: Estimation[] = [];
  const goal = { ...GOAL, onRound: (estimation: Estimation) => void rounds.push(estimation) };
  const estimations = whyNoEstimate(scenario) ?? followPlan(planEstimates([scenario], goal));
  const resultOf = (estimation: Estimation): Result => assembleEstimate(estimation, USUAL_GOAL.precision, CONTEXT);
  if (typeof estimations !== 'string')
    return { result: resultOf(estimations[0]), rough: assembleRough(rounds[0], 'first samples', CONTEXT) };
  const chained = followPlan(planRoughChain(scenario, rulesOutFastForward(estimations)));
  const last = isFromCheck(estimations) ? rounds.at(-1) : undefined;
  return {
    result: estimations,
    rough: chained && assembleRough(chained, 'chained run', CONTEXT),
    unchecked: last && resultOf(last),
  };
}

export const isFromCheck = (obstacle: string): boolean =>
  obstacle.startsWith('in a chained run') || rulesOutFastForward(obstacle);
