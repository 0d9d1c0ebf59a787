/** Parses and runs the text of a scenario. */

import type { Result, RunResult } from '../../src/engine/measure/result.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { assembleResult } from '../../src/simulation/assemble-result.ts';
import { type RunOptions, runScenario } from '../../src/simulation/run-scenario.ts';

export function scenarioOf(text: string): Scenario {
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return parsed.scenario;
}

export const runText = (text: string, seed = 1, options: RunOptions = {}): RunResult =>
  runScenario(scenarioOf(text), seed, options) as RunResult;

/** The result of one run. */
export const resultOfText = (text: string, seed = 1): Result =>
  assembleResult(scenarioOf(text), [{ result: runText(text, seed), wallSeconds: 0 }], {
    version: 'test',
    interrupted: false,
    text,
    overrides: [],
  });
