/** The short version of `npm run validate:combinations`. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { checkExperiment } from '../../../bench/combinations/check-experiment.ts';
import { type ConditionsName, experiments } from '../../../bench/combinations/generate/experiments.ts';
import { writeScenario } from '../../../bench/combinations/write-scenario.ts';

const SCENARIOS: Record<ConditionsName, number> = {
  healthy: 8,
  faults: 16,
  'planned changes': 8,
  'bad release': 4,
  anything: 12,
  rewritten: 4,
  skipping: 4,
  'fast-forward': 4,
};

describe('generated whole scenarios', () => {
  it.each(Object.entries(SCENARIOS))('have their properties under the conditions "%s"', (conditions, numRuns) => {
    let refused = 0;
    const property = fc.property(experiments(conditions as ConditionsName), (experiment) => {
      const { findings, refusal } = checkExperiment(experiment);
      if (refusal !== undefined) refused++;
      expect(findings, writeScenario(experiment).text).toEqual([]);
    });
    fc.assert(property, { seed: 1, numRuns });
    expect(refused).toBeLessThanOrEqual(numRuns / 4);
  });
});
