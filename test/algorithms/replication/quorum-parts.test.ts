/** The parts of one replica of a quorum store. */
import { describe, expect, it } from 'vitest';
import { digestOf } from '../../../src/algorithms/replication/quorum/copies.ts';
import { keyGuarantees } from '../../../src/algorithms/replication/quorum/key-guarantees.ts';
import { messageBytes, type QuorumMessage } from '../../../src/algorithms/replication/quorum/messages.ts';
import { missedWrites } from '../../../src/algorithms/replication/quorum/missed-writes.ts';
import { promiseOf } from '../../../src/algorithms/replication/quorum/promises.ts';
import { quorum } from '../../../src/algorithms/replication/quorum/quorum.ts';
import { createRing } from '../../../src/algorithms/replication/quorum/ring.ts';
import {
  type QuorumReplica,
  steadyCopies,
  writeKeys,
} from '../../../src/algorithms/replication/quorum/skipped-time.ts';
import {
  contentOf,
  nextVersion,
  reconcile,
  standTheSame,
  type Versions,
} from '../../../src/algorithms/replication/quorum/versions.ts';
import { SECOND } from '../../../src/core/time.ts';
import { optionsOf } from '../recording-host.ts';
import { oneReplica } from './one-replica.ts';

const REQUESTS = 1;
const TIMEOUTS = { replicaTimeout: 30, requestTimeout: 70 };
const ring = createRing([0, 1, 2, 3, 4], 3);
/** Keys whose homes are the replicas 0, 1 and 2. */
const [KEY, OTHER, THIRD] = Array.from({ length: 90 }, (_, i) => `k${10 + i}`).filter(
  (key) => ring.placeOf(key).part === 0,
);
const written = (time: number, changes = {}): Versions => [
  { writer: 1, time, value: time, deleted: false, bytes: 11, ...changes },
];

function node(self: number, options = {}, records: unknown[] = []) {
  const one = oneReplica(quorum, self, { ...TIMEOUTS, ...options }, { size: 5, records });
  return { ...one, ...(one.replica as QuorumReplica).parts };
}

describe('a coordinator', () => {
  it('answers a write once, when W different replicas have it on disk', () => {
    const { write, hear, sync, answers, replica, isIdle } = node(0, { readQuorum: 1 });
    write(7, KEY);
    for (const from of [1, 1, 4]) hear(from, 'quorum/written', { token: 1 });
    expect(replica.awaiting?.()).toBe(`answers about ${KEY}: has 1 of 2, not from 0, 2`);
    sync();
    expect([answers.length, replica.pending(), isIdle()]).toEqual([1, 0, false]);
    hear(2, 'quorum/written', { token: 1 });
    expect([answers.length, isIdle()]).toEqual([1, true]);
  });

  it('lets its timestamps grow although its clock goes back', () => {
    const { host, write, copies } = node(0);
    for (host.now of [50, 20]) write(host.now, KEY);
    expect(copies.get(KEY)).toMatchObject([{ time: 51, value: 20 }]);
  });

  it('tries one stand-in after another, keeps the hint itself, and gives up at the request timeout', () => {
    const { host, write, hear, fire, replica, copies } = node(0, { writeQuorum: 3, requestTimeout: 90 });
    write(7, KEY);
    hear(1, 'quorum/written', { token: 1 });
    host.take();
    fire(REQUESTS, 26);
    expect(host.timers.get(REQUESTS)).toBe(4);
    for (const now of [30, 60]) fire(REQUESTS, now);
    expect(host.take()).toMatchObject([
      { to: 3, home: 2 },
      { to: 4, home: 2 },
    ]);
    expect([replica.pending(), host.timers.get(REQUESTS)]).toEqual([1, 30]);
    fire(REQUESTS, 90);
    expect([replica.pending(), [...copies.state.hints.keys()]]).toEqual([0, [2]]);
  });

  it.each([
    [{}, [3, 4], 0],
    [{ handoff: 'strict' }, [1, 2], 2],
    [{ handoff: 'off' }, [1, 2], 0],
    [{ hintWindow: 5 }, [1, 2], 0],
  ])('with %j and two homes away writes to %j and keeps %i hints', (options, asked, hints) => {
    const { host, write, handoff, copies } = node(0, options);
    for (const peer of [1, 2]) handoff.missed(peer);
    host.now = 6;
    write(7, KEY);
    expect([host.receivers(), copies.state.hints.size]).toEqual([asked, hints]);
  });

  it('forwards a write with siblings to the first home that is up', () => {
    const { host, write, handoff } = node(4, { conflicts: 'siblings' });
    handoff.missed(0);
    write(7, KEY);
    expect(host.take()).toMatchObject([{ kind: 'quorum/request', to: 1 }]);
  });

  it.each([
    [true, [1]],
    [false, []],
  ])('with readRepair %s repairs %j, and replaces no replica of an answered read', (readRepair, repaired) => {
    const { host, read, hear, fire, copies, answers } = node(0, { readRepair, writeQuorum: 3 });
    copies.take(KEY, written(8));
    read(KEY);
    host.take();
    hear(1, 'quorum/found', { token: 1, versions: written(5) });
    fire(REQUESTS, 30);
    expect([answers, host.receivers()]).toMatchObject([[{ value: 8 }], repaired]);
  });

  it.each([
    [1, 'quorum/written'],
    [2, 'quorum/found'],
  ])('ends a blocking repair with its fixed result when %i sends %s', (from, kind) => {
    const { read, hear, answers } = node(4, { blockingReadRepair: true });
    read(KEY);
    hear(0, 'quorum/found', { token: 1, versions: written(8) });
    hear(1, 'quorum/found', { token: 1, versions: written(5) });
    expect(answers).toEqual([]);
    hear(from, kind, { token: 1, versions: written(9) });
    expect(answers).toMatchObject([{ value: 8 }]);
  });
});

