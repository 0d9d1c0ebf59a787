/** Connections that stay with their server, and connections that a request holds. */
import { describe, expect, it } from 'vitest';
import { whyNoFastForward } from '../../../../src/scenario/memory/shortcuts.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { compiled, messagesOf } from '../../../scenario/describe-system.ts';
import { measure } from './measure-text.ts';

describe('persistent connections', () => {
  const growing = (client: string, duration = '220s'): string => `duration: ${duration}
services:
  web:
    kind: pool
    instances: 1
    serviceTime: 1ms
    balancer: round-robin
    autoscaler: {scheduled: {plan: "00:00 1; 00:01 2"}}
    scaling: {min: 1, max: 2}
clients: {users: {target: web, arrivals: {constant: 100/s}, retry: none, ${client}}}`;

  const atNewServer = (client: string): number =>
    runScenario(compiled(`warmup: 0s\n${growing(client)}`), 1)!.load.web[1].requests;

  it('give a new server its load only as they are replaced', () => {
    const balanced = atNewServer('');
    expect(balanced).toBeGreaterThan(2500);
    expect(atNewServer('persistentConnections: {count: 200}')).toBe(0);
    // Its share rises from 0 to 1/2 within one lifetime of 40 s, so it misses a quarter of the 4,000 requests of that time.
    for (const limit of ['lifetime: 40s', 'requests: 20']) {
      const missed = balanced - atNewServer(`persistentConnections: {count: 200, ${limit}}`);
      expect(Math.abs(missed - 1000), limit).toBeLessThan(150);
    }
  });

  const paused = (connections: string, checks = ''): ((metric: string) => number) =>
    measure(`duration: 60s
controlPlane: off
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, balancer: round-robin, healthChecks: {every: 1s, timeout: 1s, unhealthyAfter: 2, ${checks}}}
clients: {users: {target: web, arrivals: {constant: 50/s}, timeout: 500ms, retry: none, persistentConnections: {count: 10, ${connections}}}}
faults: [{pause: web-1, at: 20s, for: 20s}]`);
  const lostSeconds = (metric: (name: string) => number): number => 60 * (1 - metric('availability.requests'));

  it('stay with an unhealthy server, unless the health checks or a timeout close them', () => {
    // Half of the connections fail for the whole pause, or for the 2 to 3 s that the checks take.
    expect(lostSeconds(paused(''))).toBeCloseTo(19.5 / 2, 0);
    expect(lostSeconds(paused('', 'closeConnections: true'))).toBeCloseTo(2.5 / 2, 0);
    expect(lostSeconds(paused('closeOn: [timeout]'))).toBeLessThan(3.5 / 2);
    expect(paused('', 'closeConnections: true')('lostRequests.cause.replica-down.share')).toBe(1);
  });

  it('are opened to another server when theirs has ended', () => {
    const metric = measure(`duration: 30s
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, balancer: round-robin}
clients: {users: {target: web, arrivals: {constant: 50/s}, retry: {attempts: 3, budget: unlimited}, persistentConnections: {count: 2}}}
faults: [{kill: web-1, at: 10s}]`);
    expect(metric('availability.requests')).toBe(1);
  });

  it('make a long run sequential, and say why', () => {
    const long = compiled(`duration: 1y
services: {web: {kind: pool, instances: 2, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 0.01/s}, persistentConnections: {lifetime: 1h}}}
faults: [{crash: web-1, every: 30d, for: 1min}]`);
    expect(chooseMethod(long).name).toBe('sequential');
    expect(whyNoFastForward(long)).toBe('the persistent connections of users decide which servers of web get requests');
  });
});

