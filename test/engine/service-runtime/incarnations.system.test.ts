/** A restarted process must not be taken for its previous incarnation, nor take the replies that were meant for it. */
import { describe, expect, it } from 'vitest';
import { firstId } from '../../../src/algorithms/incarnation.ts';
import { downSeconds, runText } from './run-text.ts';

describe('firstId', () => {
  const random = (): number => 0.5;

  it('is 0 at first boot, and leaves room for a billion ids in each incarnation', () => {
    expect(firstId({ incarnation: 0, random })).toBe(0);
    expect(firstId({ incarnation: 8, random }) - firstId({ incarnation: 7, random })).toBeGreaterThan(1e9);
  });

  it('keeps the ranges of 100 incarnations apart in a 32-bit counter', () => {
    const starts = Array.from({ length: 100 }, (_, incarnation) => firstId({ incarnation, random }) >>> 0);
    starts.sort((a, b) => a - b);
    expect(Math.min(...starts.slice(1).map((start, i) => start - starts[i]))).toBeGreaterThan(1e7);
  });

  it('draws a range in an environment that does not count incarnations', () => {
    expect(firstId({ random })).not.toBe(firstId({ random: () => 0.6 }));
    expect(Number.isSafeInteger(firstId({ random: () => 0.999_999_999 }) + 1e9)).toBe(true);
  });
});

describe('a late reply to the previous incarnation', () => {
  it('does not answer a version query of CRAQ', () => {
    const result = runText(`duration: 9s
warmup: 0s
topology: {nodes: 3}
services: {store: {kind: replicated-store, replication: craq, transport: datagram}}
clients:
  writer: {kind: scripted, target: store, operations: [{at: 2.3s, write: x, value: 10}, {at: 4.8s, write: x, value: 20}]}
  before: {kind: scripted, target: store, operations: [{at: 2.36s, read: x, via: n2}]}
  after: {kind: scripted, target: store, operations: [{at: 5.1s, read: x, via: n2}]}
faults:
  - {delay: [n3, n2], by: 3s, oneWay: true, at: 2.2s, for: 3s}
  - {crash: n2, at: 2.4s, for: 50ms}
verify: {linearizability: true}`);
    expect(result.violations).toEqual([]);
    expect(result.histories?.map(({ verdict }) => verdict)).toEqual(['linearizable']);
  });

  it('does not end a call of a restarted server to another pool', () => {
    const result = runText(`duration: 60s
warmup: 0s
topology: {nodes: 2}
services:
  web: {kind: pool, nodes: n1, serviceTime: 1ms, calls: [{target: api, timeout: 40s, retry: {attempts: 1}}]}
  api: {kind: pool, nodes: n2, serviceTime: {constant: 15s}}
clients: {users: {target: web, arrivals: {constant: 0.1/s}, timeout: 40s, retry: {attempts: 1}}}
faults: [{stop: n1, at: [13s, 23s, 33s], for: 100ms}]`);
    const { count, sum } = result.latency['users.call'];
    expect(sum / count).toBeGreaterThanOrEqual(15);
  });
});

describe('a server that writes to a store', () => {
  const scenario = (store: string, write: boolean, pool: string, faults: string): string => `duration: 2min
topology: {nodes: 5}
services:
  api: {kind: pool, nodes: n1..n2, serviceTime: 5ms, calls: [{target: db, write: ${write}}]${pool}}
  db: {kind: replicated-store, nodes: n3..n5, ${store}}
clients: {probes: {kind: probe, target: api}}
faults: [${faults}]`;

  it.each([
    ['a crash', 'consensus: raft', '', '{crash: nodes of api, at: 60s, for: 3s}'],
    ['a crash', 'replication: chain', '', '{crash: nodes of api, at: 60s, for: 3s}'],
    ['restarts in batches', 'consensus: multi-paxos', ', releases: [{at: 50s, batch: 1}]', ''],
    ['two rolling releases', 'consensus: raft', ', releases: [{at: 40s}, {at: 80s}]', ''],
  ])('loses no more by %s than one that reads (%s)', (_, store, pool, faults) => {
    const [reading, writing] = [false, true].map((write) => runText(scenario(store, write, pool, faults)));
    expect(downSeconds(writing)).toBeCloseTo(downSeconds(reading), 0);
  });
});

it('three tiers in series are available for the product of their uptimes', () => {
  const result = runText(`duration: 100min
topology: {nodes: 3}
services:
  web: {kind: pool, nodes: n1, serviceTime: 2ms, calls: [{target: api}]}
  api: {kind: pool, nodes: n2, serviceTime: 2ms, calls: [{target: db, write: true}]}
  db: {kind: replicated-store, nodes: n3, consensus: raft}
clients: {probes: {kind: probe, target: web}}
faults:
  - {crash: n1, at: 10min, for: 10min}
  - {crash: n2, at: [12min, 30min], for: 1min}
  - {crash: n2, at: [40min, 50min], for: 4min}
  - {crash: n3, at: 12min, for: 6s}
  - {crash: n3, at: 18min, for: 54s}
  - {crash: n3, at: 41min, for: 54s}
  - {crash: n3, at: 70min, for: 486s}`);
  // Each tier is down for a tenth of the time, and the outages overlap exactly as independent ones do on average.
  const expected = 6000 * (1 - 0.9 * 0.9 * 0.9);
  const restarts = 6;
  const recoverySeconds = 4;
  expect(downSeconds(result)).toBeGreaterThanOrEqual(expected);
  expect(downSeconds(result)).toBeLessThanOrEqual(expected + restarts * recoverySeconds);
});
