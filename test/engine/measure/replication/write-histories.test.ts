import { describe, expect, it, vi } from 'vitest';
import { HarmLog, LAST_COPY } from '../../../../src/engine/measure/harm-log.ts';
import { createWrittenKeys, type KeyWrite } from '../../../../src/engine/measure/replication/key-writes.ts';
import { watchConsensusLosses } from '../../../../src/engine/measure/replication/lost-by-consensus.ts';
import { lostFrom } from '../../../../src/engine/measure/replication/lost-writes-by-key.ts';
import { noteLostWrites } from '../../../../src/engine/measure/replication/note-lost-writes.ts';
import { watchSnapshotLoops } from '../../../../src/engine/measure/replication/snapshot-loops.ts';
import { stalenessOf } from '../../../../src/engine/measure/replication/stale-reads.ts';
import { storeFamily } from '../../../../src/engine/measure/replication/store-metrics.ts';
import { WriteLedger } from '../../../../src/engine/measure/replication/write-ledger.ts';
import { timesOf } from '../combine/invented-times.ts';
import { during } from '../partial-inputs.ts';
import { micros } from '../script.ts';
import { near, sparseScript } from '../sparse-script.ts';

const write = (value: unknown, invokedAt: number, endedAt: number, f: KeyWrite['f'] = 'write'): KeyWrite => ({
  id: invokedAt,
  f,
  value,
  invokedAt,
  endedAt,
});

it.each<[string, KeyWrite[], unknown, unknown[]]>([
  ['a later write', [write('a', 1, 2), write('b', 3, 4)], 'a', ['b']],
  ['no concurrent write', [write('a', 1, 3), write('b', 3, 4)], 'a', []],
  ['no write of unknown outcome', [write('a', 1, 2), write('b', 3, Infinity)], 'a', []],
  ['no write before a compare-and-set', [write('a', 1, 2), write(['a', 'b'], 3, 4, 'cas')], 'b', []],
  ['an earlier append', [write('a', 1, 2, 'append'), write('b', 3, 4, 'append')], ['b'], ['a']],
  [
    'a deletion, but not the deleted value',
    [write('a', 1, 2), write('b', 3, 4), write('gone', 5, 6, 'delete')],
    'a',
    ['gone'],
  ],
  ['no deletion before an append', [write('gone', 3, 4, 'delete'), write('b', 2, 3, 'append')], ['b'], []],
  [
    'a deletion between two appends that are left',
    [write('a', 1, 2, 'append'), write('gone', 3, 4, 'delete'), write('b', 5, 6, 'append')],
    ['a', 'b'],
    ['gone'],
  ],
  ['a write after a deletion', [write('gone', 1, 2, 'delete'), write('b', 3, 4)], null, ['b']],
])('a key loses %s', (_, writes, left, lost) => {
  expect(lostFrom(writes, left).map(({ value }) => value)).toEqual(lost);
});

it('a read misses only the writes that lie strictly between its source and itself', () => {
  const writes = [
    write('a', 1, 2),
    write('b', 2, 3),
    { ...write('c', 4, 8), count: 5 },
    write('d', 5, 6),
    write('e', 9, 10),
  ];
  expect(stalenessOf(writes, 'a', 10)).toEqual({ versions: 6, time: 4 });
  expect(stalenessOf(writes, null, 10)).toEqual({ versions: 8, time: 8 });
});

it('an empty read is fresh if an earlier, slower deletion explains it', () => {
  const writes = [write(null, 1, 7, 'delete'), write(null, 2, 3, 'delete'), write('a', 4, 5)];
  expect(stalenessOf(writes, null, 8).versions).toBe(0);
  expect(stalenessOf(writes.slice(1), null, 8).versions).toBe(1);
});

