/** A key that never acts costs nothing: the method stays, and the events at most double. An exception names its key to the user. */

import { describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { randomStream } from '../../../../src/core/random/random-stream.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { chooseMethod } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { whyFullLoad } from '../../../../src/simulation/shortcuts/incidents/sample/reduce-load.ts';
import { breadth } from '../../../full.ts';
import { pilot, reasonOf, samplerOf, samplesIn } from './estimated.ts';

/** A busy system with much room: a balancer, a pool that crashes, and what that calls. */
function generated(seed: number) {
  const random = randomStream(seed, 'idle keys');
  const pick = <T>(...values: T[]) => values[Math.floor(random() * values.length)];
  const time = () => pick<unknown>('2ms', { exponential: '2ms' }, { lognormal: { median: '1ms', p99: '8ms' } });
  const calls = [
    { target: 'api', share: pick('20%', '50%') },
    { target: 'pay', share: '10%' },
  ];
  return {
    name: 'generated',
    duration: '1y',
    seed,
    topology: { zones: pick(['a', 'b'], ['a', 'b', 'c']) },
    services: {
      lb: { kind: 'load-balancer', instances: 2, target: 'web' },
      web: { kind: 'pool', instances: pick(4, 6), serviceTime: time(), concurrency: 100, calls },
      api: { kind: 'pool', instances: 3, serviceTime: time(), concurrency: pick(8, 100) },
      pay: { kind: 'external', availability: '100%', latency: '10ms' },
    },
    clients: {
      users: { target: 'lb', arrivals: { poisson: pick('600/s', '1000/s') }, timeout: '1s' },
      probes: { kind: 'probe', target: 'lb', every: '10s', timeout: '1s', retry: 'none' },
    },
    faults: [{ crash: 'each node of web', mtbf: { exponential: '180d' }, repair: '2min' }],
  };
}

type Setting = [path: string, value: unknown];

function withKeys(seed: number, settings: readonly Setting[] = []) {
  const file = generated(seed);
  for (const [path, value] of settings)
    path.split('.').reduce((parent: Record<string, unknown>, key, i, all) => {
      parent[key] = i === all.length - 1 ? value : (parent[key] ?? {});
      return parent[key] as Record<string, unknown>;
    }, file);
  const parsed = parseScenario({ name: 'idle.yaml', text: stringify(file), sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

const MANY = 100_000;
const IDLE_KEYS: Setting[] = [
  ['topology.node.bandwidth', '10Gbit/s'],
  ['services.web.queue.timeout', '500ms'],
  ['services.api.queue.timeout', '200ms'],
  ['services.web.queue.limit', MANY],
  ['services.web.queue.discipline', 'lifo'],
  ['services.web.queue.discipline', 'codel'],
  ['services.web.rateLimit', '10000/s'],
  ['services.web.rateLimit', { rate: '5000/s', burst: 20, per: 'instance' }],
  ['services.web.maxConnections', MANY],
  ['services.web.shedding', { expectedWait: '10s' }],
  ['services.web.dropExpired', true],
  ['services.web.propagateDeadline', true],
  ['services.web.hiccup', { chance: '0%', time: '10s' }],
  ['services.web.drain', '1min'],
  ['services.web.node.disk.capacity', '1TB'],
  ['services.web.releases', [{ at: '2y' }]],
  ['services.web.calls.0.maxConnections', 100],
  ['services.web.calls.0.attemptTimeout', '900ms'],
  ['services.web.calls.0.circuitBreaker', {}],
  ['services.web.calls.0.fallback', { target: 'pay' }],
  ['services.web.calls.1.circuitBreaker', { maxInFlight: 100 }],
  ['services.api.outlierEjection', {}],
  ['services.api.circuitBreaker', {}],
  ['services.api.slowStart', { window: '30s' }],
  ['services.api.healthChecks', {}],
  ['services.web.healthChecks', { calls: [{ target: 'pay' }] }],
  ['services.web.startUp', { calls: [{ target: 'pay' }] }],
  ['services.api.spares', 1],
  ['services.pay.rateLimit', '2000/s'],
  ['services.pay.maxConnections', 500],
  ['services.pay.circuitBreaker', {}],
  ['services.lb.maxConnections', MANY],
  ['clients.users.maxConnections', MANY],
  ['clients.probes.maxConnections', MANY],
  ['faults.0.repairConcurrency', 3],
  ['faults.0.limit', MANY],
  ['faults.0.to', '1y'],
  ['topology.links.cross-zone.bandwidth', '100GB/s'],
  ['objective', { share: '90%', within: '1min' }],
  ['verify.maxEvents', 1e12],
  ['countMessages', false],
  ['skipIdle', true],
  ['alerts', { never: { expr: 'errors > 99%', service: 'api' } }],
  ['repair', { never: { when: 'unhealthy', service: 'api', do: 'restart' } }],
];

const EXCEPTIONS: [path: string, value: unknown, named: string, reason: string][] = [
  [
    'services.lb.outlierEjection',
    { consecutiveFailures: MANY },
    'outlierEjection',
    'fewer requests cannot show how many would fail in a row',
  ],
  [
    'services.web.circuitBreaker',
    { minimum: MANY },
    'circuitBreaker',
    'fewer requests cannot show whether a breaker would open',
  ],
  [
    'clients.users.circuitBreaker',
    { minimum: MANY },
    'circuitBreaker',
    'fewer requests cannot show whether a breaker would open',
  ],
  [
    'services.api.circuitBreaker',
    { maxInFlight: MANY },
    'maxInFlight',
    "the calls of a pool's callers are not counted by caller",
  ],
  [
    'services.web.memory',
    { limit: '2GiB', base: '1GiB', perRequest: '1MiB' },
    'memory',
    'fewer requests would fill less of it',
  ],
  ['services.api.queue.limit', 9, 'queue.limit', 'a short queue overflows by chance'],
  ['services.api.queue.discipline', 'processor-sharing', 'processor sharing', 'no queue shows whether it is steady'],
  ['services.api.healthChecks', { queued: true }, 'health checks', 'their delay depends on the requests before them'],
  ['services.web.calls.0.hedge', { after: '900ms' }, 'hedge', 'its budget counts calls, not time'],
  [
    'services.api.operations',
    [{ at: '1d', scale: 3 }],
    'operation',
    'samples do not know which operations precede them',
  ],
  ['topology.streamTimeout', '1h', 'streamTimeout', 'connections do not age in extrapolated time'],
];

/** CI sets every other key in one scenario, which separates the values of one key. At full breadth each key is alone. */
const GROUP_COUNT = breadth({ ci: 2, full: IDLE_KEYS.length });
const GROUPS = Array.from({ length: GROUP_COUNT }, (_, group) => {
  const settings = IDLE_KEYS.filter((_, i) => i % GROUP_COUNT === group);
  return [settings.map(([path, value]) => `${path}: ${JSON.stringify(value)}`).join(', '), settings] as const;
});

const SEEDS = breadth({ ci: [1], full: [1, 2, 3] });

describe.each(SEEDS)('generated scenario %i', (seed) => {
  function eventsOf(scenario = withKeys(seed)) {
    expect(chooseMethod(scenario)).toEqual(chooseMethod(withKeys(seed)));
    const estimations = pilot(scenario);
    expect(reasonOf(estimations)).toBeUndefined();
    return estimations[0].data.outcomes.reduce((sum, { events }) => sum + events, 0);
  }
  let plain: number | undefined;

  it.each(GROUPS)('costs no more with %s', (_, settings) => {
    plain ??= eventsOf();
    expect(eventsOf(withKeys(seed, settings)) / plain).toBeLessThanOrEqual(2);
  });

  it.each(EXCEPTIONS)('is slow with %s: %j, and says "%s", because %s', (path, value, named) => {
    const scenario = withKeys(seed, [[path, value]]);
    const { name, reason } = chooseMethod(scenario);
    const [crash] = samplesIn(samplerOf(scenario, 1), /crash/);
    expect(name === 'sequential' ? reason : whyFullLoad(scenario, crash.disturbances, 'involved')).toContain(named);
  });
});
