import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../../src/engine/measure/result.ts';
import { whyNoFastForward } from '../../../../src/scenario/memory/shortcuts.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import type { RunBatch } from '../../../../src/service-kinds/batch/measure/batch-result.ts';
import { expectWithin, extrapolatedShare, fastForwarded, pairedRuns, quantileOf } from './paired-runs.ts';

const grid = (run: RunResult): RunBatch => run.batches?.grid as RunBatch;
const mainReason = ({ fastForward }: RunResult): string => Object.keys(fastForward?.simulatedBecause ?? {})[0];

/** Eight cores. */
const cluster = (duration: string, job: string, more = ''): string => `
name: batch
duration: ${duration}
topology: {nodes: 4, node: {cores: 2}}
services: {grid: {kind: batch, scheduler: least-allocated}}
jobs: {work: {target: grid, tasks: 1, ${job}}}
${more}`;

describe('the fast-forward of a batch cluster', () => {
  it('agrees with a full simulation under a daily load, through a backlog after an outage', () => {
    const { fast, full } = pairedRuns(`
name: daily
duration: 16h
topology: {zones: {a: {nodes: 3}, b: {nodes: 1}}, node: {cores: 4}}
services: {grid: {kind: batch, scheduler: least-allocated, memory: 16GiB}}
jobs:
  short: {target: grid, user: ann, arrivals: {diurnal: {low: 10/min, high: 50/min, period: 1h}}, tasks: 1, runtime: {exponential: 6s}, deadline: 10s}
  wide: {target: grid, user: bob, arrivals: {poisson: 20/min}, tasks: 2, runtime: {uniform: 4s..8s}, memory: 2GiB}
faults: [{outage: zone a, at: 10h, for: 20min}]`);
    expect(extrapolatedShare(fast)).toBeGreaterThan(0.6);
    const [estimated, exact] = [grid(fast), grid(full)];
    expect(estimated.submitted).toBe(exact.submitted);
    expect(estimated.submitted - estimated.finished - estimated.failed).toBeLessThan(15);
    expect(estimated.response.short.count + estimated.response.wide.count).toBe(estimated.finished);
    for (const metric of ['cores', 'memory', 'late'] as const)
      expectWithin(metric, estimated[metric], exact[metric], 0.05);
    for (const user of ['ann', 'bob'])
      expectWithin(user, estimated.dominantShare[user], exact.dominantShare[user], 0.05);
    for (const name of ['short', 'wide']) {
      expectWithin(name, quantileOf(estimated.response[name], 0.5), quantileOf(exact.response[name], 0.5), 0.05);
      // The tail is the backlog of the outage, whose length varies with the jobs that were drawn.
      expectWithin(name, quantileOf(estimated.wait[name], 0.99), quantileOf(exact.wait[name], 0.99), 0.25);
    }
    full.load.grid.forEach(({ id, requests, busyShare }, i) => {
      expectWithin(`tasks of ${id}`, fast.load.grid[i].requests, requests, 0.05);
      expectWithin(`CPU of ${id}`, fast.load.grid[i].busyShare, busyShare, 0.05);
    });
  });

  it('has as many tasks running at a crash as at any other time', () => {
    const crashes = 'faults: [{crash: a random node, every: 1h, for: 1min}]';
    const run = fastForwarded(cluster('60h', 'arrivals: {constant: 12/min}, runtime: 19s', crashes));
    expect(extrapolatedShare(run)).toBeGreaterThan(0.6);
    // By Little's law 3.8 tasks run, one on each machine. Tasks that are sent to a dead machine are not observed.
    expectWithin('cores', grid(run).cores, 3.8 / 8, 0.02);
    expectWithin('failed tasks', grid(run).taskFailures, (59 * 3.8) / 4, 0.25);
  });

  it.each([
    ['near saturation', 'arrivals: {constant: 45/min}, runtime: 10s', /cores of grid were near saturation|saturated/],
    ['of a rare class', 'arrivals: {poisson: 1/min}, runtime: 2min', /work has too few jobs/],
    ['with a heavy tail', 'arrivals: {poisson: 30/min}, runtime: {lognormal: {median: 1s, p99: 90s}}', /take too long/],
  ])('simulates every job %s, and says why', (_, job, reason) => {
    const { fast, full } = pairedRuns(cluster('3h', job));
    expect(mainReason(fast)).toMatch(reason);
    expect(fast.fastForward?.extrapolatedSeconds).toBe(0);
    expect(grid(fast)).toEqual(grid(full));
  });

  it('leaves the requests of a pool to be extrapolated while the cluster is saturated', () => {
    const run = fastForwarded(`
name: side by side
duration: 2h
topology: {nodes: 4, node: {cores: 2}}
services: {web: {kind: pool, nodes: n1..n2, serviceTime: 10ms}, grid: {kind: batch, scheduler: random, nodes: n3..n4}}
clients: {users: {target: web, arrivals: {poisson: 20/s}}}
jobs: {work: {target: grid, tasks: 1, arrivals: {poisson: 5/min}, runtime: 1min}}`);
    expect(extrapolatedShare(run)).toBeGreaterThan(0.8);
    expect(run.fastForward?.jobs?.grid.extrapolatedSeconds).toBe(0);
    expectWithin('finished', grid(run).finished, 4 * 120, 0.03);
    expectWithin('CPU', run.load.grid[0].busyShare, 1, 0.03);
  });

  it('is refused if an alert reads the load of its nodes', () => {
    const text = cluster('1h', 'arrivals: {poisson: 1/s}, runtime: 1s', 'alerts: {hot: {expr: utilization > 80%}}');
    const parsed = parseScenario({ name: 'test', text, sha256: '' });
    expect(parsed.ok && whyNoFastForward(parsed.scenario)).toMatch(/alert hot reads the load of grid/);
  });
});
