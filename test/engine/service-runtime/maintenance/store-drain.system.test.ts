import { describe, expect, it } from 'vitest';
import { isAnsweredOutcome } from '../../../../src/engine/kernel/observations/is-answered.ts';
import { runText } from '../run-text.ts';

/** Runs a store for users who never retry. `lost` has the start times, in seconds, of their unanswered requests. */
function run(store: string, rest = '', mix = '{read: 50%, write: 50%}') {
  const lost: number[] = [];
  const result = runText(
    `duration: 100s
warmup: 10s
topology: {regions: {eu: {zones: {a: {nodes: 5}}}}}
services:
  db: {kind: replicated-store, nodes: [n1, n2, n3], ${store}}
clients:
  users: {target: db, timeout: 3s, arrivals: {constant: 5/s}, mix: ${mix}, keys: {uniform: 100}, retry: none}
${rest}`,
    1,
    {
      watch: (trace) =>
        trace.subscribe('operation', (operation) => {
          const { type, invokedAt } = operation;
          if (type !== 'invoke' && invokedAt >= 0 && !isAnsweredOutcome(operation)) lost.push(invokedAt / 1e6);
        }),
    },
  );
  return { lost, outcomes: Object.values(result.changes ?? {}).map(({ outcome }) => outcome) };
}

const MAINTENANCE = 'maintenance: {kernel: {at: 5s, nodes: [n1, n2, n3], takes: 10s}}';
const ANY_REPLICA = ['replication: craq', 'replication: primary-backup, options: {reads: any}'];

describe('careful maintenance of a store', () => {
  it.each(['consensus: raft', 'replication: primary-backup', 'replication: chain'])(
    'restarts the only replica, which has no successor to hand over to (%s)',
    (store) => {
      const { changes, incidents } = runText(`duration: 100s
topology: {nodes: 1}
services: {db: {kind: replicated-store, ${store}}}
clients: {probes: {kind: probe, target: db, every: 1s, timeout: 500ms}}
maintenance: {kernel: {at: 5s, takes: 10s}}`);
      expect(changes?.kernel.outcome).toBe('done');
      expect(incidents).toHaveLength(1);
      expect(incidents[0].downSeconds).toBeGreaterThanOrEqual(10);
      expect(incidents[0].downSeconds).toBeLessThan(20);
    },
  );

  it.each([...ANY_REPLICA, 'replication: chain', 'replication: quorum', 'replication: quorum, transport: datagram'])(
    'loses no request (%s)',
    (store) => {
      expect(run(store, MAINTENANCE)).toEqual({ lost: [], outcomes: ['done'] });
    },
  );

  it.each(['replication: quorum', 'consensus: raft'])(
    'loses no call of servers that start while a replica is off (%s)',
    (store) => {
      const { incidents, changes } = runText(`duration: 60s
topology: {regions: {eu: {zones: {a: {nodes: 9}}}}}
services:
  db: {kind: replicated-store, nodes: n1..n3, ${store}, transport: datagram}
  api: {kind: pool, nodes: n4..n9, initial: 3, serviceTime: 5ms, calls: [{target: db}], releases: [{at: 10s, strategy: rolling}]}
clients:
  probes: {kind: probe, target: api, every: 200ms, timeout: 1s}
maintenance: {kernel: {at: 5s, nodes: [n1], takes: 50s}}`);
      expect(changes?.kernel.outcome).toBe('done');
      expect(incidents).toEqual([]);
    },
  );

  it('ends although a leader preference moves the leadership back', () => {
    const store = 'consensus: multi-paxos, shards: 2, options: {leaderPreferenceDelay: 3s}';
    expect(run(store, 'maintenance: {kernel: {at: 6s, nodes: [n1, n2], takes: 2s}}').outcomes).toEqual(['done']);
  });

  it('ends although a replica is removed while it is off', () => {
    const store = 'consensus: raft, operations: [{at: 10s, remove: n3}]';
    expect(run(store, 'maintenance: {kernel: {at: 2s, nodes: [n3], takes: 20s}}').outcomes).toEqual(['done']);
  });

  it.each(['n2', 'n3'])('loses no request if the leadership is transferred to %s while n2 is leaving', (heir) => {
    // Without failsafe mode, the removal of n2 takes effect only when its lease has expired.
    const transfer = `operations: [{at: 8s, transfer-leadership: ${heir}}]`;
    const store = `replication: primary-backup, options: {failsafeMode: false}, ${transfer}`;
    const maintenance = 'maintenance: {kernel: {at: 5s, nodes: [n2], takes: 2s}}';
    expect(run(store, maintenance)).toEqual({ lost: [], outcomes: ['done'] });
  });

  it('loses no request on old connections to a replica that is back quickly', () => {
    const maintenance = 'maintenance: {kernel: {at: 5s, nodes: [n1, n2, n3], takes: 2s}}';
    expect(run('replication: chain', maintenance)).toEqual({ lost: [], outcomes: ['done'] });
  });

  it('ends while the store moves to other nodes', () => {
    const store = 'replication: craq, operations: [{at: 3s, run-on: [n3, n4, n5]}]';
    expect(run(store, MAINTENANCE).outcomes).toEqual(['done', 'done']);
  });
});

describe('a client that may ask any replica', () => {
  it.each(ANY_REPLICA)('asks no replica that has yet to join or has left (%s)', (store) => {
    expect(run(`${store}, operations: [{at: 10s, run-on: [n3, n4, n5]}]`).lost).toEqual([]);
  });

  it('avoids a crashed replica', () => {
    const faults = 'faults: [{crash: n2, at: 10s, for: 20s}, {crash: n3, at: 50s, for: 50s}]';
    const { lost } = run('replication: quorum, transport: datagram', faults, '{read: 100%}');
    // Without a connection to break, a crash shows only when an attempt times out.
    expect(lost.filter((at) => (at > 14 && at < 50) || at > 54)).toEqual([]);
  });
});
