import { expect, it } from 'vitest';
import type { OperationObservation } from '../../../../src/engine/kernel/observation.ts';
import { sampled } from '../../../full.ts';
import { runText } from '../../../simulation/run-text.ts';
import { extrapolatedShare, fastForwarded } from '../../../simulation/shortcuts/fast-forward/paired-runs.ts';

const replicated = (protocol: string): string => `kind: replicated-store, replication: ${protocol}`;
const STALE = 'options: {readMode: stale}';
const users = (mix: string, rate = 40): string =>
  `users: {target: db, arrivals: {poisson: ${rate}/s}, mix: {${mix}}, keys: {uniform: 3}}`;
const HALF = 'read: 50%, write: 50%';

const scenario = (store: string, clients: string, { duration = '10s', services = '', more = '' } = {}): string => `
name: stale reads
duration: ${duration}
warmup: 5s
topology: {zones: [a, b, c], links: {cross-zone: {latency: 30ms}}}
services: {db: {${store}, instances: 3}, ${services}}
clients: {${clients}}
${more}`;

it.each(
  sampled(
    [
      `raft, shards: 2, ${STALE}`,
      `raft, ${STALE}`,
      `multi-paxos, ${STALE}`,
      'quorum, options: {readQuorum: 1, writeQuorum: 1}',
    ],
    2,
  ),
)('the stale reads of %s are those of its history', (protocol) => {
  const history: OperationObservation[] = [];
  const run = runText(scenario(replicated(protocol), users(HALF)), 1, {
    skip: false,
    watch: (trace) => trace.subscribe('operation', (operation) => operation.type === 'ok' && history.push(operation)),
  });
  const reads = history.filter(({ f, invokedAt }) => f === 'read' && invokedAt >= 0 && invokedAt < 10e6);
  const stale = reads.filter((read) => {
    const writes = history.filter(({ f, key }) => f === 'write' && key === read.key);
    const writtenAt =
      read.value === null ? -Infinity : (writes.find(({ value }) => value === read.value)?.time ?? Infinity);
    return writes.some(({ invokedAt, time }) => invokedAt > writtenAt && time < read.invokedAt);
  });
  expect(stale.length).toBeGreaterThan(0);
  expect(run.stores?.db).toMatchObject({ reads: reads.length, staleReads: stale.length / reads.length });
});

it.each(
  sampled(
    [
      'kind: sharded-store, ranges: 1, operations: [{at: 1s, split: k1}]',
      ...[
        'raft, shards: 2',
        'raft',
        'raft, options: {readMode: lease}',
        'multi-paxos',
        'chain',
        'epaxos',
        'primary-backup',
      ].map(replicated),
    ],
    2,
  ),
)('a linearizable store has no stale read: %s', (store) => {
  const clients = users('read: 50%, write: 20%, delete: 20%, cas: 5%, append: 5%');
  const more = 'faults: [{pause: db-1, at: 2s, for: 2s}, {isolate: db-2, at: 6s, for: 2s}]';
  expect(runText(scenario(store, clients, { more })).stores?.db).toMatchObject({ staleReads: 0, versionsBehind: 0 });
});

const LED_FROM_A = replicated(
  'raft, options: {readMode: stale, leaderPreference: voter-order, leaderPreferenceDelay: 1s}',
);

it('a follower is stale for as long as the news of a commit travels', () => {
  const clients = `writer: {target: db, from: zone a, arrivals: {constant: 5/s}, mix: {write: 100%}, keys: {uniform: 1}},
    reader: {target: db, from: zone b, arrivals: {constant: 199/s}, mix: {read: 100%}, keys: {uniform: 1}}`;
  const { staleReads, secondsBehind, versionsBehind } = runText(scenario(LED_FROM_A, clients)).stores!.db;
  expect(Math.abs(staleReads! - 5 * 0.03)).toBeLessThan(0.015);
  expect(secondsBehind).toBeCloseTo(0.03, 2);
  expect(versionsBehind).toBe(1);
});

it('skipped and fast-forwarded reads are as stale as simulated ones', () => {
  const clients = `writer: {target: db, from: zone a, arrivals: {poisson: 3/s}, mix: {write: 100%}, keys: {uniform: 1}},
    reader: {target: db, from: zone b, arrivals: {poisson: 20/s}, mix: {read: 100%}, keys: {uniform: 1}}`;
  const text = scenario(LED_FROM_A, clients, { duration: '1h' });
  const [skipping, fast] = [runText(text), fastForwarded(text)];
  expect(Math.min(skipping.skippedSeconds / 3600, extrapolatedShare(fast))).toBeGreaterThan(0.5);
  expect(fast.stores?.db.reads).toBeCloseTo(72_000, -4);
  // A write counts for 30 ms, unless it overlaps the 60 ms of the write before it.
  for (const { stores } of [skipping, fast])
    expect(Math.abs(stores!.db.staleReads! - 3 * 0.03 * Math.exp(-3 * 0.06))).toBeLessThan(0.03);
});

it.each([
  [LED_FROM_A, true],
  [replicated('raft'), false],
])('the reads of a pool count: %s', (store, isStale) => {
  const services =
    'web: {kind: pool, instances: 3, serviceTime: 1ms, calls: [{target: db}, {target: db, write: true}]}';
  const clients = 'users: {target: web, arrivals: {poisson: 20/s}, keys: {uniform: 3}}';
  const { reads, staleReads } = runText(scenario(store, clients, { services })).stores!.db;
  expect(reads).toBeGreaterThan(150);
  expect(staleReads! > 0).toBe(isStale);
});

it('a read after a restore misses only the writes that came after the backup', () => {
  const script = '{at: 1s, write: a}, {at: 12s, write: b}, {at: 28s, read: a}, {at: 28s, read: b}';
  const more =
    'backups: {db: {size: 1MB, full: 10s, restore: {decide: 0s}}}\nfaults: [{wipe: nodes of db, at: 15s, for: 1s}]';
  const text = scenario(replicated('raft'), `user: {kind: scripted, target: db, operations: [${script}]}`, {
    duration: '30s',
    more,
  });
  expect(runText(text).stores?.db).toMatchObject({ reads: 2, staleReads: 0.5 });
});

it('a pool that only reads has no share, since it cannot see the writes of others', () => {
  const services = 'web: {kind: pool, instances: 3, serviceTime: 1ms, calls: [{target: db}]}';
  const clients = `${users('write: 100%')}, readers: {target: web, arrivals: {poisson: 20/s}, keys: {uniform: 3}}`;
  expect(runText(scenario(LED_FROM_A, clients, { services, duration: '2s' })).stores!.db).toEqual({ lostWrites: 0 });
});
