/** A caller with shared connections uses the servers to which it is connected. Expected values follow from the timers of gRPC and TCP. */
import { describe, expect, it } from 'vitest';
import { balancingAlgorithms } from '../../../src/algorithms/balancing/registry.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { estimatedLostShare } from '../../engine/service-runtime/calls/measure-text.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';

const RATE = 30;
const FIXED_LIST = 'balancers: {discovery: 1h}';
const SHARED = 'sharedConnection: {}';
const SHORT = 'sharedConnection: {timeout: 2s}';

interface System {
  readonly web: string;
  readonly fault?: string;
  readonly client?: string;
  readonly head?: string;
  readonly front?: string;
}

const text = ({ web, fault = '', client = SHARED, head = 'duration: 100s', front }: System): string => `${head}
services: {web: {kind: pool, waitTime: 5ms, concurrency: 1000, ${web}}, ${front ? `front: {${front}}` : ''}}
clients: {users: {target: ${front ? 'front' : 'web'}, arrivals: {constant: ${RATE}/s}, retry: none, ${client}}}
faults: [${fault}]`;

const run = (system: System): RunResult => runText(text(system));
const lost = ({ availability: { counts } }: RunResult): number => counts.attempted - counts.ok;
const served = ({ load }: RunResult): number[] => load.web.map(({ requests }) => requests);

const expectNear = (value: number, expected: number, within: number): void =>
  expect(Math.abs(value - expected), `${value}, expected ${expected}`).toBeLessThanOrEqual(within);

describe('a killed server', () => {
  const fault = '{kill: web-2, at: 2s, for: 5s}';
  const head = 'duration: 20s';

  it.each([...balancingAlgorithms.keys()])('costs at most its request in flight under %s', (balancer) => {
    expect(lost(run({ web: `instances: 3, balancer: ${balancer}`, fault, head }))).toBeLessThanOrEqual(1);
  });

  it.each([
    ['a load balancer', `kind: load-balancer, instances: 1, target: web, healthChecks: none, retry: none, ${SHARED}`],
    ['a pool', `kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: web, ${SHARED}}]`],
  ])('costs no more behind %s', (_, front) => {
    expect(lost(run({ web: 'instances: 3', fault, head, front, client: '' }))).toBeLessThanOrEqual(1);
  });

  it('costs nothing if it has had no request yet', () => {
    expect(lost(run({ web: 'instances: 20', fault: '{kill: web-2, at: 1ms}', head: `${head}\nwarmup: 0s` }))).toBe(0);
  });

  it('gets no request in a panic', () => {
    const web = 'instances: 3, healthChecks: {every: 1s}, balancers: {panicThreshold: 100%}';
    expect(lost(run({ web, fault, head }))).toBeLessThanOrEqual(1);
  });

  it('keeps its share if each request takes a persistent connection of its own', () => {
    const client = 'persistentConnections: {count: 1, requests: 1}';
    const web = `instances: 3, balancer: round-robin, ${FIXED_LIST}`;
    // It starts for 1 s.
    expectNear(lost(run({ web, fault, head, client })), (RATE * 6) / 3, 2);
  });

  it('leaves its keys to the other servers of a cache', () => {
    const result = runText(`${head}
services:
  db: {kind: pool, instances: 1, serviceTime: 1ms}
  web: {kind: cache, mode: read-through, instances: 3, origin: db, capacity: 1000}
clients: {users: {target: web, arrivals: {constant: ${RATE}/s}, retry: none, ${SHARED}}}
faults: [${fault}]`);
    expect(lost(result)).toBeLessThanOrEqual(1);
  });
});

describe('the only server, killed for 50 s', () => {
  const fault = '{kill: web-1, at: 10s, for: 50s}';

  // The waits are 1, 1.6, 2.56, … s. The eighth ends at 69.9 s, and their jitter adds up to a standard deviation of 4 s.
  it('fails calls at once until the back-off has ended, and the kill gets the blame', () => {
    const result = run({ web: `instances: 1, ${FIXED_LIST}`, fault });
    expectNear(lost(result) / RATE, 69.9, 12);
    expect(result.errors['no-backend']).toBeGreaterThanOrEqual(lost(result) - 1);
    expect(result.lostRequests?.map(({ sourceKind }) => sourceKind)).toEqual(['kill']);
  });

  it('is used 2 s after its restart if service discovery lists it anew', () => {
    expectNear(lost(run({ web: 'instances: 1', fault })) / RATE, 52, 0.2);
  });

  it('is used when it passes its health checks again', () => {
    const web = `instances: 1, ${FIXED_LIST}, healthChecks: {every: 1s, healthyAfter: 1}`;
    expectNear(lost(run({ web, fault })) / RATE, 51.5, 0.6);
  });
});

describe('a crashed server', () => {
  const web = `instances: 3, balancer: round-robin, ${FIXED_LIST}`;
  const fault = '{crash: web-2, at: 10s, for: 30s}';

  it('keeps its share until the retransmission at 51.2 s meets a reset', () => {
    expectNear(lost(run({ web, fault })), (RATE * 51.2) / 3, 3);
  });

  it('keeps it until the timeout of the connection, and gets it back with the SYN of the second try', () => {
    const result = run({ web, fault, client: SHORT });
    expectNear(lost(result), (RATE * 2) / 3, 2);
    // The first try lasts from 12 s to 32 s. The second begins at 33 s, and its SYN at 40 s or 44 s finds the server ready.
    expectNear(served(result)[1], (RATE * (100 - 34)) / 3, 35);
  });
});

it('calls wait for the first try to reconnect to the only server', () => {
  const result = run({ web: 'instances: 1', fault: '{isolate: web-1, at: 10s, for: 3s}', client: SHORT });
  expectNear(lost(result), RATE * 2, 2);
});

describe('new servers get their share', () => {
  it.each([
    ['after scaling', 'instances: 2, spares: 1, operations: [{at: 10s, scale: 3}]'],
    ['after a release', 'instances: 3, releases: [{at: 10s}]'],
  ])('%s', (_, web) => {
    const system = { web: `${web}, balancer: round-robin` };
    const result = run(system);
    const plain = served(run({ ...system, client: '' }));
    expect(lost(result)).toBe(0);
    for (const [server, requests] of served(result).entries()) expectNear(requests, plain[server], 5);
  });
});

describe('long runs', () => {
  const web = 'balancer: round-robin, startUp: {readiness: 0s}';

  it('use a server again within one back-off and one try after a partition', () => {
    const head = 'duration: 3h\nfastForward: always\ncontrolPlane: off';
    const result = run({
      web: `instances: 3, ${web}`,
      fault: '{isolate: web-1, at: 1h, for: 1h}',
      client: SHORT,
      head,
    });
    expect(result.fastForward?.extrapolatedSeconds).toBeGreaterThan(3600);
    expectNear(served(result)[0] / (RATE / 3), 2 * 3600 - 144, 150);
  });

  it('estimate the back-off after each of the kills of a year', () => {
    const fault = '{kill: web-1, every: 7d, for: 50s}';
    const head = 'duration: 1y\nruns: 1\ncontrolPlane: off';
    const share = estimatedLostShare(text({ web: `instances: 1, ${web}`, fault, client: SHORT, head }));
    expectNear((share * 365 * 86_400) / 52, 69.9, 7);
  });
});
