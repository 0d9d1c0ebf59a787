/** Pools, batch clusters and comparisons that parse, and what they mean. */

import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { HOUR, MILLISECOND, MINUTE, SECOND } from '../../src/core/time.ts';
import { type ParseOptions, parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import type { MembershipSpec } from '../../src/service-kinds/membership/membership.ts';
import { isPool } from '../../src/service-kinds/pool/pool.ts';
import { readScenario, scenarioSource } from './read-scenario.ts';

const path = (name: string): string => fileURLToPath(new URL(`./good/${name}.yaml`, import.meta.url));

const good = (name: string, options: ParseOptions = {}): Scenario => {
  const parsed = readScenario(path(name), options);
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  expect(parsed.warnings).toEqual([]);
  return parsed.scenario;
};

describe('pools', () => {
  const scenario = good('pools');
  const [cache, plain, web] = scenario.services.filter(isPool);

  it('know their servers, in the order written', () => {
    expect(web).toMatchObject({ nodes: [2, 3, 5], weights: [5, 1, 2.5], initial: 2 });
    expect(cache).toMatchObject({
      nodes: [6, 7, 8],
      weights: [1, 1, 1],
      initial: 3,
      queue: { discipline: 'lifo', limit: 1024 },
    });
  });

  it('have the cores of their largest machine unless told otherwise', () => {
    expect([cache.concurrency, plain.concurrency, web.concurrency]).toEqual([4, 4, 8]);
    expect(web.scaling?.request).toBe(8);
  });

  it('have defaults of what they say nothing of, and nothing that they do not ask for', () => {
    expect(plain).toEqual({
      kind: 'pool',
      name: 'plain',
      nodes: [0],
      weights: [1],
      initial: 1,
      transport: 'stream',
      serviceTime: { kind: 'constant', value: 1000 },
      concurrency: 4,
      queue: { discipline: 'fifo', limit: 1024, target: 5 * MILLISECOND, interval: 100 * MILLISECOND },
      dropExpired: false,
      startUp: { readiness: { kind: 'constant', value: SECOND }, length: 0, slowdown: 0 },
      drain: 30 * SECOND,
      calls: [],
      routing: {
        balancer: 'round-robin',
        options: { start: 'random' },
        instances: 1,
        view: { poll: 0, propagation: 0 },
        discovery: SECOND,
      },
      releases: [],
      pricePerHour: 0.192,
      requestBytes: 1000,
      responseBytes: 1000,
    });
  });

  it('serve as their file says', () => {
    expect(web).toMatchObject({
      hiccup: { chance: 0.01, time: { kind: 'constant', value: 100_000 } },
      queue: { discipline: 'codel', limit: 100, target: 5000, interval: 100_000 },
      shedding: { expectedWait: 200_000, exempt: 1 },
      dropExpired: true,
      startUp: { readiness: { kind: 'constant', value: 5 * SECOND }, length: 30 * SECOND, slowdown: 2 },
      drain: 10 * SECOND,
      requestBytes: 400,
      responseBytes: 20_000,
    });
  });

  it('are reached by balancers with defaults from the proxies that people run', () => {
    expect(web.routing).toMatchObject({
      balancer: 'power-of-d-choices',
      options: { d: 3 },
      instances: 10,
      view: { poll: SECOND, propagation: 50 * MILLISECOND },
      discovery: 2 * SECOND,
      healthChecks: { every: 5 * SECOND, timeout: SECOND, unhealthyAfter: 3, healthyAfter: 2 },
      outlierEjection: { consecutiveFailures: 5, baseTime: 30 * SECOND, maxTime: 5 * MINUTE, maxShare: 0.4 },
      circuitBreaker: {
        window: 10 * SECOND,
        minimum: 20,
        failures: 0.2,
        open: 5 * SECOND,
        probes: 1,
        maxInFlight: 1000,
      },
    });
  });

  it('call other services, once unless they say otherwise', () => {
    expect(web.calls).toEqual([
      {
        target: 'cache',
        share: 1,
        write: false,
        parallel: false,
        required: false,
        timeout: 20 * MILLISECOND,
        attemptTimeout: 20 * MILLISECOND,
        retry: { attempts: 1, backoff: { min: 100_000, max: SECOND }, budget: 0.2 },
        hedge: { after: { time: 5 * MILLISECOND }, budget: 0.05 },
      },
      {
        target: 'store',
        share: 0.2,
        write: true,
        parallel: true,
        required: true,
        timeout: 200 * MILLISECOND,
        attemptTimeout: 100 * MILLISECOND,
        retry: { attempts: 2, backoff: { min: 100_000, max: SECOND }, budget: 0.2, lateAnswers: true },
      },
    ]);
  });

  it('scale within bounds, over kinds of machines', () => {
    expect(web.scaling).toMatchObject({
      algorithm: 'horizontal',
      options: { cpu: 0.6 },
      min: 2,
      max: 3,
      every: 15 * SECOND,
      metrics: { every: 15 * SECOND, window: 30 * SECOND, delay: 10 * SECOND },
      nodePools: [
        { name: 'spot', nodes: [5], pricePerHour: 0.03, provisioning: { kind: 'uniform', max: 3 * MINUTE } },
        {
          name: 'on-demand',
          nodes: [2, 3],
          pricePerHour: 0.192,
          provisioning: { kind: 'constant', value: 97 * SECOND },
        },
      ],
    });
    const [, , free] = good('pools', {
      overrides: [
        ['services.web', '{kind: pool, nodes: n2..n5, serviceTime: 1ms, queue: priority, autoscaler: fixed}'],
      ],
    }).services.filter(isPool);
    expect(free).toMatchObject({
      initial: 1,
      scaling: { min: 1, max: 4, nodePools: [{ name: 'default', nodes: [1, 2, 3, 4] }] },
    });
  });

  it('release a share of the servers at a time, rounded down but never none', () => {
    expect(web.releases).toEqual([
      { at: HOUR, batch: 1, pause: 30 * SECOND },
      { at: 2 * HOUR, batch: 2, pause: 0 },
    ]);
  });

  it('have clients with priorities and hedges', () => {
    const [people, probes] = scenario.clients;
    expect(people).toMatchObject({
      hedge: { after: { quantile: 0.995 }, budget: 0.05 },
      priorities: [
        { priority: 0, share: 0.9 },
        { priority: 1, share: 0.1 },
      ],
    });
    expect('hedge' in probes || 'priorities' in probes).toBe(false);
  });

  it('can be changed from outside', () => {
    const change = (...overrides: [string, string][]) => good('pools', { overrides }).services.filter(isPool)[2];
    expect(change(['services.web.balancer', 'maglev']).routing.balancer).toBe('maglev');
    expect(change(['services.web.balancer.power-of-d-choices.d', '5']).routing.options).toMatchObject({ d: 5 });
    expect(change(['services.web.queue', '7']).queue).toMatchObject({ discipline: 'fifo', limit: 7 });
    expect(change(['services.web.queue.limit', '7']).queue).toMatchObject({ discipline: 'codel', limit: 7 });
    expect(change(['services.web.balancers.poll', '3s']).routing.view.poll).toBe(3 * SECOND);
    expect(change(['services.web.scaling.pools[1].price', '1']).scaling?.nodePools[1].pricePerHour).toBe(1);
    const priced = change(['services.web.price', '2']);
    expect([priced.pricePerHour, ...priced.scaling!.nodePools.map(({ pricePerHour }) => pricePerHour)]).toEqual([
      2, 0.03, 2,
    ]);
  });
});

describe('batch clusters', () => {
  const scenario = good('batch');

  it('have the memory of each machine and the options of their scheduler', () => {
    const gib = 1024 ** 3;
    expect(scenario.services[0]).toMatchObject({
      kind: 'batch',
      nodes: [0, 1, 2, 3],
      memory: [128 * gib, 16 * gib, 16 * gib, 16 * gib],
      scheduler: 'dominant-resource-fairness',
      speculation: { slowerThan: 2, finishedShare: 0.9, maxShare: 0.1 },
    });
  });

  it('run classes of jobs', () => {
    expect(scenario.jobs).toEqual([
      {
        name: 'reports',
        target: 'grid',
        user: 'ann',
        priority: 1,
        arrivals: { kind: 'poisson', rate: 2 / 60 },
        tasks: { min: 10, max: 20 },
        cores: 1,
        memory: 2 * 1024 ** 3,
        runtime: { kind: 'lognormal', median: 30 * SECOND, p99: 2 * MINUTE },
        straggler: { chance: 0.03, factor: 8 },
        gang: true,
        maxFailures: 4,
        deadline: 10 * MINUTE,
      },
      {
        name: 'nightly',
        target: 'grid',
        user: 'nightly',
        priority: 0,
        arrivals: expect.objectContaining({ kind: 'rates', source: 'rates.csv' }),
        tasks: { min: 1, max: 1 },
        cores: 2,
        memory: 1024 ** 3,
        runtime: { kind: 'constant', value: SECOND },
        straggler: { chance: 0, factor: 1 },
        gang: false,
        maxFailures: 1,
        deadline: Number.POSITIVE_INFINITY,
      },
    ]);
  });
});

describe('comparisons', () => {
  it('list the values of each axis as they would be set', () => {
    expect(good('compare').compare).toEqual({
      vary: [
        { path: 'services.web.balancer', values: ['random', '{power-of-d-choices: {d: 3}}'] },
        { path: 'clients.users.arrivals.poisson', label: 'load', values: ['100/s', '1000/s', '2000/s', '3000/s'] },
        { path: 'services.web.queue', values: ['lifo', '{discipline: codel, target: 10ms}'] },
      ],
      metrics: ['latency.users.call.p99', 'pools.web.utilization'],
      text: 'Random balancers leave some servers idle while others queue.\n',
      until: { metric: 'latency.users.call.p99', halfWidth: 0.005 },
    });
  });

  it('mean the same when set from outside', () => {
    const { compare, ...base } = good('compare');
    for (const { path: at, values } of compare?.vary ?? []) {
      for (const value of values) {
        const variant = good('compare', { overrides: [[at, value]], variant: true });
        expect({ ...variant, services: [], clients: [] }).toEqual({ ...base, services: [], clients: [] });
      }
    }
  });

  it('may look at what only some variants have', () => {
    const text = `name: Mixed
duration: 1min
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {c: {target: store, arrivals: {poisson: 1/s}, mix: {read: 100%}}}
compare:
  vary: {clients.c.mix: [{read: 100%}, {append: 100%}]}
  metrics: [latency.c.append.p50]
`;
    const parsed = parseScenario(scenarioSource(path('compare'), text));
    expect(parsed.ok ? [] : parsed.problems).toEqual([]);
  });

  it('of thousands of values are not all tried', () => {
    const text = `name: Many
duration: 1min
topology: {nodes: 50_000}
services: {web: {kind: pool, serviceTime: 1ms}}
clients: {c: {target: web, arrivals: {poisson: 1/s}}}
compare: {vary: {services.web.drain: 1s..1000s:1000}}
`;
    const parsed = parseScenario(scenarioSource(path('compare'), text));
    expect(parsed.ok ? [] : parsed.problems).toEqual([]);
  });
});

describe('none', () => {
  const text = `name: None
duration: 1min
topology: {nodes: 8}
services:
  web:
    kind: pool
    serviceTime: 1ms
    autoscaler: horizontal
    scaling: {min: 2, max: 6}
    circuitBreaker: {}
    outlierEjection: {consecutiveFailures: 3, maxShare: 50%}
    healthChecks: {}
    shedding: {expectedWait: 1s}
    hiccup: {chance: 1%, time: 1s}
    calls: [{target: back, retry: {attempts: 2}, hedge: {}}]
    releases: [{at: 10s}]
  back: {kind: pool, serviceTime: 1ms}
clients: {users: {target: web, arrivals: {poisson: 10/s}, retry: {attempts: 5, budget: 10%}, hedge: {}}}
faults: [{crash: n1, at: 5s, for: 1s}, {crash: n2, at: 5s, for: 1s}]
`;
  const parse = (...paths: readonly string[]) => {
    const overrides = paths.map((at) => [at, 'none'] as const);
    const parsed = parseScenario({ name: 'none.yaml', text, sha256: '' }, { overrides });
    if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
    return parsed.scenario;
  };
  const web = (...parts: readonly string[]) => {
    const { services } = parse(...parts.map((part) => `services.web.${part}`));
    return services.filter(isPool).find(({ name }) => name === 'web')!;
  };

  it('takes the autoscaler away, whatever its scaling says: all servers are on', () => {
    expect(web()).toMatchObject({ initial: 2, scaling: { min: 2, max: 6 } });
    expect(web('autoscaler').scaling).toBeUndefined();
    expect(web('autoscaler').initial).toBe(8);
  });

  it('takes away any other part that need not be there', () => {
    const parts = [
      'circuitBreaker',
      'outlierEjection',
      'healthChecks',
      'shedding',
      'hiccup',
      'calls[0]',
      'releases[0]',
    ];
    const { routing, shedding, hiccup, calls, releases } = web(...parts);
    expect({ routing, shedding, hiccup, calls, releases }).toEqual({
      routing: {
        balancer: 'round-robin',
        options: { start: 'random' },
        instances: 1,
        view: { poll: 0, propagation: 0 },
        discovery: SECOND,
      },
      shedding: undefined,
      hiccup: undefined,
      calls: [],
      releases: [],
    });
  });

  it('of retries is one attempt, and of faults one fewer', () => {
    const { clients, faults, services } = parse(
      'clients.users.retry',
      'clients.users.hedge',
      'services.web.calls[0].retry',
      'services.web.calls[0].hedge',
      'faults[0]',
    );
    const [call] = services.filter(isPool).flatMap(({ calls }) => calls);
    expect([clients[0].retry.attempts, call.retry.attempts]).toEqual([1, 1]);
    expect([clients[0].hedge, call.hedge]).toEqual([undefined, undefined]);
    expect(faults).toHaveLength(1);
  });

  it('may be varied', () => {
    const compare = `compare: {vary: {services.web.autoscaler: [none, horizontal], clients.users.retry: [none, {attempts: 3}]}}\n`;
    const parsed = parseScenario({ name: 'none.yaml', text: text + compare, sha256: '' });
    expect(parsed.ok && parsed.scenario.compare?.vary.map(({ values }) => values)).toEqual([
      ['none', 'horizontal'],
      ['none', '{attempts: 3}'],
    ]);
  });
});

it('groups of members have a detector with its options', () => {
  const { options, ...members } = good('membership').services[0] as MembershipSpec;
  expect(members).toEqual({
    kind: 'membership',
    name: 'members',
    nodes: [0, 1, 2, 3],
    detector: 'swim',
    transport: 'stream',
    messageCost: { kind: 'constant', value: 0.1 * MILLISECOND },
  });
  expect(options).toMatchObject({
    probeInterval: 2 * SECOND,
    probeTimeout: 0.5 * SECOND,
    buddy: true,
    lhaProbe: false,
  });
});

describe('groups of workers', () => {
  it('have a store for their lock, a recipe with its options, and storage', () => {
    expect(good('worker-group').services[1]).toEqual({
      kind: 'worker-group',
      name: 'jobs',
      nodes: [3, 4],
      store: 'locks',
      election: 'client-go',
      options: {
        leaseDuration: 60 * SECOND,
        renewDeadline: 30 * SECOND,
        retryPeriod: 2 * SECOND,
        jitter: 1.2,
        releaseOnCancel: false,
      },
      writeEvery: { kind: 'exponential', mean: 0.1 * SECOND },
      fence: false,
    });
  });
});
