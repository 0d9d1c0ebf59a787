/** The scenarios in scenarios/storage meet their own expectations, and open in the playground. */
import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { openRecorder } from '../src/playground/engine/recorder.ts';
import type { Scenario } from '../src/scenario/scenario.ts';
import { assembleResult } from '../src/simulation/assemble-result.ts';
import { runScenario } from '../src/simulation/run-scenario.ts';
import { readScenario } from './scenario/read-scenario.ts';

const folder = fileURLToPath(new URL('../scenarios/storage/', import.meta.url));

/** Each gets one run, unless it expects totals or shares of the runs. Some end early, after what they show. */
const OVERRIDES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'bad-configuration.yaml': {
    runs: '2',
    duration: '4min',
    'clients.users-1.arrivals': '{poisson: 10/s}',
    'clients.users-2.arrivals': '{poisson: 10/s}',
  },
  'copysets-in-a-power-failure.yaml': { runs: '2' },
  'file-system-failures.yaml': { 'clients.users.arrivals': '{poisson: 1/s}' },
  'hot-range-splits.yaml': { duration: '90s' },
  'node-joins-and-leaves.yaml': { 'clients.users.arrivals': '{poisson: 20/s}' },
};

function read(name: string): Scenario {
  const parsed = readScenario(folder + name, { overrides: Object.entries({ runs: '1', ...OVERRIDES[name] }) });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.scenario;
}

it.each(readdirSync(folder))('%s meets its expectations', (name) => {
  const scenario = read(name);
  const runs = Array.from({ length: scenario.runs }, (_, i) => ({
    result: runScenario(scenario, scenario.seed + i),
    wallSeconds: 0,
  }));
  const { expectations } = assembleResult(scenario, runs, { version: '', interrupted: false, text: '', overrides: [] });
  expect(expectations.length).toBeGreaterThanOrEqual(3);
  expect(expectations.filter(({ pass }) => !pass)).toEqual([]);
});

it.each([
  ['hot-range-splits.yaml', /leads \d+ of \d+ ranges/],
  ['file-system-failures.yaml', /live, \d+ blocks/],
])('the playground shows the nodes of %s', (name, status) => {
  expect(JSON.stringify(openRecorder(read(name), 1).record(0))).toMatch(status);
});
