import { describe, expect, it } from 'vitest';
import { pool, runText, YEAR_OF_A_STORE } from './run-text.ts';

const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);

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
});
