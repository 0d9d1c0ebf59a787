/** The products of stores together with pools, releases, maintenance and skipped time. */
import { describe, expect, it } from 'vitest';
import { downSeconds, runText } from '../../engine/service-runtime/run-text.ts';

describe.each([
  ['redis-sentinel', '{down-after-milliseconds: 4000}', 4, 7],
  ['patroni', '{ttl: 20, loop_wait: 4, retry_timeout: 5}', 15, 22],
  // Its own client would keep the crashed member.
  ['etcd, clientLibrary: session-client', '{heartbeat-interval: 500, election-timeout: 4000}', 2.5, 8],
])('%s', (product, settings, leastSeconds, mostSeconds) => {
  const db = `db: {kind: replicated-store, instances: 3, product: ${product}, settings: ${settings}}`;

  it('is down for its timeout after each crash where idle time is skipped', () => {
    const result = runText(`duration: 1d
services: {${db}}
clients: {writer: {kind: probe, target: db, every: 500ms}}
faults: [{crash: leader of db, at: [1h, 9h, 17h], for: 1min}]`);
    expect(result.violations).toEqual([]);
    expect(result.skippedSeconds).toBeGreaterThan(80_000);
    expect(downSeconds(result) / 3).toBeGreaterThan(leastSeconds);
    expect(downSeconds(result) / 3).toBeLessThan(mostSeconds);
  });

  it('changes its leader without a timeout in a maintenance, behind a pool that gets a release', () => {
    const leaders = new Set<number>();
    const result = runText(
      `duration: 3min
services:
  api: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: db}], releases: [{at: 10s}]}
  ${db}
clients: {writer: {kind: probe, target: api, every: 500ms}}
maintenance: {kernel: {at: 10s, nodes: nodes of db, takes: 15s}}`,
      1,
      {
        watch: (trace) =>
          trace.subscribe('protocol', ({ node, event }) => {
            if (event.type === 'role' && event.role === 'leader') leaders.add(node);
          }),
      },
    );
    expect(result.violations).toEqual([]);
    expect(leaders.size).toBe(2);
    expect(result.failovers).toEqual([]);
    expect(downSeconds(result)).toBeLessThan(leastSeconds);
  });
});
