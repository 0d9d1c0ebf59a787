import { describe, expect, it } from 'vitest';
import { whyDisksFill } from '../../../../src/scenario/memory/disk-use.ts';
import { whyNoFastForward } from '../../../../src/scenario/memory/shortcuts.ts';
import { compiled } from '../../../scenario/describe-system.ts';
import { expectWithin, extrapolatedShare, failedOf, fastForwarded, pairedRuns } from './paired-runs.ts';

const DAY_CURVE = 'diurnal: {low: 2/s, high: 12/s, period: 2h, peak: 1h}';
const OUTAGE = 'outages: [{at: 30min, for: 1h}], duringOutage: error';

const system = ({ call = '', web = '', vendor = '', arrivals = 'poisson: 8/s' }): string => `duration: 2h
controlPlane: off
services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, concurrency: 100, calls: [{target: vendor, ${call}}], ${web}}
  vendor: {kind: external, latency: 200ms, ${vendor}}
clients: {users: {target: web, arrivals: {${arrivals}}, retry: none}}`;

const named = (keys: Parameters<typeof system>[0]): string => `name: limits\n${system(keys)}`;

describe('the fast-forward with limits', () => {
  it('extrapolates a system that is far from all of them', () => {
    const call = 'maxConnections: 20, circuitBreaker: {}';
    const run = fastForwarded(named({ call, web: 'rateLimit: 100/s', vendor: 'rateLimit: 100/s, maxConnections: 40' }));
    expect(extrapolatedShare(run)).toBeGreaterThan(0.8);
    expect(failedOf(run)).toBe(0);
  });

  it.each([
    { vendor: 'rateLimit: {rate: 11/s, burst: 50}' },
    { web: 'rateLimit: {rate: 11/s, burst: 50}' },
    { vendor: 'maxConnections: 6' },
    { call: 'maxConnections: 3, connectionTimeout: 1ms' },
  ])('counts the requests that %o refuses at the peak', (keys) => {
    const { fast, full } = pairedRuns(named({ ...keys, arrivals: DAY_CURVE }));
    expectWithin('refused requests', failedOf(fast), failedOf(full), 0.25);
    expect(Object.keys(fast.fastForward?.simulatedBecause ?? {}).join()).toMatch(/(rate limits|connections) of/);
  });

  it('extrapolates an outage behind a circuit breaker, and the time after it', () => {
    const { fast, full } = pairedRuns(named({ call: 'share: 50%, circuitBreaker: {minimum: 5}', vendor: OUTAGE }));
    expectWithin('lost requests', failedOf(fast), failedOf(full), 0.05);
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.6);
  });

  it.each([
    [{ call: 'maxConnections: 5', vendor: 'maxConnections: 10' }, false],
    [{ call: 'maxConnections: 5', vendor: 'maxConnections: 9' }, true],
    [{ call: 'maxConnections: 5}, {target: vendor', vendor: 'maxConnections: 12' }, true],
    [{ call: 'maxConnections: 5}, {target: vendor', vendor: 'maxConnections: 5000' }, false],
    [{ call: 'retry: none', vendor: 'rateLimit: {rate: 20/s, burst: 100000}' }, false],
    [{ call: 'retry: {attempts: 3}', vendor: 'rateLimit: {rate: 20/s, burst: 100000}' }, true],
  ])('is refused only if a limit with a memory can be reached: %o', (keys, isRefused) => {
    expect(whyNoFastForward(compiled(system(keys))) !== undefined).toBe(isRefused);
  });

  it.each([
    ['consensus: raft', '1GB', 1000, false],
    ['product: patroni', '1GB', 1000, false],
    ['consensus: raft', '1GB', 5_000_000, true],
    ['consensus: raft', '1MB', 1000, true],
    ['replication: quorum', '1GB', 1000, true],
    ['replication: quorum', '10TB', 1000, false],
  ])('knows whether a store with %s can fill %s with %i keys', (store, capacity, keys, fills) => {
    const scenario = compiled(`duration: 1y
services: {db: {kind: replicated-store, ${store}, instances: 3, node: {disk: {capacity: ${capacity}}}}}
clients: {users: {target: db, arrivals: {poisson: 50/s}, keys: {uniform: ${keys}}}}`);
    expect(whyDisksFill(scenario) !== undefined).toBe(fills);
  });
});

describe('the fast-forward with on-off arrivals', () => {
  const bursty = (rate: string, vendor: string): string =>
    named({ vendor }).replace(
      'clients: {',
      `clients: {partner: {target: web, retry: none, arrivals: {on-off: {rate: ${rate}, on: {exponential: 2min}, off: {exponential: 10min}}}}, `,
    );

  it.each([
    ['meet an outage', bursty('20/s', OUTAGE)],
    ['exceed a limit', bursty('20/s', 'rateLimit: 20/s')],
  ])('has the bursts of the full simulation, which %s', (_, text) => {
    const { fast, full } = pairedRuns(text);
    expectWithin('answers', fast.latency['partner.call'].count, full.latency['partner.call'].count, 0.04);
    expectWithin('lost requests', fast.unanswered?.['partner.call'], full.unanswered?.['partner.call'], 0.08);
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.4);
  });
});