describe('hinted handoff', () => {
  it('counts its window from the first miss of each absence, skipped time included', () => {
    const { host, handoff } = node(0, { hintWindow: 300 });
    for (host.now of [20, 70]) handoff.missed(1);
    handoff.skipped(250);
    expect([handoff.takesHints(1), handoff.hintedShare(1, 400)]).toEqual([true, 1]);
    handoff.skipped(100);
    expect([handoff.takesHints(1), handoff.hintedShare(1, 400), handoff.hintedShare(1, 50)]).toEqual([false, 0.75, 0]);
    expect([handoff.isIdle(() => true), handoff.isIdle(() => false)]).toEqual([false, true]);
    handoff.heard(1);
    handoff.missed(1);
    expect(handoff.takesHints(1)).toBe(true);
  });

  it('delivers batches of 512 KiB in turn, and drops the keys that it held only for them', () => {
    const { host, hear, handoff, copies } = node(4);
    // A key and a version add 3 + 16 bytes.
    hear(0, 'quorum/write', {
      home: 1,
      entries: [
        [KEY, written(1, { bytes: 2 ** 19 - 19 })],
        [OTHER, written(2)],
      ],
    });
    handoff.keepFor(2, OTHER);
    for (host.now of [20, 65]) handoff.heard(1);
    for (const token of [7, 1, 2]) handoff.written(1, token);
    expect(host.take().map(({ wireBytes }) => wireBytes - 48)).toEqual([2 ** 19, 30]);
    expect(host.observed('caught-up')).toMatchObject([{ peer: 1, bytes: 2 ** 19 + 30, took: 45 }]);
    expect([...copies.state.held.keys()]).toEqual([OTHER]);
    const { held, hints, trees } = copies.state;
    expect(node(4, {}, host.records).copies.state).toMatchObject({ held, hints, trees });
  });

  it('keeps pinging, and repeats a delivery after a second and a later ping, until the hint expires', () => {
    const { host, handoff } = node(0, { tombstoneGrace: 2 * SECOND });
    handoff.keepFor(1, KEY);
    for (const [now, deliveries] of [
      [0, 1],
      [SECOND - 1, 0],
      [SECOND, 1],
      [2 * SECOND, 0],
    ]) {
      host.now = now;
      host.timers.clear();
      handoff.tick();
      handoff.heard(1);
      handoff.ponged(1, { token: 99, sentAt: now });
      expect([host.receivers('quorum/ping'), host.take().length, host.timers.size]).toEqual([[1], deliveries, 1]);
    }
  });

  it.each([
    [5, 1],
    [8, 0],
  ])('after a late acknowledgement of version %i keeps %i hints for version 8', (time, hints) => {
    const { hear, copies } = node(0);
    hear(2, 'quorum/write', { home: 1, entries: [[KEY, written(8)]] });
    hear(1, 'quorum/written', { token: 99, stored: [KEY, written(time)] });
    expect(copies.state.hints.size).toBe(hints);
  });

  it('keeps a hint that was renewed during its delivery', () => {
    const { host, handoff } = node(0);
    handoff.keepFor(1, KEY);
    handoff.heard(1);
    handoff.keepFor(1, KEY);
    handoff.written(1, 1);
    expect(host.receivers()).toEqual([1, 1]);
  });
});

