import { expect, it } from 'vitest';
import { runText } from '../overview/run-text.ts';

const stalled = (client: string): string => `duration: 70s
topology: {nodes: 3}
services: {db: {kind: replicated-store, replication: primary-backup, options: {acknowledge: synchronous}}}
clients: {${client}}
faults:
  - {name: stall, slow-disk: n2, stall: 1min, at: 10s, for: 1min}
  - {name: fence, isolate: n2, at: 30s, for: 40s}`;

it.each(['1s', '22s'])('blames no fault for the downtime before it, with probes that wait for %s', (timeout) => {
  const { run } = runText(stalled(`probes: {kind: probe, target: db, every: 500ms, timeout: ${timeout}}`));
  const segments = run.incidents.flatMap((incident) => incident.segments);
  expect(segments[0]).toMatchObject({ source: 'stall' });
  for (const { startSeconds } of segments.filter(({ source }) => source === 'fence'))
    expect(startSeconds).toBeGreaterThan(28);
});

it('blames no fault for the requests that another one had long held up', () => {
  const { run } = runText(
    stalled('users: {target: db, arrivals: {constant: 2/s}, mix: {write: 100%}, timeout: 22s, retry: none}'),
  );
  const fenced = run.overview!.bursts.filter(({ source }) => source === 'fence');
  expect(run.lostRequests![0].source).toBe('stall');
  for (const { startSeconds } of fenced) expect(startSeconds).toBeGreaterThan(28);
});

it('charges a lost request to its own shard', () => {
  const { run } = runText(`duration: 20s
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: raft, shards: 4}}
clients: {users: {target: db, arrivals: {poisson: 60/s}, keys: {uniform: 5000}, timeout: 1s}}
faults: [{kill: n2 and n3, at: 5s, for: 10s}]`);
  const lost = Object.values(run.errorsByService!).map((errors) => Object.values(errors).reduce((a, b) => a + b));
  expect(lost).toHaveLength(4);
  expect(Math.max(...lost) / Math.min(...lost)).toBeLessThan(1.6);
});

it.each([1, 3])('extrapolates all requests of a store with %i shards, up to the end of the run', (shards) => {
  const { run } = runText(
    `duration: 1d
fastForward: always
services:
  db: {kind: replicated-store, consensus: raft, instances: 3, shards: ${shards}}
clients: {users: {target: db, arrivals: {constant: 20/s}, keys: {uniform: 5000}}}`,
    1,
    { sample: { requests: 1000 } },
  );
  expect(run.fastForward?.extrapolatedSeconds).toBeGreaterThan(80_000);
  expect(run.load.db.reduce((sum, { requests }) => sum + requests, 0) / (20 * 86_400)).toBeCloseTo(1, 1);
});

it.each([
  ['raft', 'none', 'overload'],
  ['multi-paxos', 'none', 'overload'],
  ['raft', '{attempts: 3, backoff: 1ms..2ms, budget: 1%}', 'retry-budget'],
])('blames the refusals of a %s leader on its handover, with retry: %s', (consensus, retry, error) => {
  const { run } = runText(`duration: 4s
warmup: 6s
topology: {zones: [a, b, c], links: {cross-zone: {latency: 50ms}}}
services:
  db:
    kind: replicated-store
    consensus: ${consensus}
    instances: 3
    operations: [{at: 1s, transfer-leadership: db-2}, {at: 3s, transfer-leadership: db-3}]
clients: {users: {target: db, arrivals: {poisson: 200/s}, mix: {write: 100%}, retry: ${retry}}}`);
  expect(run.errors[error]).toBeGreaterThan(0);
  expect([...new Set(run.lostRequests!.map(({ cause }) => cause))]).toEqual(['leadership transfer']);
});
