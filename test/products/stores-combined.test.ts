/** The products of stores together with pools, releases, maintenance and skipped time. */
import { describe, expect, it } from 'vitest';
import { downSeconds, runText } from '../services/run-text.ts';

const SETTINGS = {
  'redis-sentinel': '{down-after-milliseconds: 4000}',
  patroni: '{ttl: 20, loop_wait: 4, retry_timeout: 5}',
  etcd: '{heartbeat-interval: 500, election-timeout: 4000}',
};

function run(product: keyof typeof SETTINGS, duration: string, rest: string, releases = '[]') {
  const text = `duration: ${duration}
services:
  api: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: db}], releases: ${releases}}
  db: {kind: replicated-store, instances: 3, product: ${product}, settings: ${SETTINGS[product]}}
clients: {writer: {kind: probe, target: api, every: 500ms}}
${rest}`;
  const result = runText(text);
  expect(result.violations).toEqual([]);
  return result;
}

describe.each([
  ['redis-sentinel', 4, 7],
  ['patroni', 15, 22],
  ['etcd', 2.5, 8],
] as const)('%s behind a pool', (product, least, most) => {
  it('is down for its timeout after each crash, also where idle time is skipped', () => {
    const down = downSeconds(run(product, '1d', 'faults: [{crash: leader of db, at: [1h, 9h, 17h], for: 10min}]'));
    expect(down / 3).toBeGreaterThan(least);
    expect(down / 3).toBeLessThan(most);
  });

  it('needs no timeout in a maintenance during a release of its caller', () => {
    const changes = 'maintenance: {kernel: {at: 10s, nodes: nodes of db, takes: 15s}}';
    const result = run(product, '4min', changes, '[{at: 10s}]');
    expect(downSeconds(result)).toBeLessThan(least);
    console.log(product, downSeconds(result), result.stores?.db.lostWrites, result.failovers.length);
  });
});
