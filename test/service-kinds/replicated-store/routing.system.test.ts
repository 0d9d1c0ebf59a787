/** Stores that are called through a DNS name or a load balancer. */
import { describe, expect, it } from 'vitest';
import { memoryOf } from '../../../src/scenario/memory/shortcuts.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { PoolSpec } from '../../../src/service-kinds/pool/pool.ts';
import { estimatedLostShare, measure } from '../../engine/service-runtime/calls/measure-text.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';

const FAST = 'heartbeatInterval: 200ms, failureTimeout: 2s';
const DB = `db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {${FAST}, promotionDelay: 4s}}`;

const lostSeconds = (text: string, seconds: number, seed = 1): number =>
  seconds * (1 - measure(text, seed)('availability.requests'));

/** How many more seconds a run loses with the fast-forward than without. */
function lostByFastForward(text: string, seconds: number): number {
  const [fast, full] = ['always', 'never'].map((mode) => measure(`fastForward: ${mode}\n${text}`));
  expect(fast('extrapolatedSeconds')).toBeGreaterThan(0);
  return seconds * (full('availability.requests') - fast('availability.requests'));
}

/** The estimated seconds that each of the 52 failovers of a year loses. The store itself needs about 6 s. */
function estimatedPerFailover(front: string): number {
  const share = estimatedLostShare(`duration: 1y
runs: 1
services: {front: {${front}}, ${DB}}
clients: {users: {target: front, arrivals: {poisson: 2/s}, timeout: 1s, retry: none}}
faults: [{crash: leader of db, every: 7d, for: 5min}]`);
  return (share * 365 * 86_400) / 52;
}

it.each([
  [
    'a name',
    'kind: pool, instances: 8, serviceTime: 1ms, calls: [{target: db, write: true, dns: {ttl: 2min, delay: 1min}}]',
    6 + 60 + 60,
  ],
  [
    'a load balancer',
    'kind: load-balancer, instances: 2, target: db, healthChecks: {every: 20s, unhealthyAfter: 1, healthyAfter: 4}',
    6 + 70,
  ],
])('an estimate by incidents has the time that %s takes to follow', (_, front, seconds) => {
  expect(Math.abs(estimatedPerFailover(front) / seconds - 1)).toBeLessThan(0.1);
});

describe('a name of the primary', () => {
  const system = (
    call: string,
    rest = 'duration: 120s\nfaults: [{kill: leader of db, at: 20s, for: 3s}]',
  ): string => `${rest}
services:
  app: {kind: pool, instances: 40, serviceTime: 1ms, balancer: round-robin, calls: [{target: db, write: true, ${call}}]}
  ${DB}
clients: {users: {target: app, arrivals: {constant: 40/s}, retry: none}}`;
  const lost = (call: string): number => lostSeconds(system(call), 120);

  it('adds its delay and half of its TTL to a failover', () => {
    const added = lost('dns: {ttl: 20s, delay: 5s}') - lost('dns: {ttl: 0s}');
    // Three standard errors of the mean of 40 uniform waits.
    expect(Math.abs(added - 15)).toBeLessThan((3 * 20) / Math.sqrt(12 * 40));
  });

  it('leaves persistent connections with a former primary that returns before the name has moved', () => {
    const through = (connections: string): number =>
      lost(`dns: {ttl: 0s, delay: 5s}, persistentConnections: {${connections}}`);
    // Each server connects again within a second of the return at 23 s.
    expect(through('')).toBeCloseTo(100, 0);
    expect(Math.abs(through('lifetime: 30s') - (3 + 30))).toBeLessThan(1.5);
    expect(Math.abs(through('closeOn: [error]') - lost('dns: {ttl: 0s, delay: 5s}'))).toBeLessThan(1);
  });

  it('blames the failover, however long ago it was', () => {
    const metric = measure(system('dns: {ttl: 5s, delay: 5s}, persistentConnections: {}'));
    expect(metric('lostRequests.cause.leader-crash.share')).toBe(1);
    expect(metric('lostRequests.source.kill.share')).toBe(1);
  });

  it('is the memory of its store', () => {
    expect(memoryOf(compiled(system('dns: {ttl: 60s, delay: 5s}')), ['db'])).toBe(65e6);
  });

  it('loses as much with the fast-forward', () => {
    const text = system(
      'dns: {ttl: 60s, delay: 60s}',
      'duration: 18min\nfaults: [{kill: leader of db, at: 15min, for: 3s}]',
    )
      .replace('instances: 40', 'instances: 10')
      .replace('40/s', '10/s');
    expect(Math.abs(lostByFastForward(text, 18 * 60))).toBeLessThan(2);
  });
});

