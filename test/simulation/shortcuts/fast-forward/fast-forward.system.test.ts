import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { extrapolationSentences } from '../../../../src/report/fast-forward-messages.ts';
import { runText } from '../../run-text.ts';
import { downtimeOf, expectWithin, extrapolatedShare, failedOf, fastForwarded } from './paired-runs.ts';

const pool = (rest: string, rate = '20/s', serviceTime = '10ms'): string => `
name: pool
topology: {nodes: 2, node: {cores: 1}}
services: {web: {kind: pool, serviceTime: ${serviceTime}}}
clients: {users: {target: web, arrivals: {poisson: ${rate}}}}
${rest}`;

describe('the choice of the fast-forward', () => {
  it('leaves a short run exact', () => {
    const text = pool('duration: 5min');
    const run = runText(text);
    expect(run.fastForward).toBeUndefined();
    expect(run.fingerprint).toBe(runText(text, 1, { skip: false }).fingerprint);
  });

  it('is forced by the scenario, gives the same run for the same seed, and is turned off with skipping', () => {
    const text = pool('duration: 20min\nfastForward: always');
    const run = runText(text);
    expect(extrapolatedShare(run)).toBeGreaterThan(0.5);
    expect(runText(text)).toEqual(run);
    expect(runText(text, 1, { skip: false }).fastForward).toBeUndefined();
  });
});

describe('closed forms', () => {
  /** Each tier is one node that is down for an hour after 30 days. */
  function tiers(count: number, schedule: string): RunResult {
    const services = Array.from({ length: count }, (_, i) => {
      const calls = i + 1 < count ? `, calls: [{target: t${i + 1}}]` : '';
      return `  t${i}: {kind: pool, nodes: [n${i + 1}], serviceTime: 1ms${calls}}`;
    });
    return runText(`
name: tiers
duration: 721h
fastForward: always
topology: {nodes: ${count}}
services:
${services.join('\n')}
clients:
  users: {target: t0, arrivals: {poisson: 5/s}, timeout: 1s, retry: {attempts: 1}}
  probes: {kind: probe, target: t0, retry: {attempts: 1}}
controlPlane: off
faults: [${schedule}]`);
  }

  it('has one node up for 720 of 721 hours', () => {
    const { availability } = tiers(1, '{crash: n1, at: 100h, for: 1h}');
    for (const share of [availability.time, availability.requests, availability.userUptime])
      expect(share).toBeCloseTo(720 / 721, 4);
  });

  it('multiplies the availabilities of three tiers in series, and charges each its share', () => {
    const faults = [1, 2, 3].map((node) => `{crash: n${node}, at: ${100 * node}h, for: 1h}`);
    const run = tiers(3, faults.join());
    expect(run.availability.time).toBeCloseTo(0.99584, 4);
    expect(run.availability.requests).toBeCloseTo(0.99584, 4);
    for (const service of ['t0', 't1', 't2']) {
      const segments = run.incidents
        .flatMap((incident) => incident.segments)
        .filter((each) => each.service === service);
      expectWithin(
        service,
        segments.reduce((sum, { seconds }) => sum + seconds, 0),
        3600,
        0.01,
      );
    }
  });
});