describe('a held connection', () => {
  const system = (calls: string, users: string, rest = 'duration: 30s'): string => `${rest}
services:
  app: {kind: pool, instances: 1, serviceTime: 1us, concurrency: 1000, calls: [${calls}]}
  db: {kind: external, latency: 20ms}
  pay: {kind: pool, instances: 1, waitTime: 80ms, concurrency: 1000}
clients: {users: {target: app, timeout: 10s, retry: none, ${users}}}`;
  const db = (more = ''): string => `{target: db, maxConnections: 5, timeout: 10s, ${more}}`;
  const transaction = db('holdConnection: true');

  it('is in use during the later calls of its request', () => {
    const perSecond = (first: string): number =>
      measure(system(`${first}, {target: pay}`, 'concurrency: 40'))('pools.app.goodput');
    // Little's law: 5 connections for 100 ms each, or for 20 ms each. The 35 requests that wait at the end count too.
    expect(Math.abs(perSecond(transaction) - 50 - 35 / 30)).toBeLessThan(0.5);
    expect(Math.abs(perSecond(db()) - 250)).toBeLessThan(5);
  });

  it('deadlocks its pool once as many requests as connections ask for a second one', () => {
    const nested = (users: number): ((name: string) => number) =>
      measure(system(`${transaction}, ${db()}`, `concurrency: ${users}`));
    expect(nested(4)('availability.requests')).toBe(1);
    const metric = nested(5);
    expect(metric('availability.requests')).toBeLessThan(0.9);
    expect(metric('lostRequests.cause.connection-pool-exhausted.share')).toBe(1);
  });

  it('passes the blame for a full pool to the fault that delays the later call', () => {
    const text = system(
      `${db('holdConnection: true, connectionTimeout: 100ms')}, {target: pay}`,
      'arrivals: {constant: 10/s}',
      'duration: 30s\nfaults: [{pause: pay-1, at: 10s, for: 4s}]',
    );
    const metric = measure(text);
    // Five of the 40 requests get a connection, and the last one gets it in time.
    expect(Math.abs(300 * (1 - metric('availability.requests')) - 35)).toBeLessThan(2);
    expect(metric('lostRequests.cause.connection-pool-exhausted.share')).toBe(1);
    expect(metric('lostRequests.source.pause.share')).toBe(1);
  });

  it('prevents extrapolation only if it can deadlock', () => {
    const why = (calls: string): string | undefined =>
      whyNoFastForward(compiled(system(calls, 'arrivals: {poisson: 1/s}')));
    expect(why(`${transaction}, {target: pay}`)).toBeUndefined();
    expect(why(`${db()}, ${transaction}`)).toBeUndefined();
    for (const calls of [`${transaction}, ${db()}`, db('holdConnection: true, count: 2')])
      expect(why(calls)).toBe('a random burst of requests can deadlock the connections of app to db');
  });

  it('counts for the fast-forward while it is held', () => {
    const text = (mode: string): string =>
      system(
        `${db('holdConnection: true, connectionTimeout: 0s')}, {target: pay}`,
        'arrivals: {poisson: 20/s}',
        `duration: 20min\nfastForward: ${mode}`,
      );
    // Erlang B for 2 erlangs on 5 connections.
    for (const mode of ['always', 'never'])
      expect(Math.abs(1 - measure(text(mode))('availability.requests') - 0.0367), mode).toBeLessThan(0.006);
  });
});

describe('bad settings of connections', () => {
  const refusal = (call: string, target = 'kind: pool, instances: 2, serviceTime: 1ms'): string[] =>
    messagesOf(`duration: 1min
services:
  app: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: db, ${call}}]}
  db: {${target}}
clients: {users: {target: app, arrivals: {poisson: 1/s}}}`);
  const store = 'kind: replicated-store, instances: 3, replication';

  it.each([
    ['holdConnection: true', undefined, 'only a connection of a connection pool'],
    ['persistentConnections: {}, hedge: {}', undefined, 'a hedge chooses another server'],
    ['persistentConnections: {count: 9}, maxConnections: 3', undefined, 'maxConnections allows 3'],
    ['persistentConnections: {}', 'kind: external', 'cannot stay with one of its servers'],
    ['persistentConnections: {}', 'kind: pool, serviceTime: 1ms, instances: 2, transport: datagram', 'cannot stay'],
    ['persistentConnections: {}', `${store}: primary-backup`, 'cannot stay'],
    ['dns: {ttl: 5s}', undefined, 'no single primary'],
    ['dns: {ttl: 5s}', `${store}: chain`, 'no single primary'],
    ['dns: {ttl: 5s}, proxy: {}', `${store}: primary-backup`, 'either by a name or through a proxy'],
    ['proxy: {forwardTo: replicas}', `${store}: primary-backup`, 'only the primary of db answers'],
    ['proxy: {forwardTo: all}, write: true', `${store}: primary-backup, options: {reads: any}`, 'take no writes'],
    ['proxy: {healthChecks: {connectOnly: true}}', `${store}: primary-backup`, 'cannot tell the primary'],
  ])('are refused: %s', (call, target, message) => {
    expect(refusal(call, target)).toEqual([expect.stringContaining(message)]);
  });
});
