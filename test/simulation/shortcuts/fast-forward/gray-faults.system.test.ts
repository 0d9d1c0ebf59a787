import { describe, expect, it } from 'vitest';
import { downtimeOf, expectWithin, extrapolatedShare, fastForwarded } from './paired-runs.ts';

describe('the fast-forward under a gray fault', () => {
  it('samples a probe that alone notices the fault', () => {
    const run = fastForwarded(`name: slow search
duration: 30d
controlPlane: off
services:
  front: {kind: pool, instances: 1, concurrency: 100, serviceTime: 1ms, calls: [{target: search, share: 1%}]}
  search: {kind: pool, instances: 1, serviceTime: {exponential: 40ms}}
clients:
  users: {target: front, arrivals: {poisson: 100/s}, timeout: 20s}
  probes: {kind: probe, target: front, every: 5s, timeout: 1s, path: search}
faults: [{slow-cpu: nodes of search, factor: 10, at: 1d, for: 4h}]`);
    // The sample has about 25 timeouts, so its standard error is 20 %.
    expectWithin('downtime', downtimeOf(run), 4 * 3600 * Math.exp(-1 / 0.4), 0.45);
    expect(extrapolatedShare(run)).toBeGreaterThan(0.99);
  });

  it('simulates a fault in full that meets few requests', () => {
    const run = fastForwarded(`name: lossy link
duration: 8h
services: {web: {kind: pool, instances: 1, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 1/s}}}
faults: [{link-loss: nodes of web, share: 1%, at: 1h, for: 4h}]`);
    expect(extrapolatedShare(run)).toBeGreaterThan(0.3);
    expect(extrapolatedShare(run)).toBeLessThan(0.5);
  });
});
