import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { whyNoEstimate } from '../../../../src/simulation/shortcuts/choose-method.ts';
import { PROBES, pilot, resultOf, system, WEB } from './estimated.ts';

describe('an estimate', () => {
  it('extrapolates a cache whose stale entries never expire', () => {
    const [{ steady }] = pilot(
      system({
        services: {
          web: { ...WEB, calls: [{ target: 'cache' }, { target: 'db', share: '10%', write: true }] },
          cache: { kind: 'cache', instances: 1, origin: 'db', capacity: 100 },
          db: { kind: 'external', latency: '1ms' },
        },
        clients: { users: { target: 'web', arrivals: { poisson: '10/s' }, keys: { zipf: 0.99, count: 1000 } } },
        faults: [{ crash: 'web-1', every: { exponential: '30d' }, for: '1min' }],
      }),
    );
    const [{ outcome }] = steady[0].samples;
    expect(outcome.simulated['users.call']).toBeLessThan(outcome.amounts.made / 4);
  });

  it('gives no availability by user where a closed loop runs beside users who call seldom', () => {
    const clients = {
      probes: PROBES,
      loop: { kind: 'closed', target: 'web', concurrency: 1, think: '1s' },
      rare: { target: 'web', arrivals: { poisson: '1/s' }, users: 5000 },
    };
    expect(resultOf(pilot(system({ clients }))[0]).summary.availability.userUptime).toBeUndefined();
    expect(whyNoEstimate(system({ clients, expect: ['availability.userUptime > 99%'] }))).toMatch(/userUptime/);
  });
});

it('warns before a run that an autoscaled cache with a long TTL needs hours of requests', () => {
  const warningsAt = (ttl: string) =>
    parseScenario({
      name: 'cache.yaml',
      sha256: '',
      text: `name: cache
duration: 30d
fastForward: always
services:
  web: {kind: pool, instances: 2, serviceTime: 9ms, autoscaler: horizontal, scaling: {min: 2, max: 6}, calls: [{target: db}], cache: {capacity: 99, ttl: ${ttl}}}
  db: {kind: external, latency: 1ms}
clients: {users: {target: web, arrivals: {poisson: 9/s}}}`,
    }).warnings.map(({ message }) => message);
  expect(warningsAt('30min').join()).toMatch(/days or weeks in full.*needs up to 2 ?h of requests/);
  expect(warningsAt('1min')).toEqual([]);
});
