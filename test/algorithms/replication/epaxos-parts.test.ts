/** Timeouts, execution, the disk and catch-up of one EPaxos replica. */
import { expect, it } from 'vitest';
import { adjustBackoff, drawRecoveryDelay } from '../../../src/algorithms/replication/epaxos/backoff.ts';
import { epaxos } from '../../../src/algorithms/replication/epaxos/epaxos.ts';
import {
  disputed,
  type InspectedReplica,
  left,
  steadyCopies,
} from '../../../src/algorithms/replication/epaxos/inspect.ts';
import { instanceAt } from '../../../src/algorithms/replication/epaxos/instances.ts';
import { VoteJournal } from '../../../src/algorithms/replication/epaxos/journal.ts';
import {
  apply,
  createKeyStates,
  keyState,
  mergeStates,
  stateBytes,
} from '../../../src/algorithms/replication/epaxos/key-states.ts';
import type { EpaxosMessage } from '../../../src/algorithms/replication/epaxos/messages.ts';
import { promiseOf } from '../../../src/algorithms/replication/epaxos/promises.ts';
import { RecordingHost } from '../recording-host.ts';
import { oneReplica } from './one-replica.ts';

const id = (row: number, index = 1) => ({ row, index });
const appending = (value: string, dependencies = [0, 0, 0]) => ({
  command: { op: 'append', key: 'k', value } as const,
  dependencies,
});
const progress = (committed: number[], highest = committed) => ({
  committed,
  highest,
  notInFlight: highest,
  tick: 0,
  echo: 0,
  isDeaf: false,
});

function node(self: number, options = {}, setup: Parameters<typeof oneReplica>[3] = {}) {
  const one = oneReplica(
    epaxos,
    self,
    { recoveryTimeout: { min: 100, max: 160 }, heartbeatInterval: 10, ...options },
    setup,
  );
  one.sync();
  one.host.take();
  const hear = (from: number, kind: string, fields: object) => {
    one.hear(from, `epaxos/${kind}`, fields);
    one.sync();
  };
  return {
    ...one,
    hear,
    parts: (one.replica as InspectedReplica).parts,
    commit: (row: number, index: number, value: object) => hear(2, 'commit', { id: id(row, index), value }),
    tick(now: number) {
      one.fire(1, now);
      one.sync();
    },
  };
}

it('waits one timeout more for each abort and failed ballot, four at most, and 16 commits undo an abort', () => {
  const { parts } = node(0);
  const instance = instanceAt(parts.instances, 1, 1)!;
  const delays = () => [2, 3, 12].map((promised) => drawRecoveryDelay(parts, { ...instance, promised }) / 130);
  adjustBackoff(parts, appending('a'));
  expect(delays()).toEqual([1, 2, 4]);
  for (let i = 0; i < 5; i++) adjustBackoff(parts, { command: null, dependencies: [] });
  for (let i = 0; i < 24; i++) adjustBackoff(parts, appending('a'));
  expect(delays()).toEqual([2.5, 3.5, 4]);
});

it('recovers an instance at its deadlines, in ballots of its own, and repeats a lost request', () => {
  const { host, hear, tick, parts } = node(1);
  for (const [now, ballot] of [[10], [139], [140, 4], [150], [409, 4], [410, 7]]) {
    hear(2, 'progress-ok', { ...progress([0, 0, 0], [1, 0, 0]), echo: parts.tick });
    tick(now);
    expect(host.take('epaxos/recover')[0]?.ballot).toBe(ballot);
  }
});

it('neither repeats nor recovers a queued command, and repeats it to a peer that has answered a later report', () => {
  const { host, write, sync, hear, tick } = node(0);
  write();
  sync();
  host.take();
  for (const now of [10, 500]) {
    for (const peer of [1, 2]) hear(peer, 'progress-ok', progress([0, 0, 0]));
    tick(now);
  }
  expect(host.take().filter(({ kind }) => kind !== 'epaxos/progress')).toEqual([]);
  hear(2, 'progress-ok', { ...progress([0, 0, 0]), echo: 1 });
  for (const now of [510, 520]) tick(now);
  expect(host.receivers('epaxos/pre-accept')).toEqual([2]);
});