describe('copies', () => {
  it('confirm each write with the sync that covers it', () => {
    const { copies } = node(0);
    for (const token of [5, 6]) {
      copies.take(KEY, written(token));
      expect(copies.confirm({ to: 1, token })).toBe(false);
    }
    expect([9, 1, 2].map(copies.synced)).toMatchObject([[], [{ token: 5 }], [{ token: 6 }]]);
    expect(copies.confirm({ to: 1, token: 7 })).toBe(true);
  });

  it('compact every fourth record, and keep what they have promised', () => {
    const { host, copies, sync } = node(0, { compactEvery: 4 });
    copies.keepFor(1, KEY);
    const lengths = [1, 2, 3, 4, 5, 6, 7].map((time) => {
      copies.take(KEY, written(time));
      return host.records.length;
    });
    expect(lengths).toEqual([2, 3, 2, 3, 4, 5, 2]);
    sync();
    const promise = promiseOf({ kind: 'quorum/written' }, { copies: copies.state }, 1);
    const disks = [host.records, host.records.slice(1), host.records.slice(0, 1)];
    expect(disks.map((records) => promise?.isKept({ copies: node(0, {}, records).copies.state }))).toEqual([
      true,
      false,
      false,
    ]);
  });

  it('collect a tombstone at the end of its grace, and take it back only to delete a value', () => {
    const { host, copies } = node(0, { tombstoneGrace: 70 });
    const tombstone = written(20, { deleted: true });
    copies.take(KEY, tombstone);
    copies.take(OTHER, written(1));
    for (const [now, size] of [
      [89, 2],
      [90, 1],
    ]) {
      host.now = now;
      copies.collectTombstones();
      expect(copies.state.held.size).toBe(size);
    }
    expect([copies.take(KEY, tombstone), copies.take(OTHER, tombstone)]).toEqual([[], tombstone]);
  });

  it('take a new writer id when they hand off a version of their own', () => {
    const { host, copies } = node(4);
    copies.take(KEY, written(1, { vector: new Map([[copies.state.writer, 1]]) }));
    host.random = 0.25;
    copies.drop([{ home: 1, key: KEY, since: 0 }]);
    expect(copies.state.writer).toBe(2 ** 30);
  });
});

it('anti-entropy exchanges only what differs, in both directions, with each peer in turn', () => {
  const [a, b] = [node(0), node(1)];
  a.copies.takeAll(
    [
      [KEY, written(8)],
      [THIRD, written(2)],
    ],
    [],
  );
  b.copies.takeAll(
    [
      [KEY, written(5)],
      [OTHER, written(3)],
      [THIRD, written(2)],
    ],
    [],
  );
  a.fire(3, 0);
  const exchanged: unknown[] = [];
  for (let hop = 0; hop < 5; hop++) {
    const [from, to] = hop % 2 === 0 ? [a, b] : [b, a];
    for (const message of from.host.take()) {
      to.replica.receive(from.self, message);
      if (message.entries) exchanged.push(message.entries);
    }
  }
  expect(exchanged).toEqual([[[OTHER, written(3)]], [[KEY, written(8)]]]);
  for (let i = 0; i < 4; i++) a.fire(3, 0);
  const comparisons = a.host.take();
  expect(comparisons.map(({ to }) => to)).toEqual([2, 3, 4, 1]);
  b.replica.receive(0, comparisons[3]);
  expect(b.host.take()).toEqual([]);
});

describe('versions', () => {
  it('break a tie by writer, and have digests of their own', () => {
    const [low, high] = [written(5), written(5, { writer: 2 })];
    expect([reconcile(low, high), reconcile(high, low)]).toEqual([high, high]);
    expect([standTheSame(low, high), standTheSame([], low)]).toEqual([false, false]);
    expect(new Set([low, high, written(5 + 2 ** 32), [...low, ...high]].map(digestOf)).size).toBe(4);
  });

  it('merge the vectors and the elements of siblings', () => {
    const append = (value: string, held: Versions, writer: number, time: number) => [
      nextVersion({ op: 'append', key: KEY, value, valueBytes: 3 }, held, writer, time, true),
    ];
    const base = append('a', [], 1, 2);
    const siblings = reconcile(append('c', base, 2, 7), append('b', base, 1, 5));
    expect(contentOf(siblings)).toEqual(['a', 'b', 'c']);
    expect(reconcile(siblings, append('b', siblings, 3, 1))).toMatchObject([
      {
        value: ['a', 'b', 'c'],
        bytes: 12,
        vector: new Map([
          [1, 5],
          [2, 7],
          [3, 1],
        ]),
      },
    ]);
  });
});

it('a missed write is pending until it arrives or is lost everywhere', () => {
  const contents = [
    new Map([[KEY, written(2)]]),
    new Map([
      [KEY, written(5)],
      [OTHER, written(3)],
    ]),
  ];
  const [missed, ...others] = [0, 1, 4].map((position) => missedWrites(position, () => contents, ring));
  expect([missed?.bytes, ...others]).toEqual([60, undefined, undefined]);
  contents[1].delete(OTHER);
  expect(missed?.haveArrived()).toBe(false);
  contents[0].set(KEY, written(5));
  contents[1].set(KEY, written(9));
  expect(missed?.haveArrived()).toBe(true);
});

