/** A replica that restarts often: what that costs, and that it is the same replica as before. */
import { describe, expect, it } from 'vitest';
import type { ApplyObservation } from '../../../src/engine/kernel/observation.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

describe('frequent restarts', () => {
  const run = (consensus: string): { readonly result: RunResult; readonly applied: readonly ApplyObservation[] } => {
    const text = `name: restarts\nduration: 40s
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: ${consensus}}}
clients: {web: {target: store, arrivals: {constant: 250/s}, mix: {read: 20%, write: 30%, append: 50%}, keys: {uniform: 20}}}
faults: [{crash: leader of store, every: 5s, for: 1s}]
verify: {logs: true, linearizability: true}
`;
    const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
    if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
    const applied: ApplyObservation[] = [];
    const result = runScenario(parsed.scenario, 1, {
      skip: false,
      watch: (trace) => trace.subscribe('apply', (observation) => void applied.push(observation)),
    });
    return { result: result as RunResult, applied };
  };

  it.each(['raft', 'multi-paxos'])('do not apply the whole log of %s again each time', (consensus) => {
    const { result, applied } = run(consensus);
    expect(result.violations).toEqual([]);
    expect(result.histories?.map(({ verdict }) => verdict)).toEqual(['linearizable']);
    expect(result.failovers.length).toBeGreaterThan(5);
    const length = applied.reduce((longest, { index }) => Math.max(longest, index), 0);
    expect(length).toBeGreaterThan(5000);
    // Each of three replicas applies each entry once, and after a restart those since its last checkpoints.
    expect(applied.length).toBeLessThan(3 * length + 2048 * result.failovers.length);
  });
});
