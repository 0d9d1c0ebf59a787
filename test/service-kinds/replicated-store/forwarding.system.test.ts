/** Replicas that forward requests, and callers that keep one connection. Expected values are counts of hops and of requests. */
import { describe, expect, it } from 'vitest';
import { runMetrics } from '../../../src/simulation/run-metrics.ts';
import { problemsOf, runText } from '../../engine/service-runtime/run-text.ts';

const METHODS = ['consensus: raft', 'consensus: multi-paxos', 'replication: primary-backup', 'replication: chain'];

function metricsOf(text: string) {
  const result = runText(`${text}\nverify: {logs: true, linearizability: true}`);
  expect(result.violations).toEqual([]);
  return { result, metrics: runMetrics(result) };
}

/** A hop takes 5 ms. n1 leads, and the client knows only n2. */
const throughFollower = (method: string, keys = '', node = '') => `duration: 20s
topology: {nodes: 3, node: {cores: 1, disk: {fsync: 1ms}, ${node}}, links: {same-zone: {latency: 5ms}}}
services:
  db: {kind: replicated-store, ${method}, operations: [{at: 0s, transfer-leadership: n1}], ${keys}}
clients:
  users: {target: db, arrivals: {constant: 20/s}, mix: {write: 100%}, retry: none}`;

const AT = (node: string) => `clientLibrary: {etcd-client: {endpoints: ${node}}}`;

describe('a forwarded request', () => {
  it.each(METHODS)('takes two more hops with %s', (method) => {
    const [direct, forwarded] = ['n1', 'n2'].map((node) => metricsOf(throughFollower(method, AT(node))).metrics);
    expect(forwarded['latency.users.write.p50'] - direct['latency.users.write.p50']).toBeCloseTo(0.01, 2.7);
  });

  it('counts as load at both replicas, and costs both the CPU time of a request', () => {
    const [leader, follower, other] = metricsOf(throughFollower(METHODS[0], `${AT('n2')}, cpu: {request: 10ms}`)).result
      .load.db;
    for (const node of [leader, follower]) {
      expect(Math.abs(node.requests - 400)).toBeLessThan(10);
      expect(node.busyShare).toBeCloseTo(20 * 0.01, 1.7);
    }
    expect(other.requests).toBeLessThan(10);
  });

  it('needs the bandwidth of the follower', () => {
    // 100 kB take 10 ms at 10 MB/s.
    const latencyOf = (node: string) =>
      metricsOf(
        throughFollower(METHODS[0], AT(node), 'bandwidth: 10MB/s').replace(
          'retry: none',
          'retry: none, valueSize: 100kB',
        ),
      ).metrics['latency.users.write.p50'];
    expect(latencyOf('n2') - latencyOf('n1')).toBeGreaterThan(0.01 + 0.009);
  });
});

describe('forwarding with the session client', () => {
  const failover = (method: string, keys: string) => `duration: 60s
services:
  db: {kind: replicated-store, ${method}, instances: 3, ${keys}}
clients:
  users: {target: db, arrivals: {constant: 30/s}, mix: {read: 100%}, timeout: 30s, retry: {backoff: 1ms..1ms, attempts: 5, budget: unlimited}}
faults: [{kill: leader of db, at: 10s}]`;

  it.each(METHODS.slice(0, 3))('holds reads through a failover that redirects cannot bridge, with %s', (method) => {
    const availability = (keys: string) => metricsOf(failover(method, keys)).metrics['availability.requests'];
    expect(availability('forwarding: true, forwardingTimeout: 20s')).toBe(1);
    expect(availability('')).toBeLessThan(0.99);
  });

  it('finds the leader after every voter has been replaced', () => {
    const { metrics } = metricsOf(`duration: 20s
topology: {nodes: 3}
services:
  db: {kind: replicated-store, consensus: raft, forwarding: true, spares: n3, operations: [{at: 1s, replace: {voters: n3}}]}
clients:
  users: {target: db, retry: {attempts: 20}, operations: [{at: 10s, write: k}]}`);
    expect(metrics['availability.requests']).toBe(1);
  });

  it('is refused for a store without a leader', () => {
    for (const keys of ['forwarding: true', 'clientLibrary: etcd-client'])
      expect(problemsOf(failover('replication: quorum', keys))[0].message).toMatch(/quorum has no leader/);
  });
});

describe('a caller with a shared connection', () => {
  const failedSeconds = (keys: string, fault: string, duration: string, more = '') => {
    const result = runText(`duration: ${duration}
${more}
services:
  db: {kind: replicated-store, consensus: raft, instances: 3}
clients:
  users: {target: db, from: zone a, arrivals: {constant: 5/s}, mix: {write: 100%}, retry: none, ${keys}}
faults: [{${fault}}]`);
    return (result.lostRequests ?? []).reduce((sum, { count }) => sum + count, 0) / 5;
  };

  it('stays with a crashed leader until TCP gives up', () => {
    expect(
      Math.abs(failedSeconds('sharedConnection: {}', 'crash: leader of db, at: 10s', '17min') - 924.6),
    ).toBeLessThan(1);
    expect(failedSeconds('', 'crash: leader of db, at: 10s', '2min')).toBeLessThan(6);
  });

  it('leaves a killed leader at once', () => {
    expect(failedSeconds('sharedConnection: {}', 'kill: leader of db, at: 10s', '2min')).toBeLessThan(3);
  });

  it.each(['', 'fastForward: always'])(
    'stays with a paused leader, whose machine acknowledges its packets (%s)',
    (more) => {
      const seconds = failedSeconds(
        'sharedConnection: {timeout: 5s}',
        'pause: leader of db, at: 10min, for: 10min',
        '30min',
        more,
      );
      expect(Math.abs(seconds - 600)).toBeLessThan(15);
    },
  );
});
