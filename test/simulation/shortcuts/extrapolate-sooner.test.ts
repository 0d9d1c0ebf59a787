import { expect, it } from 'vitest';
import { lostByExtrapolation } from '../../../src/scenario/whole-runs.ts';
import { extrapolatesSooner } from '../../../src/simulation/shortcuts/choose-method.ts';
import { scenarioOf } from '../run-text.ts';

interface Parts {
  readonly duration?: string;
  readonly rate?: string;
  readonly web?: string;
  readonly db?: string;
  readonly users?: string;
  readonly more?: string;
}

/** By default 1.8 million requests, of several events each. */
const busy = ({
  duration = '1h',
  rate = '500/s',
  web = '',
  db = 'consensus: raft',
  users = '',
  more = '',
}: Parts = {}) =>
  scenarioOf(`
name: busy
duration: ${duration}
topology: {zones: [a, b, c]}
services:
  web: {kind: pool, instances: 3, serviceTime: 1ms, calls: [{target: db, share: 10%}], ${web}}
  db: {kind: replicated-store, instances: 3, ${db}}
clients: {users: {target: web, arrivals: {poisson: ${rate}}, timeout: 1s, ${users}}}
${more}`);

it.each([1, 5, 500])('a busy hour is extrapolated, with %i runs', (runs) => {
  expect(extrapolatesSooner(busy({ more: `runs: ${runs}` }))).toBe(true);
});

it.each<[string, Parts]>([
  ['a small run, however many there are', { duration: '1min', more: 'runs: 500' }],
  ['a run whose events are no requests', { duration: '1d', rate: '1/s' }],
  ['a scenario that forbids it', { more: 'fastForward: never' }],
  ['a long scenario, which has its own choice of method', { duration: '28d', rate: '1/s' }],
])('%s is left as it is', (_, parts) => {
  expect(extrapolatesSooner(busy(parts))).toBe(false);
});

it('a store that keeps every acknowledged write needs no consensus to be extrapolated', () => {
  expect(extrapolatesSooner(busy({ db: 'replication: primary-backup' }))).toBe(true);
});

it.each([
  ['', true],
  ['objective: 99.99% within 1s', false],
])('a queue with {%s} is extrapolated: %s', (objective, isExtrapolated) => {
  const scenario = scenarioOf(`
name: queue
duration: 1h
services:
  orders: {kind: queue, instances: 3, ${objective}}
  worker: {kind: pool, instances: 3, serviceTime: 1ms, consumes: orders}
clients: {users: {target: orders, arrivals: {poisson: 500/s}, timeout: 1s}}`);
  expect(extrapolatesSooner(scenario)).toBe(isExtrapolated);
});

it('common failures and the p99 can be decided by samples', () => {
  const more = 'expect: [availability.requests >= 99.9%, latency.users.call.p99 < 1s, violations == 0]';
  expect(extrapolatesSooner(busy({ more }))).toBe(true);
});

it.each<[string, Parts]>([
  ['availability.requests', { more: 'expect: [availability.requests >= 99.99%]' }],
  ['latency.users.call.p999', { more: 'expect: [latency.users.call.p999 < 1s]' }],
  ['latency.users.call.max', { more: 'expect: [latency.users.call.max < 1s]' }],
  ['stores.db.lostWrites', { more: 'expect: [stores.db.lostWrites == 0]' }],
  ['verify', { more: 'verify: {logs: true}' }],
  ['compression', { more: 'compression: {db: lz4}' }],
  ['the retry policy of users', { users: 'retry: {policy: token-bucket}' }],
  ['web', { web: 'balancer: maglev' }],
  ['web', { web: 'balancer: sticky-sessions' }],
  ['db', { db: 'consensus: raft, options: {readMode: stale}' }],
  ['db', { db: 'replication: primary-backup, options: {acknowledge: asynchronous}' }],
  ['db', { db: 'replication: primary-backup, options: {reads: any}' }],
  ['wipe', { more: 'faults: [{wipe: db-1, at: 1min}]' }],
])('a run stays whole for %s', (lost, parts) => {
  const scenario = busy(parts);
  expect(lostByExtrapolation(scenario)).toBe(lost);
  expect(extrapolatesSooner(scenario)).toBe(false);
});
