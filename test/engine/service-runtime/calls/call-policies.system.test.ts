import { describe, expect, it } from 'vitest';
import { whyNoFastForward } from '../../../../src/scenario/memory/shortcuts.ts';
import { compiled, messagesOf } from '../../../scenario/describe-system.ts';
import { measure, warningsOf } from './measure-text.ts';

const TARGETS = {
  external: 'kind: external, latency: 2ms',
  pool: 'kind: pool, instances: 2, serviceTime: 1ms',
  store: 'kind: replicated-store, replication: primary-backup, instances: 2',
  'sharded store': 'kind: sharded-store, instances: 3',
};

interface Parts {
  readonly arrivals?: string;
  readonly servers?: number;
  readonly rest?: string;
}

const system = (call: string, target: string, parts: Parts = {}): string => {
  const { arrivals = 'constant: 100/s', servers = 1, rest = '' } = parts;
  return `duration: 20s
services:
  web: {kind: pool, instances: ${servers}, serviceTime: 1us, concurrency: 5000, calls: [{target: db, ${call}}]}
  db: {${target}}
clients: {users: {target: web, arrivals: {${arrivals}}, retry: none}}
${rest}`;
};

describe('a connection pool', () => {
  const slow = 'kind: external, latency: {exponential: 20ms}';
  const arrivals = 'poisson: 100/s';

  it('loses the calls of Erlang B if they do not wait', () => {
    const metric = measure(system('maxConnections: 3, connectionTimeout: 0s', slow, { arrivals }));
    // 2 erlangs on 3 connections.
    expect(Math.abs(1 - metric('availability.requests') - 4 / 19)).toBeLessThan(0.03);
    expect(metric('lostRequests.cause.connection-pool-exhausted.share')).toBe(1);
  });

  it('makes them wait as in an M/M/c queue', () => {
    const text = system('maxConnections: 3', slow, { arrivals }).replace('20s', '100s');
    // Erlang C is 4/9, so the mean wait is 4/9 of 20 ms.
    expect(Math.abs(measure(text)('latency.users.call.mean') - 0.02 * (13 / 9))).toBeLessThan(0.003);
  });

  it('is shared by the calls of a server that have the same settings', () => {
    const two = (second: number): number =>
      measure(
        system(
          `maxConnections: 1, connectionTimeout: 0s}, {target: db, parallel: true, maxConnections: ${second}, connectionTimeout: 0s`,
          TARGETS.external,
        ).replace('20s', '1s'),
      )('availability.requests');
    expect([two(1), two(2)]).toEqual([0, 1]);
  });

  it('names the outage that holds its connections as the source', () => {
    const outage = 'kind: external, latency: 2ms, duringOutage: timeout, outages: [{at: 5s, for: 5s}]';
    const rest = '  probes: {kind: probe, target: web, every: 200ms, retry: none}';
    const text = system('timeout: 500ms, maxConnections: 2, connectionTimeout: 10ms', outage).replace(
      /clients: \{(.*)\}\n/,
      `clients:\n  $1\n${rest}`,
    );
    const metric = measure(text);
    expect(metric('lostRequests.cause.connection-pool-exhausted.share')).toBeGreaterThan(0.9);
    expect(metric('downtime.connection-pool-exhausted.share')).toBeGreaterThan(0.8);
    expect(metric('lostRequests.source.none.count')).toBe(0);
  });

  it.each(['external', 'pool', 'store'] as const)('is asked again by the retries of a call to a %s', (kind) => {
    const call = 'count: 2, maxConnections: 1, connectionTimeout: 0s, retry: {attempts: 9, budget: unlimited}';
    const text = system(call, TARGETS[kind], { arrivals: 'constant: 2/s' }).replace('20s', '4s');
    expect(measure(text)('availability.requests')).toBe(1);
  });

  it('limits a client as well', () => {
    const metric = measure(`duration: 10s
services: {web: {kind: pool, instances: 1, serviceTime: 19ms, balancers: {instances: 2}}}
clients: {users: {target: web, concurrency: 50, think: 0s, maxConnections: 1}}`);
    expect(metric('pools.web.goodput') / 100).toBeCloseTo(1, 0.8);
  });
});

