import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { DEATH, lost, run } from './primary-backup-store.ts';

describe('primary–backup replication', () => {
  it('loses what was on its way when writes are acknowledged before a backup has them: rate × delay', () => {
    const writes = lost({ options: ', acknowledge: asynchronous', faults: DEATH });
    // 500 a second, 5 ms away, and less than one more or fewer.
    expect(writes).toBeGreaterThanOrEqual(2);
    expect(writes).toBeLessThanOrEqual(3);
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

  it('hands over in order without losing a request', () => {
    const result = run({ operations: '{at: 2s, transfer-leadership: n2}' });
    expect(result.availability.requests).toBe(1);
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