describe('the writes of a key', () => {
  function written(writes: readonly KeyWrite[], outcomes: readonly ('ok' | 'fail' | 'info')[] = []) {
    const keys = createWrittenKeys();
    for (const [i, each] of writes.entries())
      for (const type of ['invoke', outcomes[i] ?? 'ok'] as const)
        keys.note({ ...each, type, service: 'store', key: 'k', time: each.endedAt });
    return keys;
  }

  it('lack failed writes, and keep those of unknown outcome open', () => {
    const keys = written([write('a', 1, 2), write('b', 3, 4), write('c', 5, 6)], ['ok', 'fail', 'info']);
    keys.note({ ...write('never invoked', 7, 8), type: 'fail', service: 'store', key: 'k', time: 8 });
    expect(keys.of('k')).toEqual([write('a', 1, 2), write('c', 5, Infinity)]);
  });

  it('are forgotten once replaced, and never make a fresh read stale by that', () => {
    const unknown = [write('lost', 0, 1), write('gone', 0.5, 1, 'delete')];
    const keys = written(
      [...unknown, write('a', 1, 2), write('b', 3, 6), write('c', 4, 5), write('d', 7, 9)],
      ['info', 'info'],
    );
    keys.forgetBefore(8);
    expect(keys.of('k').map(({ value }) => value)).toEqual(['gone', 'b', 'c', 'd']);
    expect([keys.canJudge('k', 'b', 10), keys.canJudge('k', 'lost', 10), keys.canJudge('k', 'b', 7)]).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('merge the oldest skipped writes beyond four', () => {
    const keys = written([write('a', 0, 0)]);
    for (const count of [1, 2, 4, 8, 16, 32])
      keys.noteSkipped({ key: 'k', value: 'skipped', valueBytes: 1, time: count, count });
    expect(keys.of('k').map(({ count }) => count)).toEqual([undefined, 7, 8, 16, 32]);
  });

  it('still count after they are archived', () => {
    const later = Array.from({ length: 1999 }, (_, i) => write(i, 10 + 2 * i, 11 + 2 * i));
    const keys = written([write('gone', 1, 2, 'delete'), write(['a', 'b'], 3, 4, 'cas'), ...later]);
    expect(keys.relevantTo('k', 1998)).toHaveLength(1001);
    expect(keys.relevantTo('k', 'b').slice(0, 2)).toMatchObject([
      { f: 'delete', value: null },
      { f: 'write', value: 'b', invokedAt: 3, endedAt: 4 },
    ]);
    const staleness = (found: unknown) => stalenessOf(keys.of('k'), found, 5000, keys.older('k'));
    expect(staleness('b')).toEqual({ versions: 1999, time: 5000 - 11 });
    expect([[0, 1], 'none'].map((found) => staleness(found).versions)).toEqual([1997, 2001]);
  });
});

describe('a consensus store', () => {
  function committed(lastIndex?: () => number) {
    const script = sparseScript();
    const onLoss = vi.fn();
    const finish = watchConsensusLosses(
      script.trace,
      [
        { name: 'store', store: 'db', lastIndex },
        { name: 'idle', store: 'db' },
      ],
      micros(5),
      onLoss,
    );
    for (const index of [62, 63, 64, 65, 66]) {
      script.apply(1, 0, index, 1, 7);
      script.operation(index === 65 ? 'info' : 'ok', 1, 1, { position: { index, term: 1 } });
    }
    for (const index of [62, 63]) script.publish(2, 'skipped-writes', { index, count: 10 });
    return { ...script, onLoss, lost: () => finish().db.lostWrites };
  }

  it.each([
    ['the same entry', 5, 1, 7, 0],
    ['another term', 5, 2, 7, 13],
    ['another command', 5, 1, 8, 13],
    ['another command in the warm-up', 4, 1, 8, 0],
  ])('counts its losses when a replica applies %s', (_, at, term, digest, lost) => {
    const store = committed();
    store.apply(at, 1, 63, term, digest);
    expect(store.lost()).toBe(lost);
  });

  it('loses each write once over two forks, and one whose answer was in flight', () => {
    const store = committed();
    store.apply(6, 1, 66, 2);
    expect(store.onLoss).toHaveBeenCalledWith('store', 1, { time: micros(6), cause: 'committed entries overwritten' });
    store.apply(7, 1, 63, 3);
    store.operation('ok', 1, 8, { position: { index: 65, term: 1 } });
    store.apply(9, 1, 66, 3);
    store.apply(9, 2, 64, 3);
    expect(store.lost()).toBe(1 + 12 + 1);
  });

  it('loses what lies beyond its longest log', () => {
    expect(committed(() => 63).lost()).toBe(2);
  });
});

it('a replica loops from its third snapshot until it applies an entry', () => {
  const script = sparseScript();
  const loops = watchSnapshotLoops(script.trace, micros(5));
  const install = (at: number, index: number) => {
    for (const node of [1, 2])
      for (const action of ['taken', 'installed'] as const)
        script.protocol(at, node, { type: 'snapshot', action, index, term: 1 });
  };
  for (const at of [4, 5, 6]) install(at, at);
  script.apply(6, 0, 30, 1);
  expect(loops()).toEqual([]);
  install(7, 30);
  expect(loops()).toEqual([]);
  script.apply(8, 0, 47, 1);
  script.apply(8, 2, 31, 1);
  expect(loops()).toEqual([{ service: 'store', node: 1, snapshots: 3, lag: 17 }]);
});

it('a loss without a time belongs to the last wipe', () => {
  const script = sparseScript();
  const harms = new HarmLog(during(0, 100));
  const note = noteLostWrites(script.trace, harms);
  note('db', 9);
  script.node(10, 0, 'wipe');
  script.node(20, 1, 'wipe');
  script.node(30, 2, 'crash');
  note('db/2', 3);
  note('db', 4, { time: micros(50), cause: 'two primaries' });
  expect(harms.finish()?.['stores.db.lostWrites'].bursts).toMatchObject([
    { service: 'db', cause: LAST_COPY, startSeconds: 20, count: 3 },
    { startSeconds: 50, count: 4 },
  ]);
});

it('the ledger spreads several skips over the keys as the simulated writes are', () => {
  const script = sparseScript();
  const ledger = new WriteLedger(script.trace, 'store');
  for (const [at, key] of ['a', 'a', 'a', 'b'].entries()) script.operation('ok', at, at, { key });
  script.operation('ok', 5, 5, { key: 'a', service: 'other' });
  script.publish(20, 'skip', { from: micros(10) });
  for (const service of ['store', 'store', 'other']) script.publish(20, 'skipped-writes', { service, count: 20 });
  script.publish(30, 'skipped-writes', { count: 80 });
  script.publish(60, 'extrapolation', { from: micros(50) });
  script.publish(60, 'skipped-writes', { count: 400 });
  const has = (key: string) => key === 'a';
  const window = (from: number, to: number) => ({ has, from: micros(from), to: micros(to) });
  expect(ledger.count([window(1, 52), window(2, 15)])).toBe(2 + 0.75 * (40 + 80 + 80));
  expect(ledger.count([window(15, 25)])).toBe(0.75 * (20 + 40));
});

it('the shares of a store are weighted by their cases over runs', () => {
  const runs = [
    {
      reads: 10,
      staleReads: 0.5,
      versionsBehind: 7,
      secondsBehind: 1,
      snapshotLag: 8,
      fastPathShare: 1,
      commit: timesOf([1, 1, 1]),
      execution: timesOf([2, 2, 2]),
    },
    {
      reads: 90,
      staleReads: 0,
      versionsBehind: 2,
      secondsBehind: 3,
      fastPathShare: 0,
      commit: timesOf([5]),
      execution: timesOf([9]),
    },
  ];
  const means = {
    staleReads: 0.05,
    versionsBehind: 7,
    secondsBehind: 3,
    snapshotLag: 4,
    fastPathShare: 0.75,
    commitP50: 1,
    commitP99: 5,
    executionP50: 2,
    executionP99: 9,
  };
  const summary = storeFamily.summarize?.(runs, [1, 1]);
  for (const [name, mean] of Object.entries(means)) expect(summary).toMatchObject({ [name]: { mean: near(mean) } });
  expect(storeFamily.summarize?.([runs[1], { versionsBehind: 9 }], [1, 1])).not.toHaveProperty('staleReads');
  expect([storeFamily.censored?.({}), storeFamily.censored?.({ isCatchingUp: true })]).toEqual([
    [],
    ['catchUpSeconds'],
  ]);
});
