import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';
import { runText } from './run-text.ts';

const shop = (
  releases: string,
  duration = '1000s',
  rate = '2/s',
  keys = 'instances: 3',
): string => `duration: ${duration}
services:
  web: {kind: pool, ${keys}, serviceTime: 1ms, startUp: {readiness: 1s}, releases: [${releases}]}
clients: {users: {target: web, arrivals: {constant: ${rate}}, retry: none}}`;

function measure(text: string, seed = 1, change = 'web.release-1') {
  compiled(text);
  const run = runText(text, seed, { skip: false, timeline: true });
  const metrics = metricsOf(summarize([run]));
  const { attempted, ok } = run.availability.counts;
  return { run, lost: attempted - ok, of: (name: string) => metrics.get(`changes.${change}.${name}`) ?? Number.NaN };
}

describe('a recurring release', () => {
  it('is one change in the results, however often it happens', () => {
    const { run, of, lost } = measure(shop('{every: 20s}', '10000s', '6/min'));
    expect([Object.keys(run.changes ?? {}), of('count'), of('bad'), lost]).toEqual([['web.release-1'], 499, 0, 0]);
    expect(run.timeline?.changes?.length).toBeLessThanOrEqual(120);
    expect(run.timeline?.changes?.at(-1)?.endSeconds).toBeGreaterThan(9980);
  });

  it('keeps to at and until, and is counted as none if it is never due', () => {
    expect(measure(shop('{at: 0s, every: 100s, until: 250s}')).of('count')).toBe(3);
    expect(measure(shop('{every: {uniform: 1h..2h}}')).of('count')).toBe(0);
  });

  it.each([
    'strategy: rolling',
    'strategy: {blue-green: {keep: 5s}}',
    'batch: 1',
    'strategy: {canary: {steps: [{share: 30%, for: 5min}]}}',
  ])('is rolled back by an operator if nothing detects that it is bad: %s', (how) => {
    const { run, of, lost } = measure(shop(`{every: 400s, ${how}, bad: {errors: 100%, revertAfter: 100s}}`));
    expect([of('count'), of('bad'), of('rolledBack'), of('reverted')]).toEqual([2, 2, 2, 2]);
    // Twice 100 s of 2 requests a second, of which a canary gets a third.
    expect(Math.abs(lost / (how.includes('canary') ? 400 / 3 : 400) - 1)).toBeLessThan(0.15);
    expect(of('lostRequests')).toBe(lost);
    expect(run.lostRequests?.[0]).toMatchObject({ service: 'web', cause: 'release', source: 'bad releases of web' });
  });

  it('stays bad until the next one with revertAfter: unlimited', () => {
    const { lost } = measure(shop('{at: 100s, every: 1h, bad: {revertAfter: unlimited}}, {at: 600s}'));
    expect(Math.abs(lost - 1000)).toBeLessThan(20);
  });

  it('is rolled back after a later release has returned the pool to it', () => {
    const canary = 'strategy: {canary: {steps: [{share: 30%, for: 1h}]}}, bad: {revertAfter: 200s}';
    const { lost, run } = measure(shop(`{at: 100s, bad: {revertAfter: 100s}}, {at: 150s, ${canary}}`));
    expect(Object.values(run.changes ?? {}).map(({ outcome }) => outcome)).toEqual(['rolled back', 'rolled back']);
    expect(Math.abs(lost - 500)).toBeLessThan(30);
  });

  it('has the same bad occurrences in every variant, and an analysis catches them', () => {
    const release = (how: string): string =>
      `{every: 100s, ${how}, bad: {chance: 30%, errors: 100%, revertAfter: 80s}}`;
    const analysis =
      'strategy: {canary: {steps: [{share: 25%, for: 70s}]}}, analysis: {e: {expr: errors > 5%, window: 1min}}';
    const plain = measure(shop(release('strategy: rolling'), '4090s'), 3);
    const watched = measure(shop(release(analysis), '4090s', '2/s', 'instances: 4'), 3);
    expect(Math.abs(plain.of('bad') - 12)).toBeLessThan(7);
    expect([watched.of('bad'), watched.of('rolledBack'), watched.of('reverted')]).toEqual([
      plain.of('bad'),
      plain.of('bad'),
      0,
    ]);
    expect(watched.lost).toBeLessThan(plain.lost / 3);
  });

  it('is skipped while another is in progress', () => {
    const { of } = measure(shop('{every: 100s, strategy: {canary: {steps: [{share: 30%, for: 150s}]}}}'));
    expect([of('count'), of('skipped')]).toEqual([5, 4]);
  });

  it.each([
    ['{strategy: canary}', 'services.web.releases[0] needs the key "at" or "every"'],
    ['{every: 1ms}', 'a change cannot recur so often'],
    ['{at: 1s, until: 5s}', '"until" ends a recurring change, and this one happens once'],
    ['{every: 10s, until: 5s}', '"until" is before the first occurrence'],
  ])('refuses %s', (release, message) => {
    expect(messagesOf(shop(release))).toEqual([message]);
  });
});

