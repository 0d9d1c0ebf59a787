/** Small long scenarios, and their estimates. */
import { scenarioOf } from '../../../../bench/validation/fast-forward/agreement.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import { assembleEstimate } from '../../../../src/simulation/assemble-result.ts';
import {
  type Estimations,
  followPlan,
  isObstacle,
  planEstimates,
  USUAL_GOAL,
} from '../../../../src/simulation/shortcuts/incidents/plan-estimates.ts';
import { drawCandidates } from '../../../../src/simulation/shortcuts/incidents/sample/draw-sample.ts';
import { IncidentSampler } from '../../../../src/simulation/shortcuts/incidents/sample/incident-sampler.ts';
import { episodeTask } from '../../../../src/simulation/shortcuts/incidents/sample/sample-task.ts';
import type { Estimation } from '../../../../src/simulation/shortcuts/incidents/summarize/estimation.ts';

export const CRASH = { crash: 'each node', mtbf: { exponential: '30d' }, repair: '1h' };
export const WEB = { kind: 'pool', instances: 1, serviceTime: '1ms' };
export const PROBES = { kind: 'probe', target: 'web', every: '10s', timeout: '1s', from: 'zone a', retry: 'none' };

export const system = (more: object = {}) =>
  scenarioOf({
    name: 'web',
    duration: '1y',
    runs: 1,
    warmup: '5s',
    controlPlane: 'off',
    topology: { zones: ['a', 'b'] },
    services: { web: WEB },
    clients: { probes: PROBES },
    faults: [CRASH],
    ...more,
  });

export const estimate = (scenario = system()) =>
  followPlan(planEstimates([scenario], USUAL_GOAL)) as readonly Estimation[];

/** Only the first samples of each incident. */
export const pilot = (scenario = system()) =>
  followPlan(planEstimates([scenario], { precision: 0.1, samplesMax: 1 })) as readonly Estimation[];

/** Why the estimate was refused. */
export const reasonOf = (estimations: Estimations) => (isObstacle(estimations) ? estimations.reason : undefined);

export const resultOf = (estimation: Estimation) =>
  assembleEstimate(estimation, 0.1, { version: '0', interrupted: false, text: '', overrides: [] });

export function samplerOf(scenario: Scenario, runs: number): IncidentSampler {
  const sampler = new IncidentSampler(scenario);
  sampler.episodes.extend(runs);
  return sampler;
}

/** The first sample of an incident whose name matches, with that share of the load. */
export function sampleOf(scenario: Scenario, name: RegExp, loadShare: number) {
  const sampler = samplerOf(scenario, 1);
  const load = { loadShare, isClean: true, usual: { ratios: {}, backlog: 0 } };
  return episodeTask(sampler, samplesIn(sampler, name)[0], load).task;
}

/** The first samples of the largest stratum of incidents whose name matches. */
export function samplesIn({ episodes }: IncidentSampler, name: RegExp, count = 1) {
  const stratum = [...episodes.strata.values()]
    .sort((a, b) => b.count - a.count)
    .find(({ label }) => label.order === 1 && name.test(label.name));
  return drawCandidates(stratum?.candidates ?? [], count, 1);
}