describe('saturation', () => {
  it('is not extrapolated, and the result names the tier', () => {
    const run = fastForwarded(pool('duration: 20min', '19/s', '100ms'));
    expect(extrapolatedShare(run)).toBe(0);
    expect(extrapolationSentences(summarize([run]))).toEqual([
      expect.stringContaining('because the cores of web were near saturation'),
    ]);
  });

  it('keeps a retry storm in its metastable state for a month, and keeps its trigger as the source', () => {
    const run = runText(`
name: storm
duration: 30d
topology: {nodes: 2, node: {cores: 1}}
services: {web: {kind: pool, serviceTime: {exponential: 30ms}, queue: 300, balancer: power-of-two}}
clients: {users: {target: web, arrivals: {poisson: 40/s}, timeout: 3s, attemptTimeout: 1s, retry: {attempts: 4, budget: unlimited}}}
faults: [{slow-cpu: each node, factor: 5, at: 3d, for: 30s}]`);
    expect(run.violations).toEqual([]);
    expect(extrapolatedShare(run)).toBeGreaterThan(0.99);
    expect(run.availability.requests).toBeCloseTo(0.1, 3);
    expect(run.pools?.web.windows.at(-1)?.goodput).toBe(0);
    expect(run.pools?.web.sojourn.max).toBeLessThan(60);
    expect(run.lostRequests?.[0]).toMatchObject({ cause: 'overload', sourceKind: 'slow-cpu' });
  });
});

describe('a disturbance after extrapolated time', () => {
  it('meets requests in flight', () => {
    const run = fastForwarded(`
name: in flight
duration: 10d
topology: {nodes: 2, node: {cores: 64}}
services: {web: {kind: pool, serviceTime: 1s}}
clients: {users: {target: web, arrivals: {poisson: 20/s}}}
faults: [{crash: n1, at: [1d, 2d, 3d, 4d, 5d, 6d, 7d, 8d], for: 1min}]`);
    // By Little's law a server holds 10 requests.
    expectWithin('lost attempts', run.pools?.web.counts.lost, 80, 0.2);
  });

  it('simulates every step of a kind that loses requests', () => {
    const releases = Array.from({ length: 12 }, (_, day) => `{at: ${day + 1}d, batch: 1}`);
    const run = fastForwarded(`
name: harmful releases
duration: 13d
topology: {nodes: 2}
services: {web: {kind: pool, serviceTime: 1ms, releases: [${releases}]}}
clients: {users: {target: web, arrivals: {poisson: 50/s}, retry: {attempts: 1}}}`);
    expect(Object.values(run.changes ?? {}).filter(({ lostRequests }) => lostRequests > 10)).toHaveLength(12);
  });
});

describe('background failures', () => {
  it('are extrapolated with their cause, also for probes', () => {
    const run = fastForwarded(`
name: background
duration: 7d
topology: {nodes: 2}
services:
  web: {kind: pool, serviceTime: 1ms, calls: [{target: payments, retry: {attempts: 1}}]}
  payments: {kind: external, errors: 2%, latency: 5ms}
clients:
  users: {target: web, arrivals: {poisson: 20/s}, retry: {attempts: 1}}
  probes: {kind: probe, target: web, retry: {attempts: 1}}`);
    expectWithin('failed requests', failedOf(run), 0.02 * run.availability.counts.attempted, 0.1);
    expectWithin('downtime', downtimeOf(run), 0.02 * run.virtualSeconds, 0.1);
    expect(new Set(run.lostRequests?.map(({ service }) => service))).toEqual(new Set(['payments']));
  });

  it('are bounded by the size of the sample, which widens the interval', () => {
    const runs = [1, 2].map((seed) =>
      fastForwarded(pool('duration: 1h\nfaults: [{crash: each node, at: 10min, for: 10s}]'), seed),
    );
    const { fastForward, availability } = summarize(runs);
    const { sampledRequests = 0, extrapolatedSeconds = 0, backgroundBound = 0 } = fastForward ?? {};
    // The rule of three holds for equal weights. The first requests of a sample that grows stand for more than the last.
    const ruleOfThree = (3 / sampledRequests) * (extrapolatedSeconds / 7200);
    expect(backgroundBound).toBeGreaterThan(ruleOfThree);
    expect(backgroundBound).toBeLessThan(2 * ruleOfThree);
    const [low, high] = summarize(runs.map((run) => ({ ...run, fastForward: undefined }))).availability.requests
      ?.ci95 ?? [0, 0];
    expect(availability.requests?.ci95).toEqual([expect.closeTo(low - backgroundBound, 10), high]);
  });
});
