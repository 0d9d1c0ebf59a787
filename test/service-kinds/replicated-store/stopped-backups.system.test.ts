/** Clean stops of backups. A removal takes a few messages, and a silent backup would hold every write for half of the failure timeout. */

import { describe, expect, it } from 'vitest';
import { runMetrics } from '../../../src/simulation/run-metrics.ts';
import { downSeconds, runText } from '../../engine/service-runtime/run-text.ts';
import { breadth } from '../../full.ts';

function run(options: string, faults: string, seed = 1) {
  const result = runText(
    `duration: 60s
services:
  db: {kind: replicated-store, instances: 3, replication: primary-backup, options: {${options}}}
clients:
  writer: {kind: probe, target: db, every: 100ms, timeout: 500ms}
faults: [${faults}]
verify: {logs: true, linearizability: true, steadyLeader: true}`,
    seed,
  );
  expect(result.violations).toEqual([]);
  return result;
}

const HANDS_OVER = 'handoverOnStop: true';
const stop = (nodes: string, at = 10, length = 20): string => `{stop: ${nodes}, at: ${at}s, for: ${length}s}`;

describe('a backup that is stopped with handoverOnStop', () => {
  it.each([
    ['alone', '', stop('db-2')],
    ['with minBackups', 'minBackups: 1', stop('db-2')],
    ['with a member lease', 'failsafeMode: false', stop('db-2')],
    ['together with another', '', stop('db-2 and db-3')],
    ['and returns before the other stops', 'minBackups: 1', `${stop('db-2', 10, 5)}, ${stop('db-3', 25)}`],
    ['again soon after its return', '', `${stop('db-2', 10, 5)}, ${stop('db-2', 18)}`],
    ['and returns at once', '', '{stop: db-2, at: 10s, for: 1ms}'],
  ])('delays no write %s', (_, options, faults) => {
    for (const seed of breadth({ ci: [1], full: [1, 2, 3] })) {
      expect(runMetrics(run(`${HANDS_OVER}, ${options}`, faults, seed))['availability.requests']).toBe(1);
    }
  });

  it('no longer counts towards minBackups', () => {
    // Writes are refused for the 20 s in which it is away, less a timeout of the writer.
    expect(downSeconds(run(`${HANDS_OVER}, minBackups: 2`, stop('db-2')))).toBeGreaterThan(19);
  });

  it('lets a rolling stop of all members pass', () => {
    const faults = [stop('db-3', 10, 5), stop('db-2', 20, 5), stop('db-1', 30, 5)].join(', ');
    const result = run(`${HANDS_OVER}, minBackups: 1`, faults);
    expect(downSeconds(result)).toBeLessThan(0.25);
    expect(result.stores?.db.lostWrites).toBe(0);
  });
});

it.each([
  ['stopped without handoverOnStop', '', stop('db-2')],
  ['killed', HANDS_OVER, '{kill: db-2, at: 10s, for: 20s}'],
])('writes wait for a backup that is %s', (_, options, faults) => {
  // Half of the failure timeout of 10 s, give or take a heartbeat of 2 s.
  expect(Math.abs(downSeconds(run(options, faults)) - 5)).toBeLessThan(2.5);
});

it.each([
  ['', ''],
  ['', 'sharedConnection: {}'],
  ['forwarding: true', ''],
])('a primary without its minBackups still serves reads (%s%s)', (store, client) => {
  const { availability } = runText(`duration: 40s
services:
  db: {kind: replicated-store, instances: 3, replication: primary-backup, options: {${HANDS_OVER}, minBackups: 1}, ${store}}
clients:
  users: {target: db, from: zone a, arrivals: {poisson: 100/s}, mix: {read: 50%, write: 50%}, retry: none, ${client}}
faults: [${stop('db-2 and db-3')}]`);
  // The writes of 20 s in 40 s fail.
  expect(Math.abs(availability.requests! - 0.75)).toBeLessThan(0.025);
});
