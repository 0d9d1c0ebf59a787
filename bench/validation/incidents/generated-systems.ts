/**
 * Draws multi-tier systems with many incidents in two months. Their times between failures vary less than exponential ones, so that a
 * sequential run has about the expected number of each incident and makes a precise reference.
 */

import { randomStream } from '../../../src/core/random/random-stream.ts';

const everyDays = (days: number): object => ({ gamma: { shape: 9, scale: `${(24 * days) / 9}h` } });

/** Every sixth system has servers that a crash takes to the edge of their capacity, and users who retry. */
export const isNearSaturation = (number: number): boolean => number % 6 === 0;

export function drawSystem(number: number): object {
  const random = randomStream(number, 'incident-systems');
  const pick = <T>(...items: T[]): T => items[Math.floor(random() * items.length)];
  const common = {
    name: `system ${number}`,
    seed: 1000 * number,
    duration: '60d',
    runs: 1,
    warmup: '10s',
    topology: { zones: ['a', 'b'], node: { cores: 1 } },
  };
  const healthChecks = { every: pick('2s', '3s'), timeout: '1s', unhealthyAfter: pick(2, 3), healthyAfter: 1 };
  const probes = { kind: 'probe', target: 'web', every: '2s', timeout: '2s', from: 'zone a', retry: 'none' };
  if (isNearSaturation(number)) {
    return {
      ...common,
      controlPlane: 'off',
      services: {
        web: {
          kind: 'pool',
          instances: 3,
          serviceTime: { uniform: '100ms..300ms' },
          concurrency: 1,
          queue: { limit: 12 },
          healthChecks,
        },
      },
      clients: {
        users: {
          target: 'web',
          arrivals: { poisson: `${pick(9, 9.5)}/s` },
          timeout: '6s',
          attemptTimeout: '1500ms',
          retry: { attempts: 2, budget: { share: '30%', minimum: '0/s' } },
        },
        probes,
      },
      faults: [{ crash: 'each node', mtbf: everyDays(2), repair: pick('1min', '2min') }],
    };
  }
  const backend = pick<object>(
    { kind: 'pool', instances: pick(1, 2), serviceTime: { exponential: '10ms' }, healthChecks },
    { kind: 'replicated-store', replication: 'primary-backup', instances: 3, options: { failureTimeout: '10s' } },
  );
  const releases = pick<object[]>(
    [],
    [{ every: '2d', batch: 1 }],
    [
      {
        every: '3d',
        strategy: { rolling: { surge: 1, unavailable: 0 } },
        bad: { chance: '100%', errors: '10%', revertAfter: '2min' },
      },
    ],
  );
  const arrivals = pick<object>({ poisson: '1/s' }, { diurnal: { low: '0.5/s', high: '1.5/s' } });
  const repair = pick<unknown>('2min', { uniform: '1min..4min' });
  return {
    ...common,
    controlPlane: pick('off', 'kubernetes'),
    services: {
      web: {
        kind: 'pool',
        instances: pick(2, 3),
        serviceTime: { exponential: '20ms' },
        healthChecks,
        calls: [{ target: 'backend', write: 'replication' in backend }],
        ...(releases.length > 0 && { releases }),
      },
      backend,
    },
    clients: { users: { target: 'web', arrivals, timeout: '2s' }, probes },
    faults: [
      { [pick('crash', 'pause', 'isolate')]: 'each node', mtbf: everyDays(3), repair },
      ...pick<object[]>([], [{ outage: 'zone b', every: everyDays(5), for: '2min' }]),
    ],
    ...pick<object>({}, { maintenance: { patch: { nodes: 'nodes of backend', every: '5d', takes: '20s' } } }),
  };
}
