import { expect, it } from 'vitest';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../../engine/measure/overview/run-text.ts';

it('checks a cluster that waits for an election by its events, and not three times a second', () => {
  const scenario = scenarioOf(`duration: 10d
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 1000d..2000d, heartbeatInterval: 100d}}}
faults: [{crash: each node, mtbf: {exponential: 20h}, repair: {exponential: 1h}}]`);
  let checks = 0;
  // The run asks an inspector for its next look at every check.
  const inspector = {
    get nextLook() {
      checks++;
      return Number.POSITIVE_INFINITY;
    },
    look() {},
  };
  const run = runScenario(scenario, 1, { inspector });
  expect(run?.failovers).toHaveLength(1);
  expect(checks).toBeLessThan(20_000);
});
