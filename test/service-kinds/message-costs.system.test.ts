/** The CPU time and the bytes of messages limit a service, and its result says so. Expected values are the work of the busiest node. */
import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { assembleResult } from '../../src/simulation/assemble-result.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';

function run(text: string) {
  const parsed = parseScenario({ name: 'test', text: `name: test\n${text}`, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  const result = runScenario(parsed.scenario, 1);
  const context = { version: '', interrupted: false, text: '', overrides: [] };
  const whole = assembleResult(parsed.scenario, [{ result, wallSeconds: 0 }], context);
  return {
    result,
    service: whole.summary.system!.services.s,
    causes: whole.summary.causes!,
    load: whole.summary.peakLoad!.s,
  };
}

const expectNear = (value: number | undefined, expected: number): void =>
  expect(Math.abs(value! / expected - 1), `${value}`).toBeLessThan(0.1);

const TIMING = 'electionTimeout: 150ms..300ms, heartbeatInterval: 50ms';
const UNBATCHED = `options: {${TIMING}, maxEntriesPerMessage: 1}`;
const STORE = 'kind: replicated-store, replication';

const throughputOf = (service: string, nodes: number, fsync = '1ms', warmup = '500ms'): number =>
  run(`duration: 400ms
warmup: ${warmup}
topology: {nodes: ${nodes}, node: {cores: 2, disk: {fsync: ${fsync}}}}
services: {s: {${service}}}
clients: {users: {kind: closed, target: s, concurrency: 100, mix: {write: 100%}, keys: {uniform: 1000}}}`).service
    .throughput!;

describe('a saturated leader', () => {
  it.each([
    // Two cores share 140 µs. With 25 replicas, one thread has to send 24 messages.
    [3, '1ms', 2 / 140e-6],
    [25, '10us', 1 / 480e-6],
    [25, '5ms', 1 / 480e-6],
  ])('of %i replicas with syncs of %s pays for each message', (nodes, fsync, expected) => {
    expectNear(throughputOf(`${STORE}: multi-paxos, ${UNBATCHED}`, nodes, fsync), expected);
  });

  it('of a range pays too', () => {
    const store = `kind: sharded-store, ranges: 1, replicas: 5, cpu: {message: 100us}, ${UNBATCHED}`;
    expectNear(throughputOf(store, 5, '1ms', '2s'), 1 / 400e-6);
  });

  it.each([`raft, options: {${TIMING}}`, `multi-paxos, options: {${TIMING}}`, 'primary-backup'])(
    'batches in %s',
    (protocol) => {
      expect(throughputOf(`${STORE}: ${protocol}, cpu: {message: 200us}`, 5, '10us')).toBeGreaterThan(3 / 800e-6);
    },
  );
});

describe('the bandwidth of nodes', () => {
  // Each can serve 100 requests a second.
  const POOL = 's: {kind: pool, instances: 2, serviceTime: 1ms, responseSize: 100kB, node: {bandwidth: 5MB/s}}';
  const RAFT = `s: {${STORE}: raft, instances: 3, node: {bandwidth: 20MB/s}}`;
  const SYSTEMS = [
    ['a pool', POOL, 'target: s'],
    [
      'a pool behind another',
      `${POOL}, web: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: s}]}`,
      'target: web',
    ],
    [
      'a load balancer',
      's: {kind: load-balancer, instances: 1, target: web, node: {bandwidth: 10MB/s}}, web: {kind: pool, instances: 3, serviceTime: 1ms, responseSize: 100kB}',
      'target: s',
    ],
    ['a store', RAFT, 'target: s, mix: {write: 100%}, valueSize: 100kB'],
  ];
  const under = (services: string, client: string, rate: number, duration: string) =>
    run(`duration: ${duration}
services: {${services}}
clients:
  users: {${client}, arrivals: {poisson: ${rate}/s}, timeout: 1s, retry: none}`);

  it.each(SYSTEMS)('is named as the bottleneck of %s', (_, services, client) => {
    const { service, causes, load } = under(services, client, 130, '15s');
    expect(service.bottleneck).toBe('bandwidth');
    expect(causes.lostRequests.rows[0]).toMatchObject({ service: 's', cause: 'bandwidth saturated' });
    expect(causes.lostRequests.rows[0].share).toBeGreaterThan(0.9);
    expect(load.resource).toBe('bandwidth');
  });

  it('keeps the blame although a follower has just been away', () => {
    const { causes } = run(`duration: 25s
topology: {nodes: 5, node: {bandwidth: 20MB/s}}
services: {s: {kind: replicated-store, consensus: raft, options: {leaderPreference: voter-order, leaderPreferenceDelay: 1s}}}
clients:
  users: {target: s, arrivals: {schedule: [{rate: 20/s}, {at: 10s, rate: 240/s, for: 3s}]}, mix: {write: 100%}, valueSize: 100kB, timeout: 2s}
faults: [{crash: n4, at: 2s, for: 10s}]`);
    expect(causes.lostRequests.rows[0]).toMatchObject({ cause: 'bandwidth saturated' });
    expect(causes.lostRequests.rows[0].share).toBeGreaterThan(0.5);
  });

  it.each(SYSTEMS)('has its use extrapolated for %s', (_, services, client) => {
    const { service, result } = under(services, client, 40, '20min\nfastForward: always');
    expect(result.fastForward).toBeDefined();
    expectNear(service.bandwidthUtilization, 0.4);
    expect(service.bottleneck).toBeUndefined();
  });
});

it.each([
  ['quorum', '30s'],
  ['epaxos', '1s'],
  ['chain', '1s'],
])('blames the disks of %s for a burst of twice their bandwidth, with a timeout of %s', (replication, timeout) => {
  const { causes } = run(`duration: 20s
topology: {nodes: 3, node: {disk: {bandwidth: 5MB/s}}}
services: {s: {${STORE}: ${replication}}}
clients:
  users: {target: s, arrivals: {schedule: [{rate: 5/s}, {at: 1s, rate: 100/s, for: 5s}]}, mix: {write: 100%}, valueSize: 100kB, timeout: ${timeout}, retry: none}`);
  expect(causes.lostRequests.rows.map(({ cause }) => cause)).toEqual(['disk stall']);
});
