import type { Result, RunResult } from '../../../src/engine/measure/result.ts';
import { serviceLoads } from '../../../src/report/load/service-loads.ts';
import { assembleResult } from '../../../src/simulation/assemble-result.ts';
import { type RunOptions, runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../engine/measure/overview/run-text.ts';

/** The result of the seeds from 1 on, of which the report draws the first. */
export function resultOf(text: string, runs = 1, options: RunOptions = {}): Result {
  const scenario = scenarioOf(text);
  const finished = Array.from({ length: runs }, (_, i) => ({
    result: runScenario(scenario, i + 1, { timeline: i === 0, overview: i === 0, ...options }) as RunResult,
    wallSeconds: 0,
  }));
  return assembleResult(scenario, finished, { version: '', interrupted: false, text, overrides: [] });
}

export const loadsOf = (...given: Parameters<typeof resultOf>) => serviceLoads(resultOf(...given));

export const users = (target: string, arrivals: string, more = ''): string =>
  `clients: {users: {target: ${target}, arrivals: {${arrivals}}, timeout: 5s, retry: none, ${more}}}`;
