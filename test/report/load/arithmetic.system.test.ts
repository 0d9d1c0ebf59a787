/**
 * The busiest server, its resource and its period, against arithmetic.
 *
 * @overBudget Its cases need runs of up to 30 days.
 */
import { describe, expect, it } from 'vitest';
import { serviceLoads } from '../../../src/report/load/service-loads.ts';
import { loadsOf, resultOf, users } from './results.ts';

function expectNear(measured: readonly number[], known: readonly number[], within = 0.03): void {
  expect(measured).toHaveLength(known.length);
  const errors = known.map((value, i) => Math.abs(measured[i] - value));
  expect(Math.max(...errors), `${measured} against ${known}`).toBeLessThan(within);
}

const pool = (instances: number, more: string): string =>
  `web: {kind: pool, instances: ${instances}, node: {cores: 1}, balancer: round-robin, ${more}}`;
const raft = (more: string): string => `db: {kind: replicated-store, consensus: raft, instances: 3, ${more}}`;
const WRITES = 'mix: {write: 100%}, keys: {uniform: 1000}';
const TIMES = [
  ['simulated', 'duration: 30s\nfastForward: never'],
  ['extrapolated', 'duration: 30min\nfastForward: always'],
];

describe('the peak', () => {
  it('is the time of a fault, to the second', () => {
    const [load] = loadsOf(`duration: 200s
services: {${pool(4, 'serviceTime: 10ms')}}
${users('web', 'constant: 80/s')}
faults: [{slow-cpu: web-2, factor: 4, at: 41s, for: 7.5s}]`);
    expect(load).toMatchObject({ resource: 'CPU', startSeconds: 41, endSeconds: 48, isThroughout: false });
    expect(load.names[0]).toBe('web-2');
    expectNear(load.use, [0.8, 0.2, 0.2, 0.2]);
  });

  it.each(['never', 'always'])('is a burst that is shorter than a window (fastForward: %s)', (fastForward) => {
    const [load] = loadsOf(`duration: 1h
fastForward: ${fastForward}
services: {${pool(2, 'serviceTime: 10ms')}}
${users('web', 'schedule: [{rate: 4/s}, {at: 1000s, rate: 160/s, for: 20s}]')}`);
    expect([load.startSeconds, load.endSeconds]).toEqual([1000, 1020]);
    expectNear(load.use, [0.8, 0.8], 0.05);
  });

  it('is the peak of a daily curve, which has no event', () => {
    const [load] = loadsOf(`duration: 1d
fastForward: always
services: {${pool(3, 'serviceTime: 10ms')}}
${users('web', 'diurnal: {low: 30/s, high: 210/s, period: 1d, peak: 15h}')}`);
    expectNear([(load.startSeconds + load.endSeconds) / 7200], [15], 1);
    expectNear([load.mean], [0.7], 0.04);
  });

  it('is the same in a month as in a day', () => {
    const [load] = loadsOf(`duration: 30d
services: {${pool(2, 'serviceTime: {exponential: 10ms}')}}
${users('web', 'diurnal: {low: 10/s, high: 150/s}')}`);
    expectNear([load.use[0], load.meanOfRun ?? 0], [0.75, 0.4]);
    // Steps of 14.4 h would draw a cycle of three days.
    expectNear(load.spread?.steps.map(({ mean }) => mean) ?? [], new Array(30).fill(0.4));
  });

  it('is full in bursts of 3 s that overload a pool', () => {
    const [load] = loadsOf(`duration: 20min
services: {${pool(2, 'serviceTime: {exponential: 10ms}')}}
${users('web', 'on-off: {rate: 310/s, on: 3s, off: 57s}')}`);
    expectNear(load.use, [1, 1]);
  });

  it('is full in a short overload with few requests, which no step fits', () => {
    const [load] = loadsOf(`duration: 10min
services: {${pool(1, 'serviceTime: 10ms')}}
${users('web', 'poisson: 20/s')}
faults: [{slow-cpu: web-1, factor: 7.5, at: 13s, for: 15s}]`);
    expectNear(load.use, [1]);
  });

  it('is full where a few long tasks saturate all servers at once', () => {
    const [load] = loadsOf(`duration: 1d
services: {grid: {kind: batch, scheduler: first-come-first-served, instances: 20, node: {cores: 1}}}
jobs:
  usual: {target: grid, arrivals: {constant: 5/min}, runtime: 1min}
  nightly: {target: grid, arrivals: {constant: 2/d}, tasks: 600, runtime: 1min}`);
    expectNear([load.use[0], load.mean], [1, 1]);
  });

  it('allows for the variation of the service time that a kind declares', () => {
    // The mean of this lognormal is 20 ms × exp(1.29² / 2) = 46 ms.
    const [load] = loadsOf(`duration: 1h
fastForward: never
services: {${pool(8, 'serviceTime: {lognormal: {median: 20ms, p99: 400ms}}')}}
${users('web', 'poisson: 87/s').replace('5s', '60s')}`);
    expect(load.isThroughout).toBe(true);
    expectNear([load.use[0]], [0.5]);
  });

  it('is not raised by the extra requests that a fast-forward makes for its samples', () => {
    const loads = loadsOf(`duration: 6h
fastForward: always
services: {${pool(4, 'serviceTime: 2ms')}, admin: {kind: pool, instances: 1, node: {cores: 16}, serviceTime: 100ms}}
clients: {users: {target: web, arrivals: {poisson: 1000/s}}, staff: {target: admin, arrivals: {poisson: 8/s}}}`);
    expectNear(
      loads.map(({ use }) => use[0]),
      [0.5, 0.05],
      0.015,
    );
  });

  it('is not cut short by a fault that leaves the service alone', () => {
    const [load] = loadsOf(`duration: 60s
services: {${pool(3, 'serviceTime: {exponential: 10ms}')}, other: {kind: pool, instances: 2, serviceTime: 1ms}}
${users('web', 'poisson: 120/s')}
faults: [{crash: other-1, every: 7s, for: 2s}]`);
    expect(load).toMatchObject({ service: 'web', isThroughout: true });
  });

  it.each([1, 2, 3, 4, 5, 6])('is never a peak of noise (%i requests a second at each server)', (rate) => {
    const [load] = loadsOf(`duration: 100s
services: {web: {kind: pool, instances: 20, node: {cores: 1}, balancer: random, serviceTime: {exponential: ${400 / rate}ms}}}
${users('web', `poisson: ${20 * rate}/s`)}`);
    expect(load.isThroughout).toBe(true);
  });

  it('has only the servers that were ready, under autoscaling', () => {
    const [load] = loadsOf(`duration: 5min
warmup: 1min
services:
  web: {kind: pool, instances: 2, node: {cores: 1}, serviceTime: 40ms, balancer: round-robin,
    autoscaler: {horizontal: {cpu: 50%}}, scaling: {min: 2, max: 10, pools: [{name: vms, nodes: nodes of web, provisioning: 30s}]}}
${users('web', 'schedule: [{rate: 20/s}, {at: 60s, rate: 42/s}]')}`);
    expect(load).toMatchObject({ servers: 2, startSeconds: 60 });
    expectNear(load.use, [0.84, 0.84], 0.06);
    expect(load.spread?.steps.at(-1)?.ready).toBeGreaterThan(2);
  });

  it('is the time in which a release has taken a server away', () => {
    const [load] = loadsOf(`duration: 3min
services: {${pool(3, 'serviceTime: 20ms, startUp: {readiness: 20s}, releases: [{at: 60s, strategy: {rolling: {surge: 0, unavailable: 1}}}]')}}
${users('web', 'constant: 60/s')}`);
    expect(load.startSeconds).toBeGreaterThanOrEqual(60);
    // A server that has just become ready gets no requests for one of its 20 s, until its callers discover it.
    expectNear(load.use, [0.6, load.startSeconds < 80 ? 0.6 : 0.57], 0.01);
  });

  it.each([
    ['simulated', 'duration: 5min', '100s', { skip: false }],
    ['skipped', 'duration: 1h\nfastForward: never', '3min', {}],
    ['extrapolated', 'duration: 10h\nfastForward: always', '1h', {}],
  ])('has the whole use of a leader that moves, in %s time', (_, time, every, options) => {
    const [load] = loadsOf(
      `${time}
services: {${raft('node: {cores: 1}, cpu: {request: 100ms}')}}
${users('db', 'constant: 3/s', 'mix: {read: 100%}, keys: {uniform: 10}')}
faults: [{crash: leader of db, every: ${every}, for: 5s}]`,
      1,
      options,
    );
    expect(load).toMatchObject({ resource: 'CPU', leader: 0 });
    expectNear(load.use, [0.3, 0, 0], 0.04);
    const busiest = load.spread?.steps.map((step) => step.busiest).sort() ?? [];
    expectNear([busiest[busiest.length >> 1]], [0.3], 0.04);
  });
});

