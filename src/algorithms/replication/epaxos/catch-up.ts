/**
 * Commits are sent once, so a replica can miss them. It fetches those that it lacks and that can no longer be queued, or a snapshot if
 * the other replica has dropped them. One chunk is in flight at a time, which leaves room for new commands. The paper assumes reliable
 * links and replicas that never return, and has no such part.
 */
import type { Micros } from '../../../core/time.ts';
import type { InstanceValue, Vector } from '../instance-events.ts';
import { BACKOFF_MAX } from './backoff.ts';
import { onCommit } from './commit.ts';
import { covers, exceeds, idOf, include, instanceAt, instancesAfter } from './instances.ts';
import { stateBytes } from './key-states.ts';
import { type Chunk, type Commit, type Fetch, type Gaps, messageBytes } from './messages.ts';
import { isReachable, mayBeQueued, nextRepeat } from './progress.ts';
import { type EpaxosReplica, isSilent, peerAt, send } from './replica.ts';
import { compact, installSnapshot, snapshotOf } from './snapshot.ts';

interface Transfer {
  readonly gaps: Gaps;
  /** The bytes that the source has yet to send. Undefined before the first chunk. */
  remaining: number | undefined;
  /** The time that the last chunk took. */
  took: Micros;
  /** The first request for the next chunk. */
  first: { readonly tick: number; readonly at: Micros };
  /** The latest request for it, and the tick whose confirmation shows that it is lost. */
  askedAt: Micros;
  lostAfter: number;
}

export interface CatchUp {
  readonly startedAt: Micros;
  /** At the last tick: what any replica had committed, and what each proposer had reported of its own row. */
  available: Vector;
  readonly announced: number[];
  /** What was available at an earlier tick that some peer has yet to confirm. */
  pending: { readonly tick: number; readonly available: Vector } | undefined;
  /** The commits that have arrived unless they are lost. */
  readonly due: number[];
  /** The row that was asked last. */
  source: number;
  transfer: Transfer | undefined;
  /** The transfer needs more than a timeout, or a large snapshot is being written to disk. */
  isFarBehind: boolean;
  /** The transfers since this replica fell behind, and what the others had committed then. */
  total: { readonly since: Micros; readonly target: Vector; until: Micros; bytes: number } | undefined;
}

/** What this replica has committed or can fetch. */
export function committedAnywhere(replica: EpaxosReplica): Vector {
  const all = replica.instances.committed.slice();
  for (const peer of replica.peers) if (peer.committed && !isSilent(replica, peer)) include(all, peer.committed);
  return all;
}

/** A commit is due one tick after its proposer has reported it. Any peer may have recovered it instead, so otherwise all must confirm. */
function updateDue(replica: EpaxosReplica): void {
  const { catchUp, peers, tick } = replica;
  const { due, announced, pending } = catchUp;
  const available = committedAnywhere(replica);
  catchUp.available = available;
  include(due, announced);
  for (const { row, committed } of peers) announced[row] = committed?.[row] ?? 0;
  if (pending === undefined || !peers.some((peer) => mayBeQueued(replica, peer, pending.tick))) {
    if (pending !== undefined) include(due, pending.available);
    catchUp.pending = exceeds(available, replica.instances.committed) ? { tick, available } : undefined;
  }
  for (let row = 0; row < due.length; row++) due[row] = Math.min(due[row], available[row]);
}

/** At each tick. */
export function fetchIfBehind(replica: EpaxosReplica): void {
  const { catchUp, instances, journal } = replica;
  const { transfer } = catchUp;
  updateDue(replica);
  if (transfer !== undefined && exceeds(transfer.gaps.until, instances.committed)) {
    checkTransfer(replica, transfer);
    return;
  }
  catchUp.transfer = undefined;
  if (catchUp.isFarBehind) {
    journal.afterSync(() => {
      catchUp.isFarBehind = false;
    });
  }
  if (exceeds(catchUp.due, instances.committed)) askNextSource(replica);
  else reportEnd(replica);
}

function reportEnd({ catchUp, environment, instances }: EpaxosReplica): void {
  // The replicas that are ahead may only have gone silent.
  if (catchUp.total === undefined || exceeds(catchUp.total.target, instances.committed)) return;
  const { since, until, bytes } = catchUp.total;
  if (bytes > 0) environment.observe({ type: 'caught-up', peer: environment.self, bytes, took: until - since });
  else environment.observe({ type: 'catch-up', peer: environment.self, phase: 'cancelled' });
  catchUp.total = undefined;
}

/** A lost chunk is requested again. The transfer starts over only if its source fails. */
function checkTransfer(replica: EpaxosReplica, transfer: Transfer): void {
  const { catchUp, environment, options } = replica;
  const source = peerAt(replica, catchUp.source);
  const waited = environment.now() - transfer.askedAt;
  if (!isReachable(replica, source)) {
    // On a thin link, the source is also silent while its reports wait behind a chunk.
    if (waited < Math.max(options.recoveryTimeout.max, BACKOFF_MAX * transfer.took)) return;
    catchUp.isFarBehind = false;
    askNextSource(replica);
  } else if (source.confirmed >= transfer.lostAfter && waited >= 2 * transfer.took) {
    if (transfer.remaining === undefined) askNextSource(replica);
    else fetch(replica, transfer, nextRepeat(replica, transfer.first.tick));
  }
}

