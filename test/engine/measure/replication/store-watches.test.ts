import { describe, expect, it, vi } from 'vitest';
import { watchCatchUpByKey } from '../../../../src/engine/measure/replication/catch-up-by-key.ts';
import { countLostWrites } from '../../../../src/engine/measure/replication/lost-writes.ts';
import { watchOrderedCommands } from '../../../../src/engine/measure/replication/ordered-commands.ts';
import { watchRedundancy } from '../../../../src/engine/measure/replication/redundancy.ts';
import { watchKeys } from '../../../../src/engine/measure/replication/watch-keys.ts';
import {
  type StoreWatch,
  type WatchedStore,
  watchStores,
} from '../../../../src/engine/measure/replication/watch-stores.ts';
import { during } from '../partial-inputs.ts';
import { micros } from '../script.ts';
import { sparseScript } from '../sparse-script.ts';

function observe(watch: StoreWatch, store: Partial<WatchedStore> = {}) {
  const script = sparseScript();
  const onLoss = vi.fn();
  const finish = watch(script.trace, { name: 'store', voters: [0, 1, 2], period: during(0, 100), onLoss, ...store });
  return { ...script, finish, onLoss };
}

describe('the catch-up by key', () => {
  /** Node 1 lacks 700 bytes whenever it returns. */
  function lagging() {
    let hasArrived = false;
    const missed = { bytes: 700, haveArrived: () => hasArrived };
    const store = observe(watchCatchUpByKey, {
      missedBy: (node) => (node === 1 ? missed : undefined),
      nodeOf: (peer) => peer - 20,
    });
    const arrive = (at: number) => {
      hasArrived = true;
      store.operation('ok', at, at);
      hasArrived = false;
    };
    const link = (at: number, id: number, phase: string, node: number, links = 'isolated') =>
      store.publish(at, 'fault', { id, phase, nodes: [node], effects: { links } });
    return { ...store, arrive, link };
  }

  it.each([
    ['crash', 'restart'],
    ['stop', 'restart'],
    ['halt', 'restart'],
    ['pause', 'resume'],
  ] as const)('starts again after a %s', (leaves, returns) => {
    const store = lagging();
    store.node(5, 1, returns);
    store.node(7, 1, leaves);
    store.link(8, 1, 'end', 0);
    store.node(10, 1, returns);
    store.operation('ok', 12, 12);
    store.arrive(17);
    expect(store.finish()).toEqual({ catchUpBytes: 700, catchUpSeconds: 7 });
  });

  it.each([
    [1, 'other', undefined],
    [1.5, 'other', 1.5],
    [0.5, 'store', 0.5],
  ])('of %d s with a transfer in %s counts as %s', (seconds, service, expected) => {
    const store = lagging();
    store.node(10, 1, 'restart');
    store.publish(10, 'protocol', { service, node: 0, event: { type: 'catch-up', peer: 21 } });
    store.arrive(10 + seconds);
    expect(store.finish().catchUpSeconds).toBe(expected);
  });

  it('begins when the last isolation ends, and continues over a slow link', () => {
    const store = lagging();
    store.node(1, 1, 'restart');
    store.link(2, 1, 'start', 1);
    store.link(3, 2, 'start', 1);
    store.link(4, 1, 'end', 1);
    store.link(9, 2, 'end', 1);
    store.link(10, 3, 'start', 1, 'throttled');
    store.link(11, 3, 'end', 1, 'throttled');
    store.publish(12, 'process', { service: 'queue', node: 1, change: 'halt', state: 'down' });
    store.arrive(20);
    expect(store.finish().catchUpSeconds).toBe(11);
  });

  it('leaves out the warm-up, and is cut at the end of the period', () => {
    const store = lagging();
    store.node(-9, 1, 'restart');
    store.arrive(-1);
    store.link(10, 1, 'end', 0);
    store.arrive(14);
    store.node(90, 1, 'restart');
    store.node(100, 1, 'crash');
    store.arrive(105);
    expect(store.finish()).toEqual({ catchUpBytes: 700, catchUpSeconds: (4 + 10) / 2, isCatchingUp: true });
  });
});

