import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { assembleResult } from '../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { readScenario } from '../../scenario/read-scenario.ts';

/** One run of each, which ends after what it shows. */
it.each([
  ['queue-absorbs-an-outage', '320s'],
  ['poison-message', '140s'],
])('scenarios/%s.yaml meets its expectations', (name, duration) => {
  const path = fileURLToPath(new URL(`../../../scenarios/${name}.yaml`, import.meta.url));
  const parsed = readScenario(path, { overrides: Object.entries({ runs: '1', duration }) });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const { scenario } = parsed;
  const runs = [{ result: runScenario(scenario, scenario.seed), wallSeconds: 0 }];
  const { expectations } = assembleResult(scenario, runs, { version: '', interrupted: false, text: '', overrides: [] });
  expect(expectations.length).toBeGreaterThanOrEqual(5);
  expect(expectations.filter(({ pass }) => !pass)).toEqual([]);
});
