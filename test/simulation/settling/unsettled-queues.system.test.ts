import { describe, expect, it } from 'vitest';
import { simulate } from '../../../bench/findings/simulate.ts';
import { measureQueue } from '../../../bench/settling/measure-queue.ts';
import { textbookQueue } from '../../../bench/settling/textbook-queues.ts';
import type { Result } from '../../../src/engine/measure/result.ts';
import { comparisonDamage, resultDamage } from '../../../src/host/campaigns/stored/stored-shape.ts';
import { header } from '../../../src/report/comparison/render-comparison-page.ts';
import { renderComparison } from '../../../src/report/text/comparison.ts';
import { assembleResult } from '../../../src/simulation/assemble-result.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import { sampled } from '../../full.ts';
import { scenarioOf } from '../run-text.ts';

function resultOf(text: string): Result {
  const scenario = scenarioOf(text);
  const runs = Array.from({ length: scenario.runs }, (_, i) => ({
    result: runScenario(scenario, scenario.seed + i),
    wallSeconds: 0,
  }));
  return assembleResult(scenario, runs, { version: 'test', interrupted: false, text, overrides: [] });
}

interface Parts {
  readonly top?: string;
  readonly pool?: string;
  readonly services?: string;
  readonly clients?: string;
}

const ONE_CORE = 'kind: pool, node: {cores: 1}, serviceTime: {exponential: 1s}';
const users = (rate: number, target = 'web', name = 'users'): string =>
  `${name}: {target: ${target}, arrivals: {poisson: ${rate}/s}, timeout: none}`;

/** By default 40 M/M/1 queues at 90 % load. Their mean latency is 1 s / (1 − 0.9), and their relaxation time 2 × 9 s / (1 − 0.9). */
const textOf = ({
  top = '',
  pool = `${ONE_CORE}, instances: 40, balancer: random`,
  services = '',
  clients = users(36),
}: Parts = {}): string => `
duration: 2min
${top}
services:
  web: {${pool}}
  ${services}
clients: {${clients}}
`;
const RELAXATION_SECONDS = 180;
const withPool = (keys: string): string => `${ONE_CORE}, instances: 40, balancer: random, ${keys}`;

describe('queues that have not settled', () => {
  it('get a warning whose warm-up ends it and gives the steady mean', () => {
    const result = resultOf(textOf());
    expect(result.scenario.warmupSeconds).toBe(30);
    expect(result.unsettled?.services).toEqual(['web']);
    expect(resultDamage(JSON.parse(JSON.stringify(result)))).toBeUndefined();
    const [setting] = /warmup: \w+/.exec(result.warnings?.join() ?? '') ?? [];
    const settled = resultOf(textOf({ top: setting }));
    expect(settled.warnings).toBeUndefined();
    expect(Math.abs((settled.summary.latency.users.call.mean ?? 0) - 10)).toBeLessThan(1);
  });

  it.each<[string, Parts]>([
    ['several clients', { clients: `${users(18)}, ${users(18, 'web', 'others')}` }],
    [
      'a pool in front',
      {
        services:
          'front: {kind: pool, instances: 2, concurrency: 1000, serviceTime: 1ms, calls: [{target: web, timeout: none}]}',
        clients: users(36, 'front'),
      },
    ],
    [
      'slots as the servers',
      {
        pool: 'kind: pool, instances: 40, concurrency: 1, serviceTime: 1us, waitTime: {exponential: 1s}, balancer: random',
      },
    ],
    ['processor sharing', { pool: withPool('queue: {discipline: processor-sharing}') }],
    ['more slots than cores', { pool: withPool('concurrency: 1000') }],
    ['a few refusals', { pool: withPool('queue: {limit: 25}') }],
    ['a few timeouts', { clients: 'users: {target: web, arrivals: {poisson: 36/s}, timeout: 25s}' }],
    ['a written warm-up that is too short', { top: 'warmup: 1min' }],
    ['fast-forward', { top: 'fastForward: always' }],
  ])('are found with %s', (_, parts) => {
    const { unsettled } = resultOf(textOf(parts));
    expect(unsettled?.services).toEqual(['web']);
    expect(unsettled?.warmupSeconds).toBeGreaterThanOrEqual(3 * RELAXATION_SECONDS);
    expect(unsettled?.warmupSeconds).toBeLessThanOrEqual(15 * RELAXATION_SECONDS);
  });

  it('are found at the load of the busiest servers, if the balancer favours some', () => {
    // The mean load is 60 %, and the servers with the larger weight have 90 %.
    const weights = Array.from({ length: 40 }, (_, i) => (i < 20 ? 3 : 1));
    const pool = `${ONE_CORE}, instances: 40, balancer: weighted-random, weights: [${weights}]`;
    const { unsettled } = resultOf(textOf({ pool, clients: users(24) }));
    expect(unsettled?.warmupSeconds).toBeGreaterThanOrEqual(3 * RELAXATION_SECONDS);
  });

  it('are found behind least-connections at 97 % load', () => {
    const pool = `${ONE_CORE}, instances: 4, balancer: least-connections`;
    expect(resultOf(textOf({ pool, clients: users(3.88) })).unsettled).toBeDefined();
  });

  it('get a longer duration too, if a run would end before its slowest requests', () => {
    // The steady mean latency is 1 s / (1 − 0.97) = 33 s.
    expect(resultOf(textOf({ clients: users(38.8) })).unsettled?.durationSeconds).toBeGreaterThan(5 * 33);
  });

  it.each<[string, Parts]>([
    ['least-connections at 90 % load', { pool: `${ONE_CORE}, instances: 40, balancer: least-connections` }],
    ['half the load', { clients: users(20) }],
    ['a load of exactly 1', { clients: users(40) }],
    ['overload', { clients: users(44) }],
    [
      'overload of some servers',
      { pool: `${ONE_CORE}, instances: 4, balancer: weighted-random, weights: [3, 1, 1, 1]`, clients: users(2.6) },
    ],
    [
      'overload of the pool behind',
      {
        pool: withPool('calls: [{target: back, timeout: none}]'),
        services: 'back: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: 50ms}',
      },
    ],
    ['a short queue', { pool: withPool('queue: {limit: 5}') }],
    ['a closed loop', { clients: 'users: {target: web, kind: closed, concurrency: 300, think: 1s, timeout: none}' }],
    [
      'a schedule',
      { clients: 'users: {target: web, arrivals: {schedule: [{rate: 10/s}, {at: 1min, rate: 60/s}]}, timeout: none}' },
    ],
    ['an autoscaler', { pool: withPool('autoscaler: hpa, scaling: {min: 40, max: 50}') }],
    ['a fault', { top: 'faults: [{pause: web-1, at: 10s, for: 1min}]' }],
    [
      'constant arrivals and service times',
      {
        pool: 'kind: pool, instances: 1, node: {cores: 1}, serviceTime: 1s',
        clients: ['a', 'b']
          .map((name) => `${name}: {target: web, arrivals: {constant: 0.495/s}, timeout: none}`)
          .join(),
      },
    ],
  ])('are not claimed for %s', (_, parts) => {
    expect(resultOf(textOf(parts)).unsettled).toBeUndefined();
  });
});

