/** Parses and runs the text of a scenario. */
import type { RunResult } from '../../src/measure/result.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { type RunOptions, runScenario } from '../../src/simulation/run-scenario.ts';

export function runText(text: string, seed = 1, options: RunOptions = {}): RunResult {
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, seed, options) as RunResult;
}
