import { describe, expect, it } from 'vitest';
import { dependenciesOf } from '../../../../src/engine/service-runtime/registry.ts';
import { offered } from '../../../../src/scenario/offered-load.ts';
import { probeCoverage } from '../../../../src/simulation/probe-coverage.ts';
import { compiled, messagesOf } from '../../../scenario/describe-system.ts';
import { measure, warningsOf } from './measure-text.ts';

const POOL = 'kind: pool, instances: 1, serviceTime: 1ms, concurrency: 500';
const UP = '{kind: external, latency: 1ms}';
const DOWN = '{kind: external, latency: 1ms, availability: 0%}';

describe('oneOf', () => {
  const cells = (a: string, b: string, { by = 'share', client = '', front = 'router' } = {}): string => `duration: 20s
services:
  lb: {kind: load-balancer, instances: 2, target: router}
  cdn: {kind: cache, instances: 1, origin: router, capacity: 1, start: empty}
  router: {${POOL}, calls: [{oneOf: [{target: a, share: 20%}, {target: b}], by: ${by}, timeout: 200ms}]}
  a: ${a}
  b: ${b}
clients: {users: {target: ${front}, arrivals: {constant: 50/s}, keys: {uniform: 100000}, ${client}}}`;

  it('fails every request if all alternatives are down', () => {
    expect(measure(cells(DOWN, DOWN))('availability.requests')).toBe(0);
  });

  it.each(['router', 'lb', 'cdn'])('sends the retries of a request through %s to the same target', (front) => {
    const client = 'retry: {attempts: 4, backoff: 1ms..1ms, budget: unlimited}';
    const metric = measure(cells(DOWN, UP, { front, client }));
    // The standard deviation is 0.013. With a new choice for each attempt, it would be 0.998.
    expect(Math.abs(metric('availability.requests') - 0.8)).toBeLessThan(0.04);
    expect(metric('lostRequests.service.a.share')).toBe(1);
  });

  it('sends all requests with one key to one target', () => {
    const text = cells(DOWN, UP, { by: 'key' });
    expect(Math.abs(measure(text)('availability.requests') - 0.8)).toBeLessThan(0.04);
    expect([0, 1]).toContain(measure(text.replace('100000', '1'))('availability.requests'));
  });

  it('is narrowed by the path of a probe, which still makes exactly one call', () => {
    const probed = (path: string): string =>
      cells(DOWN, UP).replace(
        /clients:.*/,
        `clients: {p: {kind: probe, target: lb, every: 100ms, retry: none, path: ${path}}}`,
      );
    expect(measure(probed('a'))('availability.time')).toBeLessThan(0.01);
    expect(measure(probed('b'))('availability.time')).toBe(1);
    expect(probeCoverage(compiled(probed('all')))[0].calls.map(({ share }) => Number(share.toFixed(9)))).toEqual([
      1, 0.2, 0.8,
    ]);
  });
});

