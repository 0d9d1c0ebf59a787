import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import type { PoolSpec } from '../../../../src/service-kinds/pool/pool.ts';
import {
  runSample,
  type SampleTask,
  waiting,
} from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { episodeTask } from '../../../../src/simulation/shortcuts/incidents/sample/sample-task.ts';
import { CRASH, samplerOf, samplesIn, system } from './estimated.ts';

const POOL = { kind: 'pool', serviceTime: '2ms', concurrency: 200 };

const busy = ({
  web = {},
  api = {},
  rate = 1000,
  ...more
}: {
  web?: object;
  api?: object;
  rate?: number;
  faults?: object[];
}) =>
  system({
    warmup: '30s',
    services: {
      web: { ...POOL, instances: 12, calls: [{ target: 'api', retry: 'none' }], ...web },
      api: { ...POOL, instances: 4, healthChecks: { every: '1s' }, ...api },
    },
    clients: { users: { target: 'web', arrivals: { poisson: `${rate}/s` }, timeout: '1s', retry: 'none' } },
    faults: [{ ...CRASH, crash: 'each node of api' }],
    ...more,
  });

function sampleOf(scenario: Scenario, incident = /a node/, loadShare = 0.05): SampleTask {
  const sampler = samplerOf(scenario, 1);
  const load = { loadShare, isClean: true, usual: { ratios: {}, backlog: 0 } };
  return episodeTask(sampler, samplesIn(sampler, incident)[0], load).task;
}

const requestsOf = (task: SampleTask): number => runSample(task).simulated['users.call'];

describe('a sample of a busy system', () => {
  it('boots without load, and loses the same', () => {
    const task = sampleOf(busy({}));
    const [idle, loaded] = [task, { ...task, bootsIdle: false }].map(runSample);
    expect(idle.events).toBeLessThan(loaded.events - 30 * 50 * 5);
    expect(loaded.amounts.lost).toBeGreaterThan(300);
    expect(Math.abs(idle.amounts.lost / loaded.amounts.lost - 1)).toBeLessThan(0.4);
  });

  it('gets its warm-up after all if attempts fail', () => {
    const pay = { kind: 'external', errors: '10%', latency: '1ms' };
    const web = { ...POOL, instances: 12, calls: [{ target: 'pay' }] };
    const task = sampleOf(
      busy({ services: { web, pay }, faults: [{ ...CRASH, crash: 'each node of web' }] } as object),
    );
    // Requests are counted from the end of the scenario's warm-up.
    expect(requestsOf(task) - requestsOf({ ...task, bootsIdle: false })).toBeGreaterThan(25 * 50);
  });

  it('boots with its load if that is small, if a service remembers it, if the warm-up is long, and at the start of the run', () => {
    const autoscaled = { autoscaler: { horizontal: { cpu: '50%' } }, scaling: { min: 12, max: 20 } };
    const tasks = [
      sampleOf(busy({ rate: 100 })),
      sampleOf(busy({ web: autoscaled })),
      sampleOf(busy({ warmup: '5min' } as object)),
      sampleOf(busy({}), /start/),
    ];
    expect(tasks.map(({ bootsIdle }) => bootsIdle)).toEqual([false, false, false, false]);
  });

  it('does not let a cache settle again when its dead server is given up', () => {
    const cache = { kind: 'cache', instances: 3, origin: 'web', capacity: 5000, ttl: '1min', healthChecks: {} };
    const task = sampleOf(
      system({
        controlPlane: undefined,
        services: { cache, web: { ...POOL, instances: 2 } },
        clients: { users: { target: 'cache', arrivals: { poisson: '1000/s' }, timeout: '1s' } },
        faults: [{ ...CRASH, crash: 'each node of cache' }],
      }),
    );
    const requests = requestsOf(waiting(task));
    // The crash and the repair take two TTLs each.
    expect(requests).toBeGreaterThan(2 * 120 * 50);
    expect(requests).toBeLessThan(3 * 120 * 50);
  });
});

describe('health checks under the whole load', () => {
  /** A crash as it is sampled, and with every check sent. */
  function onsets(healthChecks: object, repair = CRASH.repair) {
    const faults = [{ ...CRASH, crash: 'each node of api', repair }];
    const scenario = busy({ rate: 200, api: { instances: 30, healthChecks }, faults });
    const task = sampleOf(scenario, /a node/, 1);
    const [web, api] = task.scenario.services as PoolSpec[];
    const { routing } = scenario.services[1] as PoolSpec;
    return [task, { ...task, scenario: { ...task.scenario, services: [web, { ...api, routing }] } }].map(runSample);
  }

  it('stop asking ready servers once many have passed', () => {
    const [short, full] = onsets({ every: '1s' });
    expect(full.amounts.lost).toBeGreaterThan(10);
    expect(Math.abs(short.amounts.lost - full.amounts.lost)).toBeLessThanOrEqual(2);
    expect(short.events).toBeLessThan(full.events - 15_000);
  });

  it('go on if a ready server fails one', () => {
    const [short, full] = onsets({ every: '1s', timeout: '0.6ms' }, '1min');
    expect(short.fingerprint).toBe(full.fingerprint);
  });
});
