import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../../bench/truth/fast-forward/agreement.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { createHistogram } from '../../../src/core/statistics/histogram.ts';
import type { PoolSpec } from '../../../src/kinds/pool/pool.ts';
import { onsetOf } from '../../../src/simulation/incidents/draw-sample.ts';
import { Estimation } from '../../../src/simulation/incidents/estimation.ts';
import { listIncidents } from '../../../src/simulation/incidents/list-incidents.ts';
import { agreeInOnset, loadShareOf } from '../../../src/simulation/incidents/reduce-load.ts';
import { runSample } from '../../../src/simulation/incidents/run-sample.ts';
import type { SingleClass } from '../../../src/simulation/incidents/single-classes.ts';
import { unseenTimeouts } from '../../../src/simulation/incidents/unseen-timeouts.ts';
import { createKeyChooser } from '../../../src/workload/keys/create-key-chooser.ts';

const POOL = { kind: 'pool', serviceTime: '2ms', concurrency: 200 };

/** A crash of one of four servers behind twelve others, with a steady sample that has this outcome. */
function busySystem({
  api = {},
  fault = { crash: 'each node of api' },
  rate = 1000,
  outcome = {},
}: Partial<Record<'api' | 'fault' | 'outcome', object> & { rate: number }>) {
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
  const singles = listIncidents(scenario) as SingleClass[];
  const estimation = new Estimation(scenario, singles);
  const steady = { amounts: {}, seconds: 1, utilization: {}, ...outcome };
  estimation.steady.samples.push({ runs: [{ outcome: steady }], parts: [], weight: 1 } as never);
  return { scenario, singles, estimation };
}

describe('reduced samples', () => {
  const at = (busy: number) => ({ outcome: { utilization: { api: { busy, servers: 4 } } } });

  it.each<[string, object, number]>([
    ['far from saturation', at(0.25), 0.05],
    ['near it after the crash', at(0.35), 1],
    ['with ejections', { api: { outlierEjection: {} } }, 1],
    ['with a balancer that counts requests', { api: { balancer: 'least-connections' } }, 1],
    ['with a fault that slows a server down', { fault: { 'slow-cpu': 'each node of api', factor: 5 } }, 1],
    ['with little load', { rate: 150 }, 1],
  ])('of a system %s have the right share of the load', (_, options, share) => {
    const { estimation, singles } = busySystem(options);
    expect(loadShareOf(estimation, singles)).toBe(share);
  });

  it('keep the machines of the service that is hit, and one in each zone of the others', () => {
    const { scenario, singles } = busySystem({});
    const [web, api] = onsetOf(scenario, singles[0], 0.05).scenario.services as PoolSpec[];
    expect(web.nodes.map((node) => scenario.topology.nodes[node].zone).sort()).toEqual(['a', 'b']);
    expect([web.concurrency, api.nodes.length, api.concurrency]).toEqual([expect.closeTo(60, -1), 4, 10]);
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
    const [single] = listIncidents(scenario) as SingleClass[];
    const [reduced, whole] = [0.05, 1].map((share) => {
      const { clients, services } = onsetOf(scenario, single, share).scenario;
      const nextKey = createKeyChooser(clients[0].keys, randomStream(1, 'keys'));
      const capacity = (services.find(({ name }) => name === 'cache') as PoolSpec).cache?.capacity ?? 0;
      return Array.from({ length: 20_000 }, nextKey).filter((key) => key >= capacity).length;
    });
    expect(Math.abs(reduced / whole - 1)).toBeLessThan(0.03);
  });

  it('have health checks only where one can fail', () => {
    const checked = (fault: object): boolean => {
      const { scenario, singles } = busySystem({ api: { healthChecks: {} }, fault });
      return (onsetOf(scenario, singles[0], 0.05).scenario.services[1] as PoolSpec).routing.healthChecks !== undefined;
    };
    const faults = [{ crash: 'each node of api' }, { crash: 'each node of web' }, { isolate: 'each node of web' }];
    expect(faults.map(checked)).toEqual([true, false, true]);
  });

  it('find a dead server as soon without asking the ready ones', () => {
    const { scenario, singles } = busySystem({ api: { instances: 12, healthChecks: { every: '1s' } } });
    const task = onsetOf(scenario, singles[0], 0.05);
    const [web, api] = task.scenario.services as PoolSpec[];
    const { routing } = scenario.services[1] as PoolSpec;
    const asking = { ...task, scenario: { ...task.scenario, services: [web, { ...api, routing }] } };
    const [short, full] = [task, asking].map(runSample);
    expect(full.amounts.lost).toBeGreaterThan(100);
    expect(short.amounts.lost).toBe(full.amounts.lost);
    expect(short.events).toBeLessThan(full.events - 1000);
  });

  it('pass their check, unless the incident saturates the whole system', () => {
    const agrees = (options: object): boolean => {
      const { scenario, singles } = busySystem({ rate: 200, ...options });
      const outcomes = [0.25, 1].map((share) => runSample(onsetOf(scenario, singles[0], share)));
      expect(outcomes[0].amounts.lost).toBeGreaterThan(0);
      return agreeInOnset(scenario, singles[0], outcomes, { down: 0, lost: 4 });
    };
    const healthChecks = { every: '1s', timeout: '500ms' };
    expect(agrees({ api: { healthChecks } })).toBe(true);
    expect(agrees({ api: { healthChecks, serviceTime: '18ms', node: { cores: 1 } } })).toBe(false);
  });
});

describe('a steady state without a failure in its samples', () => {
  /** For 20,000 exponential latencies and a timeout of a second. */
  const boundFor = (mean: number): number => {
    const latencies = createHistogram();
    for (let i = 0; i < 20_000; i++) latencies.record(-mean * Math.log((i + 0.5) / 20_000));
    const outcome = { latency: { 'users.call': latencies.toData() }, simulated: { 'users.call': 20_000 } };
    return unseenTimeouts(busySystem({ outcome }).estimation);
  };

  it('is allowed the timeouts that the tail of its latencies has, and little more', () => {
    expect(boundFor(0.08)).toBeGreaterThan(Math.exp(-1 / 0.08));
    expect(boundFor(0.08)).toBeLessThanOrEqual(3 / 20_000);
    expect(boundFor(0.005)).toBeLessThan(1e-10);
  });
});
