/**
 * The updates that a replica holds, in order, and their records on its disk. Later records supersede earlier ones:
 * updates replace those from their first index on. At most one sync is in flight; writes made meanwhile share the next
 * one.
 *
 * A *copy* is a snapshot: the state after all updates up to its position. The log may begin earlier, for replicas that
 * lag a little.
 */

import type { CatchUps } from '../consensus/catch-up.ts';
import type { LogObserver, LogPosition } from '../consensus/consensus.ts';
import type { Compaction, Environment, StorageError } from '../environment.ts';
import type { ClientRequest } from './client-request.ts';

export interface Update {
  readonly index: number;
  /** The term of the leader that accepted it, see `Configuration.term`. */
  readonly term: number;
  readonly request: ClientRequest;
}

export interface Copy {
  /** The position of the last update in the copy. */
  readonly position: LogPosition;
  /** The state machine's snapshot. Undefined for the initial state. */
  readonly data: unknown;
  readonly bytes: number;
}

type LogRecord =
  /** The first record on every disk. A replica that finds none has lost its data. */
  | { readonly kind: 'beginning' }
  /** `base`: after it the updates that follow begin. */
  | { readonly kind: 'copy'; readonly copy: Copy; readonly base: LogPosition }
  | { readonly kind: 'updates'; readonly updates: readonly Update[] };

export interface LogState {
  copy: Copy;
  /** The position of the update before the first one in `updates`. */
  base: LogPosition;
  updates: Update[];
  /** Up to here it is on disk. */
  durable: number;
  /** The sync in flight, and the last index that it covers. */
  syncing: { readonly token: number; reaches: number } | undefined;
  dirty: boolean;
  tokens: number;
  /** While the disk holds updates that were dropped: the token of the sync that ends this. Otherwise 0. */
  dropsAt: number;
  readonly catchUps: CatchUps;
}

export interface UpdateLog {
  readonly state: LogState;
  readonly last: LogPosition;
  /** Whether the disk was empty. Halts the process where its content cannot be understood. */
  recover(records: readonly unknown[]): boolean;
  /** The term of the update at `index`; undefined where it is not known any more, or not yet. */
  termAt(index: number): number | undefined;
  /** The updates from `index` to `last`, up to about `bytes` but at least one. */
  from(index: number, last: number, bytes: number): readonly Update[];
  at(index: number): Update;
  /** Puts updates at their indexes and drops what was there and after them. */
  write(updates: readonly Update[]): void;
  /** Drops the updates after `index`, which is not before the copy. On disk later: see `dropsAt`. */
  cut(index: number): void;
  /** Replaces the log with `copy`. */
  install(copy: Copy): void;
  /** Replaces the updates up to the copy's position with the copy, but keeps the last `kept` for lagging replicas. */
  compact(copy: Copy, kept: number): void;
  /** Returns whether `token` belongs to this log, in which case more updates may be durable. */
  synced(token: number): boolean;
  /** Syncs the written updates, unless a sync is in flight. */
  flush(): void;
}

export const UPDATE_BYTES = 16;
const BEGINNING_BYTES = 16;
const COPY_BYTES = 64;
const START: LogPosition = { index: 0, term: 0 };
const NOTHING: Copy = { position: START, data: undefined, bytes: 0 };

const sizeOf = (updates: readonly Update[]): number =>
  updates.reduce((sum, { request }) => sum + UPDATE_BYTES + request.bytes, 0);

export { sizeOf as updateBytes };

