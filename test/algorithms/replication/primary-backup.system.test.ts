import { describe, expect, it } from 'vitest';
import { primaryBackup } from '../../../src/algorithms/replication/primary-backup/primary-backup.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { findCounterexample } from '../../../src/testing/check/find-counterexample.ts';

interface Story {
  /** Keys of the store, and other services. */
  readonly keys?: string;
  readonly services?: string;
  readonly options?: string;
  readonly faults?: string;
  readonly operations?: string;
  readonly write?: string;
}

/** Five seconds of a store with three replicas, whose clients stand beside the first of them. */
function run({ options = '', faults = '', operations = '', write = '500/s', ...others }: Story, seed = 1) {
  const { keys = '', services = '' } = others;
  const text = `
name: copies
duration: 5s
warmup: 1s
topology:
  zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}
  links: {same-zone: {latency: 1us}, cross-zone: {latency: 5ms}}
  node: {disk: {write: 0s, fsync: 1ms}}
services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: {heartbeatInterval: 100ms, failureTimeout: 500ms${options}}
    operations: [${operations}]
    ${keys}
  ${services}
clients:
  web: {target: store, from: zone a, arrivals: {constant: ${write}}, mix: {write: 100%}, timeout: 4s}
faults: [${faults}]
verify: {linearizability: true}
`;
  const parsed = parseScenario({ name: 'copies.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, seed);
}

/** The first replica is cut off and dies at once: what is on its way to the others does not arrive. */
const DEATH = '{partition: [n1, rest], at: 2s, for: 3s}, {crash: n1, at: 2s, for: 3s}';
const lost = (story: Story): number | undefined => run(story).stores?.store.lostWrites;
const latency = (acknowledge: string): number => {
  const { sum, count } = run({ options: `, acknowledge: ${acknowledge}` }).latency['web.write'];
  return sum / count;
};

describe('primary–backup replication', () => {
  it('loses what was on its way when writes are acknowledged before a backup has them: rate × delay', () => {
    // 500 a second, 5 ms away, and less than one more or fewer.
    expect(lost({ options: ', acknowledge: asynchronous', faults: DEATH })).toBeGreaterThanOrEqual(2);
    expect(lost({ options: ', acknowledge: asynchronous', faults: DEATH })).toBeLessThanOrEqual(3);
  });

  it.each(['synchronous', 'semi-synchronous'])('loses nothing that is %s', (acknowledge) => {
    const result = run({ options: `, acknowledge: ${acknowledge}`, faults: DEATH });
    expect(result.stores?.store.lostWrites).toBe(0);
    expect(result.violations).toEqual([]);
    expect(result.failovers).toHaveLength(1);
  });

  it('goes on as if asynchronous once no backup has answered for the timeout, and then loses writes', () => {
    // Fewer writes than elsewhere: to search a history for an order takes long where many are lost.
    const write = '200/s';
    const silence = '{partition: [n1, n2 and n3], at: 1s, for: 4s}, {crash: n1, at: 1180ms, for: 3s}';
    const options = ', acknowledge: semi-synchronous';
    expect(lost({ options: `${options}, timeout: 100ms`, faults: silence, write })).toBeGreaterThan(15);
    expect(lost({ options: `${options}, timeout: 0s`, faults: silence, write })).toBe(0);
  });

  it('waits for an operator where fail-over is manual', () => {
    const options = ', failover: manual';
    const faults = '{crash: n1, at: 1s, for: 4s}';
    expect(run({ options, faults }).failovers).toMatchObject([{ seconds: 4, censored: true }]);
    const [failover] = run({ options, faults, operations: '{at: 3s, transfer-leadership: n3}' }).failovers;
    expect(failover.seconds).toBeGreaterThan(1.9);
    expect(failover.seconds).toBeLessThan(2.5);
  });

  it('hands over in order without losing a request', () => {
    const result = run({ operations: '{at: 2s, transfer-leadership: n2}' });
    expect(result.availability.requests).toBe(1);
    expect(result.violations).toEqual([]);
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

it('no node is asked for what an asynchronous store has acknowledged and lost', () => {
  const text = `
name: lost after the healing
duration: 150s
warmup: 0s
topology: {nodes: 2, links: {same-rack: {latency: 1ms}}, node: {disk: {write: 0s, fsync: 800ms}, clock: {offset: 0s, drift: 0ppm}}}
services: {store: {kind: replicated-store, replication: primary-backup, options: {acknowledge: asynchronous, heartbeatInterval: 100ms}}}
clients:
  c1: {target: store, operations: [{at: 70.3s, write: x}, {at: 70.7s, write: x}]}
  healed: {target: store, timeout: 60s, operations: [{at: 80s, write: healed}]}
faults: [{isolate: n1, at: 71.7s, for: 8.3s}]
verify: {liveness: {after: 80s, within: 60s}}
`;
  const parsed = parseScenario({ name: 'lost.yaml', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  const { stores, violations } = runScenario(parsed.scenario, 0);
  expect(stores?.store.lostWrites).toBeGreaterThan(0);
  expect(violations).toEqual([]);
});

it('lets no late datagram take from a returning backup what it has acknowledged', () => {
  // Messages take so long that backups are left out and taken in again all the time.
  const calls = `957 cas 1, 359915 write 0, 465460 write 0, 554107 write 0, 629520 delete 0, 714134 write 0, 976664 write 1,
    1102501 write 1, 1184931 write 1, 1410122 write 1, 1416423 write 1, 1445591 write 0, 1481060 write 1, 1493041 write 1,
    1582059 delete 1, 1661077 write 0, 2069685 cas 0, 2077599 write 1, 2551993 write 1, 2634992 write 1`;
  const operations = calls.split(/,\s+/).map((call) => {
    const [at, f, client] = call.split(' ');
    return { at: Number(at), f: f as 'write' | 'cas' | 'delete', key: 'x', client: Number(client) };
  });
  const { violations } = runPlan({
    seed: 13,
    protocol: 'primary-backup',
    voters: 5,
    spares: 0,
    duration: 4_100_000,
    options: { heartbeatInterval: 100_000, failureTimeout: 500_000 },
    transport: 'datagram',
    latency: { min: 25_000, max: 250_000 },
    fsync: { min: 12_500, max: 62_500 },
    operations,
    faults: [],
    adminOperations: [],
    healing: undefined,
  });
  expect(violations).toEqual([]);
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