describe('runs', () => {
  it('leave the row to the one that is drawn', () => {
    const [load] = loadsOf(
      `duration: 1min
services: {${pool(3, 'serviceTime: 10ms, healthChecks: {every: 1s}')}}
${users('web', 'constant: 100/s')}
faults: [{kill: web-1, every: {uniform: 1s..100s}, limit: 1, for: 1h}]`,
      6,
    );
    // The servers of the row carry one core of work, however many they are.
    expectNear([load.mean * load.servers], [1]);
    expectNear([load.busiestOfRuns?.low ?? 0, load.busiestOfRuns?.high ?? 0], [1 / 3, 1 / 2]);
  });

  it('are sorted before they are combined: the largest of 8 arcs of a ring is H(8) times the mean', () => {
    const [{ overRuns: load }] = loadsOf(
      `duration: 10s
services: {web: {kind: pool, instances: 8, node: {cores: 1}, serviceTime: 20ms, balancer: {ring-hash: {virtualNodes: 1}}}}
${users('web', 'poisson: 80/s', 'keys: {uniform: 100000}')}`,
      40,
    );
    // The ratio of one run has a standard deviation of 0.75.
    expectNear([load.use[0] / load.mean], [2.72], (3 * 0.75) / Math.sqrt(40));
    expect(load.isAlwaysBusiest).toBe(false);
    expect(load.low[0]).toBeLessThan(load.high[0]);
  });
});

