/** Skipping idle time in a store whose connections need TLS handshakes. */
import { expect, it } from 'vitest';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../services/control-plane/clusters.ts';

it('skips nothing, and ends, if handshakes can take longer than a timeout while a bare quorum runs', () => {
  const scenario = scenarioOf(`
duration: 60s
topology: {zones: [a, b]}
services: {db: {kind: replicated-store, consensus: raft, instances: 2}}
clients: {users: {target: db, timeout: 3ms, arrivals: {poisson: 1/s}, mix: {write: 100%}, retry: none}}
security: {traffic: {db: {protocol: mutual-tls, version: "1.2"}}}`);
  expect(runScenario(scenario, 1).skippedSeconds).toBe(0);
});

it.each([
  ['5s', '1min'],
  // Several lifetimes pass between two requests.
  ['1min', '10s'],
])('gives the CPU time of a full simulation with a probe every %s and connections that last %s', (every, age) => {
  const scenario = scenarioOf(`
duration: 10min
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: raft, options: {heartbeatInterval: 300ms}}}
clients: {probes: {kind: probe, target: db, every: ${every}, timeout: 2s}}
security: {traffic: {db: {protocol: mutual-tls, resumption: none, maxConnectionAge: ${age}}}}`);
  const [skipped, simulated] = [true, false].map((skip) => runScenario(scenario, 1, { skip })!);
  const [a, b] = [skipped, simulated].map(({ load }) => load.db.reduce((sum, { busyShare }) => sum + busyShare, 0));
  expect(skipped.skippedSeconds).toBeGreaterThan(200);
  expect(Math.abs(a / b - 1)).toBeLessThan(0.025);
});
