import { describe, expect, it } from 'vitest';
import { configFamily, type RunConfigChanges } from '../../../../src/engine/measure/config-changes/config-metrics.ts';
import { sectionOf } from '../../../../src/engine/measure/metric-family.ts';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../../src/scenario/print/print-scenario.ts';
import { runText } from '../../../simulation/run-text.ts';
import {
  downtimeOf,
  expectWithin,
  extrapolatedShare,
  failedOf,
  fastForwarded,
} from '../../../simulation/shortcuts/fast-forward/paired-runs.ts';

const POOL = '{kind: pool, instances: 10, serviceTime: 1ms, balancer: random}';
const USERS = '{target: it, arrivals: {poisson: 50/s}, retry: {attempts: 1}}';
const PROBE = '{kind: probe, target: it, every: 1s}';
const ANALYSIS = 'analysis: {failing: {expr: errors > 5%, window: 1min}}';

const scenario = (change: string, { duration = '200s', service = POOL, client = USERS } = {}): string => `
name: configuration
duration: ${duration}
services: {it: ${service}}
clients: {users: ${client}}
configChanges: {limits: {target: it, ${change}}}`;

const changesOf = (run: RunResult): RunConfigChanges =>
  (sectionOf(run, configFamily) as Record<string, RunConfigChanges>).limits;

describe('a bad configuration', () => {
  it('fails requests at all nodes at once until an operator has rolled it back', () => {
    const run = runText(scenario('at: 10s, bad: {errors: 50%, revertAfter: 50s}'));
    expect(changesOf(run)).toMatchObject({ rollouts: [10], rollbacks: [{ by: 'operator', seconds: 70, reach: 1 }] });
    expectWithin('lost requests', failedOf(run), 50 * 60 * 0.5, 0.1);
    expect(run.lostRequests).toMatchObject([
      { service: 'it', cause: 'bad configuration', sourceKind: 'config-change' },
    ]);
    expect(run.violations).toEqual([]);
  });

  it('fails the requests of its stages only', () => {
    const stages = 'stages: [{share: 10%, for: 60s}, {share: 50%, for: 60s}], propagation: 0s';
    const run = runText(scenario(`at: 10s, ${stages}, bad: {revertAfter: 100s}`));
    expect(changesOf(run)).toMatchObject({ rollouts: [], rollbacks: [{ seconds: 100, reach: 0.5 }] });
    expectWithin('lost requests', failedOf(run), 50 * (60 * 0.1 + 40 * 0.5), 0.1);
  });

  it('is caught by the analysis in its first stage', () => {
    const run = runText(scenario(`at: 10s, stages: [{share: 10%, for: 60s}], ${ANALYSIS}, bad: {}`));
    expect(changesOf(run).rollbacks).toEqual([{ by: 'analysis', seconds: 35, reach: 0.1 }]);
    expectWithin('lost requests', failedOf(run), 50 * 25 * 0.1, 0.25);
  });

  it('escapes the analysis if it shows after the bake time', () => {
    const run = runText(scenario(`at: 0s, ${ANALYSIS}, bake: 30s, bad: {after: 60s, revertAfter: 40s}`));
    expect(changesOf(run).rollbacks).toMatchObject([{ by: 'operator', seconds: 120 }]);
    expectWithin('lost requests', failedOf(run), 50 * 50, 0.1);
  });

  it.each([
    '{kind: replicated-store, consensus: raft, instances: 3}',
    '{kind: sharded-store, ranges: 3, instances: 3}',
  ])('takes a store down without a restart: %s', (service) => {
    const run = runText(scenario('at: 60s, bad: {revertAfter: 20s}', { duration: '2min', service, client: PROBE }));
    expect(Math.abs(downtimeOf(run) - 30)).toBeLessThan(1.5);
    const causes = run.incidents.flatMap(({ segments }) => segments.map(({ cause, source }) => `${cause}: ${source}`));
    expect(new Set(causes)).toEqual(new Set(['bad configuration: bad configuration change “limits”']));
    expect([run.failovers, run.violations]).toEqual([[], []]);
  });

  it('costs the same with the fast-forward', () => {
    const stages = 'stages: [{share: 20%, for: 30min}], propagation: 0s';
    const run = fastForwarded(scenario(`at: 1h, ${stages}, bad: {errors: 50%}`, { duration: '4h' }));
    expect(extrapolatedShare(run)).toBeGreaterThan(0.5);
    expectWithin('lost requests', failedOf(run), 50 * 1800 * (0.1 + 0.5), 0.1);
  });

  it('is analysed with the fast-forward too', () => {
    const run = fastForwarded(scenario(`at: 1h, ${ANALYSIS}, bad: {after: 5min}`, { duration: '2h' }));
    expect(changesOf(run).rollbacks).toEqual([{ by: 'analysis', seconds: 335, reach: 1 }]);
  });
});

describe('configuration changes', () => {
  it('recur in skipped time, and only the bad ones cost anything', () => {
    const service = '{kind: replicated-store, consensus: raft, instances: 3}';
    const change = 'every: 1d, bad: {chance: 10%, revertAfter: 50s}';
    const run = runText(scenario(change, { duration: '100d', service, client: PROBE }));
    const { begun, bad, rollbacks } = changesOf(run);
    expect([begun, rollbacks.length]).toEqual([99, bad]);
    expectWithin('downtime', downtimeOf(run), 60 * bad, 0.03);
    expect(run.skippedSeconds / run.virtualSeconds).toBeGreaterThan(0.99);
  });

  it('are skipped while the one before is in progress', () => {
    const run = runText(scenario('every: 10s, stages: [{share: 50%, for: 5s}]', { duration: '65s' }));
    expect(changesOf(run)).toMatchObject({ begun: 2, skipped: 4, rollouts: [25] });
    expect(failedOf(run)).toBe(0);
  });

  const parse = (text: string) => parseScenario({ name: 'test', text, sha256: '' });

  it('are printed as they were read', () => {
    const first = parse(
      scenario(`every: 1min, stages: [{share: 5%, for: 1s}], ${ANALYSIS}, bake: 1s, bad: {chance: 5%}`),
    );
    if (!first.ok) throw new Error(first.problems[0].message);
    expect(parse(printScenario(first.scenario))).toMatchObject({ scenario: first.scenario });
  });

  it.each([
    ['bad: {}', POOL, 'needs the key "at" or "every"'],
    ['at: 1s, stages: [{share: 50%, for: 1s}, {share: 10%, for: 1s}]', POOL, 'a larger share than the one before'],
    ['at: 1s', '{kind: external}', 'whose configuration cannot be changed'],
  ])('refuse %s', (change, service, message) => {
    const parsed = parse(scenario(change, { service }));
    expect(parsed.ok ? [] : parsed.problems.map((problem) => problem.message)).toContainEqual(
      expect.stringContaining(message),
    );
  });
});
