import { describe, expect, it } from 'vitest';
import { expectWithin, extrapolatedShare, failedOf } from '../../../simulation/shortcuts/fast-forward/paired-runs.ts';
import { observe } from '../channels/systems.ts';
import { runText } from '../run-text.ts';

const RAFT = 'kind: replicated-store, consensus: raft';

const system = (
  access: string,
  { rest = '', db = RAFT, duration = '30s', reports = 'target: db, mix: {write: 1}' } = {},
): string => `
name: access
duration: ${duration}
warmup: 5s
services:
  db: {${db}, instances: 3}
  auth: {kind: pool, instances: 1, serviceTime: 1ms}
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: db, write: true}]}
clients:
  users: {target: db, arrivals: {constant: 10/s}, retry: {attempts: 1}}
  reports: {${reports}, arrivals: {constant: 2/s}}
security: {access: {db: {${access}}}}
${rest}`;

const READ_ONLY = 'permissions: {users: all, reports: read, web: none}';
/** The server takes two more seconds to start. */
const OUTAGE = 'faults: [{stop: nodes of auth, at: 10s, for: 10s}]';

describe('access control', () => {
  it.each([RAFT, 'kind: replicated-store, replication: chain', 'kind: sharded-store'])(
    'denies a write once, logs it, and gives it its cause: %s',
    (db) => {
      const { seen, metrics, causes, violated } = observe(system(`via: auth, ${READ_ONLY}`, { db }), 'audit');
      expect(metrics['errors.denied']).toBe(60);
      expect(seen.at(-1)).toMatchObject({ service: 'db', identity: 'reports', action: 'write', decision: 'denied' });
      expect([causes.includes('access denied'), violated]).toEqual([true, []]);
    },
  );

  it('blames the store that denies a pool', () => {
    const { run } = observe(system(READ_ONLY, { reports: 'target: web' }));
    expect(run.lostRequests).toMatchObject([{ service: 'db', cause: 'access denied', count: 60 }]);
  });

  it('fails closed while the authorization service is down', () => {
    const { metrics, violated } = observe(system(`via: auth, ${READ_ONLY}`, { rest: OUTAGE }));
    expectWithin('lost requests', metrics['lostRequests.cause.authorization-down.count'], 144, 0.05);
    expect(metrics['lostRequests.source.stop.count']).toBe(metrics['lostRequests.cause.authorization-down.count']);
    expect([metrics['security.db.unauthorized'], violated]).toEqual([0, []]);
  });

  it.each([
    ['a client', { reports: 'target: db, mix: {write: 1}' }],
    ['a client of a chain', { db: 'kind: replicated-store, replication: chain' }],
    ['a pool', { reports: 'target: web' }],
  ])('fails open, and the invariant reports the write of %s', (_, settings) => {
    const { metrics, violated } = observe(
      system(`via: auth, onOutage: fail-open, ${READ_ONLY}`, { rest: OUTAGE, ...settings }),
    );
    expect(violated).toEqual(['authorized-writes']);
    expectWithin('let in', metrics['security.db.unauthorized'], 24, 0.1);
  });

  it('keeps a revoked permission for no longer than its cache', () => {
    const access = 'via: auth, cache: 10s, permissions: {users: all, reports: all, web: none}, revoke: {reports: 10s}';
    const { seen, metrics, violated } = observe(system(access), 'audit');
    expect(seen[0].time).toBeGreaterThan(11e6);
    expect(seen[0].time).toBeLessThan(20.6e6);
    expect([metrics['security.db.unauthorized'] > 0, violated]).toEqual([true, []]);
  });

  it('agrees with a fast-forward about an outage that outlasts the cache, and about a revocation', () => {
    const access = 'via: auth, cache: 30s, permissions: {users: all, reports: all, web: none}, revoke: {reports: 4h}';
    const text = system(access, { duration: '5h', rest: 'faults: [{stop: nodes of auth, at: 1h, for: 2h}]' });
    const { run, metrics } = observe(text, 'fault', { fastForward: 'always' });
    expect(extrapolatedShare(run)).toBeGreaterThan(0.5);
    expectWithin('outage', metrics['lostRequests.cause.authorization-down.count'], 12 * 7200, 0.02);
    expectWithin('revocation', metrics['lostRequests.cause.access-denied.count'], 2 * 3600, 0.02);
    expectWithin('all', failedOf(run), 12 * 7200 + 2 * 3600, 0.02);
  });
});

it('does not take the order of deliveries for the order of writes that wait for an authorizer', () => {
  const { violations } = runText(`
duration: 5s
warmup: 1s
services:
  db: {kind: replicated-store, instances: 3, replication: quorum}
  api:
    {kind: pool, instances: 3, serviceTime: 5ms, calls: [{target: db, write: true}, {target: db, write: true, parallel: true}]}
  authorizer: {kind: external, latency: {uniform: 1ms..20ms}}
clients:
  users: {target: api, arrivals: {poisson: 10/s}, keys: {uniform: 1000}}
security:
  access: {db: {permissions: {api: all}, via: authorizer, cache: 0s}}
verify: {logs: true}`);
  expect(violations).toEqual([]);
});
