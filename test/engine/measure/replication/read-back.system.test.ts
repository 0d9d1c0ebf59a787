/** `lostWrites` against what a client finds when it reads every acknowledged write back. */
import { describe, expect, it } from 'vitest';
import { consensusProtocols } from '../../../../src/algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../../../src/algorithms/replication/registry.ts';
import { breadth, sampled } from '../../../full.ts';
import { runText } from '../../../simulation/run-text.ts';

const KEYS = 20;
const SEEDS = breadth({ ci: [1], full: [1, 2, 3] });

/** A round visits the keys out of order, so that each range gets writes all the time. */
const round = (f: string, startMs: number): string[] =>
  Array.from({ length: KEYS }, (_, i) => `{at: ${startMs + 200 * i}ms, ${f}: k${(7 * i) % KEYS}}`);

/**
 * Appends to every key three times before 12 s, and with `goesOn` once more after the faults. An append hides no earlier write, so the
 * final reads show each loss. `unread`: the acknowledged writes of the keys that no replica answers for.
 */
function readBack(store: string, faults: string, seed: number, goesOn = true) {
  // With last-write-wins, an append replaces the list, so each key is written once.
  const starts = store.includes('quorum') ? [4100] : [100, 4100, 8100, ...(goesOn ? [36_000] : [])];
  const operations = [
    ...starts.flatMap((start) => round(starts.length > 1 ? 'append' : 'write', start)),
    ...round('read', 42_000),
  ];
  const text = `name: read back
duration: 50s
warmup: 5s
services: {db: {${store}}}
clients: {user: {kind: scripted, target: db, timeout: 2s, operations: [${operations}]}}
faults: [${faults}]`;
  const acknowledged: { key: string; value: unknown }[] = [];
  const found = new Map<string, unknown[]>();
  const run = runText(text, seed, {
    watch: (trace) =>
      trace.subscribe('operation', ({ client, type, f, key, value }) => {
        if (client !== 'user' || type !== 'ok') return;
        if (f === 'read') found.set(key, [value].flat());
        else acknowledged.push({ key, value });
      }),
  });
  expect(acknowledged.length).toBeGreaterThan(0);
  return {
    counted: run.stores?.db.lostWrites,
    missing: acknowledged.filter(({ key, value }) => found.get(key)?.includes(value) === false).length,
    unread: acknowledged.filter(({ key }) => !found.has(key)).length,
  };
}

const ranges = (count: number, operations = '', more = 'instances: 3'): string =>
  `kind: sharded-store, ${more}, ranges: ${count}, data: 1MB, partitioning: range, keyCount: ${KEYS}, operations: [${operations}]`;

const STORES = [
  ranges(2),
  ranges(2, '', 'instances: 3, consensus: multi-paxos'),
  ranges(1, '{at: 2s, split: k10}'),
  ranges(1, '{at: 8s, split: k10}'),
  ranges(2, '{at: 2s, merge: k10}'),
  ranges(2, '{at: 8s, merge: k10}'),
  ranges(1, '{at: 1s, split: k10}, {at: 3s, merge: k10}, {at: 20s, split: k5}'),
  ranges(1, '{at: 0s, join: db-4}, {at: 1s, drain: db-1}', 'instances: 4, spreadOver: node'),
  ...[
    ...consensusProtocols.keys(),
    'raft, shards: 2',
    // A smaller read quorum can miss a write that a disk still has.
    ...[...replicationSchemes.keys()].map((name) => (name === 'quorum' ? 'quorum, options: {readQuorum: 3}' : name)),
    'primary-backup, options: {acknowledge: asynchronous}',
  ].map((name) => `kind: replicated-store, instances: 3, replication: ${name}`),
];
const POWER_FAILURE = '{crash: nodes of db, at: 13s, for: 1s}';
const FAULTS = [
  `{lost-fsync: nodes of db, at: 6s}, ${POWER_FAILURE}`,
  POWER_FAILURE,
  `{lost-fsync: nodes of db, at: 2s}, {crash: nodes of db, at: [5s, 13s], for: 1s}`,
  '{wipe: nodes of db, at: 13s, for: 1s}',
  '{isolate: db-3, at: 6s, for: 8s}, {wipe: db-1 and db-2, at: 13s, for: 1s}',
  '{isolate: db-1, at: 6s, for: 20s}',
];

it.each(
  sampled(
    STORES.flatMap((store) => FAULTS.map((faults) => [store, faults])),
    7,
  ),
)('%s has lost what cannot be read back after %s', (store, faults) => {
  for (const seed of SEEDS) {
    const { counted, missing, unread } = readBack(store, faults, seed, seed !== 2);
    expect(counted).toBeGreaterThanOrEqual(missing);
    expect(counted).toBeLessThanOrEqual(missing + unread);
  }
});

it('two blank Raft replicas that elect a leader lose all writes, even if no later write shows a fork', () => {
  const store = 'kind: replicated-store, instances: 3, consensus: raft';
  const faults = '{crash: db-3, at: 13s}, {wipe: db-1 and db-2, at: 13s, for: 1s}';
  expect(readBack(store, faults, 1, false)).toEqual({ counted: 3 * KEYS, missing: 3 * KEYS, unread: 0 });
});

describe('a sharded store', () => {
  it.each([STORES[2], STORES[4], STORES[7]])('loses the 5 writes a second of 6 s without fsync: %s', (store) => {
    expect(readBack(store, FAULTS[0], 1)).toEqual({ counted: 30, missing: 30, unread: 0 });
  });

  // A quarter of the keys splits off and leaves, with writes that only the other range has in its log.
  it.each([
    ['db-1', 3 * 15],
    ['db-2', 3 * 5],
  ])('loses the writes of the keys that are on %s when it is wiped', (node, lost) => {
    const operations = '{at: 0s, join: db-2}, {at: 5s, split: k15}, {at: 7s, move: k15, to: db-2}';
    const store = ranges(1, operations, 'instances: 2, replicas: 1, placement: random');
    expect(readBack(store, `{wipe: ${node}, at: 20s}`, 1, false).counted).toBe(lost);
  });
});
