import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import {
  downtimeOf,
  expectWithin,
  extrapolatedShare,
  failedOf,
  fastForwarded,
  pairedRuns,
  quantileOf,
} from './paired-runs.ts';

function expectAgreement(fast: RunResult, full: RunResult): void {
  expect(fast.violations).toEqual([]);
  expect(fast.skippedSeconds).toBe(0);
  expect(extrapolatedShare(fast)).toBeGreaterThan(0.5);
  const compare = (name: string, of: (run: RunResult) => number | undefined, share: number): void =>
    expectWithin(name, of(fast), of(full), share);
  compare('requests', (run) => run.availability.counts.attempted, 0.01);
  for (const p of [0.5, 0.99]) compare(`quantile ${p}`, (run) => quantileOf(run.latency['users.call'], p), 0.05);
  compare('cost', (run) => run.cost, 0.02);
  for (const pool of Object.keys(full.pools ?? {})) {
    compare(`${pool} hours`, (run) => run.pools?.[pool].serverHours, 0.02);
    compare(`${pool} utilization`, (run) => run.pools?.[pool].utilization, 0.05);
    compare(`${pool} slots`, (run) => run.system?.services[pool].slotUtilization, 0.05);
    for (const count of ['calls', 'answered', 'arrived'] as const)
      compare(`${pool} ${count}`, (run) => run.pools?.[pool].counts[count], 0.03);
  }
  // Counts of the same requests agree with each other.
  const { counts } = fast.availability;
  expect(Math.abs(fast.latency['users.call'].count - counts.ok)).toBeLessThan(3);
  expect((fast.lostRequests ?? []).reduce((sum, { count }) => sum + count, 0)).toBe(failedOf(fast));
}

describe('a fast-forward and a full simulation of the same seed', () => {
  it('agree on an autoscaled pool under a daily load, with releases', () => {
    const { fast, full } = pairedRuns(`
name: autoscaled
duration: 4h
topology: {nodes: 8, node: {cores: 8}}
services:
  web:
    kind: pool
    serviceTime: {uniform: 400ms..800ms}
    autoscaler: {horizontal: {cpu: 40%}}
    scaling: {min: 2}
    releases:
      - {at: 1h, strategy: {canary: {steps: [{share: 25%, for: 20min}]}}, analysis: {errors: {expr: errors > 5%, window: 1min}}}
      - {at: 3h, strategy: {canary: {steps: [{share: 25%, for: 20min}]}}, analysis: {errors: {expr: errors > 5%, window: 1min}}, bad: {errors: 50%, after: 10min}}
clients: {users: {target: web, arrivals: {diurnal: {low: 12/s, high: 24/s, period: 1h}}}}`);
    expectAgreement(fast, full);
    expectWithin('scaling decisions', fast.pools?.web.decisionCount, full.pools?.web.decisionCount, 0.3);
    for (const run of [fast, full])
      expect(Object.values(run.changes ?? {}).map(({ outcome }) => outcome)).toEqual(['done', 'rolled back']);
    for (const name of ['web.release-1', 'web.release-2']) {
      expectWithin(name, fast.changes?.[name].seconds, full.changes?.[name].seconds, 0.05);
      expectWithin(`requests of ${name}`, fast.changes?.[name].requests, full.changes?.[name].requests, 0.05);
    }
  });

  it('agree on the requests that a crash costs when retries are limited by a budget', () => {
    const { fast, full } = pairedRuns(`
name: budget
duration: 1h
topology: {nodes: 2}
services: {web: {kind: pool, serviceTime: 1ms, healthChecks: {every: 1s}}}
clients: {users: {target: web, arrivals: {constant: 20/s}, timeout: 1s, attemptTimeout: 100ms, retry: {attempts: 2, budget: {share: 15%, minimum: 0/s, ttl: 20s}}}}
faults: [{crash: n1, every: 6min, for: 2min}]`);
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.5);
    expect(Math.abs(failedOf(fast) - failedOf(full))).toBeLessThan(10 + 0.1 * failedOf(full));
  });

  it('agree on tiers in front of a store, through a long degraded period', () => {
    const text = `
name: tiers
duration: 2h
topology: {nodes: 9}
services:
  web: {kind: pool, nodes: n1..n3, serviceTime: {uniform: 10ms..30ms}, calls: [{target: cache}, {target: db, share: 10%, write: true}]}
  cache: {kind: pool, nodes: n4..n6, serviceTime: 1ms, balancer: ring-hash}
  db: {kind: replicated-store, replication: primary-backup, nodes: n7..n9}
clients:
  users: {target: web, arrivals: {poisson: 15/s}, retry: {attempts: 1}, timeout: 1s}
  probes: {kind: probe, target: web, every: 500ms, retry: {attempts: 1}}
controlPlane: off
faults: [{isolate: n2, at: 20min, for: 1h}, {crash: n9, at: 100min, for: 10min}]
alerts: {errors: {expr: errors > 5%, for: 10min, service: web}, down: {expr: up == 0, for: 5min}}`;
    const { fast, full } = pairedRuns(text);
    expectAgreement(fast, full);
    expectWithin('downtime', downtimeOf(fast), downtimeOf(full), 0.1);
    expectWithin('failed requests', failedOf(fast), failedOf(full), 0.1);
    expectWithin(
      'user downtime',
      1 - (fast.availability.userUptime ?? 1),
      1 - (full.availability.userUptime ?? 1),
      0.1,
    );
    const blame = { service: 'web', cause: 'partition' };
    for (const run of [fast, full]) {
      expect(run.lostRequests?.[0]).toMatchObject(blame);
      for (const { segments } of run.incidents.filter(({ downSeconds }) => downSeconds > 5))
        expect(segments[0]).toMatchObject(blame);
      // Both the isolated and the crashed machine miss their scrapes.
      expect(Object.values(run.alerts?.byName ?? {}).map(({ firings }) => firings)).toEqual([1, 2]);
    }
    for (const service of ['web', 'cache']) {
      full.load[service].forEach(({ id, requests }, i) => {
        expectWithin(`load of ${id}`, fast.load[service][i].requests, requests, 0.05);
      });
    }
    expectWithin('load of the primary', fast.load.db[0].requests, full.load.db[0].requests, 0.1);
    // The replica has to catch up on the writes that were extrapolated while it was down.
    // One sample has about 200 writes, which gives their rate an error of 8 %.
    const runs = [fast, fastForwarded(text, 2), fastForwarded(text, 3)];
    const catchUp = runs.reduce((sum, { stores }) => sum + (stores?.db.catchUpBytes ?? 0), 0) / runs.length;
    expectWithin('catch-up', catchUp, full.stores?.db.catchUpBytes, 0.2);
  });
});