describe('endpoints', () => {
  const shop = (clients: string, rest = '', duration = '20s'): string => `duration: ${duration}
services:
  lb: {kind: load-balancer, instances: 1, target: web}
  web:
    kind: pool
    instances: 2
    serviceTime: 1ms
    concurrency: 100
    calls: [{target: auth}]
    endpoints:
      read: {share: 75%}
      checkout: {serviceTime: 20ms, waitTime: 10ms, calls: [{target: pay}]}
      search: {share: 0%, serviceTime: 10ms, calls: [{target: index, parallel: true}]}
  auth: {kind: external, latency: 20ms}
  index: {kind: external, latency: 25ms}
  pay: {kind: external, latency: 5ms, outages: [{at: 10s, for: 10s}]}
clients: {${clients}}
${rest}`;
  const users = (keys = ''): string => `users: {target: lb, arrivals: {constant: 50/s}, retry: none, ${keys}}`;

  it('have their own times, calls and results, also behind a load balancer', () => {
    const metric = measure(shop(users(), 'objective: {share: 99%, endpoints: checkout}'));
    expect(metric('latency.users.read.p50')).toBeCloseTo(0.022, 2);
    expect(metric('latency.users.checkout.p50')).toBeCloseTo(0.057, 2);
    expect(metric('latency.users.read.unanswered')).toBe(0);
    expect(metric('latency.users.read.count') / 1000).toBeCloseTo(0.75, 1);
    expect(Math.abs(metric('objective.attained') - 0.5)).toBeLessThan(0.1);
    expect(metric('endpoints.users.checkout.availability')).toBe(metric('objective.attained'));
    expect(metric('objective.badRequests')).toBe(metric('latency.users.checkout.unanswered'));
  });

  it("can call in parallel with the pool's own last call", () => {
    expect(measure(shop(users('endpoint: search'), '', '2s'))('latency.users.search.p50')).toBeCloseTo(0.037, 2);
  });

  it('are probed one by one', () => {
    const probed = (endpoint: string): string =>
      shop(`p: {kind: probe, target: lb, every: 500ms, retry: none, endpoint: ${endpoint}}`);
    const checkout = measure(probed('checkout'));
    expect(checkout('availability.time')).toBeCloseTo(0.5, 1);
    expect(checkout('downtime.service.pay.share')).toBe(1);
    expect(measure(probed('read'))('availability.time')).toBe(1);
    const [{ calls }] = probeCoverage(compiled(probed('{read: 90%, checkout: 10%}')));
    expect(calls.find(({ call }) => call === 'pay')?.share).toBeCloseTo(0.1, 9);
  });

  it('are chosen by calls, or else drawn by their shares', () => {
    const text = (call: string): string =>
      shop('users: {target: api, arrivals: {constant: 50/s}, retry: none}').replace(
        'services:',
        `services:\n  api: {${POOL}, calls: [{target: auth}, {target: lb, ${call}}]}`,
      );
    expect(measure(text('endpoint: checkout'))('availability.requests')).toBeCloseTo(0.5, 1);
    expect(measure(text(''))('availability.requests')).toBeCloseTo(0.875, 1);
  });

  it('count in the checks of load by the mix that the clients send', () => {
    const heavy = (endpoint: string): string =>
      shop(`users: {target: lb, arrivals: {poisson: 1000/s}, endpoint: ${endpoint}}`);
    const { services, clients } = compiled(heavy('{read: 90%, checkout: 10%}'));
    expect(offered(services, clients, () => 1000).get('pay')).toBeCloseTo(100, 9);
    expect(warningsOf(heavy('read'))).toEqual([]);
    expect(warningsOf(heavy('checkout')).join()).toContain('work for 20 cores');
  });

  it('are extrapolated by the fast-forward', () => {
    const clients = `${users()}, p: {kind: probe, target: lb, every: 1s, endpoint: read}`;
    const text = shop(clients, 'fastForward: always', '2h').replace('{at: 10s, for: 10s}', '{at: 30min, for: 30min}');
    const metric = measure(
      text.replace('50/s', '10/s').replace('instances: 1, target', 'instances: 1, healthChecks: none, target'),
    );
    const [answered, lost] = ['count', 'unanswered'].map((name) => metric(`latency.users.checkout.${name}`));
    expect(metric('extrapolatedSeconds')).toBeGreaterThan(3600);
    expect(Math.abs((answered + lost) / (10 * 7200) - 0.25)).toBeLessThan(0.02);
    expect(Math.abs(lost / (answered + lost) - 0.25)).toBeLessThan(0.03);
    expect([metric('latency.users.read.unanswered'), metric('availability.time')]).toEqual([0, 1]);
  });
});

describe('a fan-out', () => {
  const gather = (call: string, leaf: string): string => `duration: 20s
topology: {links: {same-zone: {latency: 1us}, same-rack: {latency: 1us}, cross-zone: {latency: 1us}}}
services:
  root: {kind: pool, instances: 1, serviceTime: 1us, concurrency: 500, calls: [{target: leaf, ${call}}]}
  leaf: ${leaf}
clients: {users: {target: root, arrivals: {constant: 100/s}, retry: none}}`;
  const leaf = '{kind: external, latency: {exponential: 10ms}}';

  // The k-th smallest of n exponential times has the mean (1/n + … + 1/(n − k + 1)) / λ.
  it.each([10, 8, 1])('takes as long as answer number %i of 10', (waitFor) => {
    const expected = Array.from({ length: waitFor }, (_, i) => 0.01 / (10 - i)).reduce((a, b) => a + b);
    const mean = measure(gather(`count: 10, waitFor: ${waitFor}`, leaf))('latency.users.call.mean');
    expect(Math.abs(mean / expected - 1)).toBeLessThan(waitFor === 1 ? 0.1 : 0.04);
  });

  it('has the tail of the maximum', () => {
    const p90 = measure(gather('count: 10', leaf))('latency.users.call.p90');
    expect(p90 / (-0.01 * Math.log(1 - 0.9 ** 0.1))).toBeCloseTo(1, 1);
  });

  it('fails by the binomial distribution', () => {
    const metric = measure(gather('count: 5, waitFor: 4', '{kind: external, errors: 20%}'));
    expect(Math.abs(metric('availability.requests') - (0.8 ** 5 + 5 * 0.2 * 0.8 ** 4))).toBeLessThan(0.03);
  });

  it('multiplies the load of its target', () => {
    const text = gather('count: 4', '{kind: pool, instances: 4, serviceTime: 1ms}').replace('20s', '2s');
    const { services, clients } = compiled(text);
    expect(offered(services, clients, () => 100).get('leaf')).toBe(400);
    expect(measure(text)('pools.leaf.goodput') / 400).toBeCloseTo(1, 1);
  });
});

