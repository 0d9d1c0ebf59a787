/** Planned work on the machines of a store and a pool. */
import { describe, expect, it } from 'vitest';
import { SECOND } from '../../../../src/core/time.ts';
import type { MaintenanceObservation } from '../../../../src/engine/kernel/observation.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import { buildSimulation } from '../../../../src/simulation/build-simulation.ts';

function maintain(maintenance: string, more = '') {
  const text = `
name: maintenance
duration: 10min
topology: {nodes: 3, node: {cores: 1}}
services:
  store: {kind: replicated-store, consensus: raft}
  web: {kind: pool, serviceTime: 10ms, startUp: {readiness: 5s}}
clients:
  users: {target: web, arrivals: {poisson: 20/s}, timeout: 1s, retry: {attempts: 1}}
  writers: {target: store, arrivals: {poisson: 5/s}, mix: {write: 1}, timeout: 1s, retry: {attempts: 1}}
maintenance: {kernel: ${maintenance}}
${more}`;
  const parsed = parseScenario({ name: 'maintenance', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  const steps: MaintenanceObservation[] = [];
  const down: number[] = [];
  let most = 0;
  let failed = 0;
  const { kernel, end, stores } = buildSimulation(parsed.scenario, 1, (trace) => {
    trace.subscribe('maintenance', (step) => void steps.push(step));
    trace.subscribe('node', ({ node, change }) => {
      if (change === 'crash' || change === 'stop') down.push(node);
      else if (change === 'restart') down.splice(down.indexOf(node), 1);
      most = Math.max(most, down.length);
    });
    trace.subscribe('operation', ({ type, time }) => {
      // In the warm-up servers are not ready yet.
      if (time > 0 && (type === 'fail' || type === 'info')) failed++;
    });
  });
  let leader: number | undefined;
  kernel.at(
    59 * SECOND,
    0,
    kernel.register(() => {
      leader = stores[0].leader();
    }),
  );
  kernel.run(end);
  const order = steps.filter(({ change }) => change === 'off').map(({ node }) => node);
  const done = steps.filter(({ change }) => change === 'done').length;
  return { order, done, most, failed, leader };
}

describe('maintenance', () => {
  it('takes machines one by one, who leads last, and loses nothing', () => {
    const { order, done, most, failed, leader } = maintain('{at: 1min, takes: 1min}');
    expect([...order].sort()).toEqual([0, 1, 2]);
    expect(order.at(-1)).toBe(leader);
    expect({ done, most, failed }).toEqual({ done: 3, most: 1, failed: 0 });
  });

  it('waits where a machine is down already', () => {
    const crash = 'faults: [{crash: n1, at: 50s, for: 200s}]';
    const { order, most } = maintain('{at: 1min, nodes: [n2, n3], takes: 30s}', crash);
    expect(order).toHaveLength(2);
    expect(most).toBe(1);
  });

  it('loses requests where no operator looks at what runs on a machine', () => {
    const { order, failed } = maintain('{at: 1min, takes: 1min, order: as-listed}');
    expect(order).toEqual([0, 1, 2]);
    expect(failed).toBeGreaterThan(100);
  });
});