describe.each(TIMES)('the resource in %s time', (_, time) => {
  it('is a connection pool', () => {
    const [load] = loadsOf(`${time}
services:
  web: {kind: pool, instances: 2, concurrency: 500, serviceTime: 1ms, balancer: round-robin, calls: [{target: bank, maxConnections: 40}]}
  bank: {kind: external, latency: 100ms}
${users('web', 'poisson: 200/s')}`);
    expect(load).toMatchObject({ service: 'web', resource: 'connections', to: 'bank' });
    expectNear(load.use, [0.25, 0.25], 0.02);
  });

  it('is the limit on the connections that a service accepts', () => {
    const [load] = loadsOf(`${time}
services: {web: {kind: pool, instances: 2, concurrency: 500, serviceTime: 1ms, waitTime: 99ms, maxConnections: 80}}
${users('web', 'poisson: 200/s')}`);
    expect([load.resource, load.to, load.of]).toEqual(['connections', undefined, undefined]);
    expectNear(load.use, [0.25, 0.25], 0.02);
  });

  it('is the thread of a leader, which sends two entries and two commits for each write', () => {
    const [load] = loadsOf(`${time}
services: {${raft('cpu: {message: 2ms}')}}
${users('db', 'constant: 25/s', WRITES)}`);
    expect(load).toMatchObject({ resource: 'thread', leader: 0 });
    // Two heartbeats are sent every 100 ms.
    expectNear([load.use[0]], [(25 * 4 + 20) * 0.002], 0.045);
  });

  it('is a disk that syncs slowly under group commit', () => {
    const [load] = loadsOf(`${time}
services: {${raft('node: {disk: {fsync: 15ms}}')}}
${users('db', 'constant: 20/s', WRITES)}`);
    expect(load.resource).toBe('disk');
    expectNear(load.use, [0.3, 0.3, 0.3]);
  });
});

describe('a disk', () => {
  it('counts while a fault slows it down', () => {
    const [load] = loadsOf(`duration: 60s
services: {${raft('node: {disk: {fsync: 1ms}}')}}
${users('db', 'constant: 20/s', WRITES)}
faults: [{slow-disk: db-2, factor: 25, at: 20s, for: 15s}]`);
    expect(load).toMatchObject({ resource: 'disk', startSeconds: 20, endSeconds: 35 });
    expect(load.names[0]).toBe('db-2');
    expectNear(load.use, [0.5, 0, 0]);
  });

  it('does not hide the CPU if it is fast and shares its syncs', () => {
    const [load] = loadsOf(`duration: 3s
warmup: 1s
services: {${raft('node: {cores: 1, disk: {fsync: 2ms}}, cpu: {request: 400us, message: 1us}')}}
${users('db', 'constant: 1000/s', WRITES)}`);
    expect(load.resource).toBe('CPU');
    expectNear([load.use[0]], [0.4]);
  });

  it('counts in skipped time', () => {
    const result = resultOf(`duration: 1d
fastForward: never
services: {${raft('node: {disk: {fsync: 40ms}}')}}
${users('db', 'constant: 2/s', WRITES)}`);
    expect(result.summary.skippedSeconds).toBeGreaterThan(80_000);
    expectNear(serviceLoads(result)[0].use, [0.08, 0.08, 0.08], 0.01);
  });
});

describe('an idle service', () => {
  it('has its use, and the shares of its requests beside it', () => {
    const [load] = loadsOf(`duration: 20s
services: {web: {kind: pool, instances: 2, serviceTime: 1ms, weights: [3, 1], balancer: smooth-weighted-round-robin}}
${users('web', 'constant: 40/s')}`);
    expect([load.isIdle, load.resource, load.overRuns.resource]).toEqual([true, 'CPU', 'requests']);
    expectNear(load.shares?.use ?? [], [0.75, 0.25]);
    expectNear(load.overRuns.use, [0.75, 0.25]);
  });

  it('has equal shares although a server wakes up to its waiting requests', () => {
    const [load] = loadsOf(`duration: 1min
services: {web: {kind: pool, instances: 3, waitTime: 1ms, concurrency: 50}}
${users('web', 'poisson: 100/s')}
faults: [{pause: web-1, at: 30s, for: 2s}]`);
    expectNear(load.shares?.use ?? [], [1 / 3, 1 / 3, 1 / 3]);
  });

  it.each([
    ['range', 'kind: sharded-store, instances: 3, ranges: 4'],
    ['shard', 'kind: replicated-store, consensus: raft, instances: 3, shards: 4'],
  ])('names its hottest %s', (kind, store) => {
    const [load] = loadsOf(
      `duration: 20s\nservices: {db: {${store}}}\n${users('db', 'constant: 20/s', 'keys: {uniform: 1}')}`,
    );
    expect(load.shares?.hottest).toMatchObject({ kind, share: 1 });
  });
});
