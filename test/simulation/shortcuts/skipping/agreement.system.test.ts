/**
 * Metrics that only some scenarios have, with and without skipping. In `every-metric.system.test.ts` they occur too seldom, or are always
 * zero, for its sign test to notice an error.
 */
import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../../src/engine/measure/metrics.ts';
import type { RunChange } from '../../../../src/engine/measure/result.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { runText } from '../../run-text.ts';

/** Expects each metric to be positive and to agree within its relative tolerance. Returns the share of events that skipping left. */
function expectAgreement(text: string, tolerances: Readonly<Record<string, number>>): number {
  const runs = [true, false].map((skip) => runText(text, 1, { skip }));
  const [skipped, simulated] = runs.map((run) => metricsOf(summarize([run])));
  for (const [name, tolerance] of Object.entries(tolerances)) {
    const [value, expected] = [skipped.get(name) ?? Number.NaN, simulated.get(name) ?? Number.NaN];
    expect(Math.abs(value / expected - 1), `${name}: ${value} for ${expected}`).toBeLessThanOrEqual(tolerance);
  }
  return runs[0].events / runs[1].events;
}

const store = (duration: string, options: string, users: string, more = ''): string => `name: agreement
duration: ${duration}
topology: {nodes: 3}
services: {store: {kind: replicated-store, replication: primary-backup, options: {${options}}}}
clients: {users: {target: store, ${users}}}
${more}`;

describe('alerts', () => {
  const scenario = (rule: string): string =>
    store('1h', '', 'arrivals: {poisson: 2/s}, mix: {read: 50%, write: 50%}', `alerts: {a: {${rule}}}`);

  it.each(['expr: p99 > 15ms, window: 1min', 'expr: requests < 1.8/s, window: 1min'])(
    'that fire by chance do so as often: {%s}',
    (rule) => {
      expectAgreement(scenario(rule), { 'alerts.perWeek': 0.35 });
    },
  );

  it.each(['expr: p99 > 500ms', 'expr: requests < 0.5/s', 'expr: utilization > 50%', 'expr: queue > 10'])(
    'far from their threshold let a year be skipped: {%s}',
    (rule) => {
      const { events, alerts } = runText(scenario(rule).replace('1h', '1y'));
      expect(alerts?.pages.firings).toBe(0);
      expect(events).toBeLessThan(200_000);
    },
  );
});

describe('a backup that returns', () => {
  const SMALL_LOG = 'snapshotEvery: 200, logKept: 100';
  const USERS = 'arrivals: {constant: 2/s}, mix: {write: 100%}, keys: {uniform: 100}';

  it.each([
    ['log entries', '', '{crash: n3, at: 10min, for: 3min}', 0.03],
    ['a snapshot', SMALL_LOG, '{crash: n3, at: 20min, for: 20min}', 0.04],
    ['a snapshot and a longer tail', SMALL_LOG, '{crash: n3, at: 20min, for: 21min}', 0.04],
  ])('catches up on as many bytes: %s', (_, options, fault, tolerance) => {
    const text = store('1h', options, USERS, `faults: [${fault}]`);
    expect(expectAgreement(text, { 'stores.store.catchUpBytes': tolerance })).toBeLessThan(0.6);
  });
});

it('reads from backups are as often stale, and spread as evenly', () => {
  const users = 'arrivals: {poisson: 20/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 1}';
  const text = store(
    '15min',
    'reads: any, acknowledge: asynchronous',
    users,
    'faults: [{isolate: n3, at: 5min, for: 20s}]',
  );
  expectAgreement(text, { 'stores.store.staleReads': 0.3, 'load.store.peakToMean': 0.05 });
});

it.each(['swim', 'phi-accrual', 'fixed-timeout'])('%s sends as much without any client', (detector) => {
  const text = `name: traffic
duration: 30min
topology: {nodes: 5}
services: {members: {kind: membership, detector: ${detector}}}
faults: [{crash: n2, at: 10min, for: 10min}]
`;
  const tolerances = { 'detection.members.messages': 0.02, 'detection.members.bytes': 0.05 };
  expect(expectAgreement(text, tolerances)).toBeLessThan(0.3);
});

it('a planned change sees as many requests', () => {
  const more = 'maintenance: {kernel: {nodes: all nodes, at: 1min, takes: 2min}}';
  const text = store('10min', '', 'arrivals: {constant: 2/s}', more).replace(
    'replication: primary-backup',
    'consensus: raft',
  );
  const [skipped, simulated] = [true, false].map((skip) => runText(text, 1, { skip }).changes?.kernel as RunChange);
  for (const key of ['seconds', 'requests', 'machineHours'] as const)
    expect(skipped[key] / simulated[key]).toBeCloseTo(1, 2);
});
