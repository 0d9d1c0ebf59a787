import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { isScripted } from '../../../src/simulation/shortcuts/fault-schedule/interval-context.ts';
import { runText } from '../../engine/service-runtime/run-text.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';

const system = (external: string, call = '', rate = '20/s', duration = '200s'): string => `duration: ${duration}
warmup: 0s
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 100, calls: [{target: payments, ${call}}]}
  payments: {kind: external, ${external}}
clients: {users: {target: web, arrivals: {constant: ${rate}}, retry: none}}`;

const measure = (text: string, seed = 1) => metricsOf(summarize([runText(text, seed, { skip: false })]));

describe('an external service', () => {
  it('is printed back, and has no nodes', () => {
    const scenario = compiled(
      system(
        'availability: 99.9%, meanOutage: 5min, errors: 1%, latency: {exponential: 9ms}, duringOutage: timeout, outages: [{at: 1s, for: 2s}]',
      ),
    );
    expect(scenario.topology.nodes.filter(({ role }) => role === 'server')).toHaveLength(1);
    expect([isScripted(scenario), isScripted(compiled(system('errors: 1%')))]).toEqual([false, true]);
  });

  it('adds its latency, and fails the calls that are made during an outage', () => {
    const metrics = measure(system('latency: 80ms, outages: [{at: 50s, for: 30s}, {at: 70s, for: 20s}]'));
    expect(metrics.get('availability.requests')).toBeCloseTo(0.8, 2);
    expect(metrics.get('latency.users.call.p50')).toBeCloseTo(0.0815, 2);
    expect([metrics.get('external.payments.outages'), metrics.get('external.payments.downtime')]).toEqual([1, 40]);
  });

  it('makes callers wait for their timeout if it does not reply', () => {
    const [error, timeout] = ['error', 'timeout'].map((during) =>
      measure(
        system(
          `latency: 10ms, availability: 0%, duringOutage: ${during}`,
          'timeout: 300ms, required: false',
          '5/s',
          '20s',
        ),
      ),
    );
    expect(error.get('latency.users.call.p50')).toBeCloseTo(0.0115, 2);
    expect(timeout.get('latency.users.call.p50')).toBeCloseTo(0.3015, 2);
  });

  it('fails attempts independently, so that retries multiply the error rates', () => {
    const failed = (call: string): number =>
      1 - (measure(system('errors: 30%', call)).get('availability.requests') ?? 0);
    // 4,000 requests: the standard deviations are 0.007 and 0.0045.
    expect(Math.abs(failed('') - 0.3)).toBeLessThan(0.025);
    expect(Math.abs(failed('retry: {attempts: 2, budget: unlimited}') - 0.09)).toBeLessThan(0.015);
  });

  it('has its availability from the first second on', () => {
    const text = 'duration: 1s\nwarmup: 0s\nservices: {payments: {kind: external, availability: 70%, meanOutage: 1h}}';
    const up = Array.from({ length: 300 }, (_, seed) => measure(text, seed).get('external.payments.uptime') ?? 0);
    expect(Math.abs(up.reduce((sum, share) => sum + share) / up.length - 0.7)).toBeLessThan(0.08);
  });

  it('multiplies with another one in series', () => {
    const metrics = measure(`duration: 3h
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: a}, {target: b}]}
  a: {kind: external, availability: 90%, meanOutage: 2s, latency: 1ms}
  b: {kind: external, availability: 80%, meanOutage: 2s, latency: 1ms}
clients: {users: {target: web, arrivals: {poisson: 1/s}, retry: none}}`);
    expect(Math.abs((metrics.get('availability.requests') ?? 0) - 0.72)).toBeLessThan(0.025);
    expect(Math.abs((metrics.get('external.a.outages') ?? 0) - 540)).toBeLessThan(70);
  });

  it('refuses faults', () => {
    expect(messagesOf(`${system('')}\nfaults: [{crash: each node of payments, at: 1s}]`)).toEqual([
      'payments is external and has no nodes for a fault to affect',
    ]);
  });
});

it('is sampled until its rare errors can show, and only then extrapolated', () => {
  const simulatedSeconds = (errors: string): number => {
    const run = runText(system(`errors: ${errors}`, '', '20/s', '20min'), 1, { fastForward: 'always' });
    return run.virtualSeconds - (run.fastForward?.extrapolatedSeconds ?? 0);
  };
  // Ten errors take 10,000 requests, or 500 s.
  expect(simulatedSeconds('0%')).toBeLessThan(250);
  expect(simulatedSeconds('0.1%')).toBeGreaterThan(500);
});
