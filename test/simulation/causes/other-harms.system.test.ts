/** A harm has its times also where time was skipped or extrapolated. */
import { describe, expect, it } from 'vitest';
import { getOrCreate } from '../../../src/core/get-or-create.ts';
import { sum } from '../../../src/engine/measure/aggregate-runs.ts';
import type { HarmRow, RunResult } from '../../../src/engine/measure/result.ts';
import { findingsOf } from '../../../src/report/findings/findings.ts';
import { keyNumbers } from '../../../src/report/findings/key-numbers.ts';
import { harmRowOf, otherHarmOf } from '../../../src/simulation/causes/other-harms.ts';
import { runText } from '../../engine/measure/overview/run-text.ts';
import { causesOf } from './causes-of.ts';

const HOUR = 3600;

/** A backup is about 50 ms behind the primary, so it lacks one of 2 writes a second for a tenth of the time. It gets 2 of 3 reads. */
const STORE = `topology: {zones: [a, b, c], links: {cross-zone: {latency: 50ms}}}
services: {db: {kind: replicated-store, replication: primary-backup, instances: 3, options: {acknowledge: asynchronous, reads: any}}}
clients:
  writer: {target: db, arrivals: {poisson: 2/s}, mix: {write: 100%}, keys: {uniform: 1}, from: zone a}
  reader: {target: db, arrivals: {poisson: 20/s}, mix: {read: 100%}, keys: {uniform: 1}}`;
const STALE_PER_SECOND = (20 * 0.1 * 2) / 3;

const users = (target: string): string =>
  `clients: {users: {target: ${target}, arrivals: {poisson: 50/s}, keys: {uniform: 1}, retry: none}}`;

/** `e^-2` of the exponential times are longer than twice their mean. */
const SLOW = Math.exp(-2);

const QUEUE = `services:
  jobs: {kind: queue, instances: 1, maxDeliveries: 1, objective: 99% within 200ms}
  worker: {kind: pool, instances: 4, waitTime: {exponential: 100ms}, consumes: jobs, calls: [{target: api, retry: none}]}
  api: {kind: external, latency: 1ms, errors: 5%}
${users('jobs')}`;

interface Case {
  readonly title: string;
  readonly metric: string;
  readonly text: string;
  readonly method: 'skipped' | 'extrapolated';
  readonly hours?: number;
  /** The harmed events a second, and those that they are a share of. Without the first, only the evenness is checked. */
  readonly rate?: number;
  readonly ofRate?: number;
}

const CASES: readonly Case[] = [
  ...(['skipped', 'extrapolated'] as const).map((method) => ({
    title: 'stale reads of a store',
    metric: 'stores.db.staleReads',
    text: STORE,
    method,
    rate: STALE_PER_SECOND,
  })),
  {
    title: 'stale reads of a cache',
    metric: 'caches.cache.staleReads',
    text: `services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: cache}, {target: db, share: 10%, write: true}]}
  cache: {kind: cache, instances: 1, origin: db, capacity: 100, ttl: 1s}
  db: {kind: external, latency: 1ms}
${users('web')}`,
    method: 'extrapolated',
  },
  {
    title: 'degraded responses',
    metric: 'pools.web.degradedShare',
    text: `services:
  web: {kind: pool, instances: 2, serviceTime: 1ms, calls: [{target: ads, required: false, retry: none}]}
  ads: {kind: external, latency: 1ms, errors: 10%}
${users('web')}`,
    method: 'extrapolated',
    rate: 50 * 0.1,
  },
  {
    title: 'slow and failed requests',
    metric: 'objective.badRequests',
    text: `objective: 99% within 200ms
services: {api: {kind: external, latency: {exponential: 100ms}, errors: 5%}}
${users('api')}`,
    method: 'extrapolated',
    rate: 50 * (0.05 + 0.95 * SLOW),
    ofRate: 50,
  },
  {
    // The 2 writes a second wait for a backup in another zone, and the reads do not.
    title: 'slow requests',
    metric: 'objective.badRequests',
    text: `objective: 99% within 40ms\n${STORE.replace('asynchronous', 'synchronous').replace('{read: 100%}', '{read: 100%}, from: zone a').replace('reads: any', 'reads: primary')}`,
    method: 'skipped',
    rate: 2,
    ofRate: 22,
  },
  { title: 'dead letters', metric: 'queues.jobs.deadLetters', text: QUEUE, method: 'extrapolated', rate: 50 * 0.05 },
  {
    title: 'late messages',
    metric: 'queues.jobs.missed',
    text: QUEUE,
    method: 'extrapolated',
    rate: 50 * (0.05 + 0.95 * SLOW),
    ofRate: 50,
  },
  {
    title: 'late jobs',
    metric: 'batches.grid.late',
    text: `services: {grid: {kind: batch, scheduler: first-come-first-served, instances: 8}}
jobs: {reports: {target: grid, arrivals: {poisson: 1/s}, runtime: {exponential: 1s}, deadline: 2s}}`,
    method: 'extrapolated',
    hours: 24,
    rate: SLOW,
  },
];

const amountOf = (bins: HarmRow['bins']): number => sum(bins.map(({ amount }) => amount));

