import { describe, expect, it } from 'vitest';
import { primaryBackup } from '../../../src/algorithms/replication/primary-backup/primary-backup.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { findCounterexample } from '../../../src/testing/check/find-counterexample.ts';
import { latency, run } from './primary-backup-store.ts';

describe('primary–backup replication', () => {
  it('waits for an operator where fail-over is manual', () => {
    const options = ', failover: manual';
    const faults = '{crash: n1, at: 1s, for: 4s}';
    expect(run({ options, faults }).failovers).toMatchObject([{ seconds: 4, censored: true }]);
    const [failover] = run({ options, faults, operations: '{at: 3s, transfer-leadership: n3}' }).failovers;
    expect(failover.seconds).toBeGreaterThan(1.9);
    expect(failover.seconds).toBeLessThan(2.5);
  });

  it('brings a replica up to date whose disk was replaced', () => {
    const result = run({ faults: '{wipe: n2, at: 1s}', options: ', snapshotEvery: 100, logKept: 10' });
    expect(result.violations).toEqual([]);
    expect(result.availability.requests).toBe(1);
  });

  it('answers later the more replicas a write waits for', () => {
    // The disk; there and back again, and a disk there.
    expect(latency('asynchronous')).toBeLessThan(0.004);
    expect(latency('synchronous')).toBeGreaterThan(0.01);
  });

  it('replaces no node while the store that keeps its configuration has no quorum', () => {
    const services =
      'etcd: {kind: replicated-store, consensus: raft, options: {electionTimeout: 100ms..200ms, heartbeatInterval: 20ms}}';
    const story = { keys: 'configuration: etcd', services };
    const crash = '{crash: n1, at: 1s, for: 4s}';
    const seconds = ({ failovers }: ReturnType<typeof run>) =>
      failovers.find(({ service }) => service === 'store')?.seconds;
    expect(seconds(run({ ...story, faults: crash }))).toBeLessThan(1);
    const result = run({ ...story, faults: `${crash}, {crash: n3, at: 1s, for: 2s}` });
    expect(seconds(result)).toBeGreaterThan(2);
    expect(result.violations).toEqual([]);
  });
});

describe('a store with replicas that rest', () => {
  it('is skipped to the next fault, with the same metrics', () => {
    const text = `
name: rest
duration: 2h
warmup: 30s
topology: {nodes: 3}
services:
  store: {kind: replicated-store, replication: primary-backup}
clients:
  probes: {kind: probe, target: store, every: 1s, timeout: 1s}
faults: [{crash: n1, at: 20min, for: 5min}, {crash: leader of store, at: 80min, for: 5min}]
`;
    const parsed = parseScenario({ name: 'rest.yaml', text, sha256: '' });
    if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
    const [skipped, simulated] = [true, false].map((skip) => runScenario(parsed.scenario, 1, { skip }) as RunResult);
    expect(skipped.skippedSeconds).toBeGreaterThan(0.4 * 7200);
    expect(skipped.events).toBeLessThan(0.7 * simulated.events);
    expect(skipped.availability.time).toBeCloseTo(simulated.availability.time ?? 0, 4);
    expect(skipped.failovers.length).toBe(simulated.failovers.length);
  });
});

describe('a scheme that promises more than it keeps', () => {
  const guarantees = () => ({ linearizable: true, durable: true, convergent: true });

  it('is found out by a property test', () => {
    const hasty = { ...primaryBackup, name: 'hasty', guarantees };
    const options = { configuration: { acknowledge: 'asynchronous' }, numRuns: 300, shrinkRuns: 20 };
    const found = findCounterexample(hasty, options);
    expect(['acknowledged-writes-kept', 'linearizability']).toContain(found?.property);
  });
});
