/** The reference of a scenario: independent sequential runs without the fast-forward, whose errors the estimate would share. */

import type { RunResult } from '../../src/engine/measure/result.ts';
import type { ScenarioSource } from '../../src/scenario/files/scenario-source.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { type RealRateScenario, realRateSource } from './generate/real-rates.ts';
import { type TestedScenario, testedSource } from './generate/tested-scenario.ts';

/** By `time`, `requests`, `objective` or `client NAME`. */
export type RunLosses = Readonly<Record<string, readonly [lost: number, all: number]>>;

export interface Reference {
  /** The share of bad requests that the objective allows. */
  readonly budget: number;
  readonly runs: readonly RunLosses[];
}

/** About three CPU-seconds. */
const EVENTS = 1e6;
const RUNS = { min: 5, max: 60 };
/** The budget is one of these multiples of a pilot's loss, so that the chances of meeting it are not all 0 or 1. */
const BUDGET_FACTORS = [0.7, 1, 1.4];

export const compile = (generated: TestedScenario, budget?: number): Scenario => parse(testedSource(generated, budget));

function parse(source: ScenarioSource): Scenario {
  const parsed = parseScenario(source, { force: true });
  if (!parsed.ok) throw new Error(`invalid scenario: ${parsed.problems[0].message}`);
  return parsed.scenario;
}

/** `effort` multiplies the number of runs. A pilot decides that number and the budget, and is not among the runs. */
export function makeReference(generated: TestedScenario, effort: number): Reference {
  if (!('system' in generated)) return referenceByIncidents(generated, effort);
  const run = (scenario: Scenario, index: number): RunResult =>
    runScenario({ ...scenario, fastForward: 'never' }, 100_000 * generated.number + index);
  const pilot = run(compile(generated), 0);
  const [bad, all] = lossesOf(pilot).objective;
  const wanted = (BUDGET_FACTORS[generated.number % BUDGET_FACTORS.length] * bad) / Math.max(1, all);
  const budget = Number(Math.min(0.9, Math.max(1e-4, wanted)).toPrecision(2));
  const scenario = compile(generated, budget);
  const length = effort * Math.min(RUNS.max, Math.max(RUNS.min, Math.floor(EVENTS / pilot.events)));
  return { budget, runs: Array.from({ length }, (_, i) => lossesOf(run(scenario, i + 1))) };
}

/** Each run has one incident, and stands for the mean time from one to the next. */
function referenceByIncidents(generated: RealRateScenario, effort: number): Reference {
  const { incidents } = generated;
  const runs = Array.from({ length: effort * incidents.length }, (_, i): RunLosses => {
    const file = { ...incidents[i % incidents.length], fastForward: 'never' };
    const result = runScenario(parse(realRateSource(file)), 100_000 * generated.number + i);
    const stretch = generated.scale.gapSeconds / result.virtualSeconds;
    return Object.fromEntries(
      Object.entries(lossesOf(result)).map(([name, [lost, all]]) => [name, [lost, stretch * all]]),
    );
  });
  return { budget: 0, runs };
}

function lossesOf({ availability: { time = 1, counts }, objective, latency, unanswered = {} }: RunResult): RunLosses {
  const losses: Record<string, [number, number]> = {
    time: [1 - time, 1],
    requests: [counts.attempted - counts.ok, counts.attempted],
    objective: objective === undefined ? [0, 0] : [objective.unanswered + objective.slow, objective.requests],
  };
  for (const name of Object.keys({ ...latency, ...unanswered })) {
    const client = `client ${name.slice(0, name.lastIndexOf('.'))}`;
    const [lost, all] = losses[client] ?? [0, 0];
    const own = unanswered[name] ?? 0;
    losses[client] = [lost + own, all + own + (latency[name]?.count ?? 0)];
  }
  return losses;
}
