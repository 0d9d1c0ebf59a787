/** What the oracles have in common: checks, and scenario files as objects. */
import { stringify } from 'yaml';
import type { Trace } from '../../src/engine/kernel/trace.ts';
import type { Result } from '../../src/engine/measure/result.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { assembleResult } from '../../src/simulation/assemble-result.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { isMapping, type Mapping } from '../combinations/generate/draw.ts';

export interface OracleVerdict {
  /** `refused`: the file is invalid. `excepted`: the check fails, and an exception gives the reason. */
  readonly outcome: 'right' | 'warned' | 'refused' | 'excepted' | 'wrong';
  readonly detail?: string;
}

export interface OracleCheck {
  readonly name: string;
  run(): OracleVerdict;
}

/** Values by their dotted path. A last step `+` appends to a list, and undefined removes a key. */
export type Edits = Readonly<Record<string, unknown>>;

export function edited(file: Mapping, ...all: readonly (Edits | undefined)[]): Mapping {
  const copy = JSON.parse(JSON.stringify(file));
  for (const [path, value] of all.flatMap((edits) => Object.entries(edits ?? {}))) {
    const steps = path.split('.');
    let parent = copy;
    for (const [i, step] of steps.slice(0, -1).entries()) {
      if (!isMapping(parent[step])) parent[step] = steps[i + 1] === '+' ? [] : {};
      parent = parent[step];
    }
    parent[path.endsWith('+') ? parent.length : steps.at(-1)!] = structuredClone(value);
  }
  return copy;
}

export interface SimulatedFile {
  readonly scenario: Scenario;
  readonly result: Result;
  /** From reading the file and from running it. */
  readonly warnings: readonly string[];
}

/** Simulates every event. Returns the first error if the file is refused. */
export function simulateFile(file: Mapping, watch?: (trace: Trace) => void, seeds = [1]): SimulatedFile | string {
  const parsed = parseScenario({
    name: 'oracle.yaml',
    text: stringify(file, { aliasDuplicateObjects: false }),
    sha256: '',
  });
  if (!parsed.ok) return parsed.problems[0].message;
  const { scenario } = parsed;
  const runs = seeds.map((seed) => ({ result: runScenario(scenario, seed, { skip: false, watch })!, wallSeconds: 0 }));
  const result = assembleResult(scenario, runs, { version: '', interrupted: false, text: '', overrides: [] });
  return { scenario, result, warnings: [...parsed.warnings.map(({ message }) => message), ...(result.warnings ?? [])] };
}
