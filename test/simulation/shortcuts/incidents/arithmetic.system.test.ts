/** Scenarios whose loss follows from arithmetic, and which break an assumption that an estimate might make. */

import { describe, expect, it } from 'vitest';
import { renderSummary } from '../../../../src/report/text/summary.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { lossOfClient } from '../../../../src/simulation/shortcuts/incidents/sample/sample-amounts.ts';
import { CRASH, estimate, PROBES, pilot, resultOf, system, WEB } from './estimated.ts';

const [HOUR, DAY, YEAR] = [3600, 86_400, 365 * 86_400];
const probes = { ...PROBES, every: '1min' };
const users = { target: 'web', arrivals: { poisson: '0.2/s' }, from: 'zone a', retry: 'none' };
const DB = { kind: 'replicated-store', replication: 'primary-backup', instances: 2 };
const released = (at: string) => ({
  ...WEB,
  releases: [{ at, every: '1d', bad: { chance: '30%', revertAfter: '3h' } }],
});

describe('the interval of an estimate covers the loss of', () => {
  it.each<[name: string, scenario: object, loss: string, expected: number]>([
    [
      'a bad release that the next one replaces',
      {
        duration: '60d',
        services: { web: { ...WEB, releases: [{ every: '6h', bad: { chance: '3%', revertAfter: '20h' } }] } },
      },
      'down',
      0.03 * 239 * 6 * HOUR,
    ],
    [
      'staggered releases that are both bad',
      {
        services: {
          web: { ...WEB, calls: [{ target: 'east', fallback: 'west' }] },
          east: released('9h'),
          west: released('10h'),
        },
      },
      'down',
      365 * 0.09 * 2 * HOUR,
    ],
    [
      'a service and its fallback that fail together',
      {
        services: {
          web: { ...WEB, calls: [{ target: 'main', fallback: 'standby' }] },
          main: { kind: 'external', availability: '99%', meanOutage: '1h', duringOutage: 'error' },
          standby: { kind: 'external', availability: '98%', meanOutage: '1h', duringOutage: 'error' },
        },
      },
      'down',
      0.01 * 0.02 * YEAR,
    ],
    [
      'two servers that overlap only in their slow starts',
      {
        services: { web: { ...WEB, instances: 2, startUp: { readiness: '2h' } } },
        clients: { probes: { ...probes, every: '5min', retry: { attempts: 2, server: 'untried' } } },
        faults: [{ kill: 'each node', mtbf: { exponential: '200h' }, repair: '1s' }],
      },
      'down',
      0.01 ** 2 * YEAR,
    ],
    [
      'a fault at the lowest load of each day',
      {
        duration: '30d',
        clients: { users: { ...users, arrivals: { diurnal: { low: '0.1/s', high: '3/s', peak: '12h' } } } },
        faults: [{ kill: 'a random node', every: '1d', for: '10min' }],
      },
      'lost',
      29 * 60,
    ],
    [
      'a cache that takes hours to refill',
      {
        duration: '60d',
        objective: '99% within 100ms',
        services: {
          web: { kind: 'cache', instances: 1, origin: 'db', capacity: 1000 },
          db: { kind: 'external', latency: '200ms' },
        },
        clients: { users: { ...users, keys: { uniform: 500 } } },
        faults: [{ flush: 'nodes of web', every: '7d' }],
      },
      'bad',
      8 * 500,
    ],
    [
      'faults, maintenance and outages at set times, and a fault with a limit',
      {
        services: {
          web: { ...WEB, calls: [{ target: 'pay' }] },
          pay: { kind: 'external', outages: [{ at: '3d', for: '1h' }] },
        },
        maintenance: { move: { nodes: 'nodes of web', at: '40d', takes: '2h', order: 'as-listed' } },
        faults: [
          { kill: 'web-1', at: '364d21h', for: '2d' },
          { ...CRASH, limit: 2 },
        ],
      },
      'down',
      (1 + 2 + 3 + 2) * HOUR,
    ],
    [
      'a defect that a restart puts off',
      {
        services: { web: { ...WEB, releases: [{ every: '5d', bad: { after: '12h', revertAfter: '2h' } }] } },
        faults: [{ kill: 'each node', mtbf: { exponential: '1d' }, repair: '1s' }],
      },
      'down',
      72 * 2 * HOUR * Math.exp(-13 / 24),
    ],
    [
      'outages of an origin while its cache refills without a loss',
      {
        services: {
          web: { kind: 'cache', instances: 1, origin: 'db', capacity: 1000 },
          db: WEB,
        },
        clients: { users: { ...users, arrivals: { poisson: '0.02/s' }, keys: { uniform: 100 } } },
        faults: [
          { flush: 'nodes of web', from: '24h', every: '5d' },
          { kill: 'nodes of db', from: '25h', every: '5d', for: '1h' },
        ],
      },
      'lost',
      // An outage has 72 requests, and follows as many requests for 100 keys.
      72 * 72 * Math.exp(-72 / 100),
    ],
    [
      'outages of an authorizer whose answers are cached',
      {
        services: { web: WEB, auth: WEB },
        security: { access: { web: { via: 'auth', cache: '2h', permissions: { probes: 'call' } } } },
        faults: [{ ...CRASH, crash: 'each node of auth' }],
      },
      'down',
      // The answer expires in half of the outages, after half of their time.
      (12.15 * HOUR) / 4,
    ],
    [
      'users who call less often than a sample lasts',
      {
        services: { web: { kind: 'queue', instances: 1, capacity: 72 }, worker: { ...WEB, consumes: 'web' } },
        clients: { users: { ...users, arrivals: { constant: '0.02/s' } } },
        faults: [{ kill: 'nodes of worker', every: '30d', for: '2h' }],
      },
      'userDown',
      // The queue is full after an hour.
      12 * HOUR,
    ],
    [
      'a circuit breaker that stays open for hours',
      {
        clients: { users: { ...users, circuitBreaker: { minimum: 1, window: '1s', open: '4h' } } },
        faults: [{ kill: 'nodes of web', every: '30d', for: '1min' }],
      },
      'lost',
      12 * 4 * HOUR * 0.2,
    ],
    [
      'certificates that expire',
      {
        security: {
          traffic: { web: { protocol: 'tls', maxConnectionAge: '1min' } },
          certificates: { lifetime: '100d', age: '0s', spread: '0s', renewAt: 'none', replaceAfter: '4h' },
        },
      },
      'down',
      3 * 4 * HOUR,
    ],
    [
      'a client whose bursts overload a server',
      {
        duration: '30d',
        services: { web: { ...WEB, serviceTime: '1s', concurrency: 1, queue: { limit: 0 } } },
        clients: {
          partner: {
            ...users,
            timeout: '2s',
            arrivals: { 'on-off': { rate: '1/s', on: '10min', off: { exponential: '230min' } } },
          },
        },
      },
      lossOfClient('partner'),
      // Erlang's B formula refuses half of one erlang.
      (0.5 * 30 * DAY) / 24,
    ],
    [
      'a fault of a machine that the server leaves for good',
      {
        controlPlane: 'kubernetes',
        services: { web: { ...WEB, spares: 1, startUp: { readiness: '1h' } } },
        faults: [{ crash: 'web-1', every: '30d', for: '20min' }],
      },
      'down',
      // Only the first crash hits the server. Kubernetes evicts it after 340 s.
      HOUR + 340,
    ],
    [
      'frequent faults of a machine to which the server has moved long before',
      {
        controlPlane: 'kubernetes',
        services: { web: { ...WEB, spares: 1, serviceTime: '100ms' } },
        faults: [
          { crash: 'web-1', at: '1d', for: '20min' },
          { 'slow-cpu': 'web-2', factor: 30, every: '10d', for: '1h' },
        ],
      },
      'down',
      36 * HOUR + 340,
    ],
  ])('%s', (_, more, loss, expected) => {
    const scenario = system({ clients: { probes }, faults: undefined, ...more });
    expect(chooseMethod(scenario)).toMatchObject({ name: 'incidents' });
    const { low, high } = estimate(scenario)[0].interval(loss);
    expect(low).toBeLessThan(expected);
    expect(high).toBeGreaterThan(expected);
    expect(high / low).toBeLessThan(1.6);
  });
});

