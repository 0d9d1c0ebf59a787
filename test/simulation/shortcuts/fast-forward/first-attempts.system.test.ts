import { describe, expect, it } from 'vitest';
import type { ClientBound } from '../../../../src/engine/measure/fast-forward/fast-forward-result.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { breadth } from '../../../full.ts';
import { runText } from '../../run-text.ts';
import { expectWithin, fastForwarded, pairedRuns } from './paired-runs.ts';

const ONCE = 'retry: {attempts: 1}';
const WEB = 'kind: pool, instances: 1, concurrency: 100';

const SYSTEM = {
  services: `web: {${WEB}, serviceTime: 100us}`,
  zones: '[a]',
  users: 'arrivals: {poisson: 20/s}',
  probes: 'timeout: 1s',
  every: '5s',
  more: '',
};

function textOf(changes: Partial<typeof SYSTEM>): string {
  const { services, zones, users, probes, every, more } = { ...SYSTEM, ...changes };
  return `
name: first attempts
duration: 1h
topology: {zones: ${zones}}
services: {${services}}
clients:
  users: {target: web, timeout: 5s, ${users}}
  probes: {kind: probe, target: web, every: ${every}, ${probes}}
${more}`;
}

const probesOf = (run: RunResult) => summarize([run]).fastForward?.clients?.probes as ClientBound;
const downOf = ({ availability }: RunResult): number => 1 - (availability.time ?? 1);

/** The size of a sample of probes without a failure that would have the same bound, over the size of the probes' own. */
function gainOf(run: RunResult): number {
  const { bound, sampled, extrapolated, requests } = probesOf(run);
  return (3 * extrapolated) / (requests * bound * sampled);
}

describe('the first attempts of users', () => {
  it('bound the failures of a probe that retries more often, which then needs few requests', () => {
    const run = fastForwarded(textOf({}));
    // One window of extra requests has about 125.
    expect(probesOf(run).sampled).toBeLessThan(250);
    expect(probesOf(run).bound).toBeLessThan(1e-3);
    expect(gainOf(run)).toBeGreaterThan(30);
  });

  it('count less if the probe may keep to one of several servers', () => {
    const boundWith = (instances: number): number =>
      probesOf(fastForwarded(textOf({ services: `web: {kind: pool, instances: ${instances}, serviceTime: 100us}` })))
        .bound;
    expect(boundWith(4)).toBeGreaterThan(3 * boundWith(1));
  });

  it.each<[string, Partial<typeof SYSTEM>]>([
    ['the probe is in other zones', { zones: '[a, b]', probes: 'from: zone b' }],
    ['the probe waits longer', { probes: 'timeout: 6s' }],
    ['the probe gives up an attempt early', { probes: 'timeout: 1s, attemptTimeout: 100ms' }],
    ['the requests of the users are evenly spaced', { users: 'arrivals: {constant: 20/s}' }],
    [
      'the probe calls another endpoint',
      {
        services: `web: {${WEB}, endpoints: {read: {serviceTime: 100us}, pay: {serviceTime: 100us}}}`,
        users: 'arrivals: {poisson: 20/s}, endpoint: read',
        probes: 'endpoint: pay',
      },
    ],
    [
      'the key decides which services a request reaches',
      {
        services: `web: {${WEB}, serviceTime: 100us, calls: [{oneOf: [{target: x}, {target: y}], by: key}]},
          x: {kind: external, latency: 1ms}, y: {kind: external, latency: 1ms}`,
      },
    ],
    ['a fault impairs the system', { more: 'faults: [{slow-cpu: web-1, factor: 2, at: 0s}]' }],
  ])('say nothing about a probe if %s', (_, changes) => {
    const run = fastForwarded(textOf(changes));
    expect(probesOf(run).extrapolated).toBeGreaterThan(0);
    expect(gainOf(run)).toBeLessThan(1.5);
  });

  // The pilot of a sample has about 1,200 requests, so it misses these failures in about every third run.
  it.each<[string, Partial<typeof SYSTEM>]>([
    [
      'errors that the users retry',
      {
        services: `web: {${WEB}, serviceTime: 100us, calls: [{target: db, ${ONCE}, timeout: 7ms}]},
          db: {kind: external, latency: {exponential: 1ms}}`,
        probes: ONCE,
      },
    ],
    [
      'answers that are too late for the probe alone',
      {
        services: `web: {${WEB}, serviceTime: 100us, calls: [{target: db}]}, db: {kind: external, latency: {exponential: 10ms}}`,
        probes: 'timeout: 72ms',
      },
    ],
  ])('leave room for %s', (_, changes) => {
    const actual = downOf(runText(textOf({ ...changes, every: '50ms' }), 1, { skip: false }));
    const runs = Array.from({ length: breadth({ ci: 12, full: 100 }) }, (_, i) =>
      fastForwarded(textOf(changes), i + 1),
    );
    const missed = runs.filter((run) => downOf(run) + probesOf(run).bound < actual);
    expect(actual).toBeGreaterThan(5e-4);
    expect(missed.length).toBeLessThanOrEqual(0.05 * runs.length);
    expect(runs.some((run) => gainOf(run) > 3)).toBe(true);
  });

  it('do not hide a dead server that only the users retry', () => {
    const { fast, full } = pairedRuns(
      textOf({
        services: 'web: {kind: pool, instances: 4, serviceTime: 100us, balancer: random}',
        probes: ONCE,
        every: '1s',
        more: 'controlPlane: off\nfaults: [{kill: web-1, at: 10min, for: 40min}]',
      }),
    );
    expectWithin('downtime', downOf(fast), downOf(full), 0.2);
  });
});

describe('a probe that borrows its timeouts from the latencies of users', () => {
  it('has a bound that includes their sampling error', () => {
    const run = fastForwarded(
      textOf({
        services: `web: {${WEB}, serviceTime: 100us, calls: [{target: db}]}, db: {kind: external, latency: {exponential: 40ms}}`,
        users: `arrivals: {poisson: 50/s}, ${ONCE}`,
        probes: `timeout: 100ms, ${ONCE}`,
        every: '1s',
      }),
    );
    // The extrapolated probes are drawn one by one, so their count alone has this standard error.
    const { extrapolated, requests, bound } = probesOf(run);
    const error = Math.sqrt(extrapolated * downOf(run) * (1 - downOf(run))) / requests;
    expect(downOf(run)).toBeGreaterThan(0.05);
    expect(error).toBeGreaterThan(0.002);
    expect(bound).toBeGreaterThan(1.64 * error);
  });
});