describe('redundancy', () => {
  function replicated(options: Partial<WatchedStore> = {}) {
    const store = observe(watchRedundancy, { nodeOf: (process) => process, ...options });
    for (const node of [0, 1, 2]) store.role(-20, node, 'follower', 1);
    return {
      ...store,
      members: (at: number, index: number, voters: number[]) =>
        store.protocol(at, 0, { type: 'membership', index, membership: { voters } } as never),
      transfer: (at: number, phase: 'started' | 'needed' | 'cancelled') =>
        store.protocol(at, 0, { type: 'catch-up', peer: 1, phase }),
      caughtUp: (at: number, bytes: number, took: number) =>
        store.protocol(at, 0, { type: 'caught-up', peer: 1, bytes, took: micros(took) }),
    };
  }

  it('is that of the worst replica set, within the period', () => {
    const store = replicated({
      voters: [0, 1, 2, 3],
      copies: 3,
      replicaSets: [
        [0, 1, 2],
        [1, 2, 3],
      ],
    });
    store.node(-9, 0, 'crash');
    store.node(-5, 1, 'stop');
    store.node(7, 1, 'start');
    store.node(20, 3, 'crash');
    store.node(30, 2, 'pause');
    store.node(96, 2, 'crash');
    store.node(120, 2, 'restart');
    expect(store.finish()).toEqual({ singleCopySeconds: 7 + 4 });
  });

  it('counts the running, up-to-date members of the latest configuration', () => {
    const store = replicated();
    store.members(0, 2, [0, 1]);
    store.members(1, 1, [0]);
    store.members(2, 2, [0]);
    store.transfer(10, 'needed');
    store.caughtUp(11, 0, 1);
    store.transfer(20, 'needed');
    store.protocol(22, 0, { type: 'takeover', term: 2, index: 0 });
    store.transfer(30, 'needed');
    store.members(31, 3, [0]);
    store.members(34, 4, [0, 1]);
    store.node(40, 1, 'crash');
    store.node(48, 1, 'restart');
    expect(store.finish().singleCopySeconds).toBe(1 + 2 + 4 + 8);
  });

  it('times each transfer from its first attempt', () => {
    const store = replicated();
    store.caughtUp(-1, 9000, 9);
    store.transfer(10, 'started');
    store.transfer(15, 'started');
    store.caughtUp(17, 100, 2);
    store.transfer(30, 'started');
    store.caughtUp(33, 500, 3);
    store.transfer(89, 'started');
    store.caughtUp(101, 9000, 12);
    expect(store.finish()).toMatchObject({ catchUpBytes: 300, catchUpSeconds: (7 + 3 + 11) / 3, isCatchingUp: true });
  });

  it.each([
    [0, undefined],
    [1, undefined],
    [2, 90],
  ])('has a transfer from 0 to 1, after a crash of %d, of %s s', (node, seconds) => {
    const store = replicated();
    store.transfer(10, 'started');
    store.node(12, node, 'crash');
    expect(store.finish().catchUpSeconds).toBe(seconds);
  });

  it.each(['started', 'cancelled'] as const)('has no transfer that was %s in vain', (phase) => {
    const store = replicated();
    store.transfer(10, 'started');
    if (phase === 'started') store.node(11, 1, 'crash');
    store.transfer(12, phase);
    expect(store.finish()).toEqual({ singleCopySeconds: 0 });
  });

  it.each([
    [[], 30],
    [['start'], undefined],
    [['start', 'end'], 20],
  ] as const)('times a replica that has not rejoined, with the fault phases %j', (phases, seconds) => {
    const store = replicated();
    store.members(0, 0, [0, 1]);
    store.node(60, 1, 'restart');
    store.node(70, 2, 'restart');
    for (const phase of phases) store.fault(80, 1, phase, 'isolate', [2]);
    expect(store.finish().catchUpSeconds).toBe(seconds);
  });
});

