import { describe, expect, it } from 'vitest';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { compiled, messagesOf } from '../../../scenario/describe-system.ts';

const textOf = (keys: string, rest = ''): string => `duration: 3min
services:
  web: {kind: pool, node: {cores: 1}, serviceTime: 100ms, startUp: {readiness: 1s}, ${keys}}
clients:
  users: {target: web, arrivals: {constant: 10/s}}
${rest}`;

function poolOf(keys: string, rest?: string) {
  const { pools, violations } = runScenario(compiled(textOf(keys, rest)), 1);
  expect(violations).toEqual([]);
  const { decisions = [], windows = [] } = pools?.web ?? {};
  return { decisions, readyAtEnd: windows.at(-1)?.ready };
}

describe('an operation that scales a pool', () => {
  it('starts servers on spare nodes, in the order of the times', () => {
    const { decisions, readyAtEnd } = poolOf(
      'instances: 3, spares: 2, operations: [{at: 1min, scale: 5}, {at: 30s, scale: 2}]',
    );
    expect(decisions.map(({ atSeconds, from, to }) => [atSeconds, from, to])).toEqual([
      [30, 3, 2],
      [60, 2, 5],
    ]);
    expect(readyAtEnd).toBe(5);
  });

  it('sets the size that the control plane keeps after a crash', () => {
    const keys = 'instances: 4, operations: [{at: 10s, scale: 2}]';
    expect(poolOf(keys, 'faults: [{crash: web-1, at: 20s, for: 1min}]').readyAtEnd).toBe(2);
  });

  it('is corrected by the next decision of an autoscaler whose bounds it leaves', () => {
    const { decisions } = poolOf(
      'instances: 4, autoscaler: {horizontal: {cpu: 25%}}, scaling: {min: 3, max: 6}, operations: [{at: 30s, scale: 1}]',
    );
    expect(decisions.slice(0, 2).map(({ to, reason }) => [to, reason])).toEqual([
      [1, 'an operator sets the number of servers'],
      [3, 'the number of servers is outside 3 to 6'],
    ]);
    expect(decisions[1].atSeconds).toBeLessThanOrEqual(45);
  });

  it('needs a node for each server', () => {
    expect(messagesOf(textOf('instances: 3, operations: [{at: 1s, scale: 4}]'))).toEqual([
      '4 servers need as many nodes, and this pool has 3',
    ]);
  });
});
