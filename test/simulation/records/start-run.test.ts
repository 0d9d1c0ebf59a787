import { describe, expect, it } from 'vitest';
import { registerAutoscaling } from '../../../src/algorithms/autoscaling/registry.ts';
import { bestFit } from '../../../src/algorithms/scheduling/best-fit.ts';
import { registerScheduling } from '../../../src/algorithms/scheduling/registry.ts';
import { predictSize } from '../../../src/simulation/records/predict-size.ts';
import { startRun } from '../../../src/simulation/records/start-run.ts';
import { runText, scenarioOf } from '../run-text.ts';

const pool = (service = '', client = '', rest = '') => `
duration: 10s
warmup: 1s
services: {web: {kind: pool, instances: 2, balancer: round-robin, serviceTime: 10ms${service}}}
clients: {users: {target: web, arrivals: {constant: 10/s}${client}}}
${rest}`;

const STORE = `
duration: 20s
warmup: 5s
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {users: {target: store, arrivals: {constant: 5/s}}}
faults: [{crash: leader of store, at: 5s, for: 5s}, {crash: leader of store, at: 19.9s}]`;

const rowsOf = (text: string) => startRun(scenarioOf(text), 1).advance(Infinity);

describe('startRun', () => {
  it('gives each step the requests that have ended in it', () => {
    const run = startRun(scenarioOf(pool()), 1);
    const counts = [];
    while (!run.isOver) {
      const from = run.now;
      const { requests } = run.advance(3);
      counts.push(requests.length);
      for (const { start, seconds = 0 } of requests) expect(start + seconds).toBeGreaterThan(from);
    }
    expect(counts).toEqual([30, 30, 30, 10]);
    expect(run.now).toBe(10);
    expect(run.advance(1).requests).toEqual([]);
  });

  it.each([0.0137, 1, 7])('has the result of a whole run after steps of %s s', (seconds) => {
    const run = startRun(scenarioOf(STORE), 1);
    while (run.now < 15) run.advance(seconds);
    expect(run.finish()).toEqual(runText(STORE, 1, { skip: false }));
    expect(run.finish()).toBe(run.finish());
  });

  it.each([0, -1, Number.NaN, 1e-9, '1s', undefined])('refuses a step of %s', (seconds) => {
    expect(() => startRun(scenarioOf(pool()), 1).advance(seconds as number)).toThrow(/number of seconds/);
  });

  it('refuses what is no parsed scenario or no seed', () => {
    for (const wrong of ['mine.yaml', { duration: '1min' }, { scenario: scenarioOf(STORE) }, undefined])
      expect(() => startRun(wrong as never, 1)).toThrow(/takes a parsed scenario/);
    for (const wrong of [undefined, Number.NaN, 1.5, '1'])
      expect(() => startRun(scenarioOf(STORE), wrong as never)).toThrow(/whole number/);
  });

  it('stays ended after an error of an algorithm', () => {
    let decisions = 0;
    const decide = () => ({ replicas: decisions++ === 0 ? 9 : 2, reason: 'test' });
    registerAutoscaling({ name: 'too-many', summary: 'test', source: 'test', options: {}, create: () => ({ decide }) });
    const text = pool(', autoscaler: too-many, scaling: {max: 2, every: 1s}').replace('warmup: 1s', 'warmup: 0s');
    const run = startRun(scenarioOf(text), 1);
    expect(() => run.advance(5)).toThrow(/9/);
    expect(() => run.finish()).toThrow(/9/);
  });

  it('has a failover in the step in which it ends, and an unfinished one in the last', () => {
    const run = startRun(scenarioOf(STORE), 1);
    const [before, during, last] = [5, 5, 10].map((seconds) => run.advance(seconds).failovers);
    expect(before).toEqual([]);
    expect(during).toMatchObject([{ start: 5, service: 'store', cause: 'leader crash', censored: false }]);
    expect(last).toMatchObject([{ start: 19.9, seconds: 0.1, censored: true }]);
  });
});

