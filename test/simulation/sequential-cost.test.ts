import { expect, it } from 'vitest';
import { sequentialCpuSeconds } from '../../src/simulation/sequential-cost.ts';
import { compiled } from '../scenario/describe-system.ts';

const cost = (keys: string): number =>
  sequentialCpuSeconds(
    compiled(`duration: 1y
runs: 1
services: {web: {kind: pool, instances: 4, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 100/s}}}
${keys}`),
  );

it('predicts hours for a busy year only without the fast-forward, or with constant faults', () => {
  expect(cost('')).toBeLessThan(60);
  expect(cost('fastForward: never')).toBeGreaterThan(7200);
  expect(cost('faults: [{crash: each node, mtbf: 10min, repair: 1min}]')).toBeGreaterThan(7200);
});

it('counts the faults of a cluster that has hardly any other events', () => {
  const scenario = compiled(`duration: 10y
runs: 1000
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 1000d..2000d, heartbeatInterval: 100d}}}
faults: [{crash: each node, mtbf: {exponential: 99h}, repair: {exponential: 1h}}]`);
  // 1,000 runs of 2,628 faults take about five minutes.
  expect(sequentialCpuSeconds(scenario)).toBeGreaterThan(100);
  expect(sequentialCpuSeconds(scenario)).toBeLessThan(1000);
});