describe('waits that a balancer causes', () => {
  it('are not taken for those of a slow queue', () => {
    // The balancer swings between the slow servers, at which requests of 10 ms then wait for most of a second.
    const { summary, unsettled } = resultOf(`
duration: 30s
warmup: 10s
runs: 3
seed: 1
topology: {zones: {a: {nodes: 6}}, nodes: {n1: {speed: 4}, n2: {speed: 4}}, node: {cores: 1}}
services:
  web: {kind: pool, serviceTime: {exponential: 10ms}, queue: 500, weights: {n1: 1}, balancer: history-weighted}
clients:
  users: {target: web, arrivals: {poisson: 800/s}, timeout: 2s, retry: {attempts: 1}}
`);
    expect(summary.pools?.web.wait.mean).toBeGreaterThan(0.5);
    expect(unsettled).toBeUndefined();
  });
});

/** `npm run validate -- settling` measures all of these queues. */
describe('textbook queues', () => {
  const trial = { warmupSeconds: 30, durationSeconds: 120, seeds: 40 };

  it.each(
    sampled(
      [
        textbookQueue('M/M/1', 0.97, 1),
        textbookQueue('M/M/8', 0.97, 1),
        textbookQueue('M/D/1', 0.97, 1),
        textbookQueue('M/G/1', 0.9, 1),
      ],
      4,
    ),
  )('flags $name, whose mean is too low', (queue) => {
    const { bias, verdicts } = measureQueue(queue, trial);
    expect(bias).toBeGreaterThan(0.1);
    expect(verdicts(5)).not.toContain(undefined);
  });

  it.each(
    sampled(
      [
        textbookQueue('M/M/1', 0.5, 1),
        textbookQueue('M/M/8', 0.8, 1),
        textbookQueue('M/D/1', 0.8, 0.1),
        textbookQueue('M/G/1', 0.5, 0.1),
      ],
      4,
    ),
  )('does not flag $name, whose mean is right', (queue) => {
    const { bias, error, verdicts } = measureQueue(queue, trial);
    expect(Math.abs(bias)).toBeLessThan(3 * error);
    expect(verdicts(5).filter(Boolean)).toEqual([]);
  });
});

describe('a comparison with a variant that has not settled', () => {
  const text = textOf({ top: 'compare: {vary: {services.web.balancer: [random, least-connections]}}' });
  const compared = () => simulate(text, scenarioOf(text).compare?.vary ?? [], ['latency.users.call.mean']);

  it('marks it as a run does, and says so beside the answer', () => {
    const comparison = compared();
    expect(comparison.variants.map(({ unsettled }) => unsettled)).toEqual([resultOf(textOf()).unsettled, undefined]);
    expect(comparisonDamage(JSON.parse(JSON.stringify(comparison)))).toBeUndefined();
    const printed = renderComparison(comparison, { color: false, width: 200, isBrief: true });
    expect(printed).toMatch(/Random +[\d.]+ s +not settled/);
    expect(printed).not.toMatch(/Least-connections +[\d.]+ s.*not settled/);
    for (const shown of [printed, header(comparison).html])
      expect(shown).toMatch(/Queues had not settled after the warm-up: Random\..*`warmup: \d+min`/);
  });
});
