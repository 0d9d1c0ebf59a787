import { describe, expect, it } from 'vitest';
import { parse } from '../../../../bench/intervals/systems.ts';
import { summarize } from '../../../../src/engine/measure/summarize.ts';
import { extrapolationSentences } from '../../../../src/report/fast-forward-messages.ts';
import { objectiveSentence } from '../../../../src/report/sections/objective.ts';
import { assembleResult } from '../../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { expectWithin, extrapolatedShare, fastForwarded } from './paired-runs.ts';

const ONCE = 'retry: {attempts: 1}';

describe('a small client beside busy users', () => {
  it('has a sample and a bound of its own if it is a probe with a path', () => {
    const run = fastForwarded(`
name: path
duration: 8h
topology: {zones: [a]}
services:
  web: {kind: pool, instances: 1, concurrency: 100, serviceTime: 100us, calls: [{target: pay, share: 1%, ${ONCE}}]}
  pay: {kind: external, latency: {exponential: 100ms}}
clients:
  users: {target: web, arrivals: {poisson: 10/s}, timeout: 5s}
  probes: {kind: probe, target: web, every: 30s, timeout: 150ms, path: pay, ${ONCE}}`);
    const summary = summarize([run]);
    const { probes, users } = summary.fastForward?.clients ?? {};
    expect(extrapolatedShare(run)).toBeGreaterThan(0.7);
    // Without extra requests, the sample would have a tenth of the 960 probes.
    expect(probes.sampled).toBeGreaterThan(500);
    expectWithin('downtime', 1 - (run.availability.time ?? 1), Math.exp(-1.5), 0.25);
    expect(probes.bound).toBeGreaterThan(50 * users.bound);
    expect(summary.fastForward?.backgroundBound).toBe(probes.bound);
    expect(extrapolationSentences(summary).join()).toContain('of them are requests of probes');
  });

  it('adds no load to the service that only it calls, and meets no more queueing there', () => {
    const run = fastForwarded(`
name: own service
duration: 8h
topology: {zones: [a]}
services:
  web: {kind: pool, instances: 1, serviceTime: 100us}
  orders: {kind: pool, instances: 1, concurrency: 1, serviceTime: {exponential: 20ms}}
clients:
  browse: {target: web, arrivals: {poisson: 10/s}}
  checkout: {target: orders, arrivals: {poisson: 0.1/s}}`);
    const { checkout } = run.fastForward?.clients ?? {};
    expect(checkout.sampled).toBeGreaterThan(0.25 * checkout.requests);
    expectWithin('requests', checkout.requests, 2880, 0.05);
    expectWithin('attempts', run.pools?.orders.counts.arrived, checkout.requests, 0.03);
    expectWithin('mean latency', summarize([run]).latency.checkout.call.mean, 0.0205, 0.1);
  });
});

describe('an objective that rests on a sample', () => {
  it.each([
    ['extrapolated', 'fastForward: always', '{kind: pool, serviceTime: 1ms}'],
    ['skipped', '', '{kind: replicated-store, consensus: raft}'],
  ])('is undecided if the sample of %s time is too small for it', (_, mode, service) => {
    const scenario = parse(`
name: strict
duration: 2h
${mode}
topology: {nodes: 1}
objective: 99.999% within 900ms
services: {it: ${service}}
clients: {users: {target: it, arrivals: {poisson: 5/s}}}
expect: [objective.met == 1, objective.attained > 99%]`);
    const runs = [{ result: runScenario(scenario, 1), wallSeconds: 0 }];
    const context = { version: '0', interrupted: false, text: '', overrides: [] };
    const { summary, expectations } = assembleResult(scenario, runs, context);
    expect(expectations).toMatchObject([{ value: 1, pass: false, undecided: true }, { pass: true }]);
    expect(summary.objective && objectiveSentence(summary.objective)).toContain('leaves open whether');
  });
});
