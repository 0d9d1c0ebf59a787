/** The short version of `npm run validate:combinations`. */

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkExperiment } from '../../../bench/combinations/check-experiment.ts';
import {
  type ConditionsName,
  type Experiment,
  experimentNumber,
  experiments,
} from '../../../bench/combinations/generate/experiments.ts';
import { runEqualsCompare } from '../../../bench/combinations/properties/same-values.ts';
import { writeScenario } from '../../../bench/combinations/write-scenario.ts';
import { estimateCost } from '../../../src/scenario/cost-estimate.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { breadth } from '../../full.ts';
import { compiled } from '../../scenario/describe-system.ts';

const SCENARIOS: Record<ConditionsName, number> = {
  healthy: breadth({ ci: 1, full: 8 }),
  saturated: breadth({ ci: 4, full: 150 }),
  faults: breadth({ ci: 1, full: 16 }),
  'planned changes': breadth({ ci: 1, full: 8 }),
  'bad release': breadth({ ci: 1, full: 4 }),
  'one source': breadth({ ci: 1, full: 8 }),
  'several faults': breadth({ ci: 1, full: 8 }),
  'several sources': breadth({ ci: 1, full: 8 }),
  'busy sources': breadth({ ci: 1, full: 2 }),
  settings: breadth({ ci: 1, full: 8 }),
  'lost data': breadth({ ci: 1, full: 8 }),
  anything: breadth({ ci: 1, full: 12 }),
  'several seeds': breadth({ ci: 1, full: 12 }),
  records: breadth({ ci: 1, full: 12 }),
  rewritten: breadth({ ci: 1, full: 4 }),
  skipping: breadth({ ci: 1, full: 4 }),
  'fast-forward': breadth({ ci: 1, full: 4 }),
  'plug-in kind': breadth({ ci: 1, full: 4 }),
  'within tolerance': breadth({ ci: 8, full: 300 }),
  'beyond tolerance': breadth({ ci: 10, full: 150 }),
};

/** The checks of these conditions run their scenario up to dozens of times, so CI draws a small system for them. */
const REPEATING: readonly ConditionsName[] = ['settings', 'several seeds', 'rewritten'];
const PREDICTED_EVENTS_MAX = breadth({ ci: 40_000, full: Infinity });

function isAffordable(experiment: Experiment): boolean {
  if (!REPEATING.includes(experiment.conditions)) return true;
  const parsed = parseScenario(writeScenario(experiment));
  return !parsed.ok || estimateCost({ ...parsed.scenario, runs: 1 }).events <= PREDICTED_EVENTS_MAX;
}

describe('generated whole scenarios', () => {
  // It comes first, because it can only see the first change to an object that several draws share.
  it('do not depend on those that were drawn before', () => {
    const draw = () => Array.from({ length: 100 }, (_, number) => writeScenario(experimentNumber(number)).text);
    expect(draw()).toEqual(draw());
  });

  it.each(Object.entries(SCENARIOS))('have their properties under the conditions "%s"', (conditions, numRuns) => {
    let refused = 0;
    const property = fc.property(experiments(conditions as ConditionsName), (experiment) => {
      fc.pre(isAffordable(experiment));
      const { findings, refusal, isVacuous } = checkExperiment(experiment);
      fc.pre(!isVacuous);
      if (refusal !== undefined) refused++;
      expect(findings, writeScenario(experiment).text).toEqual([]);
    });
    // Three quarters of the drawn systems rule out a fast-forward, or extrapolate nothing.
    fc.assert(property, { seed: 1, numRuns, maxSkipsPerRun: 15 });
    expect(refused).toBeLessThanOrEqual(numRuns / 4);
  });
});

it('a fast-forwarded variant has the values of run', () => {
  const scenario = compiled(`duration: 1h
fastForward: always
services:
  web: {kind: pool, instances: 2, serviceTime: {exponential: 5ms}, calls: [{target: cache}]}
  cache: {kind: cache, instances: 1, origin: db, capacity: 10}
  db: {kind: external, latency: {exponential: 5ms}}
clients: {users: {target: web, arrivals: {poisson: 5/s}, keys: {uniform: 20}, timeout: 1s, retry: none}}
faults: [{crash: each node of web, mtbf: {exponential: 1h}, repair: 30s}]`);
  expect(runScenario(scenario, 1).fastForward?.extrapolatedSeconds).toBeGreaterThan(1000);
  expect(runEqualsCompare(scenario, [1, 2, 3])).toEqual([]);
});
