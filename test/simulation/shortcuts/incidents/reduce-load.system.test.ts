import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../../../bench/validation/fast-forward/agreement.ts';
import { randomStream } from '../../../../src/core/random/random-stream.ts';
import { createKeyChooser } from '../../../../src/engine/workload/keys/create-key-chooser.ts';
import type { PoolSpec } from '../../../../src/service-kinds/pool/pool.ts';
import { loadShareOf, reducibleShare } from '../../../../src/simulation/shortcuts/incidents/sample/reduce-load.ts';
import { runSample } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { unseenShare } from '../../../../src/simulation/shortcuts/incidents/summarize/unseen-losses.ts';
import { pilot, sampleOf, samplerOf, samplesIn, system, WEB } from './estimated.ts';

const POOL = { kind: 'pool', serviceTime: '2ms', concurrency: 200 };

/** A crash of one of four servers behind twelve others. */
function busySystem({
  api = {},
  fault = { crash: 'each node of api' },
  rate = 1000,
}: Partial<Record<'api' | 'fault', object> & { rate: number }>) {
  const scenario = scenarioOf({
    name: 'busy',
    duration: '1y',
    warmup: '2s',
    controlPlane: 'off',
    topology: { zones: ['a', 'b'] },
    services: {
      web: { ...POOL, instances: 12, calls: [{ target: 'api', retry: 'none' }] },
      api: { ...POOL, instances: 4, ...api },
    },
    clients: { users: { target: 'web', arrivals: { poisson: `${rate}/s` }, timeout: '1s', retry: 'none' } },
    faults: [{ ...fault, mtbf: { exponential: '30d' }, repair: '1h' }],
  });
  const [{ type }] = samplesIn(samplerOf(scenario, 1), /a node/)[0].disturbances;
  return { scenario, type };
}

describe('reduced samples', () => {
  it.each<[string, object, number]>([
    ['with 1,000 requests a second', {}, 0.05],
    ['with 20,000', { rate: 20_000 }, 0.025],
    ['with a queue that can overflow by chance', { api: { queue: { limit: 2 } } }, 1],
    ['with ejections', { api: { outlierEjection: {} } }, 1],
    ['with a balancer that counts requests', { api: { balancer: 'least-connections' } }, 1],
    ['with a fault that slows a server down', { fault: { 'slow-cpu': 'each node of api', factor: 5 } }, 1],
    ['with little load', { rate: 150 }, 1],
  ])('of a system %s have the right share of the load', (_, options, share) => {
    const { scenario, type } = busySystem(options);
    expect(loadShareOf(scenario, [{ type, start: 0, end: 1 }])).toBe(share);
  });

  it('leave a small client its requests', () => {
    const clients = (small: string) => ({
      users: { target: 'web', arrivals: { poisson: '1000/s' } },
      admins: { target: 'web', arrivals: { poisson: small } },
    });
    expect(['5/s', '1/min'].map((small) => reducibleShare(system({ clients: clients(small) })))).toEqual([0.1, 1]);
  });

  it('keep the machines of the service that is hit, and one in each zone of the others', () => {
    const { scenario } = busySystem({});
    const [web, api] = sampleOf(scenario, /node/, 0.05).scenario.services as PoolSpec[];
    expect(web.nodes.map((node) => scenario.topology.nodes[node].zone).sort()).toEqual(['a', 'b']);
    expect(api.nodes).toHaveLength(4);
  });

  it('miss a cache as often as the whole system, if few keys are popular', () => {
    const scenario = scenarioOf({
      name: 'cached',
      duration: '1y',
      warmup: '1s',
      controlPlane: 'off',
      services: {
        cache: { kind: 'cache', instances: 1, origin: 'api', capacity: 2000 },
        api: { ...POOL, instances: 1 },
      },
      clients: { users: { target: 'cache', arrivals: { poisson: '1000/s' }, keys: { zipf: 1, count: 20_000 } } },
      faults: [{ crash: 'each node of api', mtbf: { exponential: '30d' }, repair: '1h' }],
    });
    const [reduced, whole] = [0.05, 1].map((share) => {
      const { clients, services } = sampleOf(scenario, /node/, share).scenario;
      const nextKey = createKeyChooser(clients[0].keys, randomStream(1, 'keys'));
      const capacity = (services.find(({ name }) => name === 'cache') as PoolSpec).cache?.capacity ?? 0;
      return Array.from({ length: 20_000 }, nextKey).filter((key) => key >= capacity).length;
    });
    expect(Math.abs(reduced / whole - 1)).toBeLessThan(0.03);
  });

  it('have health checks only where one can fail', () => {
    const checked = (fault: object): boolean => {
      const { scenario } = busySystem({ api: { healthChecks: {} }, fault });
      return (sampleOf(scenario, /node/, 0.05).scenario.services[1] as PoolSpec).routing.healthChecks !== undefined;
    };
    const faults = [{ crash: 'each node of api' }, { crash: 'each node of web' }, { isolate: 'each node of web' }];
    expect(faults.map(checked)).toEqual([true, false, true]);
  });

  it('find a dead server as soon without asking the ready ones', () => {
    const { scenario } = busySystem({ api: { instances: 12, healthChecks: { every: '1s' } } });
    const task = sampleOf(scenario, /node/, 0.05);
    const [web, api] = task.scenario.services as PoolSpec[];
    const { routing } = scenario.services[1] as PoolSpec;
    const asking = { ...task, scenario: { ...task.scenario, services: [web, { ...api, routing }] } };
    const [short, full] = [task, asking].map(runSample);
    expect(full.amounts.lost).toBeGreaterThan(100);
    expect(short.amounts.lost).toBe(full.amounts.lost);
    expect(short.events).toBeLessThan(full.events - 1000);
  });
});

describe('a steady state without a failure in its samples', () => {
  function boundFor(services: object): number {
    const users = { target: 'web', arrivals: { poisson: '2/s' }, timeout: '1s', retry: 'none' };
    const [estimation] = pilot(system({ services, clients: { users }, faults: undefined }));
    expect(estimation.total('lost')).toBe(0);
    return unseenShare(estimation, 'lost');
  }

  it('is allowed the timeouts that the tail of its latencies has, and little more', () => {
    const [slow, fast] = ['80ms', '1ms'].map((mean) =>
      boundFor({ web: { ...WEB, serviceTime: { exponential: mean } } }),
    );
    expect(slow).toBeGreaterThan(Math.exp(-1 / 0.08));
    expect(slow).toBeLessThanOrEqual(3 / 4000);
    expect(fast).toBeLessThan(1e-10);
  });

  it('is allowed the rare errors and inner timeouts that its services state', () => {
    const web = { ...WEB, calls: [{ target: 'pay', timeout: '13ms', retry: 'none' }] };
    const pay = { kind: 'external', errors: '0.0003%', latency: { exponential: '1ms' } };
    expect(boundFor({ web, pay }) / (3e-6 + Math.exp(-13))).toBeCloseTo(1, 1);
  });
});