describe('the limits of a service', () => {
  it.each(Object.entries(TARGETS))('admit the rate and the burst at a %s', (_, target) => {
    const text = system('', `${target}, rateLimit: {rate: 40/s, burst: 10}`).replace('20s', '10s');
    const metric = measure(text);
    expect(Math.abs(metric('availability.requests.ok') - 410)).toBeLessThan(3);
    expect(metric('lostRequests.cause.rate-limit.share')).toBe(1);
    expect(warningsOf(text)).toEqual(['db is offered 100 requests a second, and its rate limit admits 40']);
  });

  it('apply to a file system', () => {
    const files = 'kind: file-system, blocks: 10, instances: 4, rateLimit: {rate: 40/s, burst: 10}';
    const refused = measure(system('', files).replace('20s', '2s'))('lostRequests.cause.rate-limit.count');
    expect(Math.abs(refused - 110)).toBeLessThan(3);
  });

  it.each(['pool', 'store'] as const)('are met again by the retries of a call to a %s', (kind) => {
    const call = 'retry: {attempts: 30, backoff: 100ms..100ms, budget: unlimited}';
    const arrivals = 'on-off: {rate: 100/s, on: 200ms, off: 5s}';
    const text = (retry: string): string =>
      system(retry, `${TARGETS[kind]}, rateLimit: {rate: 40/s, burst: 1}`, { arrivals });
    expect(measure(text(''))('availability.requests')).toBeLessThan(0.6);
    expect(measure(text(call))('availability.requests')).toBe(1);
  });

  it('do not multiply the retries that the client library of a pool makes', () => {
    const call = 'retry: {attempts: 3, backoff: 1ms..1ms, budget: unlimited}';
    const retries = (more: string): number =>
      measure(system(call, `${TARGETS.pool}, rateLimit: 1/min${more}`).replace('20s', '1s'))('pools.db.retries');
    expect(retries(', maxConnections: 100')).toBe(retries(''));
  });

  it('of a look-aside cache send its callers to the origin', () => {
    const cache = 'kind: cache, mode: look-aside, instances: 1, origin: origin, capacity: 10, maxConnections: 1';
    const text = system('count: 3', `${cache}}\n  origin: {${TARGETS.pool}`).replace('20s', '1s');
    expect(measure(text)('availability.requests')).toBe(1);
  });

  it('count the idle connections of pools, until their server stops', () => {
    const text = (call: string, rest = ''): string =>
      system(call, `${TARGETS.external}, maxConnections: 2`, { servers: 3, arrivals: 'constant: 30/s', rest });
    expect(measure(text(''))('availability.requests')).toBe(1);
    const kept = measure(text('maxConnections: 5'));
    expect(kept('availability.requests')).toBeCloseTo(2 / 3, 1);
    expect(kept('lostRequests.cause.too-many-connections.share')).toBe(1);
    const restarted = measure(text('maxConnections: 5', 'faults: [{crash: nodes of web, at: 1s, for: 1s}]'));
    expect(restarted('availability.requests')).toBeGreaterThan(0.5);
  });

  it('are refused where a client would bypass them', () => {
    const text = system('', `${TARGETS.store}, rateLimit: 500/s`).replace('target: web', 'target: db');
    expect(messagesOf(text)).toEqual([expect.stringContaining('users calls the store db directly')]);
  });
});

