/** `timeout: none`: slow requests end with their true latency, and those that never end are lost without hanging the run. */
import { describe, expect, it } from 'vitest';
import { createHistogram } from '../../src/core/statistics/histogram.ts';
import type { RunResult } from '../../src/engine/measure/result.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../src/scenario/print/print-scenario.ts';
import { chooseMethod } from '../../src/simulation/shortcuts/choose-method.ts';
import { resultOfText, runText, scenarioOf } from './run-text.ts';

const UNANSWERED = 'unanswered at the end';

const pool = (server: string, rest = '', arrivals = '1/s'): string => `
duration: 100.5s
warmup: 0s
services: {web: {kind: pool, instances: 1, node: {cores: 1}, ${server}}}
clients: {users: {target: web, arrivals: {constant: ${arrivals}}, timeout: none, retry: none}}
${rest}
`;

const store = (faults: string, client = 'arrivals: {constant: 2/s}'): string => `
duration: 1min
topology: {nodes: 3}
services: {db: {kind: replicated-store, consensus: raft}}
clients: {users: {target: db, ${client}, mix: {write: 100%}, timeout: none}}
faults: [${faults}]
`;

const longest = ({ latency }: RunResult): number => createHistogram(latency['users.call']).max;

describe('a slow request without a timeout', () => {
  it('ends in a queue with a tenfold overload', () => {
    const run = runText(pool('serviceTime: 10s, queue: {limit: none}'));
    expect(run.availability.counts).toMatchObject({ attempted: 100, ok: 100 });
    // The 100th request arrives 99 s after the first, and ends 1,000 s after it.
    expect(longest(run)).toBeCloseTo(901, 0);
    expect(run.neverAnswered).toBeUndefined();
  });

  it('ends after hours of work', () => {
    const run = runText(pool('serviceTime: 3h', '', '3/min'));
    expect(run.availability.counts).toMatchObject({ attempted: 5, ok: 5 });
    expect(longest(run)).toBeCloseTo(5 * 3 * 3600 - 80, 0);
  });

  it.each(['serviceTime: 10min', 'serviceTime: 1ms, waitTime: 10min'])('outlasts a busy neighbour: %s', (work) => {
    const run = runText(`
duration: 15s
warmup: 0s
services:
  web: {kind: pool, instances: 1, node: {cores: 64}, concurrency: 64, ${work}}
  busy: {kind: pool, instances: 1, serviceTime: 100us}
clients:
  users: {target: web, arrivals: {constant: 6/min}, timeout: none}
  others: {target: busy, arrivals: {constant: 300/s}}
`);
    expect(run.errors).toEqual({});
    expect(longest(run)).toBeCloseTo(600, 0);
  });

  it('ends when a pause does, long after the period', () => {
    const run = runText(pool('serviceTime: 1ms', 'controlPlane: off\nfaults: [{pause: web-1, at: 90s, for: 10min}]'));
    expect(run.availability.counts).toMatchObject({ attempted: 100, ok: 100 });
    expect(longest(run)).toBeGreaterThan(599);
  });

  it('finds the new leader of a store', () => {
    expect(runText(store('{pause: leader of db, at: 20s}')).errors[UNANSWERED]).toBeUndefined();
  });
});

describe('a request that never ends', () => {
  const paused = pool('serviceTime: 1ms', 'controlPlane: off\nfaults: [{pause: web-1, at: 60.5s}]');

  it('is lost, and a warning says so', () => {
    const { summary, warnings } = resultOfText(paused);
    expect(summary.errors).toEqual({ [UNANSWERED]: 40 });
    expect(warnings?.join()).toMatch(/40 requests still had no answer .* after the measured period/);
  });

  it('has taken at least as long as the run has waited', () => {
    const { timeouts, neverAnswered } = runText(paused);
    expect(neverAnswered?.waitedSeconds).toBeGreaterThan(100);
    expect(timeouts?.['users.call']).toEqual({ count: 40, waitedSeconds: neverAnswered?.waitedSeconds });
  });

  it('is blamed on the fault that it met, though that has healed', () => {
    const faults = 'controlPlane: off\nfaults: [{crash: web-1, at: 20.5s, for: 1s}]';
    const { errors, lostRequests } = runText(pool('serviceTime: 900ms', faults));
    expect(errors[UNANSWERED]).toBeGreaterThan(0);
    expect(new Set(lostRequests?.map(({ source }) => source))).toEqual(new Set(['crash of web-1']));
  });

  it('is blamed on the dependency that hangs', () => {
    const { lostRequests } = runText(`
duration: 1min
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, concurrency: 50, calls: [{target: pay, timeout: none}]}
  pay: {kind: external, latency: 20ms, duringOutage: timeout, outages: [{at: 20.5s, for: 5s}]}
clients: {users: {target: web, arrivals: {constant: 1/s}, timeout: none}}
`);
    expect(lostRequests).toMatchObject([{ service: 'pay', source: 'outage of pay', count: 5 }]);
  });

  it('costs few events while heartbeats go on', () => {
    let events = (): number => 0;
    const run = runText(store('{pause: n1, at: 30s}, {pause: n2, at: 30s}'), 1, {
      watch(_, kernel) {
        events = () => kernel.events;
      },
    });
    expect(run.errors[UNANSWERED]).toBeGreaterThan(0);
    expect(events() - run.events).toBeLessThan(300_000);
  });

  it('stops the caller of a closed loop', () => {
    const { errors } = runText(paused.replace(/arrivals: {.*?}/, 'concurrency: 3, think: 1s'));
    expect(errors).toEqual({ [UNANSWERED]: 3 });
  });

  it('starves in an overloaded LIFO queue', () => {
    const { errors } = runText(pool('serviceTime: 2s, queue: {discipline: lifo, limit: none}'));
    // The server takes the newest request every 2 s, which is every second one.
    expect(Math.abs(errors[UNANSWERED] - 50)).toBeLessThanOrEqual(1);
  });
});

describe('timeout: none in a file', () => {
  const text = `
duration: 1y
topology: {nodes: 3}
services:
  front: {kind: load-balancer, target: web, timeout: none}
  web: {kind: pool, serviceTime: 1ms, calls: [{target: near, timeout: none, retry: {attempts: 2}}, {target: db, timeout: none}]}
  near: {kind: cache, origin: db, capacity: 100, timeout: none}
  db: {kind: replicated-store, consensus: raft}
clients: {users: {target: front, arrivals: {poisson: 10/s}, timeout: none, attemptTimeout: 1s}}
`;

  it('is printed as it was written', () => {
    const scenario = scenarioOf(text);
    const printed = printScenario(scenario);
    expect(printed.match(/timeout: none/g)).toHaveLength(5);
    expect(scenarioOf(printed).clients).toEqual(scenario.clients);
    expect(scenarioOf(printed).services).toEqual(scenario.services);
  });

  it('rules out an estimate, with the reason', () => {
    const year = pool('serviceTime: 1ms', 'faults: [{crash: web-1, every: 30d, for: 1min}]').replace('100.5s', '1y');
    expect(chooseMethod(scenarioOf(year))).toEqual({
      name: 'sequential',
      reason: expect.stringContaining('a call of users has no timeout'),
    });
  });

  it('is refused for a probe', () => {
    const probe = pool('serviceTime: 1ms').replace(/arrivals: {.*?}/, 'kind: probe');
    expect(parseScenario({ name: 'test', text: probe, sha256: '' })).toMatchObject({
      ok: false,
      problems: [{ message: expect.stringContaining('a probe needs a timeout') }],
    });
  });
});
