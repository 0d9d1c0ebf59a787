/** Where just a quorum runs, one slow disk makes a request late: such syncs are drawn where calendar is skipped. */
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';

function run(text: string, seed: number, skip: boolean): RunResult {
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, seed, { skip }) as RunResult;
}

describe('simulated time skipped while just a quorum runs', () => {
  it('has as many late requests as if it had been simulated', () => {
    const scenario = `name: impatient
duration: 3h
topology: {nodes: 3, node: {disk: {fsync: {lognormal: {median: 4ms, p99: 60ms}}}}}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 1s, timeout: 150ms, retry: {attempts: 1}}}
faults: [{crash: n3, at: 1s, for: 1d}]
`;
    const [skipped, simulated] = [true, false].map((skip) => [1, 2].map((seed) => run(scenario, seed, skip)));
    for (const { skippedSeconds } of skipped) expect(skippedSeconds).toBeGreaterThan(0.3 * 10_800);
    const [a, b] = [skipped, simulated].map((runs) => runs.reduce((sum, { incidents }) => sum + incidents.length, 0));
    // Incidents are independent, so both numbers are Poisson; a difference of 4.4 standard deviations has a chance of 10⁻⁵.
    expect(b).toBeGreaterThan(20);
    expect(Math.abs(a - b)).toBeLessThan(4.4 * Math.sqrt(a + b));
  });

  it('takes a year of it in a moment', () => {
    const scenario = `name: two of three
duration: 1y
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: store, every: 10s, timeout: 1s}}
faults: [{crash: n3, at: 1d, for: 1y}]
`;
    const { skippedSeconds, virtualSeconds, events } = run(scenario, 1, true);
    expect(skippedSeconds / virtualSeconds).toBeGreaterThan(0.9999);
    expect(events).toBeLessThan(50_000);
  });
});
