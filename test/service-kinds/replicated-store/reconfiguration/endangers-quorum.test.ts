import { describe, expect, it } from 'vitest';
import { endangersQuorum } from '../../../../src/service-kinds/replicated-store/reconfiguration/endangers-quorum.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { downSeconds } from '../../../engine/service-runtime/run-text.ts';
import { compiled } from '../../../scenario/describe-system.ts';

describe('the strict check of membership changes', () => {
  const status = { membership: { voters: [1, 2, 3], outgoing: [], learners: [4] }, lastIndex: 100 };

  it.each([
    ['add-voter', 5, { 1: 100, 2: 100, 3: 0 }, false],
    ['add-voter', 5, { 1: 100, 2: 100 }, true],
    ['add-learner', 5, { 1: 100, 2: 100 }, true],
    ['add-voter', 4, { 1: 100, 2: 100, 4: 90 }, false],
    ['add-voter', 4, { 1: 100, 2: 100, 3: 100, 4: 89 }, true],
    ['remove', 3, { 1: 100, 2: 100, 3: 100 }, false],
    ['remove', 3, { 1: 100, 2: 100 }, false],
    ['remove', 2, { 1: 100, 2: 100 }, true],
    ['remove', 4, { 1: 100, 2: 100, 4: 100 }, false],
  ] as const)('%s %d with the logs %j is refused: %s', (type, process, logs: Record<number, number>, isRefused) => {
    expect(endangersQuorum({ type, process }, status, (replica) => logs[replica])).toBe(isRefused);
  });
});

describe('etcd with a dead member', () => {
  const secondsDown = (keys: string, fault: string): number =>
    downSeconds(
      runScenario(
        compiled(`duration: 1min
topology: {nodes: 4}
services: {store: {kind: replicated-store, product: etcd, clientLibrary: session-client, ${keys}}}
clients: {probes: {kind: probe, target: store, every: 1s}}
faults: [{crash: n3, at: 5s}, ${fault}]`),
        1,
      ),
    );

  it('refuses a fourth voter, unless strict-reconfig-check is off', () => {
    const keys = 'spares: n4, operations: [{at: 20s, add-voter: n4}]';
    expect(secondsDown(keys, '{stop: n4, at: 1s}')).toBeLessThan(4);
    expect(secondsDown(`${keys}, settings: {strict-reconfig-check: false}`, '{stop: n4, at: 1s}')).toBeGreaterThan(38);
  });

  it('is moved to a new node all the same, and then tolerates another crash', () => {
    const keys = 'nodes: n1..n3, operations: [{at: 10s, run-on: [n1, n2, n4]}]';
    expect(secondsDown(keys, '{crash: n2, at: 30s}')).toBeLessThan(8);
  });
});