describe('a load balancer in front of a store', () => {
  const system = (lb: string, rest: string, db = DB, client = ''): string => `${rest}
services:
  lb: {kind: load-balancer, instances: 1, target: db, ${lb}}
  ${db}
clients: {users: {target: lb, arrivals: {constant: 20/s}, retry: none, timeout: 1s, ${client}}}`;
  const checks = (every: string, more = ''): string =>
    `healthChecks: {every: ${every}, unhealthyAfter: 1, healthyAfter: 3, failWhenRefused: true, ${more}}`;
  const failover = 'duration: 40s\nfaults: [{kill: leader of db, at: 20s}]';

  it('follows the primary after the checks that it needs', () => {
    const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12];
    const added = seeds.map(
      (seed) =>
        lostSeconds(system(checks('4s'), failover), 40, seed) - lostSeconds(system(checks('20ms'), failover), 40, seed),
    );
    // The first of three checks comes within one interval.
    for (const each of added) expect(Math.abs(each - 10)).toBeLessThan(2.1);
    expect(Math.abs(added.reduce((sum, each) => sum + each) / seeds.length - 10)).toBeLessThan(1);
    expect(measure(system(checks('4s'), failover))('lostRequests.cause.leader-crash.share')).toBe(1);
  });

  it('checks a replica at any phase of everyWhileUnhealthy, however early the failover is', () => {
    const seeds = Array.from({ length: 12 }, (_, i) => i + 1);
    const lost = (every: string, seed: number): number =>
      lostSeconds(
        system(
          checks('1s', `everyInTransition: 1s, everyWhileUnhealthy: ${every}`),
          failover.replace('40s', '60s'),
        ).replace('20/s', '4/s'),
        60,
        seed,
      );
    const added = seeds.reduce((sum, seed) => sum + lost('30s', seed) - lost('1s', seed), 0) / seeds.length;
    // Three standard errors of the mean of 12 uniform waits.
    expect(Math.abs(added - 14.5)).toBeLessThan((3 * 30) / 12);
  });

  it('stops sending to a primary that has demoted itself', () => {
    const db = `db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {${FAST}, reads: any, acknowledge: asynchronous, failsafeMode: false, selfFencing: false}}`;
    const metric = measure(system(checks('1s'), 'duration: 60s\nfaults: [{isolate: leader of db, at: 20s}]', db));
    // At most the failure timeout and three checks.
    expect(60 * (1 - metric('availability.requests'))).toBeLessThan(2 + 3);
    expect(metric('lostRequests.source.isolate.share')).toBe(1);
  });

  it('fails the requests in flight to a paused primary only if it closes connections', () => {
    const db = 'db: {kind: replicated-store, consensus: raft, instances: 1}';
    const lost = (more: string): number =>
      lostSeconds(
        system(
          `healthChecks: {every: 1s, timeout: 1s, unhealthyAfter: 2, healthyAfter: 1, ${more}}`,
          'duration: 30s\nfaults: [{pause: leader of db, at: 10s, for: 4s}]',
          db,
        ).replace('timeout: 1s, }}', 'timeout: 9s}}'),
        30,
      );
    // The checks take 2 to 3 s, and the requests of that time wait for the end of the pause.
    expect(Math.abs(lost('closeConnections: true') - lost('') - 2.5)).toBeLessThan(0.55);
  });

  const readable = 'db: {kind: replicated-store, replication: primary-backup, instances: 3, options: {reads: any}}';

  it.each([
    ['primary', 3],
    ['replicas', 1.5],
    ['all', 1],
  ])('spreads the requests over %s', (role, peakToMean) => {
    const metric = measure(system(`forwardTo: ${role}`, 'duration: 30s', readable));
    expect(metric('load.db.peakToMean')).toBeCloseTo(peakToMean, 1);
  });

  it('passes on whether a request is a write', () => {
    // Without its backup the primary refuses writes, and serves reads.
    const db = `db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {${FAST}, minBackups: 1, maxLag: 1s, selfFencing: false}}`;
    const rest = 'duration: 60s\nfaults: [{kill: a follower of db, at: 1s}]';
    const served = (text: string): number => measure(text)('availability.requests');
    const app = (write: boolean): string =>
      system(
        '',
        rest,
        `${db}\n  app: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: outer, write: ${write}}]}\n  outer: {kind: load-balancer, instances: 1, target: lb}`,
      ).replace('target: lb, arrivals', 'target: app, arrivals');
    expect(served(system('', rest, db))).toBeLessThan(0.05);
    expect(served(system('', rest, db, 'mix: {read: 70%, write: 30%}'))).toBeCloseTo(0.7, 1);
    expect(served(app(true))).toBeLessThan(0.05);
    expect(served(app(false))).toBeGreaterThan(0.95);
  });

  it('loses as much with the fast-forward', () => {
    const text = system(checks('20s'), 'duration: 27min\nfaults: [{kill: leader of db, at: 25min}]');
    expect(Math.abs(lostByFastForward(text.replace('20/s', '5/s'), 27 * 60))).toBeLessThan(1);
  });

  it('refuses the settings of a pool', () => {
    const refusal = ['db is no pool, so health checks alone decide which of its replicas get requests'];
    for (const key of ['balancer: random', 'healthChecks: none', 'outlierEjection: {}'])
      expect(messagesOf(system(key, failover))).toEqual(refusal);
  });

  describe('as HAProxy', () => {
    const callOf = (lines: string, warnings: unknown[] = []) => {
      const file = `listen db\n${lines}\n default-server inter 3s on-marked-down shutdown-sessions\n server a 10.0.0.1:5432 check port 8008`;
      const text = `name: test\n${system('product: haproxy, settings: haproxy.cfg', failover, readable)}`;
      const parsed = parseScenario({ name: 'test.yaml', text, sha256: '', readFile: () => ({ ok: true, text: file }) });
      if (!parsed.ok) throw new Error(parsed.problems[0].message);
      expect(parsed.warnings.map(({ message }) => message)).toEqual(warnings);
      return (parsed.scenario.services[0] as PoolSpec).calls[0];
    };

    it('warns that abandoned sessions can use up maxconn', () => {
      callOf(' option httpchk\n maxconn 100', [expect.stringContaining('sessions to a hung server')]);
    });

    it.each([
      [' option httpchk', 'primary'],
      [' option httpchk GET /primary', 'primary'],
      [' option httpchk OPTIONS /master', 'primary'],
      [' option httpchk GET /replica?lag=1MB', 'replicas'],
      [' option httpchk\n http-check send meth GET uri /replica', 'replicas'],
      [' option httpchk /read-only', 'all'],
      [' option pgsql-check user haproxy', 'all'],
    ])('reads the role from%s', (lines, forwardTo) => {
      expect(callOf(lines)).toMatchObject({
        write: forwardTo === 'primary',
        proxy: { forwardTo, healthChecks: { every: 3e6, closeConnections: true } },
      });
    });
  });
});
