/**
 * The client of etcd. Expected values come from round robin over three members, from the timers of Linux and gRPC, and from trials with
 * clientv3 3.4.23 (`bench/validation`).
 */
import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { runMetrics } from '../../../src/simulation/run-metrics.ts';
import { problemsOf, runText } from '../../engine/service-runtime/run-text.ts';

const RATE = 10;
const KEEP_ALIVE = 'settings: {dial-keep-alive-time: 10s, dial-keep-alive-timeout: 3s}';

interface Setting {
  store?: string;
  client?: string;
  faults?: string;
  duration?: string;
  more?: string;
}

const textOf = ({ store = '', client = 'retry: none', faults = '', duration = '60s', more = '' }: Setting) =>
  `duration: ${duration}
topology: {zones: [a, b, c]}
services:
  db: {kind: replicated-store, product: etcd, instances: 3, operations: [{at: 0s, transfer-leadership: db-1}], ${store}}
clients:
  users: {target: db, from: zone b, arrivals: {constant: ${RATE}/s}, ${client.includes('mix') ? '' : 'mix: {write: 100%},'} ${client}}
faults: [${faults}]
${more}`;

function run(setting: Setting, options = { skip: true }) {
  const result = runText(textOf(setting), 1, options);
  expect(result.violations).toEqual([]);
  return result;
}

/** Without the write that meets the transfer at the start. */
const lossesOf = (result: RunResult) =>
  (result.lostRequests ?? []).filter(({ sourceKind }) => sourceKind !== 'admin-operation');

const failuresOf = (result: RunResult): number => lossesOf(result).reduce((sum, { count }) => sum + count, 0);

const servedBy = (result: RunResult, node: string): number => result.load.db.find((each) => each.id === node)!.requests;

/** The failures as seconds in which one of three members fails all its requests. */
const secondsLost = (setting: Setting): number => (3 * failuresOf(run(setting))) / RATE;

const expectNear = (value: number, expected: number, margin: number) =>
  expect(Math.abs(value - expected), `${value} for ${expected}`).toBeLessThanOrEqual(margin);

const CRASH = '{crash: db-3, at: 10s}';
const CUT = '{isolate: db-3, clients: false, at: 10s, for: 30s}';

describe('a follower that falls silent', () => {
  it('keeps its third of the requests until TCP gives up after 924.6 s', () => {
    expectNear(secondsLost({ faults: CRASH, duration: '16min' }), 924.6, 1);
  });

  it('keeps it after its restart until the next retransmission, 0.2 s · 2⁸ after the first', () => {
    expectNear(secondsLost({ faults: '{crash: db-3, at: 10s, for: 30s}', duration: '2min' }), 51.2, 1.5);
  });

  it('is dropped after the keep-alive timeout if packets get no acknowledgement', () => {
    expectNear(secondsLost({ store: KEEP_ALIVE, faults: CRASH }), 3, 0.7);
    expect(secondsLost({ store: KEEP_ALIVE, faults: CRASH, client: '' })).toBe(0);
  });

  it('is dropped after the keep-alive time and timeout if it is paused, and is used again afterwards', () => {
    const result = run({ store: KEEP_ALIVE, faults: '{pause: db-3, at: 10s, for: 20s}' });
    expectNear((3 * failuresOf(result)) / RATE, 13, 0.7);
    expectNear((3 * servedBy(result, 'db-3')) / RATE, 40, 15);
  });

  it('costs nothing to a client that does not have it as an endpoint', () => {
    expect(secondsLost({ store: 'settings: {endpoints: local}', faults: CRASH })).toBe(0);
    expect(secondsLost({ store: 'settings: {endpoints: [db-1, db-2]}', faults: CRASH })).toBe(0);
  });

  it('costs nothing with the earlier client', () => {
    for (const store of ['clientLibrary: session-client', 'forwarding: false'])
      expect(secondsLost({ store, faults: CRASH })).toBe(0);
  });

  it('takes the blame, also for the failures after its return', () => {
    const result = run({ faults: '{crash: db-3, at: 10s, for: 210s}', duration: '6min' });
    expect(lossesOf(result)).toMatchObject([{ cause: 'replica down', sourceKind: 'crash' }]);
    // The next retransmission comes 120 s after that at 204.8 s.
    expectNear((3 * failuresOf(result)) / RATE, 324.8, 3);
  });

  it('takes the blame for the downtime of probes', () => {
    const { incidents } = runText(`duration: 2min
services: {db: {kind: replicated-store, product: etcd, instances: 3}}
clients: {probes: {kind: probe, target: db}}
faults: [{crash: a follower of db, at: 10s, for: 30s}]`);
    expect(new Set(incidents.map(({ cause }) => cause))).toEqual(new Set(['replica down']));
  });
});

it('a follower whose disk stalls answers none of its requests', () => {
  const faults = '{slow-disk: db-3, factor: 1, stall: 10s, at: 10s, for: 10s}';
  // Those of the last second are answered in time.
  expectNear(secondsLost({ store: KEEP_ALIVE, client: 'retry: none, timeout: 1s', faults }), 10 - 1, 0.7);
});

