import { describe, expect, it } from 'vitest';
import { runScenario } from '../../../../src/simulation/run-scenario.ts';
import { pool, runText, scenarioOf } from './run-text.ts';

const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);
const YEAR_OF_A_STORE = `duration: 1y
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: raft}}
clients: {probes: {kind: probe, target: db, every: 1s}}
faults: [{crash: leader of db, at: 100d, for: 10min}, {kill: nodes of db, at: 200d, for: 20s}]`;

describe('the overview of a run', () => {
  it('counts the requests that went to a dead server, and none before the fault', () => {
    const { run } = runText(
      pool('instances: 3, serviceTime: 5ms', 50, 'faults: [{crash: web-1, at: 33.3s, for: 20s}]'),
    );
    const { requests, services } = run.overview!;
    const { attempted, ok } = run.availability.counts;
    expect(attempted - ok).toBeGreaterThan(20);
    expect(sum(requests.map(({ lost }) => lost))).toBeCloseTo(attempted - ok, 4);
    expect(sum(requests.map(({ ended }) => ended))).toBeCloseTo(attempted, 4);
    expect(requests.find(({ lost }) => lost > 0)!.startSeconds).toBeGreaterThanOrEqual(33.3);
    expect(services[0].rows[0].states).toContainEqual({ state: 'down', startSeconds: 33.3, endSeconds: 53.3 });
  });

  it('enlarges the costliest incident of a year, with skipped time', () => {
    const { run } = runText(YEAR_OF_A_STORE);
    const { requests, incident } = run.overview!;
    expect(run.skippedSeconds).toBeGreaterThan(0.99 * run.virtualSeconds);
    expect(sum(requests.map(({ ended }) => ended)) / run.availability.counts.attempted).toBeCloseTo(1, 6);
    expect(incident!.startSeconds).toBeLessThan(200 * 86_400);
    expect(incident!.endSeconds - incident!.startSeconds).toBeLessThan(60);
    expect(sum(incident!.requests.map(({ lost }) => lost))).toBeGreaterThanOrEqual(20);
  });

  it('has a row for each zone of 1,000 servers, and one for the slow server', () => {
    const text = pool(
      'instances: 1000, serviceTime: 500ms, balancer: round-robin',
      500,
      'faults: [{slow-cpu: web-77, factor: 3, at: 0s}]',
    );
    const [{ rows }] = runText(text.replace('100s', '60s').replace('timeout: 1s', 'timeout: 5s')).run.overview!
      .services;
    expect(rows.map(({ name }) => name).sort()).toEqual(['332 servers', '333 servers', '334 servers', 'web-77']);
  });

  it('has the backlog of a queue and the outages of an external service', () => {
    const { services } = runText(`duration: 60s
services:
  jobs: {kind: queue, instances: 1}
  worker: {kind: pool, instances: 1, serviceTime: 1ms, consumes: jobs, calls: [{target: bank}]}
  bank: {kind: external, latency: 1ms, outages: [{at: 10s, for: 20s}]}
clients: {users: {target: jobs, arrivals: {constant: 5/s}}}`).run.overview!;
    const named = (name: string) => services.find((service) => service.name === name)!;
    expect(Math.max(...named('jobs').series!.values.map(Number))).toBeGreaterThan(20);
    expect(named('bank').all.states).toContainEqual({ state: 'down', startSeconds: 10, endSeconds: 30 });
  });

  it.each([YEAR_OF_A_STORE, pool('instances: 2, serviceTime: 5ms', 20).replace('100s', '1d\nfastForward: always')])(
    'changes nothing else in a run',
    (text) => {
      const { overview, lostOverTime: _, ...rest } = runScenario(scenarioOf(text), 1, { overview: true })!;
      expect(overview).toBeDefined();
      expect(rest).toEqual(runScenario(scenarioOf(text), 1));
    },
  );
});