describe('lost writes of a log', () => {
  function logged(options: Partial<WatchedStore> = {}) {
    const store = observe(countLostWrites, options);
    const takeOver = (at: number, term: number, index: number) =>
      store.protocol(at, term, { type: 'takeover', term, index });
    const acknowledge = (at: number, term: number, ...indexes: number[]) => {
      for (const index of indexes) store.operation('ok', at, at, { position: { term, index } });
    };
    takeOver(-9, 1, 0);
    return { ...store, takeOver, acknowledge };
  }

  it('are those beyond a takeover, whenever they are acknowledged', () => {
    const store = logged();
    store.acknowledge(1, 1, 30, 32, 33);
    store.operation('info', 2, 2, { position: { term: 1, index: 34 } });
    store.operation('ok', 2, 2, { f: 'read', position: { term: 1, index: 34 } });
    store.takeOver(10, 2, 31);
    store.acknowledge(11, 1, 31, 35);
    store.acknowledge(12, 2, 32);
    store.acknowledge(13, 1, 31, 36);
    store.acknowledge(14, 2, 40);
    store.takeOver(20, 3, 32);
    expect(store.finish()).toEqual({ lostWrites: 5 });
    expect(store.onLoss.mock.calls.filter(([, count]) => count > 0)).toEqual([
      ['store', 2, { time: micros(10), cause: 'failover to a lagging replica' }],
      ['store', 1, { time: micros(11), cause: 'two primaries' }],
      ['store', 1, { time: micros(13), cause: 'two primaries' }],
      ['store', 1, { time: micros(20), cause: 'failover to a lagging replica' }],
    ]);
  });

  it('are decided by the highest term', () => {
    const store = logged();
    store.acknowledge(1, 1, 1, 2, 3, 4);
    store.takeOver(2, 2, 1);
    store.takeOver(3, 4, 3);
    store.takeOver(4, 3, 2);
    store.takeOver(5, 4, 2);
    expect(store.finish().lostWrites).toBe(1);
  });

  it.each([
    [-1, 0],
    [0, 1],
    [100, 1],
    [101, 0],
  ])('of a takeover at %d s are %d', (at, lost) => {
    const store = logged();
    store.acknowledge(-5, 1, 1, 32_768);
    store.takeOver(at, 2, 1);
    expect(store.finish().lostWrites).toBe(lost);
  });

  it('include skipped writes, and those that no disk has at the end', () => {
    const store = logged({ lastIndex: () => 1 });
    for (const index of [1, 2, 3]) store.publish(1, 'skipped-writes', { index, count: 10 ** index - 0.3 });
    store.acknowledge(2, 1, 1, 2, 3);
    store.takeOver(3, 2, 2);
    expect(store.finish().lostWrites).toBe(1001 + 101);
    expect(store.onLoss).toHaveBeenLastCalledWith('store', 101);
  });
});