export function createUpdateLog({ storage }: Pick<Environment, 'storage'>, observer?: LogObserver): UpdateLog {
  const state: LogState = {
    copy: NOTHING,
    base: START,
    updates: [],
    durable: 0,
    syncing: undefined,
    dirty: false,
    tokens: 0,
    dropsAt: 0,
    catchUps: new Map(),
  };
  const lastIndex = (): number => state.base.index + state.updates.length;

  const put = (updates: readonly Update[]): void => {
    const [{ index }] = updates;
    if (index <= lastIndex()) {
      state.updates.length = index - state.base.index - 1;
      state.dropsAt = state.tokens + 1;
      observer?.truncated(index);
    }
    for (const update of updates) {
      state.updates.push(update);
      observer?.appended(update.index, update.term, { data: update.request.command, bytes: update.request.bytes });
    }
  };

  const flush = (): void => {
    if (state.syncing !== undefined || !state.dirty) return;
    state.dirty = false;
    state.syncing = { token: ++state.tokens, reaches: lastIndex() };
    storage.sync(state.syncing.token);
  };

  const rewrite = (compaction?: Compaction): void => {
    const { copy, base, updates } = state;
    const records: LogRecord[] = [{ kind: 'beginning' }, { kind: 'copy', copy, base }];
    if (updates.length > 0) records.push({ kind: 'updates', updates: [...updates] });
    storage.rewrite(records, BEGINNING_BYTES + COPY_BYTES + copy.bytes + sizeOf(updates), compaction);
    state.dirty = true;
  };

  const write = (updates: readonly Update[]): void => {
    if (updates.length === 0) return;
    const [{ index }] = updates;
    put(updates);
    storage.append({ kind: 'updates', updates }, sizeOf(updates));
    state.durable = Math.min(state.durable, index - 1);
    if (state.syncing !== undefined) state.syncing.reaches = Math.min(state.syncing.reaches, index - 1);
    state.dirty = true;
  };

  const install = (copy: Copy): void => {
    state.copy = copy;
    state.base = copy.position;
    state.updates = [];
    state.durable = 0;
    state.dropsAt = state.tokens + 1;
    if (state.syncing !== undefined) state.syncing.reaches = 0;
    observer?.truncated(copy.position.index + 1);
    rewrite();
  };

  const methods: Omit<UpdateLog, keyof LogEnd> = {
    recover(found) {
      for (const record of found as readonly LogRecord[]) {
        if (record.kind === 'copy') {
          state.copy = record.copy;
          state.base = record.base;
          state.updates = [];
        } else if (record.kind === 'updates') {
          state.updates.length = record.updates[0].index - state.base.index - 1;
          for (const update of record.updates) state.updates.push(update);
        }
      }
      state.durable = lastIndex();
      observer?.truncated(state.base.index + 1);
      for (const { index, term, request } of state.updates) {
        observer?.appended(index, term, { data: request.command, bytes: request.bytes });
      }
      if (found.length > 0) return false;
      storage.append({ kind: 'beginning' }, BEGINNING_BYTES);
      state.dirty = true;
      return true;
    },
    termAt(index) {
      const { base, updates } = state;
      return index === base.index ? base.term : updates[index - base.index - 1]?.term;
    },
    at: (index) => state.updates[index - state.base.index - 1],
    from(index, last, bytes) {
      const start = index - state.base.index - 1;
      let end = start;
      for (let size = 0; end < last - state.base.index && size < bytes; end++) {
        size += UPDATE_BYTES + state.updates[end].request.bytes;
      }
      return state.updates.slice(start, end);
    },
    write,
    cut(index) {
      if (index === lastIndex()) return;
      if (index > state.base.index) write([state.updates[index - state.base.index - 1]]);
      else install(state.copy);
    },
    install,
    compact(copy, kept) {
      const { base, updates } = state;
      const before = copy.position.index - kept;
      if (before > base.index) {
        const { index, term } = updates[before - base.index - 1];
        state.updates = updates.slice(before - base.index);
        state.base = { index, term };
      }
      state.copy = copy;
      rewrite({ snapshotBytes: copy.bytes });
    },
    synced(token) {
      if (state.syncing?.token !== token) return false;
      state.durable = Math.max(state.durable, state.syncing.reaches);
      state.syncing = undefined;
      if (token === state.dropsAt) state.dropsAt = 0;
      flush();
      return true;
    },
    flush,
  };
  return Object.assign(new LogEnd(state), methods);
}

/** A class, because a getter in an object literal keeps the whole run from being collected young. */
class LogEnd {
  readonly state: LogState;

  constructor(state: LogState) {
    this.state = state;
  }

  get last(): LogPosition {
    const { updates, base } = this.state;
    const update = updates[updates.length - 1];
    return update === undefined ? base : { index: update.index, term: update.term };
  }
}

/** The reason with which a process halts when its disk fails: it can no longer keep its promises. */
export const storageFailure = (error: StorageError): string => `its disk failed: ${error}`;