describe('skipped time', () => {
  function store(down: number[], options = {}) {
    const nodes = [0, 1, 2, 3, 4].map((self) => node(self, options));
    return { nodes, replicas: nodes.map(({ self, replica }) => (down.includes(self) ? undefined : replica)) };
  }

  it.each([
    [[], {}, { spare: 2, isFilling: false, isNoticed: true }],
    [[1], { handoff: 'strict' }, { spare: 1, isFilling: false, isNoticed: false }],
    [[1, 2], {}, { spare: 1, isFilling: true, isNoticed: false }],
    [[1, 2], { hintWindow: 5 }, undefined],
    [[1], { handoff: 'strict', readQuorum: 3 }, undefined],
    [[0, 1, 2], {}, undefined],
  ])('with %j down and %j finds the steady state %j', (down, options, steady) => {
    expect(steadyCopies(store(down, options).replicas, true)).toEqual(steady);
  });

  it.each([
    [{}, false],
    [{ antiEntropyInterval: 0 }, true],
    [{ antiEntropyInterval: 0, readQuorum: 1 }, false],
  ])('with %j tolerates different copies: %s, but no deliverable hint', (options, tolerates) => {
    const { nodes, replicas } = store([], options);
    nodes[2].copies.take(KEY, written(1));
    expect([true, false].map((compare) => steadyCopies(replicas, compare) !== undefined)).toEqual([tolerates, true]);
    nodes[2].copies.keepFor(1, KEY);
    expect(steadyCopies(replicas, false)).toBeUndefined();
  });

  // The draw 0.5 chooses the second of the three running coordinators.
  it.each([
    [{}, [[], [1], [2]]],
    [{ handoff: 'strict' }, [[], [1, 2], []]],
    [{ handoff: 'off' }, [[], [], []]],
    [{ hintWindow: 40 }, [[], [], [2]]],
  ])('with %j leaves the hints %j', (options, hints) => {
    const { nodes, replicas } = store([1, 2], options);
    nodes[0].copies.take(KEY, written(5));
    nodes[0].handoff.missed(1);
    nodes[0].handoff.skipped(100);
    writeKeys(replicas, [{ key: KEY, value: 'v', valueBytes: 4, time: 90, count: 1 }], 100, () => 0.5);
    expect([0, 3, 4].map((self) => [...nodes[self].copies.state.hints.keys()])).toEqual(hints);
    expect(nodes[0].copies.get(KEY)).toMatchObject([{ time: 6, value: 'v' }]);
    expect(nodes[3].copies.state.held.has(KEY)).toBe(hints[1].length > 0);
  });
});

it.each([
  [{}, 5, [1, false, false, 150]],
  [{ requestTimeout: 60 }, 5, [1, false, false, undefined]],
  [{ hintWindow: 5 }, 3, [2, true, false, undefined]],
  [{ handoff: 'off', blockingReadRepair: true }, 5, [2, true, true, undefined]],
  [{ readQuorum: 1 }, 3, [2, false, false, 90]],
  [{ copies: 4, writeQuorum: 3, blockingReadRepair: true }, 4, [3, true, false, 90]],
])('%j on %i replicas guarantees copies, fresh reads, monotonic reads and hints: %j', (changes, replicas, expected) => {
  const { copiesWritten, freshReads, monotonicReads, hintedWithin } = keyGuarantees(
    optionsOf(quorum, { ...TIMEOUTS, ...changes }),
    replicas,
  );
  expect([copiesWritten, freshReads, monotonicReads, hintedWithin]).toEqual(expected);
});

it('a strict quorum tolerates N − W missing replicas, and a sloppy one all but W', () => {
  expect(['strict', 'sloppy'].map((handoff) => quorum.writesNeed?.(optionsOf(quorum, { handoff }), 7))).toEqual([6, 2]);
});

it.each<[QuorumMessage, number]>([
  [{ kind: 'quorum/read', token: 1, key: 'abc' }, 3],
  [{ kind: 'quorum/found', token: 1, versions: written(1, { vector: new Map([[1, 1]]) }) }, 11 + 2 * 16],
  [{ kind: 'quorum/compare', trees: [{ part: 0, leaves: [1, 2] }] }, 3 * 8],
  [{ kind: 'quorum/differ', keys: new Map([['abc', 1]]), leaves: [{ part: 0, leaves: [1] }] }, 3 + 3 * 8],
])('%j has %i bytes after its header', (message, bytes) => expect(messageBytes(message)).toBe(48 + bytes));