describe('keys', () => {
  it.each([false, true])('give the staleness of reads (old values in a fast-forward: %s)', (isExtrapolated) => {
    const steady = { present: undefined as string | undefined };
    const store = observe(watchKeys, { steady });
    const read = (at: number, value: number) => store.operation('ok', at, at + 1, { f: 'read', value });
    for (const value of [1, 2, 3]) store.operation('ok', 2 * value, 2 * value + 1, { value, probe: false });
    read(12, 1);
    steady.present = 'idle';
    for (const value of [2, 3, 3, 3]) read(13, value);
    store.operation('fail', 20, 21, { f: 'read' });
    store.operation('ok', 20, 21, { f: 'read', service: 'other' });
    const credit = { service: 'store', f: 'read', count: 20 };
    for (const state of ['idle', 'idle', '', 'unsampled'])
      store.publish(50, 'skip', {
        state,
        credits: [credit, { ...credit, f: 'write' }, { ...credit, service: 'other' }],
      });
    if (isExtrapolated) store.publish(60, 'extrapolated-reads', { from: 0, reads: 9, stale: 1, farBehind: 1 });
    read(100, 1);
    expect(store.finish()).toEqual({
      versionsBehind: 2,
      secondsBehind: 12 - 5,
      // Four reads stand for 40, and one of them is stale.
      ...(!isExtrapolated && {
        reads: 65,
        staleReads: (2 + 40 / 4) / 65,
        staleSampling: { sampled: 4, weight: 10, variance: 10 * 10 },
      }),
    });
  });

  it.each([
    ['forget all but the last batch of 20,000 writes', Infinity, 20_002],
    ['keep the writes that a lagging replica lacks', 10_000, 40_000 - 1],
  ])('%s', (_, readEvery, versionsBehind) => {
    const store = observe(watchKeys);
    const read = (at: number) => store.operation('ok', at, at, { f: 'read', value: 1 });
    for (let id = 1; id <= 40_000; id++) {
      const write = {
        kind: 'server-write',
        service: 'store',
        f: 'write',
        key: 'k',
        id,
        value: id,
        time: id,
        invokedAt: id,
      } as const;
      for (const type of ['invoke', 'ok'] as const) store.trace.publish({ ...write, type });
      if (id % readEvery === 0) read(id / 1e6);
    }
    read(1);
    expect(store.finish()).toMatchObject({ staleReads: 1, versionsBehind });
  });

  it('lose the measured writes after the value that is left, and that count replaces the count of the log', () => {
    const script = sparseScript();
    const finish = watchStores(script.trace, [{ name: 'store', scheme: true, voters: [0, 1], left: () => -5 }], {
      period: during(0, 100),
    });
    for (const at of [-5, -3, 4]) script.operation('ok', at, at + 1, { value: at });
    for (const service of ['store', 'other'])
      script.publish(9, 'skipped-writes', { service, keys: [{ key: 'k', value: 9, time: micros(9), count: 6.8 }] });
    script.operation('ok', 10, 11, { service: 'other' });
    expect(finish()).toEqual({ store: { lostWrites: 8, singleCopySeconds: 0 } });
  });

  it.each([
    ['overwritten', 3, 1],
    ['still missing', 1, 1],
    ['brought back', 2, 0],
  ])('count a wiped write that is %s', (_, last, lost) => {
    const left = vi.fn(() => 1);
    const onWipe = vi.fn();
    const store = observe(watchKeys, { left, onWipe, lastIndex: () => 4 });
    store.operation('ok', 1, 2, { value: 1 });
    store.operation('ok', 3, 4, { value: 2 });
    for (const index of [4, 5]) store.publish(5, 'skipped-writes', { index, count: 10 * index, keys: [] });
    const [wipe] = onWipe.mock.calls[0];
    wipe(() => 2);
    wipe(() => 1);
    store.operation('info', 7, 8, { value: 3 });
    left.mockReturnValue(last);
    expect(store.finish()).toEqual({ lostWrites: 50 + lost });
  });
});

it('skipped commands are like the ordered commands of their steady state', () => {
  const steady = { present: undefined as string | undefined };
  const store = observe(watchOrderedCommands, { steady, ordersByDependencies: true });
  const slow = { isFast: false, commitLatency: micros(3), executionLatency: micros(7) };
  expect(store.finish()).toEqual({});
  for (const at of [6, 7, 20]) store.publish(at, 'ordered-command', slow);
  store.publish(20, 'ordered-command', { ...slow, service: 'other' });
  steady.present = 'idle';
  store.publish(30, 'ordered-command', { isFast: true, commitLatency: micros(1), executionLatency: micros(2) });
  for (const state of ['idle', 'idle', 'unsampled'])
    store.publish(40, 'skip', {
      state,
      credits: [
        { service: 'store', count: 20 },
        { service: 'other', count: 9 },
      ],
    });
  expect(store.finish()).toMatchObject({
    fastPathShare: 41 / 43,
    commitP50: 1,
    commitP99: 3,
    executionP50: 2,
    executionP99: 7,
    execution: { count: 43 },
  });
  store.publish(50, 'extrapolation', {});
  expect(store.finish()).toEqual({});
});
