import { expect, it } from 'vitest';
import { largestBacklog } from '../../../src/report/findings/backlog.ts';
import { renderSummary } from '../../../src/report/text/summary.ts';
import { causesOf, chain, store, web } from '../../simulation/causes/causes-of.ts';

const briefOf = (text: string, options: Parameters<typeof causesOf>[1] = {}) =>
  renderSummary(causesOf(text, options).result, { color: false, width: 80, isBrief: true });

const briefWithFixes = (text: string) => briefOf(text, { triesSettings: true });

/** The worker can take 2 messages a second. */
const queue = (rate: number, retention: string, faults = '') => `duration: 3min
warmup: 5s
services:
  jobs: {kind: queue, instances: 1, retention: ${retention}}
  worker: {kind: pool, instances: 1, concurrency: 1, serviceTime: 500ms, consumes: jobs}
clients: {users: {target: jobs, arrivals: {constant: ${rate}/s}}}
faults: [${faults}]`;
const STOP = '{stop: worker-1, at: 20s, for: 60s}';

it('offers a longer retention only if the consumers can catch up', () => {
  const overloaded = briefWithFixes(queue(4, '20s'));
  expect(overloaded).toContain('jobs: messages expired');
  expect(overloaded).not.toContain('retention');
  expect(briefWithFixes(queue(1, '20s', STOP))).toMatch(
    /jobs\.retention: \w+, instead of 20s\n.*median time to completion 500 ms →/,
  );
});

it('times a backlog until it has drained', () => {
  // It grows by 5 messages a second for 60 s, and shrinks as fast.
  const values = Array.from({ length: 180 }, (_, second) => Math.max(0, 300 - 5 * Math.abs(second - 80)));
  const services = [{ name: 'jobs', series: { isBacklog: true, values } }];
  expect(largestBacklog({ services, startSeconds: 0, endSeconds: 180 } as never)?.bins).toHaveLength(119);
});

it('names each fault at its time, and both for the time in which either suffices', () => {
  const text = briefOf(
    chain('{name: first, stop: b-1, at: 10s, for: 20s}, {name: second, stop: c-1, at: 25s, for: 20s}'),
  );
  expect(text).toMatch(/^ {20}━{20} “first” \(stop\)\n {35}━{20} “second” \(stop\)$/m);
  expect(text).toMatch(/^ {2}“first” \(stop\) and “second” \(stop\) \(each would cause it alone\) /m);
});

it('does not offer a canary to a release that has one', () => {
  const canary = '{canary: {steps: [{share: 50%, for: 5min}]}}';
  const brief = briefWithFixes(
    web('{poisson: 20/s}', '', `, releases: [{at: 10s, strategy: ${canary}, bad: {errors: 80%}}]`),
  );
  expect(brief).toMatch(/Tested fix\n {2}web\.releases\.0\.analysis: /);
  expect(brief).not.toContain('strategy');
});

it('leaves out an effect that only repeats its cause', () => {
  const crash = briefOf(store('{crash: leader of db, at: 10s, for: 20s}'));
  expect(crash).toMatch(/^ {2}Cause {2}crash of the leader of db$/m);
  expect(briefOf(store('{name: panic, crash: leader of db, at: 10s, for: 20s}'))).toMatch(
    /“panic” \(crash\) +db +leader crash/,
  );
});

it('times an overload that no fault and no step of the traffic explains', () => {
  // Each burst of 20 s offers twice the capacity. The queues take 2 s to fill.
  const bursts = '{on-off: {rate: 80/s, on: 20s, off: 40s}}';
  const text = briefOf(web(bursts, 'warmup: 25s', ', queue: 5'));
  expect(Number(/Longest incident +(\d+) s\n/.exec(text)?.[1])).toBeGreaterThanOrEqual(17);
  expect(Number(/Longest incident +(\d+) s\n/.exec(text)?.[1])).toBeLessThanOrEqual(21);
});

it('gives a steady loss the length of the run, also beside a short incident', () => {
  for (const faults of ['', 'faults: [{crash: web-1, at: 1min, for: 2s}]']) {
    const text = briefOf(web('{poisson: 60/s}', faults, ', queue: 2'));
    expect(text).toMatch(/Duration of failures +spread over about 2 min/);
    expect(text).not.toContain('Longest incident');
  }
});

it('does not blame a timeout for a missed objective of latency', () => {
  const text = briefWithFixes(web('{poisson: 5/s}', 'objective: 99% within 50ms'));
  expect(text).toContain('web: slow response');
});

it('shows the server that gets little of a load beside the busiest', () => {
  // The jobs need 18 of 20 cores, so the busiest node has at most 1.11 times the mean, and the last one half its cores in use.
  const packed = briefOf(`duration: 30min
services: {grid: {kind: batch, instances: 5, scheduler: first-come-first-served}}
jobs: {samples: {target: grid, arrivals: {constant: 6/min}, tasks: 2, runtime: 89s}}`);
  expect(packed).toMatch(/grid +5 .* CPU +(99|100) % +(8[89]|90) % +[45]\d %/);
});

it('shows that an idle server attracts most of the requests', () => {
  // The four good servers complete at most 8 of the 40 requests a second.
  const text = briefOf(`duration: 1min
services:
  web:
    {kind: pool, instances: 5, waitTime: 500ms, concurrency: 100, balancer: least-connections, startUp: {readiness: 0s},
     releases: [{at: 0s, strategy: {canary: {steps: [{share: 20%, for: 10min}]}}, bad: {errors: 100%, takes: 0s}}]}
clients: {users: {target: web, arrivals: {constant: 40/s}, retry: none}}`);
  expect(text).toMatch(/Largest share +web-\d, with [78]\d % of the requests/);
});

it('does not take a small, steady backlog for an incident', () => {
  const backlogOf = (level: number) => {
    const values = Array.from({ length: 180 }, (_, second) => level + (second % 5));
    return largestBacklog({
      services: [{ series: { isBacklog: true, values } }],
      startSeconds: 0,
      endSeconds: 180,
    } as never);
  };
  expect(backlogOf(6)).toBeUndefined();
  expect(backlogOf(1000)?.largestMean).toBe(1004);
});

it('explains a hot server by its hot range, and not by a few more leaders', () => {
  const text = briefOf(`duration: 1min
services: {db: {kind: sharded-store, instances: 6, ranges: 24, partitioning: hash}}
clients: {users: {target: db, arrivals: {poisson: 100/s}, keys: {hot-set: {count: 100000, hot: 1, share: 50%}}}}`);
  // Half of the requests, and a 24th of the others.
  expect(text).toMatch(/Hottest range +range \d+, with 5[0-4] % of the requests/);
  expect(text).not.toContain('leads');
});

it('points a long label at its bar, and calls a disk that only stalls no slower', () => {
  const text = briefOf(
    store('{slow-disk: leader of db and a follower of db, factor: 1, stall: 2s, at: 15s, for: 35s}'),
  );
  expect(text).not.toContain('1×');
  const [bar, label] = text.slice(text.lastIndexOf('\n', text.indexOf('━')) + 1).split('\n');
  expect(label.indexOf('└')).toBe(bar.indexOf('━'));
});