it.each([
  [{}, 0],
  [{ notInFlight: [0, 1, 0] }, 1],
  [{ isDeaf: true }, 1],
])('leaves a command to its proposer unless that is stuck: %j', (report, recoveries) => {
  const { host, hear, tick, parts } = node(0);
  for (const now of [10, 500]) {
    hear(1, 'progress-ok', { ...progress([0, 0, 0], [0, 1, 0]), notInFlight: [0, 0, 0], echo: parts.tick, ...report });
    tick(now);
  }
  // Replica 2 is silent, and is not asked.
  expect(host.take('epaxos/recover')).toHaveLength(recoveries);
});

it('answers a repeated pre-accept with its first vote', () => {
  const { host, hear } = node(0);
  for (const row of [1, 2, 1]) hear(row, 'pre-accept', { id: id(row), value: appending('a') });
  expect(host.take().map(({ dependencies }) => dependencies)).toEqual([
    [0, 0, 0],
    [0, 1, 0],
    [0, 0, 0],
  ]);
});

it('of seven waits half a timeout for its fast quorum', () => {
  const { host, write, hear, tick } = node(0, {}, { size: 7 });
  host.now = 10;
  write();
  for (const from of [1, 2, 3, 3]) hear(from, 'pre-accept-ok', { id: id(0), dependencies: Array(7).fill(0) });
  tick(59);
  expect(host.take('epaxos/accept')).toEqual([]);
  tick(60);
  expect(host.take('epaxos/accept')).toHaveLength(6);
});

it('executes a cycle by index and row once it is complete, and looks past a no-op', () => {
  const { commit, replica } = node(0);
  commit(0, 1, { command: null, dependencies: [0, 0, 0] });
  commit(1, 2, { command: null, dependencies: [0, 0, 0] });
  commit(0, 2, appending('c', [0, 2, 0]));
  commit(1, 1, appending('a', [0, 0, 1]));
  commit(2, 2, appending('d', [2, 1, 1]));
  expect([left([replica], 'k'), replica.awaiting?.()]).toEqual([null, 'the commit of instance 2.1']);
  commit(2, 1, appending('b', [2, 0, 0]));
  expect(left([replica], 'k')).toEqual(['a', 'b', 'c', 'd']);
});

it('delays commands of a blocked key, and proposes an aborted one again', () => {
  const { host, write, commit, sync, answers, parts } = node(0, { blockedLimit: 1 });
  write();
  sync();
  commit(0, 1, { ...(host.take()[0].value as object), dependencies: [0, 1, 0] });
  write();
  write(7, 'other');
  expect(parts.instances.highest[0]).toBe(2);
  commit(1, 1, appending('a'));
  commit(0, 2, { command: null, dependencies: [0, 0, 0] });
  expect([parts.instances.highest[0], answers.length, parts.requests.blocked.size]).toEqual([4, 1, 0]);
});

it('sends clients away while a majority is silent', () => {
  const { write, tick, hear, answers, replica } = node(0);
  for (const now of [99, 100]) {
    tick(now);
    write();
  }
  hear(1, 'progress-ok', progress([0, 0, 0]));
  write();
  expect([answers, replica.pending()]).toEqual([[{ status: 'unknown' }, { status: 'not-leader' }], 1]);
});

it.each([
  [[1, 2], 0, 10, true],
  [[1], 0, 99, false],
  [[1], 0, 100, true],
  [[], 0, 100, false],
  [[1, 2], 1, 100, false],
])(
  'with a blank disk, reports of %j and %i missing own commands has joined at %i: %s',
  (peers, own, now, hasJoined) => {
    const { hear, tick, parts } = node(0, {}, { incarnation: 1 });
    for (const peer of peers) hear(peer, 'progress-ok', progress([own, 0, 0]));
    tick(now);
    expect(parts.hasJoined).toBe(hasJoined);
  },
);