/** The replicas that are ahead are asked in turn. The first that answers becomes the source. */
function askNextSource(replica: EpaxosReplica): void {
  const { catchUp, environment, instances, peers, tick } = replica;
  const now = environment.now();
  const hasMissing = (index: number, row: number): boolean =>
    Math.min(index, catchUp.due[row]) > instances.committed[row];
  const ahead = peers.filter((peer) => peer.committed?.some(hasMissing) && isReachable(replica, peer));
  if (ahead.length === 0) return;
  catchUp.source = (ahead.find(({ row }) => row > catchUp.source) ?? ahead[0]).row;
  const gaps = gapsOf(replica);
  if (!catchUp.total) environment.observe({ type: 'catch-up', peer: environment.self, phase: 'started' });
  catchUp.total ??= { since: now, target: gaps.until, until: now, bytes: 0 };
  const unanswered = catchUp.transfer?.remaining === undefined ? catchUp.transfer : undefined;
  const first = unanswered?.first ?? { tick, at: now };
  catchUp.transfer = { gaps, remaining: undefined, took: 0, first, askedAt: now, lostAfter: tick };
  fetch(replica, catchUp.transfer, nextRepeat(replica, first.tick));
}

function gapsOf({ instances, catchUp }: EpaxosReplica): Gaps {
  const known = instances.rows.map(() => new Set<number>());
  for (const { row, index, phase } of instancesAfter(instances, instances.committed))
    if (phase === 'committed') known[row].add(index);
  return { committed: instances.committed.slice(), until: catchUp.due.slice(), known };
}

function fetch(replica: EpaxosReplica, transfer: Transfer, lostAfter: number): void {
  transfer.askedAt = replica.environment.now();
  transfer.lostAfter = lostAfter;
  const { gaps, askedAt, remaining } = transfer;
  send(replica, replica.catchUp.source, {
    kind: 'epaxos/fetch',
    gaps,
    askedAt,
    writes: replica.store.writes,
    remaining,
  });
}

export function onFetch(replica: EpaxosReplica, from: number, request: Fetch): void {
  const { instances, options } = replica;
  const { committed, until, known } = request.gaps;
  const needsSnapshot = exceeds(instances.dropped, committed);
  const commits = (): Commit[] =>
    instancesAfter(instances, needsSnapshot ? instances.executed : committed)
      .filter((instance) => needsSnapshot || (covers(until, instance) && !known[instance.row].has(instance.index)))
      .filter(({ phase }) => phase === 'committed')
      .map((instance) => ({ kind: 'epaxos/commit', id: idOf(instance), value: instance.value as InstanceValue }));
  const left = request.remaining ?? transferBytes(replica, request, needsSnapshot, commits());
  const bytes = Math.min(left, options.copyChunk);
  const content = bytes < left ? {} : { commits: commits(), snapshot: needsSnapshot ? snapshotOf(replica) : undefined };
  send(replica, from, { kind: 'epaxos/chunk', askedAt: request.askedAt, bytes, remaining: left - bytes, ...content });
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

export function onChunk(replica: EpaxosReplica, from: number, chunk: Chunk): void {
  const { askedAt, bytes, remaining, snapshot, commits } = chunk;
  const { catchUp, environment } = replica;
  if (snapshot !== undefined) installSnapshot(replica, snapshot);
  for (const { id, value } of commits ?? []) {
    const instance = instanceAt(replica.instances, id.row, id.index);
    if (instance !== undefined) onCommit(replica, instance, value);
  }
  if (snapshot !== undefined) compact(replica, 'foreground');
  if (catchUp.total === undefined) return;
  // A chunk that arrives after its timeout can still complete the catch-up.
  const now = environment.now();
  catchUp.total.until = now;
  const { transfer } = catchUp;
  const isAwaited = transfer !== undefined && isNextChunk(transfer, chunk);
  if (isAwaited || catchUp.total.bytes === 0) catchUp.total.bytes += bytes;
  if (!isAwaited) return;
  catchUp.source = from;
  if (remaining === 0) {
    catchUp.isFarBehind ||= snapshot !== undefined && transfer.remaining !== undefined;
    catchUp.transfer = undefined;
    return;
  }
  transfer.remaining = remaining;
  transfer.took = now - askedAt;
  catchUp.isFarBehind ||= (remaining / bytes) * transfer.took > replica.options.recoveryTimeout.min;
  transfer.first = { tick: replica.tick + 1, at: now };
  fetch(replica, transfer, transfer.first.tick);
}

/** The reply to any request for the next chunk counts, and later copies do not. */
const isNextChunk = ({ first, remaining }: Transfer, chunk: Chunk): boolean =>
  chunk.askedAt >= first.at && (remaining === undefined || remaining === chunk.bytes + chunk.remaining);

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
