import type { Result, RunResult } from '../../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { assembleResult } from '../../../../src/simulation/assemble-result.ts';
import { type RunOptions, runScenario } from '../../../../src/simulation/run-scenario.ts';

export function scenarioOf(text: string) {
  const parsed = parseScenario({ name: 'test', text: `name: test\n${text}`, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

/** One run with its overview, and the result of it. */
export function runText(text: string, seed = 1, options: RunOptions = {}): { run: RunResult; result: Result } {
  const scenario = scenarioOf(text);
  const run = runScenario(scenario, seed, { timeline: true, overview: true, ...options }) as RunResult;
  const context = { version: '', interrupted: false, text, overrides: [] };
  return { run, result: assembleResult(scenario, [{ result: run, wallSeconds: 0 }], context) };
}

export const pool = (settings: string, rate: number, rest = ''): string => `duration: 100s
topology: {zones: [a, b, c], node: {cores: 1}}
services: {web: {kind: pool, ${settings}}}
clients: {users: {target: web, arrivals: {poisson: ${rate}/s}, timeout: 1s, retry: none}}
${rest}`;

export const YEAR_OF_A_STORE = `duration: 1y
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: db, every: 1s}}
faults: [{crash: leader of db, at: 100d, for: 10min}, {kill: nodes of db, at: 200d, for: 20s}]`;

export const balanceOf = (text: string, seed = 1, service = 'web') => runText(text, seed).run.loadBalance![service];