it('fetches from the second tick on, and asks the next peer once a request is lost', () => {
  const { host, hear, tick } = node(0);
  for (const [now, echo, source] of [
    [10, 0],
    [20, 1, 1],
    [500, 1],
    [510, 2, 2],
  ]) {
    for (const peer of [1, 2]) hear(peer, 'progress-ok', { ...progress([0, 0, 1]), echo });
    tick(now);
    expect(host.receivers('epaxos/fetch')[0]).toBe(source);
  }
});

// A commit takes 48 + 32 + 1 bytes, and the snapshot 1 + 4 · 3 · 4.
it.each([
  [2, 3 * 81],
  [1, 49],
])('catches up in chunks from a peer that keeps %i commands, with %i bytes', (logKept, bytes) => {
  const [behind, ahead] = [node(0), node(1, { snapshotEvery: 2, logKept, copyChunk: 40 })];
  for (const [i, value] of ['a', 'b', 'c'].entries()) ahead.commit(2, i + 1, appending(value, [0, 0, i]));
  const replicas = [behind.replica, ahead.replica, undefined];
  expect([disputed(replicas, () => true)?.key, disputed(replicas, () => false), steadyCopies(replicas, true)]).toEqual([
    'k',
    undefined,
    undefined,
  ]);
  expect(left(replicas, 'k')).toHaveLength(3);
  for (const peer of [1, 2]) behind.hear(peer, 'progress-ok', progress([0, 0, 3]));
  for (const now of [10, 20]) behind.tick(now);
  behind.host.now = 27;
  for (let sent = 0; sent < bytes; sent += 40) {
    ahead.hear(0, 'fetch', behind.host.take('epaxos/fetch')[0]);
    behind.hear(1, 'chunk', ahead.host.take()[0]);
  }
  for (const now of [30, 40]) behind.tick(now);
  expect(behind.host.observed('caught-up')).toMatchObject([{ bytes, took: 7 }]);
  expect(steadyCopies(replicas, true)).toEqual({ spare: 1, isFilling: false, isNoticed: false });
  const restarted = node(0, {}, { records: behind.host.records, incarnation: 1 });
  expect([left([restarted.replica], 'k'), restarted.isIdle()]).toEqual([['a', 'b', 'c'], true]);
});

it('promises with each vote what its disk has only from then on', () => {
  const { host, hear, parts } = node(0);
  const restart = () => node(0, {}, { records: host.records }).parts;
  for (const [kind, ballot] of [
    ['pre-accept', 0],
    ['recover', 4],
    ['accept', 4],
    ['accept', 7],
  ] as const) {
    const before = restart();
    hear(1, kind, { id: id(1), ballot, value: appending('a') });
    const promise = promiseOf(host.take()[0] as unknown as EpaxosMessage, parts, 1);
    expect([promise?.isKept(before), promise?.isKept(restart())]).toEqual([false, true]);
  }
});

it('a journal releases each action with the sync that covers its records', () => {
  const journal = new VoteJournal(new RecordingHost().environment);
  let done = '';
  for (const name of 'abc') {
    journal.append({ type: 'joined' }, 1);
    journal.sync();
    journal.afterSync(() => {
      done += name;
    });
  }
  journal.synced();
  expect(done).toBe('a');
  journal.sync();
  journal.synced();
  expect([done, journal.isIdle()]).toEqual(['abc', true]);
});

it('a merge takes the later version of each key', () => {
  const [ours, theirs] = ['aab', 'abbb'].map((keys, row) => {
    const states = createKeyStates(2);
    for (const [i, key] of [...keys].entries())
      apply(states, keyState(states, key), id(row, i + 1), { op: 'append', key, value: row, valueBytes: 7 });
    return states;
  });
  mergeStates(ours, theirs);
  expect([...ours.keys.values()]).toMatchObject([
    { value: [0, 0], executed: { write: [2, 1] } },
    { value: [1, 1, 1], version: 3 },
  ]);
  expect([ours.writes, stateBytes(ours)]).toEqual([5, 5 * 7 + 2 * (1 + 32)]);
});
