import { describe, expect, it } from 'vitest';
import { breadth } from '../../full.ts';
import { runText } from '../service-runtime/run-text.ts';

const USERS = 'clients: {users: {target: store, arrivals: {constant: 20/s}, mix: {write: 100%}, timeout: 1s}}';
const THROUGH_POOL = `  web: {kind: pool, nodes: [n4], serviceTime: 1ms, calls: [{target: store, write: true}]}
clients: {users: {target: web, arrivals: {constant: 20/s}, timeout: 1s}}`;

/** The failovers after a fault, each with the number of writes that began and succeeded within it. n3 leads at first. */
function failoversAfter(store: string, fault: string, load = USERS) {
  const text = `duration: 20s
warmup: 5s
topology: {nodes: 4}
faults: [{${fault}, at: 3s}]
services:
  store: {kind: replicated-store, nodes: n1..n3, replication: ${store}, operations: [{at: 0s, transfer-leadership: n3}]}
${load}`;
  const writes: { from: number; to: number }[] = [];
  const { failovers } = runText(text, 1, {
    watch: (trace) =>
      trace.subscribe('operation', ({ type, invokedAt, time }) => {
        if (type === 'ok') writes.push({ from: invokedAt / 1e6, to: time / 1e6 });
      }),
  });
  return failovers.map(({ startSeconds, seconds }) => ({
    seconds,
    writes: writes.filter(({ from, to }) => from > startSeconds && to < startSeconds + seconds).length,
  }));
}

const LOADS = [USERS, THROUGH_POOL];
const UNSTABLE = 'options: {preVote: false, checkQuorum: false}';
const QUICK = 'heartbeatInterval: 200ms, failureTimeout: 2s';

describe('a failover', () => {
  it.each([
    `raft, ${UNSTABLE}`,
    `multi-paxos, ${UNSTABLE}`,
    `chain, options: {${QUICK}}`,
    `primary-backup, options: {${QUICK}, acknowledge: semi-synchronous}`,
    `primary-backup, options: {${QUICK}, acknowledge: asynchronous}`,
    `primary-backup, options: {${QUICK}, acknowledge: asynchronous, selfFencing: false}, sentinels: replicas`,
  ])('includes no answered write: %s', (store) => {
    const failovers = [
      'partition: [n2, n3]',
      'link-loss: [n2, n3], share: 90%',
      'partition: [n1 and n2, n3]',
      'isolate: n3',
      'isolate: n3, clients: false',
    ].flatMap((fault, index) =>
      breadth({ ci: [LOADS[index % 2]], full: LOADS }).flatMap((load) => failoversAfter(store, fault, load)),
    );
    expect(failovers.length).toBeGreaterThan(0);
    expect(failovers.filter(({ writes }) => writes > 0)).toEqual([]);
  });

  it('lasts only for the election if a replica deposes a leader that it cannot hear, however rare writes are', () => {
    const failovers = failoversAfter(`multi-paxos, ${UNSTABLE}`, 'partition: [n2, n3]', USERS.replace('20/s', '6/min'));
    expect(failovers.length).toBeGreaterThan(0);
    expect(Math.max(...failovers.map(({ seconds }) => seconds))).toBeLessThan(0.1);
  });
});
