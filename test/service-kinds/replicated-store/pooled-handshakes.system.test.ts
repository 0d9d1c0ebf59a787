/** Handshakes in a bounded connection pool in front of a store. Expected times follow from the timers of Linux. */
import { describe, expect, it } from 'vitest';
import { estimatedLostShare } from '../../engine/service-runtime/calls/measure-text.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';

const DNS = 'dns: {ttl: 0s}';
const CRASH = 'duration: 200s\nfaults: [{crash: leader of db, at: 10s}]';
/** A handshake ends after 131 s. The call that gets its place has waited for up to its timeout of 5 s. */
const FULL_POOL = 131 - 5;

/** The store fails over in about 10 s. */
const system = (call: string, rest = CRASH, rate = 10): string => `${rest}
services:
  app: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 5000, calls: [{target: db, write: true, maxConnections: 10, ${call}}]}
  db: {kind: replicated-store, replication: primary-backup, instances: 2, options: {acknowledge: asynchronous}}
clients: {users: {target: app, arrivals: {constant: ${rate}/s}, retry: none}}`;

function lostSeconds(text: string): number {
  const { attempted, ok } = runText(text, 1, { skip: false }).availability.counts;
  return (attempted - ok) / 10;
}

const expectNear = (value: number, expected: number, within: number): void =>
  expect(Math.abs(value - expected), `${value}, expected ${expected}`).toBeLessThanOrEqual(within);

describe('after a crash of the primary', () => {
  it.each([
    ['a name', DNS],
    ['a proxy', 'proxy: {healthChecks: {every: 3s, unhealthyAfter: 3, healthyAfter: 1}}'],
  ])('handshakes through %s fill the pool until they time out', (_, route) => {
    expectNear(lostSeconds(system(route)), FULL_POOL, 2);
  });

  it('so do those that replace persistent connections, 5 s later', () => {
    expectNear(lostSeconds(system(`${DNS}, persistentConnections: {closeOn: [timeout]}`)), FULL_POOL + 5, 2);
  });

  it.each([
    ['a connectTimeout', `${DNS}, connectTimeout: 2s`],
    [
      'a proxy that closes its connections',
      'proxy: {healthChecks: {every: 1s, unhealthyAfter: 3, healthyAfter: 1, closeConnections: true}}',
    ],
  ])('%s frees the places', (_, call) => {
    expect(lostSeconds(system(call))).toBeLessThan(12);
  });

  it('the SYN at 35 s frees them if the machine is back after 30 s', () => {
    expectNear(lostSeconds(system(DNS, CRASH.replace('at: 10s', 'at: 10s, for: 30s'))), 35 - 5, 2);
  });

  it('a place that no call has needed during the failover serves all later calls', () => {
    const { attempted, ok } = runText(system(DNS, CRASH, 0.5), 1, { skip: false }).availability.counts;
    expect(attempted - ok).toBeLessThanOrEqual(6);
  });

  it('the pool and the crash get the blame', () => {
    const { lostRequests = [] } = runText(system(DNS), 1, { skip: false });
    const largest = lostRequests.reduce((most, each) => (each.count > most.count ? each : most));
    expect(largest).toMatchObject({ service: 'db', cause: 'connection pool exhausted', sourceKind: 'crash' });
    expect(largest.count).toBeGreaterThan(10 * (FULL_POOL - 5));
  });
});

it('a killed primary refuses handshakes, so that only its failover counts', () => {
  expect(lostSeconds(system(DNS, CRASH.replace('crash', 'kill')))).toBeLessThan(12);
});

describe('long runs', () => {
  it('skip no time while handshakes fill the pool', () => {
    const text = system(DNS, 'duration: 1h\nfastForward: always\nfaults: [{crash: leader of db, at: 20min}]');
    const { fastForward, availability } = runText(text);
    expect(fastForward?.extrapolatedSeconds).toBeGreaterThan(600);
    expectNear((availability.counts.attempted - availability.counts.ok) / 10, FULL_POOL, 3);
  });

  it('estimate the same loss for each failover of a year', () => {
    const year = 'duration: 1y\nruns: 1\nfaults: [{crash: leader of db, every: 7d, for: 10min}]';
    expectNear((estimatedLostShare(system(DNS, year)) * 365 * 86_400) / 52, FULL_POOL, 6);
  });
});
