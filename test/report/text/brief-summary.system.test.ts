/** The numbers of a brief summary mean what their labels say, and the summary stays small. */
import { describe, expect, it } from 'vitest';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { causesOf, store, web } from '../../simulation/causes/causes-of.ts';

const briefOf = (text: string, options: Parameters<typeof causesOf>[1] = {}): string =>
  renderSummary(causesOf(text, options).result, { color: false, width: 80, isBrief: true });

/** The numbers in the groups of the pattern. */
function numbersIn(text: string, pattern: RegExp): number[] {
  expect(text).toMatch(pattern);
  return pattern
    .exec(text)!
    .slice(1)
    .map((digits) => Number(digits.replaceAll(',', '')));
}

it('has one basis for the share and the count, if it adds an outage that the run missed', () => {
  const text = briefOf(
    `duration: 10min
topology: {nodes: 3}
services: {store: {kind: replicated-store, consensus: raft}}
clients: {users: {target: store, arrivals: {poisson: 20/s}}}
faults: [{crash: leader of store, every: {exponential: 1min}, for: 10s}]`,
    { seed: 42 },
  );
  const [percent, failed, all] = numbersIn(
    text,
    /^About ([\d.]+) % of the requests succeeded.*: ([\d,]+) of ([\d,]+) failed$/m,
  );
  expect(all / (20 * 600)).toBeCloseTo(1, 1);
  expect(failed).toBeGreaterThan(0);
  expect(100 - (100 * failed) / all).toBeCloseTo(percent, 1);
});

it('names the whole of a lasting overload, and not the second at its end', () => {
  const text = briefOf(
    `duration: 3min
services:
  web:
    kind: pool
    instances: 2
    concurrency: 4
    propagateDeadline: false
    serviceTime: 10ms
    endpoints: {pages: {share: 90%}, proxy: {calls: [{target: site, timeout: 60s}]}}
  site: {kind: external, latency: 100ms, outages: [{at: 30s, for: 1min}], duringOutage: timeout}
clients: {users: {target: web, arrivals: {poisson: 20/s}, timeout: 10s, retry: none}}`,
    { seed: 42 },
  );
  // Two calls a second fill the 8 slots in 4 s, and the first slot is free after 60 s.
  expect(text).toMatch(/web +2 .* slots +(9\d|100) % .* 3[0-4] s to 1 min 3[0-4] s\n/);
});

it('answers with the overwrites of a deposed leader, although nothing is down', () => {
  const text = briefOf(`duration: 2min
topology: {nodes: 6}
services:
  store: {kind: replicated-store, consensus: raft, nodes: n1..n3}
  workers: {kind: worker-group, nodes: n4..n6, store: store, election: client-go, fence: false}
clients: {probes: {kind: probe, target: store, every: 1s, timeout: 1s}}
faults: [{pause: leader of workers, at: 1min, for: 25s}]`);
  // The old leader writes once a second until its renew deadline, which is 10 s in client-go.
  const answer = text.split('\n')[2];
  expect(numbersIn(answer, /^Overwrites by a deposed leader \(workers\): (\d+)$/)[0]).toBeCloseTo(10, -0.5);
  expect(numbersIn(text, /Time with two leaders \(workers\) +([\d.]+) s/)[0]).toBeCloseTo(10, -0.5);
  expect(text).toMatch(/Downtime +none/);
});

describe('the longest incident', () => {
  const secondsIn = (text: string): number => numbersIn(text, /Longest incident +([\d.]+) s$/m)[0];

  it('is the failover, if that ends before its cause', () => {
    const text = briefOf(`duration: 4min
services: {db: {kind: replicated-store, replication: primary-backup, instances: 3, options: {failureTimeout: 30s}}}
clients: {probes: {kind: probe, target: db, every: 1s}}
faults: [{crash: leader of db, at: 1min, for: 2min}]`);
    expect(secondsIn(text)).toBeCloseTo(30, -0.8);
    expect(text).not.toMatch(/recovery/i);
  });

  it('spans a partial outage, in which most probes succeed', () => {
    const text = briefOf(`duration: 100s
services: {web: {kind: pool, instances: 3, serviceTime: 1ms, balancer: round-robin, healthChecks: none}}
clients:
  probes: {kind: probe, target: web, every: 1s, timeout: 200ms, retry: none}
  users: {target: web, arrivals: {constant: 20/s}, timeout: 200ms, retry: none}
faults: [{pause: web-1, at: 20s, for: 30s}]`);
    expect(text).toContain('% available');
    expect(secondsIn(text)).toBeCloseTo(30, -0.6);
  });

  it.each([0, 2, 10])('is the longer of two outages beside a steady loss of %i %%', (percent) => {
    const text = briefOf(
      `duration: 2min
services: {web: {kind: pool, instances: 1, endpoints: {get: {serviceTime: 1ms, errors: ${percent}%}}}}
clients: {users: {target: web, arrivals: {poisson: 50/s}, timeout: 200ms, retry: none}}
faults: [{pause: web-1, at: 30s, for: 8s}, {pause: web-1, at: 70s, for: 20s}]`,
      { budget: 0 },
    );
    expect(secondsIn(text)).toBeCloseTo(20, -0.6);
  });
});

it.each([
  ['a healthy pool', web('{poisson: 10/s}')],
  ['a rush', web('{schedule: [{rate: 10/s}, {at: 40s, rate: 80/s, for: 15s}]}')],
  ['a failover', `${store('{crash: leader of db, at: 20s, for: 10s}')}\nexpect: [violations == 0]`],
  ['a loss of quorum', store('{crash: db-1, at: 10s}, {crash: db-2, at: 30s, for: 20s}')],
])('the summary of %s has at most 100 words, in 30 lines of 80 columns', (_, scenario) => {
  const text = briefOf(scenario, { runs: 2, triesSettings: true });
  const lines = text.trimEnd().split('\n');
  expect(text.split(/\s+/).filter((word) => /\p{L}/u.test(word)).length, text).toBeLessThanOrEqual(100);
  // The command adds a line each for the report and the remedies.
  expect(lines.length + 2, text).toBeLessThanOrEqual(30);
  expect(lines.filter(({ length }) => length > 80)).toEqual([]);
});
