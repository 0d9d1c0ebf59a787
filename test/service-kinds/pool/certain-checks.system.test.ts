/** A large pool leaves out the health checks that are certain to pass. With `countMessages`, it sends all of them. */
import { describe, expect, it } from 'vitest';
import { scenarioOf } from '../../../bench/validation/fast-forward/agreement.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const SERVERS = 32;
const SECONDS = 12;

interface Settings {
  readonly servers?: number;
  readonly checks?: object;
  readonly fault?: object;
  readonly topology?: object;
}

/** The events of a run, and its verdicts with their times in seconds. Each server of web checks each of app every second. */
function run({ servers = SERVERS, checks, fault = { crash: 'app-1' }, topology }: Settings, countMessages = false) {
  const pool = { kind: 'pool', instances: servers, serviceTime: '1ms' };
  const healthChecks = { every: '1s', timeout: '100ms', unhealthyAfter: 2, healthyAfter: 2, ...checks };
  const scenario = scenarioOf({
    name: 'tiers',
    duration: `${SECONDS}s`,
    warmup: '0s',
    controlPlane: 'off',
    countMessages,
    topology: { zones: ['a', 'b'], ...topology },
    services: { web: { ...pool, calls: [{ target: 'app' }] }, app: { ...pool, healthChecks } },
    clients: { users: { target: 'web', arrivals: { poisson: '20/s' }, timeout: '1s' } },
    faults: [{ ...fault, at: '3s', for: '4s' }],
  });
  const verdicts = new Map<string, number>();
  const { events, fingerprint } = runScenario(scenario, 1, {
    watch: (trace) =>
      trace.subscribe('routing', ({ event, node, server, time }) => {
        if (event.endsWith('healthy')) verdicts.set(`${node} ${server} ${event}`, time / 1e6);
      }),
  }) as RunResult;
  return { events, fingerprint, verdicts };
}

describe('the health checks of a large pool', () => {
  it('cost no events while they pass', () => {
    // A check and its answer are an event each.
    const ofChecks = 2 * SERVERS * SERVERS * SECONDS;
    const saved = run({}, true).events - run({}).events;
    expect(saved / ofChecks).toBeGreaterThan(0.9);
  });

  it.each<[string, object, number]>([
    ['a crash', { crash: 'app-1' }, SERVERS],
    ['a pause', { pause: 'app-1' }, SERVERS],
    ['a slow CPU', { 'slow-cpu': 'app-1', factor: 100 }, 0],
    ['a delay', { delay: 'app-1', by: '200ms' }, SERVERS],
    ['a partition', { partition: ['zone a', 'rest'] }, (SERVERS * SERVERS) / 2],
  ])('reach the same verdicts at the same times under %s', (_, fault, pairs) => {
    const [{ verdicts }, all] = [false, true].map((countMessages) => run({ fault }, countMessages));
    // Each pair is found unhealthy, and then healthy again.
    expect([verdicts.size, all.verdicts.size]).toEqual([2 * pairs, 2 * pairs]);
    for (const [verdict, time] of all.verdicts) expect(verdicts.get(verdict)).toBeCloseTo(time, 1);
  });

  it.each<[string, Settings]>([
    ['the pool is small', { servers: SERVERS - 1 }],
    ['they wait for a core', { checks: { queued: true } }],
    ['they can be late by chance', { checks: { timeout: '2ms' } }],
    ['they share a connection with requests', { topology: { streamTimeout: '10s' } }],
    ['they use a limited bandwidth', { topology: { node: { bandwidth: '1Gbit/s' } } }],
  ])('are all sent if %s', (_, settings) => {
    expect(run(settings).fingerprint).toBe(run(settings, true).fingerprint);
  });
});