describe('a member whose process ends', () => {
  it('loses no request as a follower, since its connection is reset', () => {
    expect(secondsLost({ faults: '{kill: db-3, at: 10050ms, for: 20s}' })).toBe(0);
  });

  it('loses the writes of one election as the leader, and no read', () => {
    const faults = '{kill: db-1, at: 10s}';
    expectNear(failuresOf(run({ faults })) / RATE, 1.5, 0.6);
    expect(secondsLost({ faults, client: 'retry: none, mix: {read: 100%}' })).toBe(0);
  });

  it('holds up its local clients until their back-off ends', () => {
    // The tries come after 1, 2.6, 5.2, 9.3, 15.8, 26.3 and 43.1 s, give or take a fifth. The last 5 s of requests wait and succeed.
    const result = run({
      store: 'settings: {endpoints: local}',
      faults: '{kill: db-2, at: 10s, for: 32s}',
      duration: '2min',
    });
    expectNear(failuresOf(result) / RATE, 43.1 - 5, 8.6);
    expect(lossesOf(result)[0]).toMatchObject({ cause: 'replica down', sourceKind: 'kill' });
  });
});

describe('a member that is cut off from its peers', () => {
  it('holds its requests, and answers those that can wait for its return', () => {
    const seconds = secondsLost({ faults: CUT });
    expect(seconds).toBeGreaterThan(30 - 5 - 1);
    expect(seconds).toBeLessThan(30);
  });

  it('refuses reads with require-leader, which the client repeats elsewhere', () => {
    const client = 'retry: none, mix: {read: 100%}';
    // It notices the loss of its leader within two election timeouts.
    expect(secondsLost({ store: 'settings: {require-leader: true}', faults: CUT, client })).toBeLessThan(2.3);
  });
});

describe('a change of the members', () => {
  it('moves the requests to the new voter, and loses none', () => {
    const result = runText(`duration: 5min
topology: {zones: [a, b, c]}
services:
  db: {kind: replicated-store, product: etcd, instances: 3, spares: 1, operations: [{at: 0s, transfer-leadership: db-1}, {at: 10s, add-voter: db-4}, {at: 30s, remove: db-3}]}
clients:
  users: {target: db, from: zone b, arrivals: {constant: 10/s}, mix: {write: 100%}, retry: none}`);
    expect(failuresOf(result)).toBe(0);
    expect(servedBy(result, 'db-3')).toBeLessThan(101);
    expectNear(servedBy(result, 'db-4'), 2800 / 3, 100);
  });
});

describe('shortcuts', () => {
  const faults =
    '{crash: db-3, at: 10min, for: 20min}, {kill: db-2, at: 40min, for: 5min}, {crash: db-3, at: 70min, for: 1min}';
  const setting = { faults, duration: '80min' };
  let fullEvents: number | undefined;

  it.each([
    ['skipped', ''],
    ['extrapolated', 'fastForward: always'],
  ])('lose the requests of a full simulation where time is %s', (_, more) => {
    const result = run({ ...setting, more });
    fullEvents ??= run({ ...setting, more: 'fastForward: never' }, { skip: false }).events;
    expect(result.events).toBeLessThan(fullEvents / 1.5);
    expectNear((3 * failuresOf(result)) / RATE, 924.6 + 102.4, 50);
    expectNear(servedBy(result, 'db-1'), 48_000 - failuresOf(result), 500);
    // A third of the requests, apart from 6 minutes without any and 5 with half of them.
    expectNear(servedBy(result, 'db-2'), 48_000 / 3 - 1200 + 500, 600);
  });
});

describe('its settings', () => {
  it.each([
    ['settings: {endpoints: [db-1, db-9]}', /"db-9" is not a member of db/],
    ['settings: {dial-keep-alive-time: often}', /dial-keep-alive-time/],
    ['clientLibrary: etcd-client, forwarding: false', /follows no redirects/],
  ])('refuse %s', (store, message) => {
    expect(problemsOf(textOf({ store })).map((problem) => problem.message)).toEqual([expect.stringMatching(message)]);
  });

  it('leave a scripted call to the member that it names', () => {
    const result = runText(`duration: 10s
services: {db: {kind: replicated-store, product: etcd, instances: 3}}
clients:
  users: {target: db, retry: none, operations: [{at: 4s, write: k, via: db-2}, {at: 5s, read: k, via: db-2}, {at: 6s, read: k, via: db-2}]}
faults: [{crash: db-1, at: 0s}]`);
    expect(result.availability.requests).toBe(1);
  });

  it('leave a call through a name to that name', () => {
    const metrics = runMetrics(
      runText(`duration: 30s
topology: {zones: [a, b, c]}
services:
  app: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: db, write: true, dns: {ttl: 1s}}]}
  db: {kind: replicated-store, product: etcd, instances: 3}
clients: {users: {target: app, arrivals: {constant: 10/s}, retry: none}}
faults: [{crash: a follower of db, at: 10s}]`),
    );
    expect(metrics['availability.requests']).toBe(1);
  });
});
