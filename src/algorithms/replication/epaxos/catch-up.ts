/**
 * Commits are sent once, so a replica can miss them. Replicas that may differ exchange their progress at each tick. A replica that
 * still lacks a reported commit one tick later fetches it, or a snapshot if the other replica has dropped it. The paper assumes reliable
 * links and replicas that never return, and has no such part.
 */
import type { Micros } from '../../../core/time.ts';
import type { InstanceValue, Vector } from '../instance-events.ts';
import { onCommit } from './commit.ts';
import { exceeds, idOf, include, instanceAt, instancesAfter } from './instances.ts';
import { stateBytes } from './key-states.ts';
import { type Chunk, type Commit, type Fetch, messageBytes, type ProgressReport } from './messages.ts';
import { type EpaxosReplica, isSilent, peerAt, send } from './replica.ts';
import { compact, installSnapshot, snapshotOf } from './snapshot.ts';

export interface CatchUp {
  readonly startedAt: Micros;
  /** What the others had committed at the last tick. */
  due: Vector;
  /** The row that was asked last, and when its next chunk counts as lost. Undefined: no transfer is in flight. */
  source: number;
  expiresAt: Micros | undefined;
  /** The transfers since this replica fell behind, and what the others had committed then. */
  total: { readonly since: Micros; readonly target: Vector; until: Micros; bytes: number } | undefined;
}

export function progressOf({ instances }: EpaxosReplica, kind: ProgressReport['kind']): ProgressReport {
  return { kind, committed: instances.committed.slice(), highest: instances.highest.slice() };
}

/** An idle store sends nothing. */
export function askForProgress(replica: EpaxosReplica): void {
  const { committed, highest } = replica.instances;
  for (const peer of replica.peers) {
    const theirs = peer.committed;
    const mayDiffer = theirs === undefined || exceeds(highest, committed) || exceeds(committed, theirs);
    if (!mayDiffer && peer.unansweredSince === undefined) continue;
    peer.unansweredSince ??= replica.environment.now();
    send(replica, peer.row, progressOf(replica, 'epaxos/progress'));
  }
}

export function onProgress(replica: EpaxosReplica, from: number, { kind, committed, highest }: ProgressReport): void {
  peerAt(replica, from).committed = committed;
  include(replica.instances.highest, highest);
  if (kind === 'epaxos/progress') send(replica, from, progressOf(replica, 'epaxos/progress-ok'));
}

/** What this replica has committed or can fetch. */
export function committedAnywhere(replica: EpaxosReplica): Vector {
  const all = replica.instances.committed.slice();
  for (const peer of replica.peers) if (peer.committed && !isSilent(replica, peer)) include(all, peer.committed);
  return all;
}

/** At each tick. The replicas that are ahead are asked in turn. */
export function fetchIfBehind(replica: EpaxosReplica): void {
  const { catchUp, environment, instances } = replica;
  const now = environment.now();
  const isBehind = exceeds(catchUp.due, instances.committed);
  catchUp.due = committedAnywhere(replica);
  if (catchUp.expiresAt !== undefined && now < catchUp.expiresAt) return;
  catchUp.expiresAt = undefined;
  if (!isBehind) {
    // The replicas that are ahead may only have gone silent.
    if (catchUp.total && exceeds(catchUp.total.target, instances.committed)) return;
    const { since = 0, until = 0, bytes = 0 } = catchUp.total ?? {};
    if (bytes > 0) environment.observe({ type: 'caught-up', peer: environment.self, bytes, took: until - since });
    else if (catchUp.total) environment.observe({ type: 'catch-up', peer: environment.self, phase: 'cancelled' });
    catchUp.total = undefined;
    return;
  }
  const ahead = replica.peers.filter(
    (peer) => peer.committed && exceeds(peer.committed, instances.committed) && !isSilent(replica, peer),
  );
  if (ahead.length === 0) return;
  catchUp.source = (ahead.find(({ row }) => row > catchUp.source) ?? ahead[0]).row;
  if (!catchUp.total) environment.observe({ type: 'catch-up', peer: environment.self, phase: 'started' });
  catchUp.total ??= { since: now, target: catchUp.due, until: now, bytes: 0 };
  fetch(replica);
}

