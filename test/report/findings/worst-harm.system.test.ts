/** The answer is the worst harm, and its causes, their times and its row in the picture have the same measure. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { SecondsSpan } from '../../../src/engine/measure/result.ts';
import { causeTables, listedCauses } from '../../../src/report/findings/cause-tables.ts';
import { findingsOf } from '../../../src/report/findings/findings.ts';
import { valueWithNote } from '../../../src/report/findings/key-number.ts';
import { keyNumbers } from '../../../src/report/findings/key-numbers.ts';
import { answerLine, causeLine } from '../../../src/report/findings/messages.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { findCauses } from '../../../src/simulation/compare/find-causes.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { scenarioOf } from '../../engine/measure/overview/run-text.ts';
import { causesOf, store, web } from '../../simulation/causes/causes-of.ts';

function reportOf(text: string, options = {}) {
  const found = causesOf(text, options);
  const { findings, result } = found;
  const answer = answerLine(findings, result);
  const numbers = keyNumbers(findings, result).map((number) => `${number.label}: ${valueWithNote(number)}`);
  const [row] = result.overview?.harms ?? [];
  const drawn = row?.bins.reduce((sum, { amount }) => sum + amount, 0);
  return { ...found, answer, numbers, row, drawn, when: findings.causes[0]?.when as SecondsSpan };
}

const splitBrain = (faults = '') => `duration: 1min
services:
  db: {kind: replicated-store, replication: primary-backup, instances: 3, options: {acknowledge: asynchronous, selfFencing: false}}
  web: {kind: pool, instances: 1, serviceTime: 1ms}
clients:
  probes: {kind: probe, target: db, every: 200ms}
  users: {target: web, arrivals: {poisson: 20/s}, timeout: 500ms, retry: none}
faults:
  - {name: cut, partition: [db-1, db-2 and db-3], at: 10s, for: 30s}
${faults}`;

const queue = (faults: string, objective = '99%') => `duration: 2min
services:
  jobs: {kind: queue, instances: 1, objective: ${objective} within 5s}
  workers: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: 25ms, consumes: jobs}
clients: {users: {target: jobs, arrivals: {poisson: 20/s}}}
faults: [${faults}]`;

describe('lost data', () => {
  it('leads, with its cause and the times at which the lost writes were acknowledged', () => {
    const { answer, named, result, findings, when, row, drawn } = reportOf(splitBrain());
    const lost = result.summary.stores!.db.lostWrites!.mean;
    expect(lost).toBeGreaterThan(50);
    expect(answer).toBe(`Lost acknowledged writes (db): ${lost}`);
    expect(named).toEqual(['cut']);
    expect(findings.causes[0].effect).toBe('db: two primaries');
    expect(when.startSeconds).toBeGreaterThan(10);
    expect(when.endSeconds).toBeGreaterThan(35);
    expect([row.title, drawn]).toEqual(['Lost writes', lost]);
  });

  it('is not blamed on a fault that only loses requests, which is not called harmless either', () => {
    const { named, findings, result, numbers } = reportOf(
      splitBrain('  - {name: outage, crash: web-1, at: 15s, for: 30s}'),
    );
    expect(named).toEqual(['cut']);
    expect(causeTables(findings, result, false)[0].rows[1].slice(0, 3)).toEqual([
      'outage',
      '',
      'no effect on lost data',
    ]);
    expect(numbers[0]).toMatch(/^Failed requests: \d+ \((4[89]|5[0-5]) %\)$/);
  });

  it('is that of the mean run', () => {
    const { answer, result } = reportOf(splitBrain(), { runs: 3 });
    const lost = Math.round(result.summary.stores!.db.lostWrites!.mean);
    expect(answer).toBe(`Lost acknowledged writes (db): ${lost} per run`);
  });

  it('needs all three disks if each block has three copies', () => {
    const wipes = [1, 2, 3].map((i) => `{name: disk ${i}, wipe: fs-${6 + i}, at: 30s}`);
    const { answer, named, when } = reportOf(`duration: 1min
services: {fs: {kind: file-system, instances: 9, blocks: 2520, placement: random}}
faults: [${wipes}]`);
    // 2520 ÷ C(9, 3) = 30
    expect(Number(/^Lost blocks \(fs\): (\d+)$/.exec(answer)![1])).toBeCloseTo(30, -1.4);
    expect(named).toEqual(['disk 1, combined with disk 2 and disk 3']);
    expect(when.startSeconds).toBeCloseTo(30, 0);
  });

  it('is a number of zero where a store loses none', () => {
    expect(reportOf(store('{crash: leader of db, at: 20s, for: 10s}')).numbers).toContain('Lost data: none');
  });
});

describe('a missed objective', () => {
  const STALL = '{name: stall, pause: workers-1, at: 20s, for: 30s}';

  it('of a queue leads although no request fails', () => {
    const { answer, named, others, when, row } = reportOf(
      queue(`${STALL}, {name: blip, pause: workers-1, at: 110s, for: 1s}`),
    );
    // 600 messages wait, and drain at 20 a second. Those of 30 − 5 s, and of 30 − 10 s after that, wait more than 5 s: 50 s of 120 s.
    const [, late] = /^Missed objective: (\d+) % of the messages were not done within 5 s \(1 % allowed\)$/.exec(
      answer,
    )!;
    expect(Number(late)).toBeCloseTo(42, -1.1);
    expect(named).toEqual(['stall']);
    expect(others).toEqual(['blip: no effect']);
    expect(when.startSeconds).toBeCloseTo(25, -0.5);
    expect(Math.max(...row.bins.map(({ amount, of }) => amount / of!))).toBe(1);
  });

  it('that is met is a number', () => {
    const { answer, numbers } = reportOf(queue(STALL, '10%'));
    expect(answer).toBe('No request failed');
    expect(numbers.join()).toMatch(/Error budget \(jobs\): \d+ % used/);
  });

  it('of the scenario counts slow requests', () => {
    const faults =
      'objective: {share: 99%, within: 500ms}\nfaults: [{name: slow, slow-cpu: all nodes, factor: 6, at: 60s, for: 30s}]';
    const { answer, named, when } = reportOf(web('{constant: 1/s}', faults).replace('100ms', '{constant: 100ms}'));
    expect(answer).toBe('Missed objective: 25 % of the requests took over 500 ms (1 % allowed)');
    expect(named).toEqual(['slow']);
    expect([when.startSeconds, when.endSeconds].map((time) => Math.round(time / 10))).toEqual([6, 9]);
  });

  it('can be an expectation, whose cause is measured too', () => {
    const rest = `faults: [{name: slow, slow-cpu: all nodes, factor: 6, at: 60s, for: 30s}, {name: blip, slow-cpu: web-1, factor: 1.1, at: 100s, for: 5s}]
expect: [latency.users.call.p99 < 300ms]`;
    const { answer, named, findings, result } = reportOf(
      web('{constant: 1/s}', rest).replace('100ms', '{constant: 100ms}'),
    );
    expect(answer).toMatch(/^Missed expectation: latency.users.call.p99 < 300ms \(measured 60\d ms/);
    expect(named).toEqual(['slow']);
    expect(listedCauses(findings, result)[0].without).toBe('this loss goes');
  });
});

it('needs every source without which an invariant holds', () => {
  const text = readFileSync('scenarios/scenes/06-expired-lease.yaml', 'utf8').replace(/^name:.*\n/m, '');
  const scenario = scenarioOf(text);
  const run = runScenario(scenario, scenario.seed, { overview: true })!;
  const { measure, causes, sources } = findCauses(scenario, [run])!;
  expect(measure).toBe('violations');
  expect(causes[0].sets[0].map((source) => sources[source].kind).sort()).toEqual(['clock-drift', 'isolate']);
});

it('is no harm if an expectation wanted a worse value', () => {
  const { answer } = reportOf(web('{constant: 1/s}', 'expect: [latency.users.call.p99 > 10s]'));
  expect(answer).toBe('No request failed');
});

describe('recovery', () => {
  const ROUND_ROBIN = ', balancer: round-robin, healthChecks: none';

  it('that does not come leads, with the cause of the last failures and not of the most', () => {
    const faults = `faults:
  - {name: blackout, crash: all nodes, at: 20s, for: 40s}
  - {name: dead, crash: web-1, at: 90s}`;
    const { answer, named, when } = reportOf(web('{constant: 8/s}', faults, ROUND_ROBIN));
    expect(answer).toMatch(/^Still failing at the end: 2[4-6] % of the requests$/);
    expect(named).toEqual(['dead']);
    expect(when.endSeconds).toBeGreaterThan(118);
  });

  it('is not promised without a fault if the system would collapse anyway', () => {
    const faults = 'warmup: 0s\nfaults: [{name: blip, pause: web-1, at: 15s, for: 100ms}]';
    const { answer, named } = reportOf(web('{poisson: 43/s}', faults).replace('timeout: 1s', 'timeout: 4s'));
    expect(answer).toMatch(/^Still failing at the end/);
    expect(named).toEqual([expect.stringMatching(/^web is offered 4\.\d cores of work, and can use 4$/)]);
  });

  it('is not a pause between waves of failures', () => {
    const text = readFileSync('scenarios/labs/8-retry-storm.yaml', 'utf8').replace(/^name:.*\n/m, '');
    expect(runScenario(scenarioOf(text), 1)?.finalState?.failure).toMatchObject({ isLasting: true });
  });

  it('is not expected of a system that has always failed', () => {
    const { answer, result } = reportOf(web('{poisson: 60/s}', 'faults: [{pause: web-1, at: 60s, for: 1s}]'));
    expect(answer).toMatch(/of the requests succeeded/);
    expect(result.summary.finalState?.failure).toBeUndefined();
  });

  it('that the end of the run cuts off is only a number', () => {
    const { answer, numbers } = reportOf(web('{constant: 20/s}', 'faults: [{crash: all nodes, at: 112s}]'));
    expect(answer).toMatch(/of the requests succeeded/);
    // The first failed request began one service time before the crash.
    expect(numbers).toContain('Longest incident: 8.1 s, until the run ends');
  });

  it('from a fault of one instant includes failures that begin a little later', () => {
    const { result, when } = reportOf(`duration: 1min
services:
  cache: {kind: cache, instances: 2, origin: db, capacity: 300}
  db: {kind: external, latency: 1ms, rateLimit: 20/s}
clients: {users: {target: cache, arrivals: {poisson: 100/s}, keys: {uniform: 300}, mix: {read: 100%}, retry: none}}
faults: [{flush: nodes of cache, at: 20s}]`);
    expect(when.endSeconds).toBeGreaterThan(28);
    expect(result.summary.finalState?.recoverySeconds).toBeCloseTo(when.endSeconds - 20, -0.5);
  });

  it('does not count the time in which a second cause was still active', () => {
    const { result, numbers } = reportOf(`duration: 1min
services:
  cache: {kind: cache, instances: 2, origin: db, capacity: 300}
  db: {kind: external, latency: 1ms, outages: [{at: 10s, for: 30s}]}
clients: {users: {target: cache, arrivals: {poisson: 50/s}, keys: {uniform: 20}, mix: {read: 100%}, retry: none}}
faults: [{flush: nodes of cache, at: 20s}]`);
    expect(result.summary.finalState?.recoverySeconds).toBeLessThan(1);
    expect(numbers).toContain('Longest incident: 20 s');
  });

  it('is not claimed for a run that collapsed before its fault', () => {
    const text = `duration: 4min
services: {checkin: {kind: pool, instances: 2, serviceTime: 50ms, node: {cores: 1}}}
clients:
  users: {target: checkin, arrivals: {poisson: 30/s}, timeout: 1s, retry: {attempts: 3, budget: unlimited, backoff: 0s..0s}, attemptTimeout: 300ms}
faults: [{slow-cpu: nodes of checkin, factor: 4, at: 1min, for: 15s}]`;
    const { result } = reportOf(text, { seed: 42, runs: 3, budget: 0 });
    expect(result.summary.finalState).toMatchObject({ answered: 0, failure: { runs: 3 } });
  });

  it('counts if it comes just before the end', () => {
    const { result } = reportOf(
      web('{constant: 2/s}', 'faults: [{crash: all nodes, at: 100s, for: 12s}]', ROUND_ROBIN),
    );
    expect(result.summary.finalState).toEqual({ answered: 0.5, recoverySeconds: expect.any(Number) });
  });

  it('lasts as long as a server takes to start', () => {
    const faults = 'faults: [{crash: all nodes, at: 20s, for: 20s}]';
    const { result } = reportOf(web('{constant: 20/s}', faults, `${ROUND_ROBIN}, startUp: {readiness: 15s}`));
    expect(result.summary.finalState?.recoverySeconds).toBeCloseTo(15, -0.5);
  });
});

it('answers with the responses that an optional call degraded', () => {
  const { answer } = reportOf(`duration: 1min
services:
  web: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: ads, required: false, timeout: 100ms}]}
  ads: {kind: external, latency: 1ms, outages: [{at: 10s, for: 15s}]}
clients: {users: {target: web, arrivals: {constant: 20/s}}}`);
  expect(answer).toBe('Degraded responses (web): 25 %');
});

describe('the two availabilities', () => {
  const { answer, named, numbers, result } = reportOf(`duration: 1min
services:
  web: {kind: pool, instances: 2, serviceTime: 2ms, endpoints: {health: {share: 50%}, pay: {calls: [{target: bank}]}}}
  bank: {kind: external, outages: [{at: 15s, for: 30s}]}
clients:
  users: {target: web, endpoint: pay, arrivals: {constant: 20/s}, timeout: 1s, retry: none}
  probes: {kind: probe, target: web, endpoint: health, every: 1s, retry: none}
faults: [{crash: web-1, at: 48s, for: 3s}]`);

  it('lead with the worse one', () => {
    expect(answer).toMatch(/^4\d % of the requests succeeded/);
    expect(named).toEqual(['outage of bank']);
    expect(numbers[0]).toMatch(/^Downtime: .* \(\d(\.\d+)? %\)$/);
  });

  it('stand in the terminal as the answer and as a row', () => {
    const lines = renderSummary(result, { color: false, width: 100, isBrief: true }).split('\n');
    expect(lines[2]).toBe(answer);
    expect(lines.map((line) => line.trim().replace(/ {2,}/, ': '))).toContain(numbers[0]);
  });
});

it('gives the causes of the availability, and says so, for a result without those of its harm', () => {
  const { result } = causesOf(splitBrain('  - {name: outage, crash: web-1, at: 15s, for: 30s}'));
  const earlier = { ...result, causes: undefined };
  expect(causeLine(findingsOf(earlier), earlier)).toMatch(/of failed requests/);
});