describe('a fallback', () => {
  const system = (first: string, second: string, call = ''): string => `duration: 20s
services:
  web: {${POOL}, calls: [{target: first, timeout: 50ms, fallback: second, ${call}}]}
  first: ${first}
  second: ${second}
clients: {users: {target: web, arrivals: {constant: 50/s}, retry: none}}`;

  it('is made only after a failure, and fails the request only if it fails too', () => {
    const metric = measure(system('{kind: external, errors: 50%, latency: 1ms}', '{kind: external, errors: 40%}'));
    expect(Math.abs(metric('availability.requests') - 0.8)).toBeLessThan(0.04);
    expect(metric('lostRequests.service.second.share')).toBe(1);
    expect(measure(system(UP, DOWN))('availability.requests')).toBe(1);
    expect(measure(system(DOWN, DOWN, 'required: false'))('availability.requests')).toBe(1);
  });

  it('of a write may go to a service that has no writes', () => {
    const { services } = compiled(`duration: 1s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: db, write: true, timeout: 1s, fallback: spool}]}
  db: {kind: replicated-store, consensus: raft, instances: 3}
  spool: {kind: external}`);
    expect(services.flatMap((service) => dependenciesOf(service).map(({ write }) => write))).toEqual([true, false]);
  });

  it('begins when the call times out', () => {
    const metric = measure(system('{kind: external, latency: 1s}', '{kind: external, latency: 20ms}'));
    expect(metric('latency.users.call.p50')).toBeCloseTo(0.072, 2);
  });
});

describe('bad input', () => {
  const system = (web: string, client = ''): string => `duration: 1s
services:
  web: {${POOL}, ${web}}
  a: {${POOL}, endpoints: [get, put]}
  b: ${UP}
  db: {kind: replicated-store, consensus: raft, instances: 3}
clients: {users: {target: web, arrivals: {constant: 1/s}, ${client}}}`;

  it.each([
    ['calls: [{oneOf: [{target: a, share: 10%}, {target: b, share: 80%}]}]', 'the shares of oneOf add up to 90 %'],
    ['calls: [{oneOf: [{target: a, share: 60%}, {target: b, share: 60%}, {target: db}]}]', 'add up to 120 %'],
    ['calls: [{oneOf: []}]', 'oneOf has no alternatives'],
    ['calls: [{oneOf: [{target: a}], target: b}]', 'no target of its own'],
    ['calls: [{oneOf: [{target: a}], share: 5%}]', 'no share of its own'],
    ['calls: [{oneOf: [{target: a}, {target: web}]}]', 'in a cycle'],
    ['calls: [{target: a, by: key}]', 'this call has none'],
    ['calls: [{timeout: 1s}]', 'needs the key "target"'],
    ['calls: [{target: a, fallback: c}]', 'there is no service "c"'],
    ['calls: [{target: a, count: 3, waitFor: 4}]', 'waits for 4 answers'],
    ['calls: [{target: a, endpoint: post}]', 'a has no endpoint "post"'],
    ['calls: [{target: db, endpoint: get}]', 'db has no endpoint "get"'],
    ['calls: [{target: db, write: true, hedge: {}}]', 'applied twice'],
    ['endpoints: {x: {share: 90%}}', 'the shares of the endpoints add up to 90 %'],
    ['endpoints: {x: {calls: [{target: web}]}}', 'in a cycle'],
  ])('%s', (web, message) => {
    expect(messagesOf(system(web))).toEqual([expect.stringContaining(message)]);
  });

  it('names the endpoint that a client or an objective has wrong', () => {
    expect(messagesOf(system('calls: [{target: a}]', 'endpoint: post'))).toEqual(['web has no endpoint "post"']);
    expect(messagesOf(system('endpoints: [x]', 'endpoint: {x: 50%}'))).toEqual([expect.stringContaining('50 %')]);
    const objective = `${system('endpoints: [x]')}\nobjective: {share: 99%, endpoints: y}`;
    expect(messagesOf(objective)).toEqual(['no client of the objective calls an endpoint "y"']);
  });
});
