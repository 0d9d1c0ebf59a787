/** What the figures of a run say about the same events must agree, whatever the scenario. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeLoad, RunResult, Summary } from '../../../src/engine/measure/result.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { PoolSummary } from '../../../src/service-kinds/pool/measure/pool-result.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

const SECONDS = 20;

const sum = (values: Iterable<number>): number => [...values].reduce((total, value) => total + value, 0);

function run(text: string, seed: number): RunResult {
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, seed, { skip: false }) as RunResult;
}

const TOPOLOGY = `
duration: ${SECONDS}s
warmup: 5s
topology: {zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}}
`;

const fault = fc
  .record({
    what: fc.constantFrom(
      'crash: n1',
      'crash: each node',
      'pause: leader of store',
      'isolate: n3',
      'partition: [n1, n2, n3]',
    ),
    at: fc.integer({ min: 1, max: SECONDS - 1 }),
    length: fc.integer({ min: 1, max: 2 * SECONDS }),
  })
  .map(({ what, at, length }) => `{${what}, at: ${at}s, for: ${length}s}`);
const faults = fc.array(fault, { minLength: 1, maxLength: 3 }).map((list) => `faults: [${list.join(', ')}]`);

const loaded = fc
  .record({
    faults,
    timeout: fc.constantFrom('300ms', '2s', '60s'),
    attempts: fc.integer({ min: 1, max: 3 }),
    serviceTime: fc.constantFrom('5ms', '{exponential: 40ms}', '{exponential: 200ms}'),
    queue: fc.constantFrom('{discipline: fifo, limit: 5}', '{discipline: lifo, limit: 20}', '{discipline: codel}'),
    more: fc.constantFrom('', 'dropExpired: true', 'circuitBreaker: {}', 'calls: [{target: back}]'),
    hedge: fc.constantFrom('', ', hedge: {after: 50ms, budget: 50%}'),
    seed: fc.integer({ min: 1, max: 1000 }),
  })
  .map(({ seed, ...parts }) => ({
    seed,
    text: `
name: a pool and a store
${TOPOLOGY}
services:
  web: {kind: pool, serviceTime: ${parts.serviceTime}, queue: ${parts.queue}, concurrency: 2, ${parts.more}}
  back: {kind: pool, serviceTime: {exponential: 50ms}, nodes: n1, queue: {limit: 3}}
  store: {kind: replicated-store, consensus: raft}
clients:
  users: {target: web, arrivals: {poisson: 30/s}, users: 20, timeout: ${parts.timeout}, retry: {attempts: ${parts.attempts}}${parts.hedge}}
  app: {target: store, arrivals: {poisson: 10/s}, users: 20, timeout: ${parts.timeout}}
  probes: {kind: probe, target: store, every: 1s, timeout: 1s}
${parts.faults}
`,
  }));

function expectDowntimeToAddUp({ downtime, incidents, availability }: Summary, seconds: number): void {
  const down = seconds * (1 - (availability.time?.mean ?? Number.NaN));
  expect(sum(downtime.map((row) => row.seconds))).toBeCloseTo(down, 6);
  expect(sum(downtime.map((row) => row.incidents))).toBe(incidents);
  expect(sum(downtime.map((row) => row.share))).toBeCloseTo(incidents > 0 ? 1 : 0, 9);
  const zones = Object.values(availability.time?.byZone ?? {});
  expect(seconds * (1 - sum(zones) / zones.length)).toBeCloseTo(down, 6);
}

function expectPoolToAddUp({ counts, goodput, unanswered }: PoolSummary, load: readonly NodeLoad[]): void {
  expect((goodput.mean + unanswered.mean) * SECONDS).toBeCloseTo(counts.calls, 6);
  const { ok, refused, dropped, expired, cancelled, failed, lost, unfinished, arrived } = counts;
  expect(sum([ok, refused, dropped, expired, cancelled, failed, lost, unfinished])).toBe(arrived);
  expect(sum(load.map(({ requests }) => requests))).toBe(arrived);
}

describe('metrics of the same events', () => {
  it('agree for requests to pools and stores, whatever befalls them', () => {
    let lost = 0;
    fc.assert(
      fc.property(loaded, ({ text, seed }) => {
        const result = run(text, seed);
        const summary = summarize([result]);
        const { attempted, ok, failed, unknown } = result.availability.counts;
        expect(ok + failed + unknown).toBe(attempted);
        expect(sum(Object.values(summary.errors))).toBe(failed + unknown);
        expect(sum(Object.values(summary.errorsByService ?? {}).flatMap((of) => Object.values(of)))).toBe(
          failed + unknown,
        );
        const latencies = [summary.latency.users, summary.latency.app].flatMap((of) => Object.values(of));
        expect(sum(latencies.map(({ count }) => count))).toBe(ok);
        expect(sum(latencies.map(({ unanswered = 0 }) => unanswered))).toBe(failed + unknown);

        const { call } = summary.latency.users;
        const { answered, calls } = summary.pools!.web.counts;
        expect([answered, calls]).toEqual([call.count, call.count + (call.unanswered ?? 0)]);
        expect(sum(Object.values(summary.errorsByService?.web ?? {}))).toBe(call.unanswered ?? 0);
        for (const [name, pool] of Object.entries(summary.pools!)) expectPoolToAddUp(pool, result.load[name]);
        expectDowntimeToAddUp(summary, SECONDS);
        lost += failed + unknown;
      }),
      { seed: 1, numRuns: 12 },
    );
    expect(lost).toBeGreaterThan(100);
  });

  it('agree on availability by time, by request and by user where probes are all there is', () => {
    const alone = fc.record({ faults, seed: fc.integer({ min: 1, max: 1000 }), timeout: fc.constantFrom('1s', '30s') });
    let down = 0;
    fc.assert(
      fc.property(alone, ({ faults, seed, timeout }) => {
        const probes = `{kind: probe, target: store, every: 500ms, timeout: ${timeout}}`;
        const store = '{kind: replicated-store, consensus: raft}';
        const text = `name: probes\n${TOPOLOGY}services: {store: ${store}}\nclients: {probes: ${probes}}\n${faults}`;
        const result = run(text, seed);
        const { time = Number.NaN, requests, userUptime, windowedUserUptime } = result.availability;
        expect(requests).toBeCloseTo(time, 9);
        expect(userUptime).toBeCloseTo(time, 9);
        expect(windowedUserUptime.at(-1)?.mcr).toBeCloseTo(time, 9);
        expectDowntimeToAddUp(summarize([result]), SECONDS);
        down += 1 - time;
      }),
      { seed: 1, numRuns: 12 },
    );
    expect(down).toBeGreaterThan(0.5);
  });
});