function fetch(replica: EpaxosReplica, remaining?: number): void {
  const { catchUp, environment, instances, options, store } = replica;
  catchUp.expiresAt = environment.now() + options.recoveryTimeout.max;
  const committed = instances.committed.slice();
  send(replica, catchUp.source, { kind: 'epaxos/fetch', committed, writes: store.writes, remaining });
}

export function onFetch(replica: EpaxosReplica, from: number, request: Fetch): void {
  const { instances, options } = replica;
  const needsSnapshot = exceeds(instances.dropped, request.committed);
  const commits = (): Commit[] =>
    instancesAfter(instances, needsSnapshot ? instances.executed : request.committed)
      .filter(({ phase }) => phase === 'committed')
      .map((instance) => ({ kind: 'epaxos/commit', id: idOf(instance), value: instance.value as InstanceValue }));
  const left = request.remaining ?? transferBytes(replica, request, needsSnapshot, commits());
  const bytes = Math.min(left, options.copyChunk);
  const content = bytes < left ? {} : { commits: commits(), snapshot: needsSnapshot ? snapshotOf(replica) : undefined };
  send(replica, from, { kind: 'epaxos/chunk', bytes, remaining: left - bytes, ...content });
}

/** It includes the writes that fell into skipped time, which are in no log. */
function transferBytes(
  replica: EpaxosReplica,
  { writes }: Fetch,
  needsSnapshot: boolean,
  commits: readonly Commit[],
): number {
  const { config, store, options, size } = replica;
  const logged = commits.reduce((sum, commit) => sum + messageBytes(commit), 0);
  const [held, all] = [writes, store.writes].map((index) => config.skipped?.upTo(index) ?? { count: 0, bytes: 0 });
  // The log holds half a snapshot interval on average, and what is kept of each row.
  const isInLog = !needsSnapshot && all.count - held.count <= options.snapshotEvery / 2 + size * options.logKept;
  if (isInLog) return logged + Math.max(0, Math.round(all.bytes - held.bytes));
  const expected = all.count === 0 ? 0 : (config.skipped?.stateBytes(store.writes + all.count) ?? 0);
  return logged + Math.max(stateBytes(store), Math.round(expected));
}

export function onChunk(replica: EpaxosReplica, from: number, { bytes, remaining, snapshot, commits }: Chunk): void {
  const { catchUp, environment } = replica;
  if (snapshot !== undefined) installSnapshot(replica, snapshot);
  for (const { id, value } of commits ?? []) {
    const instance = instanceAt(replica.instances, id.row, id.index);
    if (instance !== undefined) onCommit(replica, instance, value);
  }
  if (snapshot !== undefined) compact(replica);
  if (catchUp.total === undefined) return;
  // A chunk that arrives after its timeout can still complete the catch-up.
  catchUp.total.until = environment.now();
  const isAwaited = from === catchUp.source && catchUp.expiresAt !== undefined;
  if (isAwaited || catchUp.total.bytes === 0) catchUp.total.bytes += bytes;
  if (!isAwaited) return;
  if (remaining > 0) fetch(replica, remaining);
  else catchUp.expiresAt = undefined;
}

/**
 * A replica with a blank disk must not number new commands like its earlier ones. It waits for all others, or for a majority and a
 * timeout, and then for the commits of its own row. That does not bring back its votes: a lost disk is outside the fault model.
 */
export function joinIfInformed(replica: EpaxosReplica): void {
  const { peers, quorums, instances, self, environment, catchUp, options } = replica;
  const heard = peers.filter(({ committed }) => committed !== undefined).length;
  const hasWaited = environment.now() - catchUp.startedAt >= options.recoveryTimeout.min;
  if (heard < (hasWaited ? quorums.majority - 1 : peers.length)) return;
  if (instances.committed[self] === instances.highest[self]) markJoined(replica);
}

export function markJoined(replica: EpaxosReplica): void {
  replica.hasJoined = true;
  replica.journal.append({ type: 'joined' }, 1);
  replica.journal.sync();
}
