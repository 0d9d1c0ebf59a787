/** What `run` and `compare` make of a generated scenario, in this thread. */
import { isAnsweredOutcome } from '../../src/engine/kernel/observations/is-answered.ts';
import type { Trace } from '../../src/engine/kernel/trace.ts';
import { metricInfo } from '../../src/engine/measure/metric-info.ts';
import type { Result, RunResult } from '../../src/engine/measure/result.ts';
import { findingsOf } from '../../src/report/findings/findings.ts';
import { answerNumber } from '../../src/report/findings/harm-messages.ts';
import type { KeyNumber } from '../../src/report/findings/key-number.ts';
import { keyNumbers } from '../../src/report/findings/key-numbers.ts';
import { renderSummary } from '../../src/report/text/summary.ts';
import type { ScenarioSource } from '../../src/scenario/files/scenario-source.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { assembleResult } from '../../src/simulation/assemble-result.ts';
import { assembleComparison, type ComparedRun } from '../../src/simulation/compare/assemble-comparison.ts';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { findCauses } from '../../src/simulation/compare/find-causes.ts';
import { measureRun } from '../../src/simulation/compare/measure-run.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import type { Subject } from './generate.ts';

const CONTEXT = { version: '', interrupted: false, text: '', overrides: [] };

/** `settings`: as `--set` takes them. Throws if the scenario is not valid. */
export function scenarioWith(source: ScenarioSource, settings: Readonly<Record<string, unknown>> = {}): Scenario {
  const overrides = Object.entries(settings).map(([path, value]) => [path, JSON.stringify(value)] as const);
  const parsed = parseScenario(source, { overrides });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

/** A simulated request of a client that is no probe. Times are in seconds. */
export interface UserRequest {
  readonly client: string;
  readonly madeAt: number;
  readonly endedAt: number;
  readonly isAnswered: boolean;
}

function recordRequests(scenario: Scenario, trace: Trace, requests: UserRequest[]): void {
  const users = new Set(scenario.clients.flatMap(({ name, kind }) => (kind === 'probe' ? [] : name)));
  trace.subscribe('operation', (operation) => {
    const { type, client, invokedAt, time } = operation;
    if (type !== 'invoke' && users.has(client))
      requests.push({ client, madeAt: invokedAt / 1e6, endedAt: time / 1e6, isAnswered: isAnsweredOutcome(operation) });
  });
}

/** The first run is the one that is drawn. `requests` gets those of that run, in the order of their ends. */
export const makeRuns = (scenario: Scenario, skip = true, requests?: UserRequest[]): RunResult[] =>
  Array.from({ length: scenario.runs }, (_, i) => {
    const watch = i === 0 && requests ? (trace: Trace) => recordRequests(scenario, trace, requests) : undefined;
    return runScenario(scenario, scenario.seed + i, { skip, overview: i === 0, watch }) as RunResult;
  });

/** `causeBudget`: as `--cause-budget`. */
export function resultOf(scenario: Scenario, runs: readonly RunResult[], causeBudget = 0): Result {
  const causes = causeBudget > 0 ? findCauses(scenario, runs, { budget: causeBudget }) : undefined;
  const finished = runs.map((result) => ({ result, wallSeconds: 0 }));
  return assembleResult(scenario, finished, { ...CONTEXT, causes });
}

/** The text of `run --full`, without wrapped lines. */
export const summaryOf = (result: Result): string => renderSummary(result, { color: false, width: 1000 });

/** The labelled numbers of the summary, with its answer if that is one. */
export function rowsOf(result: Result): KeyNumber[] {
  const findings = findingsOf(result);
  return [answerNumber(findings, result) ?? [], keyNumbers(findings, result)].flat();
}

/** Makes the runs of both variants once. The returned function compares them under some expectations, by the metrics of those. */
export function prepareComparison({ source, axis }: Subject, runs: number): (expect: readonly string[]) => Comparison {
  const variantsWith = (expect: readonly string[]): Scenario[] =>
    axis.values.map((value) => scenarioWith(source, { runs, expect, [axis.path]: value }));
  const measured = variantsWith([]).flatMap((scenario, variant) =>
    Array.from({ length: runs }, (_, i) => {
      const seed = scenario.seed + i;
      return { ...measureRun(scenario, seed), variant, seed } as ComparedRun;
    }),
  );
  return (expressions) => {
    const scenarios = variantsWith(expressions);
    const { expect } = scenarios[0];
    return assembleComparison(measured, {
      ...CONTEXT,
      scenario: { ...CONTEXT, name: '', description: '', sha256: '' },
      axes: [axis],
      metrics: expect.map(({ metric }) => metric),
      expect,
      scenarios,
    });
  };
}

/** The expectation that a user would write for a limit, which is in the units of result.json. */
export function expectationOn(metric: string, operator: string, limit: number): string {
  const { unit } = metricInfo(metric);
  const written = (value: number, decimals: number): number => Number(value.toFixed(decimals));
  const bound = unit === 'share' ? `${written(100 * limit, 6)}%` : written(limit, 6) + (unit === 'seconds' ? 's' : '');
  return `${metric} ${operator} ${bound}`;
}