describe('a fast-forward', () => {
  it('extrapolates bad occurrences, degraded responses, probe paths and the objective', () => {
    const text = `duration: 30d
fastForward: always
objective: 99% within 30ms
services:
  web:
    kind: pool
    instances: 3
    serviceTime: {exponential: 10ms}
    concurrency: 20
    calls: [{target: ads, required: false, share: 50%}]
    releases: [{every: 1d, bad: {chance: 40%, errors: 50%, revertAfter: 6h}}]
  ads: {kind: pool, instances: 1, serviceTime: 10us, releases: [{at: 15d, bad: {}}]}
clients:
  users: {target: web, arrivals: {poisson: 20/s}, retry: none}`;
    const run = runText(text, 2);
    const metrics = metricsOf(summarize([run]));
    const of = (name: string): number => metrics.get(name) ?? Number.NaN;
    const { attempted, ok } = run.availability.counts;
    expect(run.fastForward?.extrapolatedSeconds).toBeGreaterThan(0.95 * run.virtualSeconds);
    expect([of('changes.web.release-1.count'), of('changes.web.release-1.reverted') > 3]).toEqual([29, true]);
    // Half of 20 requests a second for six hours.
    expect(Math.abs((attempted - ok) / (of('changes.web.release-1.bad') * 216_000) - 1)).toBeLessThan(0.05);
    expect(of('changes.web.release-1.lostRequests')).toBe(attempted - ok);
    // Half of the requests in half of the time.
    expect(Math.abs(of('pools.web.degradedShare') - 0.25)).toBeLessThan(0.015);
    expect(run.objective?.requests).toBe(attempted);
    // e⁻³ of the service times, and about a tenth more for the network.
    expect(Math.abs(of('objective.slowRequests') / ok - 0.054)).toBeLessThan(0.006);
  });
});

describe('recurring maintenance', () => {
  const store = (plan: string): string => `duration: 3090min
services: {db: {kind: replicated-store, consensus: raft, instances: 3, options: {heartbeatInterval: 300ms}}}
clients: {probes: {kind: probe, target: db, every: 10s, timeout: 5s}}
maintenance: {patching: {every: 10h, nodes: nodes of db, ${plan}}}`;

  it('restarts a store again and again while idle time is skipped, and some occurrences overrun', () => {
    const text = store('takes: 10s, version: raft-2, bad: {chance: 50%, takes: 30s}');
    compiled(text);
    const run = runText(text);
    const { occurrences, machineHours, lostRequests, outcome } = run.changes?.patching ?? {};
    expect([occurrences?.count, lostRequests, outcome, run.violations]).toEqual([5, 0, 'done', []]);
    const off = 3 * (5 * 10 + (occurrences?.bad ?? 0) * 20);
    // Each of the 15 restarts takes a few seconds more to drain and to catch up.
    expect((machineHours ?? 0) * 3600 - off).toBeGreaterThan(0);
    expect((machineHours ?? 0) * 3600 - off).toBeLessThan(15 * 5);
    expect(run.skippedSeconds / run.virtualSeconds).toBeGreaterThan(0.9);
  });

  it('has no rollback at a set time', () => {
    expect(messagesOf(store('version: raft-2, rollback: 11h'))).toEqual([
      'recurring maintenance cannot be rolled back at a set time',
    ]);
  });
});