/** Cases with the same scenario share its run. */
const runs = new Map<string, RunResult>();

describe.each(CASES)('$title in $method time', ({ metric, text, method, hours = 1, rate, ofRate }) => {
  it('add up to the metric, and are as steady as the scenario', () => {
    const seconds = hours * HOUR;
    const fastForward = method === 'skipped' ? 'never' : 'always';
    const whole = `duration: ${hours}h\n${text}`;
    const run = getOrCreate(runs, `${method}\n${whole}`, () => runText(whole, 1, { fastForward }).run);
    const { extrapolatedSeconds } = run.fastForward?.jobs?.grid ?? run.fastForward ?? {};
    expect(method === 'skipped' ? run.skippedSeconds : extrapolatedSeconds).toBeGreaterThan(seconds / 2);
    const total = sum(otherHarmOf(run, metric, []).losses.map(({ amount }) => amount));
    const { bins = [] } = harmRowOf(run, metric) ?? {};
    expect(amountOf(bins) / total).toBeCloseTo(1, 9);
    if (rate !== undefined) expect(Math.abs(total / (rate * seconds) - 1)).toBeLessThan(0.25);
    if (ofRate !== undefined) expect(sum(bins.map(({ of = 0 }) => of)) / (ofRate * seconds)).toBeCloseTo(1, 1);
    for (const quarter of [0, 1, 2, 3]) {
      const own = bins.filter(({ startSeconds }) => Math.floor((4 * startSeconds) / seconds) === quarter);
      expect(amountOf(own) / total).toBeCloseTo(1 / 4, 1);
    }
  });
});

it('gives a fault no more stale reads than there were reads while it lasted', () => {
  const { findings } = causesOf(
    `duration: 1d\n${STORE}\nfaults: [{name: cut, partition: [db-2, db-1], at: 12h, for: 2min}]`,
  );
  const ofFault = findings.causes.filter(({ name }) => name.includes('cut'));
  expect(sum(ofFault.map(({ share }) => share))).toBeLessThan((20 * 120) / (STALE_PER_SECOND * 24 * HOUR));
  expect(findings.causes[0].share).toBeGreaterThan(0.95);
});

it('says that stale reads are unknown where they cannot be extrapolated', () => {
  // A replica that has missed a write keeps its old value, and extrapolated writes do not replace that.
  const store = STORE.replace(
    /replication: .*/,
    'replication: quorum, instances: 3, options: {readQuorum: 1, writeQuorum: 1}}}',
  );
  const text = `duration: 2h\n${store}\nfaults: [{partition: [db-2, db-1 and db-3], at: 1h, for: 1min}]`;
  const { result } = runText(text, 1, { fastForward: 'always' });
  expect(result.overview?.harms).toBeUndefined();
  const row = keyNumbers(findingsOf(result), result).find(({ label }) => label === 'Stale reads (db)');
  expect(row?.value).toContain('unknown in extrapolated time');
});

it('has the late jobs that the run ends with', () => {
  // No job ends. Those of the first 50 s pass their deadline.
  const { run } = runText(`duration: 1min
warmup: 0s
services: {grid: {kind: batch, scheduler: first-come-first-served, instances: 1}}
jobs: {reports: {target: grid, arrivals: {constant: 1/s}, runtime: 1h, deadline: 10s}}`);
  expect(Math.abs(amountOf(harmRowOf(run, 'batches.grid.late')?.bins ?? []) - 50)).toBeLessThanOrEqual(1);
});

it('says how much of a harm has no known time', () => {
  const { run } = runText(`duration: 10s\n${STORE}`);
  const bursts = [{ service: 'db', cause: '', startSeconds: 1, endSeconds: 1, count: 3 }];
  const metric = 'stores.db.lostWrites';
  const lossy = { ...run, stores: { db: { lostWrites: 10 } }, harmOverTime: { [metric]: { bursts } } };
  expect(harmRowOf(lossy, metric)).toMatchObject({ bins: [{ amount: 3 }], untimed: 7 });
});

it('rare stale reads that a sample misses are neither ruled out nor blamed on a harmless fault', () => {
  // A read is stale if it comes within about 10 ms of a write, at another replica. The fault only prevents the skipping.
  const { result, findings } = causesOf(
    `duration: 6h
topology: {zones: [a, b, c], links: {cross-zone: {latency: 10ms}}}
services: {db: {kind: replicated-store, replication: primary-backup, instances: 3, options: {acknowledge: asynchronous, reads: any}}}
clients: {users: {target: db, arrivals: {poisson: 2/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 1}}}
faults: [{name: fan, slow-cpu: db-2, factor: 1.1, at: 4h, for: 1h}]
expect: [stores.db.staleReads < 0.1%]`,
    { seed: 42 },
  );
  expect(findings.causes.filter(({ form }) => form === 'cause')).toEqual([]);
  expect(result.expectations[0].withinInterval).toBe(true);
  expect(result.warnings?.join()).toMatch(
    /estimated from \d+ simulated reads, so [\d.]+ to [\d.]+ % of all reads may be stale/,
  );
});
