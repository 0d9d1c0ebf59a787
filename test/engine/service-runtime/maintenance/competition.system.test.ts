/** Maintenance in competition with tasks, releases, autoscalers and machines that do not recover. */
import { describe, expect, it } from 'vitest';
import { MINUTE, SECOND } from '../../../../src/core/time.ts';
import { parseScenario } from '../../../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../../../src/scenario/scenario.ts';
import type { TaskObservation } from '../../../../src/service-kinds/batch/observations.ts';
import { buildSimulation } from '../../../../src/simulation/build-simulation.ts';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';

function scenario(text: string): Scenario {
  const parsed = parseScenario({ name: 'competition', text: `name: competition\n${text}`, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  return parsed.scenario;
}

describe('tasks on machines that are worked on', () => {
  const run = (grace: string) => {
    const { kernel, end, batches, cluster } = buildSimulation(
      scenario(`
duration: 10min
topology: {nodes: 4, node: {cores: 2}}
services: {batch: {kind: batch, scheduler: first-come-first-served}}
jobs: {reports: {target: batch, arrivals: {constant: 6/min}, tasks: 2, runtime: 50s, maxFailures: 1}}
maintenance: {kernel: {at: 1min, takes: 30s, grace: ${grace}}}`),
      1,
      (trace) => trace.subscribe('task', (task) => void tasks.push(task)),
    );
    let fewest = 4;
    for (let time = 0; time <= end; time += SECOND) {
      kernel.run(time);
      fewest = Math.min(fewest, [0, 1, 2, 3].filter(cluster.isRunning).length);
    }
    const changes = tasks.splice(0).map(({ change }) => change);
    const count = (change: TaskObservation['change']): number => changes.filter((each) => each === change).length;
    return { failed: batches[0].tasks().failed + count('failed'), preempted: count('preempted'), fewest };
  };
  const tasks: TaskObservation[] = [];

  it('start elsewhere when their grace is over, and no control plane takes that for a failure', () => {
    const { preempted, ...rest } = run('10s');
    expect(preempted).toBeGreaterThan(0);
    expect(rest).toEqual({ failed: 0, fewest: 3 });
  });

  it('are waited for where there is no hurry', () => {
    expect(run('unlimited')).toEqual({ failed: 0, preempted: 0, fewest: 3 });
  });
});

describe('a disruption budget', () => {
  /** The most servers that were missing at a time, after the first minute. */
  const missing = (release: string, maintenance: string): { readonly most: number; readonly done: boolean } => {
    const { kernel, end, pools } = buildSimulation(
      scenario(`
duration: 12min
topology: {nodes: 8}
services:
  web: {kind: pool, serviceTime: 10ms, startUp: {readiness: 10s}, releases: [{at: 90s, ${release}}]}
clients: {users: {target: web, arrivals: {poisson: 1/s}}}
${maintenance}`),
      1,
      (trace) => trace.subscribe('release', ({ change }) => void changes.push(change)),
    );
    const [pool] = pools;
    let most = 0;
    for (let time = MINUTE; time <= end; time += SECOND / 2) {
      kernel.run(time);
      const out = pool.replicas().filter((_, machine) => pool.wanted(machine) && pool.state(machine) !== 'ready');
      most = Math.max(most, out.length);
    }
    return { most, done: changes.splice(0).includes('done') };
  };
  const changes: string[] = [];
  const kernel = 'maintenance: {kernel: {at: 80s, takes: 20s}}';

  it.each(['strategy: {rolling: {surge: 0, unavailable: 3}}', 'batch: 3'])(
    'holds for a release as well (%s)',
    (release) => {
      expect(missing(release, '')).toEqual({ most: 3, done: true });
      expect(missing(release, kernel)).toEqual({ most: 1, done: true });
    },
  );
});

describe('machines of a pool that is scaled', () => {
  it.each(['', 'faults: [{crash: n8, at: 11min}]'])(
    'are worked on, whether they stand by or have no power (%s)',
    (faults) => {
      const { changes, availability } = runScenario(
        scenario(`
duration: 12min
topology: {nodes: 8, node: {cores: 1}}
services:
  web:
    kind: pool
    serviceTime: {exponential: 20ms}
    startUp: {readiness: 5s}
    balancer: least-connections
    autoscaler: horizontal
    scaling: {min: 3, max: 7}
clients: {users: {target: web, arrivals: {poisson: 30/s}, timeout: 2s, retry: {attempts: 1}}}
maintenance: {kernel: {at: 2min, takes: 1min}}
${faults}`),
        1,
      );
      expect(changes?.kernel).toMatchObject({ outcome: 'done', lostRequests: 0 });
      expect(availability.requests).toBeGreaterThan(0.999);
    },
  );
});

describe('maintenance that cannot go on', () => {
  const run = (more: string) =>
    runScenario(
      scenario(`
duration: 15min
topology: {nodes: 4}
services: {web: {kind: pool, serviceTime: 10ms, startUp: {readiness: 30s}}}
clients: {users: {target: web, arrivals: {poisson: 5/s}}}
maintenance: {kernel: {at: 2min, takes: 1min}}
${more}`),
      1,
    ).changes?.kernel;

  it('is over where nothing is in its way', () => {
    expect(run('')).toMatchObject({ outcome: 'done', lostRequests: 0 });
  });

  it('waits for a server that crashes again and again, and says so', () => {
    // It is never up for long enough to be ready.
    const stuck = run('faults: [{crash: n2, every: 25s, for: 5s}]');
    expect(stuck).toMatchObject({ outcome: 'not over' });
    expect(stuck?.waitsFor).toMatch(/n2/);
  });

  it('takes servers that have not worked for long, whatever else is out', () => {
    const taken: (number | undefined)[] = [];
    const { kernel, end } = buildSimulation(
      scenario(`
duration: 15min
topology: {nodes: 4}
services: {web: {kind: pool, serviceTime: 10ms, startUp: {readiness: 30s}}}
maintenance: {kernel: {at: 2min, nodes: n2..n3, takes: 1min}}
faults: [{crash: n2, every: 25s, for: 5s}, {crash: n3, every: 25s, for: 5s}]`),
      1,
      (trace) => trace.subscribe('maintenance', ({ node, change }) => void (change === 'off' && taken.push(node))),
    );
    kernel.run(12 * MINUTE);
    expect(taken).toEqual([]);
    kernel.run(end);
    expect(taken.sort()).toEqual([1, 2]);
  });

  it('waits for a machine that never comes back, and says so', () => {
    expect(run('faults: [{crash: n2, at: 1min}]')).toMatchObject({ outcome: 'not over', waitsFor: 'n2 is down' });
  });
});

describe('new hardware', () => {
  it('is as fast as it says, once it is there', () => {
    const took = new Map<number, number>();
    const { kernel, end } = buildSimulation(
      scenario(`
duration: 5min
topology: {nodes: 2}
services: {web: {kind: pool, serviceTime: 10ms}}
clients: {users: {target: web, arrivals: {poisson: 5/s}}}
maintenance: {hardware: {at: 1min, nodes: n2, takes: 1min, speed: 2.5}}`),
      1,
      (trace) => trace.subscribe('attempt', ({ node, inService }) => void took.set(node, inService)),
    );
    kernel.run(end);
    expect([...took].sort()).toEqual([
      [0, 10_000],
      [1, 4_000],
    ]);
  });
});