describe('an estimate', () => {
  it('takes the chance of meeting an objective from the schedule, whose counts need not be Poisson', () => {
    const faults = [{ kill: 'each node', every: { uniform: '29d..31d' }, for: '35min' }];
    const { objective } = resultOf(estimate(system({ objective: '99.9%', clients: { probes }, faults }))[0]).summary;
    expect(objective?.runsMet).toBeGreaterThan(0.99);
  });

  it('knows the requests of a client that makes few in a sample', () => {
    const [estimation] = pilot(system({ clients: { probes, users: { ...users, arrivals: { poisson: '20/d' } } } }));
    expect(estimation.whole('lost')).toBeCloseTo(20 * 365, 3);
  });

  it('gives way to a sequential run if a repair budget phases all faults', () => {
    const repair = { auto: { when: 'silent', do: ['restart', 'page'], budget: { actions: 1, per: '10d' } } };
    const faults = [{ crash: 'each node of db', mtbf: { exponential: '4d' } }];
    const services = { web: { ...WEB, calls: [{ target: 'db' }] }, db: DB };
    expect(
      estimate(system({ duration: '60d', controlPlane: undefined, services, clients: { probes }, faults, repair })),
    ).toMatchObject({ reason: expect.stringMatching(/seldom free of "crash/) });
  });

  it('gives way to a sequential run for a trigger, from which the fast-forward hides no message', () => {
    const faults = [{ trigger: 'nodes of web', on: 'receive', skip: 2000, lasts: '1h', at: '10d', for: '2d' }];
    const scenario = system({ duration: '30d', clients: { probes }, faults });
    expect(chooseMethod(scenario)).toMatchObject({ name: 'sequential' });
    const run = runScenario(scenario, 1, { fastForward: 'always' });
    expect(run?.fastForward?.extrapolatedSeconds).toBeGreaterThan(20 * DAY);
    expect(run?.availability.time).toBeCloseTo(1 - HOUR / (30 * DAY), 4);
  });

  it('does not count the scale-up after the boot of a sample as steady time', () => {
    const web = {
      ...WEB,
      node: { cores: 1 },
      serviceTime: '10s',
      concurrency: 1,
      queue: { limit: 5 },
      startUp: { readiness: '25min' },
      autoscaler: { horizontal: { cpu: '40%' } },
      scaling: { min: 1, max: 8, every: '2min' },
    };
    const clients = { users: { ...users, arrivals: { constant: '0.2/s' }, timeout: '2min' } };
    const [estimation] = pilot(system({ services: { web }, clients, faults: undefined }));
    expect(estimation.sumOver(estimation.steady, 'lost')).toBe(0);
    // Half of the requests are lost until the second server is ready.
    expect(estimation.total('lost')).toBeGreaterThan(0.1 * 1500);
  });

  it('decides expectations on counts and causes, unless runs or samples could go either way', () => {
    const expectations = ['incidents < 5', 'downtime.seconds > 1d', 'incidents == 0'];
    const [estimation] = pilot(system({ faults: [{ ...CRASH, mtbf: { exponential: '3y' } }], expect: expectations }));
    expect(resultOf(estimation).expectations.map(({ pass, undecided }) => (undecided ? 'open' : pass))).toEqual([
      true,
      false,
      'open',
    ]);
  });

  it('has the load of servers and zones, in steady time and during an incident', () => {
    const web = { ...WEB, instances: 2, balancer: 'round-robin', healthChecks: {} };
    const clients = { users: { ...users, arrivals: { constant: '2/s' } } };
    const result = resultOf(pilot(system({ services: { web }, clients, faults: [{ ...CRASH, crash: 'web-1' }] }))[0]);
    const { load, estimate: described } = result.summary;
    expect(load.web.nodes.map(({ requests }) => requests / YEAR)).toEqual([expect.closeTo(1, 1), expect.closeTo(1, 1)]);
    expect(described?.classes[0].load?.web.zones).toEqual([
      { zone: 'a', requestsPerSecond: expect.closeTo(0, 1) },
      { zone: 'b', requestsPerSecond: expect.closeTo(2, 1) },
    ]);
    expect(renderSummary(result, { color: false, width: 80 })).toMatch(
      /web: steady time .* 50 %.*\n +web: crash of web-1 .* 100 %/,
    );
  });

  it('shows the classes in the short summary, the leading one by requests and steady time in the full one, and nothing negative', () => {
    const services = { web: WEB, api: { kind: 'external', availability: '95%', meanOutage: '1h', errors: '1%' } };
    const faults = [1, 2, 3, 4, 5, 6].map((i) => ({
      kill: 'web-1',
      every: { exponential: '2d' },
      for: `${10 * i}min`,
    }));
    const [estimation] = estimate(
      system({ services, clients: { probes, users: { ...users, target: 'api' } }, faults }),
    );
    const result = resultOf(estimation);
    const text = renderSummary(result, { color: false, width: 80, isBrief: true });
    expect(text).toMatch(/available[\s\S]*Cause .* Downtime a year/);
    expect(renderSummary(result, { color: false, width: 80 })).toContain('By request, the largest is outage of api');
    expect(renderSummary(result, { color: false, width: 80 })).toContain('steady time, between');
    const classes = result.summary.estimate?.classes ?? [];
    expect(Math.min(...classes.map(({ downSeconds }) => downSeconds))).toBe(0);
    expect(classes.reduce((sum, { share }) => sum + share, 0)).toBeCloseTo(1, 9);
    expect(new Set(classes.map(({ name }) => name)).size).toBe(classes.length);
  });
});

it('keeps an outage at a set time out of the margin of an estimate, and out of the chance of a year', () => {
  const faults = [
    { crash: 'all nodes', at: '10d', for: '10h' },
    { pause: 'web-1', every: { exponential: '2d' }, for: '1min' },
  ];
  const [estimation] = estimate(system({ duration: '30d', services: { web: WEB }, clients: { probes }, faults }));
  const { low, high } = estimation.interval('down');
  expect(low).toBeGreaterThan(0.99 * 10 * HOUR);
  expect(high).toBeLessThan(1.05 * 10 * HOUR);
  expect(resultOf(estimation).summary.estimate?.outlook).toEqual([]);
});