describe('the rows of requests', () => {
  it.each(['', ', mix: {read: 50%, write: 50%}'])('have the server, the work and the attempts%s', (client) => {
    const { requests } = rowsOf(pool('', client));
    expect(requests.filter(({ server }) => server === 'web-1')).toHaveLength(50);
    expect(requests.filter(({ server }) => server === 'web-2')).toHaveLength(50);
    for (const row of requests) expect(row).toMatchObject({ outcome: 'ok', work: 0.01, attempts: 1, probe: false });
  });

  it('name the server of the attempt that succeeded', () => {
    const client = ', timeout: 1s, attemptTimeout: 30ms, retry: {attempts: 3, budget: unlimited}';
    const { requests } = rowsOf(pool('', client, 'faults: [{pause: web-1, at: 0s}]'));
    const answered = requests.filter(({ outcome }) => outcome === 'ok');
    expect(new Set(answered.map(({ server }) => server))).toEqual(new Set(['web-2']));
    expect(answered.some(({ attempts }) => attempts === 2)).toBe(true);
  });

  it('name the server of an error reply, and none for a timeout', () => {
    const text = pool(
      ', endpoints: {any: {errors: 100%}}',
      ', timeout: 50ms, retry: none',
      'faults: [{pause: web-1, at: 0s}]',
    );
    const kinds = new Set(rowsOf(text).requests.map(({ outcome, reason, server }) => `${outcome} ${reason} ${server}`));
    expect(kinds).toEqual(new Set(['failed failed web-2', 'unknown timeout undefined']));
  });

  it('include those that never ended, even if thousands are in flight', () => {
    const text = pool('', ', timeout: 1h, attemptTimeout: 1h, retry: none', 'faults: [{pause: all nodes, at: 0s}]');
    const { requests } = rowsOf(text.replace('10/s', '300/s'));
    expect(requests).toHaveLength(3000);
    expect(new Set(requests.map(({ start }) => start)).size).toBe(3000);
    for (const row of requests)
      expect(row).toMatchObject({ outcome: 'unknown', seconds: undefined, reason: 'unanswered at the end' });
  });
});

describe('the other tables', () => {
  it('have the jobs that finished, and those that did not', () => {
    const { jobs } = rowsOf(`
duration: 20s
warmup: 0s
topology: {nodes: 1, node: {cores: 1}}
services: {grid: {kind: batch, scheduler: first-come-first-served}}
jobs: {reports: {target: grid, arrivals: {constant: 1/s}, tasks: 1, runtime: 3s}}`);
    // Jobs arrive from 1 s on. One core finishes six of 3 s, and the n-th waits 2 s longer than the one before.
    const finished = jobs.filter(({ outcome }) => outcome === 'finished');
    expect(jobs.map(({ runtime }) => runtime)).toEqual(Array(19).fill(3));
    expect(finished.map(({ wait = 0 }) => Math.round(wait))).toEqual([0, 2, 4, 6, 8, 10]);
    expect(finished.map(({ seconds = 0 }) => Math.round(seconds))).toEqual([3, 5, 7, 9, 11, 13]);
  });

  it('have the runtimes that the scheduler sees', () => {
    const seen: number[] = [];
    registerScheduling({
      ...bestFit,
      name: 'sees-runtimes',
      create(environment, options) {
        const scheduler = bestFit.create(environment, options);
        const submit = scheduler.submit.bind(scheduler);
        scheduler.submit = (tasks) => {
          seen.push(...tasks.map(({ runtime = 0 }) => runtime / 1e6));
          submit(tasks);
        };
        return scheduler;
      },
    });
    const { jobs } = rowsOf(`
duration: 9.5s
warmup: 0s
services: {grid: {kind: batch, instances: 1, scheduler: sees-runtimes}}
jobs: {reports: {target: grid, arrivals: {constant: 1/s}, tasks: 1, runtime: {exponential: 1s}}}`);
    expect(new Set(seen).size).toBe(9);
    expect(jobs.sort((a, b) => a.start - b.start).map(({ runtime }) => runtime)).toEqual(seen);
  });

  it('have the scaling by an operator', () => {
    const { scaling } = rowsOf(pool(', operations: [{at: 4s, scale: 1}]'));
    expect(scaling).toMatchObject([{ time: 4, service: 'web', from: 2, to: 1 }]);
  });
});

describe('predictSize', () => {
  it('counts a schedule of rates by its steps', () => {
    const steady = scenarioOf(pool());
    const arrivals = {
      kind: 'rates',
      source: '',
      steps: [
        { at: 0, rate: 0 },
        { at: 8e6, rate: 50 },
        { at: 20e6, rate: 1e6 },
      ],
    };
    const stepped = { ...steady, clients: [{ ...steady.clients[0], arrivals }] } as typeof steady;
    expect(predictSize(stepped, ['requests'], '')).toBe(predictSize(steady, ['requests'], ''));
    expect(predictSize(steady, ['failovers'], '')).toBe(0);
  });
});
