/** What happens to a service whose machine dies, as its users see it. */
import { describe, expect, it } from 'vitest';
import { runOf } from './clusters.ts';

const users = (rate: number, more = ''): string =>
  `clients: {users: {target: web, arrivals: {poisson: ${rate}/s}, timeout: 2s${more}}}`;

describe('a machine that dies', () => {
  it('is replaced by a free one under an autoscaler: after 50 s, 300 s and the time that a machine takes', () => {
    const run = runOf(`
duration: 15min
topology: {nodes: 10}
services:
  web: {kind: pool, serviceTime: {constant: 10ms}, autoscaler: horizontal, scaling: {min: 1, max: 10}}
${users(20)}
faults: [{crash: n1, at: 2min, for: 12min}]
`);
    expect(run.answered(120, 460)).toBeLessThan(0.1);
    expect(run.answered(590)).toBe(1);
    const started = run.of('instance').filter(({ change, time }) => change === 'started' && time > 120e6);
    expect(started.map(({ node }) => node)).toEqual([1]);
    // 45 to 60 s, 300 s, and 97 s for a machine.
    expect(started[0].time / 1e6 - 120).toBeGreaterThan(442);
    expect(started[0].time / 1e6 - 120).toBeLessThan(458);
  });

  it('is replaced by a machine that stands by, and is free when it returns', () => {
    const run = runOf(`
duration: 12min
topology: {nodes: 4}
services:
  web: {kind: pool, initial: 2, serviceTime: {constant: 10ms}}
${users(20)}
faults: [{crash: n1, at: 1min, for: 8min}]
`);
    const changes = run.of('instance').filter(({ time }) => time > 60e6);
    expect(changes.map(({ change, node }) => `${change} n${node + 1}`)).toEqual([
      'started n3',
      'stopped n1',
      'ready n3',
    ]);
    expect(run.pools[0].state(0)).toBe('off');
    expect(run.controlPlane?.status(0)).toBe('well');
  });

  it('leaves service discovery within a minute, and comes back to it', () => {
    const run = runOf(`
duration: 10min
topology: {nodes: 3}
services:
  web: {kind: pool, serviceTime: {constant: 10ms}}
${users(80, ', retry: {attempts: 1}')}
faults: [{crash: n1, at: 0s, for: 3min}]
`);
    expect(run.answered(0, 40)).toBeLessThan(0.7);
    expect(run.answered(62)).toBe(1);
    expect(run.pools[0].listed(0)).toBe(true);
  });

  it('is not replaced and stays listed where no control plane watches over it', () => {
    const run = runOf(`
duration: 8min
topology: {nodes: 4}
services:
  web: {kind: pool, initial: 3, serviceTime: {constant: 10ms}}
${users(30, ', retry: {attempts: 1}')}
controlPlane: off
faults: [{crash: n1, at: 0s, for: 8min}]
`);
    expect(run.controlPlane).toBeUndefined();
    expect(run.answered()).toBeCloseTo(2 / 3, 1);
  });
});

describe('a server that was cut off and replaced', () => {
  it('goes on where it is, gets nothing, and is stopped when it is heard again', () => {
    const run = runOf(`
duration: 12min
topology: {nodes: 4}
services:
  web: {kind: pool, initial: 2, serviceTime: {constant: 10ms}}
${users(20)}
faults: [{partition: [n1, rest], at: 1min, for: 8min}]
`);
    const changes = run.of('instance').filter(({ time }) => time > 60e6);
    expect(changes.map(({ change, node }) => `${change} n${node + 1}`)).toEqual([
      'started n3',
      'ready n3',
      'draining n1',
      'stopped n1',
    ]);
    expect(changes[2].time / 1e6).toBeGreaterThan(540);
    expect(run.answered(122)).toBe(1);
  });
});

describe('tasks of a batch cluster', () => {
  const cluster = (fault: string): string => `
duration: 30min
topology: {nodes: 4, node: {cores: 4}}
services:
  b: {kind: batch, scheduler: least-allocated}
jobs:
  j: {target: b, arrivals: {constant: 1/min}, tasks: 4, runtime: {constant: 100s}}
faults: [${fault}]
`;
  const restarts = (text: string): number[] => {
    const tasks = runOf(text).of('task');
    const lost = tasks.filter(({ change, time }) => change === 'failed' && time === 610e6);
    expect(lost.length).toBeGreaterThan(0);
    return lost.map(({ job, task }) => {
      const again = tasks.find((each) => each.job === job && each.task === task && each.time > 610e6);
      return ((again?.time ?? Number.NaN) - 610e6) / 1e6;
    });
  };

  it('start elsewhere when their machine is given up', () => {
    for (const delay of restarts(cluster('{crash: n2, at: 10min10s, for: 15min}'))) {
      expect(delay).toBeGreaterThan(345);
      expect(delay).toBeLessThan(361);
    }
  });

  it('start at once when their machine is back before that', () => {
    for (const delay of restarts(cluster('{crash: n2, at: 10min10s, for: 30s}'))) expect(delay).toBeCloseTo(30, 0);
  });

  it('go on through a partition that is shorter, and are told of afterwards', () => {
    const run = runOf(cluster('{partition: [n2, rest], at: 10min10s, for: 4min}'));
    const changes = run.of('task').map(({ change }) => change);
    expect(changes.filter((change) => change !== 'started' && change !== 'finished')).toEqual([]);
    const late = run.of('task').filter(({ change }) => change === 'finished').length;
    expect(late).toBeGreaterThanOrEqual(27 * 4);
    expect(run.batches[0].tasks().finished).toBe(late);
  });
});

describe('rules of one product', () => {
  const panicking = (more: string): string => `
duration: 4min
topology: {nodes: 3, node: {cores: 4}}
services:
  web: {kind: pool, serviceTime: {constant: 10ms}, healthChecks: {}${more}}
${users(80)}
controlPlane: off
faults: [{crash: n1 and n2, at: 10s, for: 4min}]
`;

  it('are off unless asked for: the last of three servers carries all', () => {
    expect(runOf(panicking('')).answered(30)).toBe(1);
  });

  it('are on for balancers of Envoy, and can be turned off', () => {
    expect(runOf(panicking(', balancer: envoy-least-request')).answered(30)).toBeLessThan(0.8);
    expect(runOf(panicking(', balancers: {panicThreshold: 50%}')).answered(30)).toBeLessThan(0.8);
    const off = ', balancer: envoy-least-request, balancers: {panicThreshold: 0%}';
    expect(runOf(panicking(off)).answered(30)).toBe(1);
  });
});

describe('a vertical autoscaler', () => {
  const restarts = (minReplicas: string): number =>
    runOf(`
duration: 20min
topology: {nodes: 1, node: {cores: 4}}
services:
  web:
    kind: pool
    serviceTime: {constant: 10ms}
    autoscaler: {vertical: {confidenceInterval: 5min${minReplicas}}}
    scaling: {min: 1, max: 1, request: 0.5}
${users(45)}
`)
      .of('instance')
      .filter(({ change, time }) => change === 'started' && time > 0).length;

  it('does not restart an only server, unless told to', () => {
    expect(restarts('')).toBe(0);
    expect(restarts(', minReplicas: 1')).toBeGreaterThan(0);
  });
});
