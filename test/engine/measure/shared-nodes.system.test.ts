/** What happens to one service's process on a shared node must show in that service's results, and in no other's. */
import { expect, it } from 'vitest';
import { runText } from '../service-runtime/run-text.ts';

const besideAStore = (fault: string) =>
  runText(
    `duration: 60s
topology: {nodes: 3}
services:
  db: {kind: replicated-store, consensus: raft}
  web: {kind: pool, serviceTime: 5ms}
  batch: {kind: batch, scheduler: first-come-first-served}
  members: {kind: membership, detector: swim}
jobs: {reports: {target: batch, arrivals: {constant: 6/min}, tasks: 3, runtime: 15s}}
clients:
  probes: {kind: probe, target: db, every: 1s}
  users: {target: web, arrivals: {poisson: 3/s}}
faults: [{${fault}: all nodes, at: 22s, for: 30s}]`,
    1,
    { skip: false },
  );

it('a halted replica takes no neighbour down, unlike a crash', () => {
  const [halted, crashed] = ['disk-full', 'crash'].map(besideAStore);
  expect(halted.incidents[0].cause).toBe('disk full');
  expect(halted.pools!.web.readyMean).toBe(3);
  // The machines are down for half of the run.
  expect(crashed.pools!.web.readyMean).toBeLessThanOrEqual(1.5);
  expect(halted.batches!.batch.taskFailures).toBe(0);
  expect(crashed.batches!.batch.taskFailures).toBeGreaterThan(0);
});

it('a voter that is stopped beside another service is missing from the quorum', () => {
  const text = `duration: 40s
topology: {nodes: 3}
services:
  ledger: {kind: replicated-store, consensus: raft, nodes: [n1, n2], operations: [{at: 18s, run-on: [n2, n3], order: remove-first}]}
  members: {kind: membership, detector: swim}
clients: {probes: {kind: probe, target: ledger, every: 3s, timeout: 5s}}`;
  const causes = [1, 2, 3, 4, 5, 6].flatMap((seed) => runText(text, seed).incidents.map(({ cause }) => cause));
  expect([...new Set(causes)]).toEqual(['loss of quorum']);
});