describe('a circuit breaker', () => {
  const breaker = 'circuitBreaker: {minimum: 5, open: 2s, window: 1s}';

  it.each([
    ['a call to an external service', breaker, 'kind: external, duringOutage: timeout, outages: [{at: 2s, for: 10s}]'],
    ['an external service', '', `kind: external, duringOutage: timeout, outages: [{at: 2s, for: 10s}], ${breaker}`],
    ['a store', '', `${TARGETS.store}, ${breaker}`],
  ])('of %s spares the callers its timeouts, and closes again', (_, call, target) => {
    const rest = target.includes('store') ? 'faults: [{pause: nodes of db, at: 2s, for: 10s}]' : '';
    const optional = measure(system(`timeout: 300ms, required: false, ${call}`, target, { rest }));
    const required = measure(system(`timeout: 300ms, ${call}`, target, { rest }));
    // Without it, half of the requests would take 300 ms.
    expect(optional('latency.users.call.p90')).toBeLessThan(0.06);
    expect(Math.abs(required('availability.requests') - 0.45)).toBeLessThan(0.07);
    expect(required('lostRequests.source.none.count')).toBe(0);
  });

  it.each(['external', 'pool'] as const)('of a call replaces that of its target, a %s', (kind) => {
    const eager = 'rateLimit: 50/s, circuitBreaker: {minimum: 5, failures: 10%}';
    const answered = (call: string): number =>
      measure(system(call, `${TARGETS[kind]}, ${eager}`).replace('20s', '5s'))('availability.requests');
    expect(answered('')).toBeLessThan(0.3);
    expect(answered('circuitBreaker: {failures: 90%}')).toBeGreaterThan(0.5);
  });
});

describe('hedging', () => {
  it('of calls to an external service gives the minimum of two latencies', () => {
    const text = system('hedge: {after: 10ms, budget: 100%}', 'kind: external, latency: {exponential: 20ms}');
    // Beyond 10 ms the tail falls twice as fast.
    const p90 = 0.01 + 0.01 * Math.log(Math.exp(-0.5) / 0.1);
    expect(Math.abs(measure(text)('latency.users.call.p90') - p90)).toBeLessThan(0.003);
  });

  it('works on the reads of a store', () => {
    const text = system('hedge: {after: 1us, budget: 100%}', TARGETS.store).replace('20s', '2s');
    expect(measure(text)('availability.requests')).toBe(1);
  });
});

describe('health checks that queue', () => {
  const overloaded = (queued: boolean, rate: string, concurrency = 1, queue = 'fifo'): string => `duration: 40s
services:
  web:
    {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 100ms, concurrency: ${concurrency}, queue: ${queue},
     healthChecks: {every: 2s, timeout: 1s, unhealthyAfter: 2, queued: ${queued}}}
clients: {users: {target: web, arrivals: {constant: ${rate}}, timeout: 1min, retry: none}}
repair: {liveness: {when: unhealthy, service: web, do: {restart: {takes: 5s}}, maxBroken: 100%}}`;
  const restarts = (text: string): number => {
    const metric = measure(text);
    return metric('repair.restart.needed') + metric('repair.restart.needless');
  };

  it('restart an overloaded server, whether its requests wait for slots or for cores', () => {
    expect(restarts(overloaded(true, '30/s'))).toBeGreaterThan(0);
    expect(restarts(overloaded(true, '30/s', 1000))).toBeGreaterThan(0);
  });

  it('pass without overload, without the option, and ahead of requests of a lower priority', () => {
    const texts = [
      overloaded(true, '18/s'),
      overloaded(false, '30/s'),
      overloaded(true, '30/s', 1, 'priority').replace('retry: none', 'retry: none, priorities: {-1: 100%}'),
    ];
    expect(texts.map(restarts)).toEqual([0, 0, 0]);
  });
});

it('declines the fast-forward for queued health checks, and not for limits', () => {
  const texts = [
    system('maxConnections: 5', TARGETS.external),
    system('circuitBreaker: {}', TARGETS.external),
    system('', `${TARGETS.pool}, rateLimit: 500/s`),
    system('', `${TARGETS.pool}, healthChecks: {queued: true}`),
    system('count: 3, fallback: db', TARGETS.pool),
  ];
  expect(texts.map((text) => whyNoFastForward(compiled(text)) !== undefined)).toEqual([
    false,
    false,
    false,
    true,
    false,
  ]);
});
