import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import type { RunResult } from '../../../src/engine/measure/result.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { runText } from '../../simulation/run-text.ts';
import { expectWithin, extrapolatedShare, pairedRuns } from '../../simulation/shortcuts/fast-forward/paired-runs.ts';

const metric = (run: RunResult, name: string) => metricsOf(summarize([run])).get(`services.${name}`);

describe('the throughput of a service', () => {
  it('is its capacity under overload, although the backlog is answered after the period', () => {
    const run = runText(`name: overload
duration: 10s
warmup: 1s
topology: {nodes: 1, node: {cores: 1}}
services: {web: {kind: pool, serviceTime: 10ms, queue: {limit: 100000}}}
clients: {users: {target: web, arrivals: {constant: 150/s}, timeout: 1min, retry: none}}`);
    expect(run.availability.requests).toBe(1);
    expectWithin('offered', metric(run, 'web.offeredLoad'), 150, 0.01);
    expectWithin('throughput', metric(run, 'web.throughput'), 100, 0.02);
  });

  it('includes the requests of skipped time, and not those that failed', () => {
    const run = runText(`name: skipped
duration: 1h
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {app: {target: store, arrivals: {constant: 2/s}, timeout: 1s}}
faults: [{crash: n1 and n2, at: 10min, for: 6min}]`);
    expect(run.skippedSeconds).toBeGreaterThan(2400);
    expectWithin('offered', metric(run, 'store.offeredLoad'), 2, 0.001);
    expectWithin('throughput', metric(run, 'store.throughput'), 1.8, 0.005);
  });

  it('includes the calls of other services, simulated or fast-forwarded', () => {
    const { fast, full } = pairedRuns(`name: tiers
duration: 15min
topology: {nodes: 2}
services:
  web: {kind: pool, serviceTime: 1ms, calls: [{target: payments, share: 50%}]}
  payments: {kind: external, latency: 5ms, errors: 20%}
clients: {users: {target: web, arrivals: {poisson: 100/s}, retry: none}}`);
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.5);
    for (const run of [fast, full]) {
      expectWithin('web', metric(run, 'web.throughput'), 90, 0.02);
      expectWithin('offered', metric(run, 'payments.offeredLoad'), 50, 0.03);
      expectWithin('payments', metric(run, 'payments.throughput'), 40, 0.03);
    }
  });

  it('counts finished jobs for a batch cluster', () => {
    const run = runText(`name: jobs
duration: 100s
topology: {nodes: 1, node: {cores: 1}}
services: {cluster: {kind: batch, scheduler: best-fit}}
jobs: {etl: {target: cluster, arrivals: {constant: 1/s}, tasks: 1, runtime: 2s}}`);
    expectWithin('offered', metric(run, 'cluster.offeredLoad'), 1, 0.02);
    expectWithin('throughput', metric(run, 'cluster.throughput'), 0.5, 0.03);
  });
});
