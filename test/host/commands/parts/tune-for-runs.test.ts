import { describe, expect, it } from 'vitest';
import { isBrief } from '../../../../src/host/commands/parts/tune-for-runs.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';

function store(duration: string, runs: number): Scenario {
  const text = `name: A store
duration: ${duration}
runs: ${runs}
topology: {nodes: 5}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 100ms}}
faults: [{crash: leader of store, every: 10min, for: 20s}]`;
  const parsed = parseScenario({ name: 'store.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

describe('the work of a thread', () => {
  it('is brief for a few short runs, but not for many runs or variants', () => {
    expect(isBrief([store('1h', 5)], 1, true)).toBe(true);
    expect(isBrief([store('1h', 200)], 1, true)).toBe(false);
    expect(isBrief(Array(40).fill(store('1h', 5)), 1, true)).toBe(false);
  });

  it('is shared only among as many threads as there are runs', () => {
    expect(isBrief([store('1h', 200)], 64, true)).toBe(true);
    expect(isBrief([store('200h', 1)], 64, true)).toBe(false);
  });
});
