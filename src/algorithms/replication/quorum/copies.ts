/**
 * A replica's data by key, and its records on disk. A record has all that was held of a key after a change, so later
 * ones supersede earlier ones; the log is compacted periodically. At most one sync is in flight; writes made meanwhile
 * share the next one.
 *
 * A *hint* says that a key is kept for one of its homes, which is away. Dynamo §4.6.
 */
import { getOrCreate } from '../../../core/get-or-create.ts';
import { mix32, mixIn } from '../../../core/hash.ts';
import type { Micros } from '../../../core/time.ts';
import type { Environment, ProcessId } from '../../environment.ts';
import { entriesBytes, entryBytes, type KeyEntry } from './messages.ts';
import type { QuorumOptions } from './options.ts';
import { LEAVES, type Ring } from './ring.ts';
import { reconcile, type Version, type Versions } from './versions.ts';

/** `home` still needs the key, which was written at `since` on the wall clock of the hint's holder. */
export interface Hint {
  readonly home: ProcessId;
  readonly key: string;
  readonly since: Micros;
}

type CopyRecord =
  /** Without versions: the key is not held any more. */
  | { readonly kind: 'held'; readonly entries: readonly KeyEntry[] }
  | { readonly kind: 'hints'; readonly hints: readonly Hint[] }
  /** These are not needed any more. */
  | { readonly kind: 'handed'; readonly hints: readonly Hint[] };

/** A reply to send once the earlier writes are on disk. */
export interface Confirmation {
  readonly to: ProcessId;
  readonly token: number;
  readonly stored?: KeyEntry;
}

export interface CopiesState {
  /**
   * The writer id for versions written here. A version replaces all earlier ones of its writer. So a replica that may
   * have forgotten one of its own versions, in a crash or by handing off a key, takes a new id.
   */
  writer: number;
  readonly held: Map<string, Versions>;
  readonly hints: Map<ProcessId, Map<string, Hint>>;
  /** Sums of the digests of keys, by part of the ring and leaf. A part is absent until it is used. */
  readonly trees: Map<number, number[]>;
  /** Records since the log began. */
  records: number;
  dirty: boolean;
  tokens: number;
  syncing: Confirmation[] | undefined;
  waiting: Confirmation[];
}

export interface Copies {
  readonly state: CopiesState;
  recover(records: readonly unknown[]): void;
  get(key: string): Versions;
  /** The digests of one part of the ring, by leaf. */
  tree(part: number): readonly number[];
  /** Merges versions from another replica, and returns the result. */
  take(key: string, versions: Versions): Versions;
  /** Keeps `key` for `home`. */
  keepFor(home: ProcessId, key: string): void;
  /** Replaces what is held of these keys and adds the hints, with one record for each kind. */
  takeAll(entries: readonly KeyEntry[], hints: readonly Omit<Hint, 'since'>[]): void;
  /** They have been handed on, or are too old: drops them, and keys that were held for no other reason. */
  drop(hints: readonly Hint[]): void;
  /** Drops keys whose deletion was marked so long ago. */
  collectTombstones(): void;
  /** Returns true if everything is on disk. Otherwise `synced` returns `confirmation` later. */
  confirm(confirmation: Confirmation): boolean;
  /** Returns the confirmations whose writes are now durable. */
  synced(token: number): readonly Confirmation[];
}

const RECORD_BYTES = 16;
const NOTHING: Versions = [];
const WORD = 4_294_967_296;
const emptyTree = (): number[] => new Array<number>(LEAVES).fill(0);

export function createCopies(
  environment: Environment,
  ring: Ring,
  { compactEvery, tombstoneGrace }: QuorumOptions,
): Copies {
  const { self, storage } = environment;
  const newWriter = (): number => Math.floor(environment.random() * WORD);
  const state: CopiesState = {
    writer: newWriter(),
    held: new Map(),
    hints: new Map(),
    trees: new Map(),
    records: 0,
    dirty: false,
    tokens: 0,
    syncing: undefined,
    waiting: [],
  };
  const { held, hints, trees } = state;

  const tree = (part: number): number[] => getOrCreate(trees, part, emptyTree);

  const addDigest = (key: string, change: number): void => {
    const { part, leaf } = ring.placeOf(key);
    const leaves = tree(part);
    leaves[leaf] = (leaves[leaf] + change) >>> 0;
  };
  const store = (key: string, versions: Versions): void => {
    if (versions.length === 0) held.delete(key);
    else held.set(key, versions);
  };
  const set = (key: string, versions: Versions): void => {
    addDigest(key, digestOf(versions) - digestOf(held.get(key) ?? NOTHING));
    store(key, versions);
  };

  /** A deletion whose mark may be collected. */
  const isCollectable = ({ deleted, time }: Version): boolean =>
    deleted && environment.wallClock() - time >= tombstoneGrace;

  const addHint = (hint: Hint): void => void getOrCreate(hints, hint.home, () => new Map()).set(hint.key, hint);
  const removeHint = (hint: Hint): void => deleteHint(hints, hint);

  const write = (record: CopyRecord, bytes: number): void => {
    storage.append(record, RECORD_BYTES + bytes);
    state.dirty = true;
    if (++state.records >= Math.max(compactEvery, held.size)) compact();
  };

  const compact = (): void => {
    const entries = [...held];
    const kept = [...hints.values()].flatMap((ofHome) => [...ofHome.values()]);
    const records: CopyRecord[] = [
      { kind: 'held', entries },
      { kind: 'hints', hints: kept },
    ];
    const snapshotBytes = records.length * RECORD_BYTES + entriesBytes(entries) + hintBytes(kept);
    storage.rewrite(records, snapshotBytes, { snapshotBytes });
    state.records = 0;
  };

  const flush = (): void => {
    if (state.syncing !== undefined || !state.dirty) return;
    state.dirty = false;
    state.syncing = state.waiting;
    state.waiting = [];
    storage.sync(++state.tokens);
  };

  const copies: Copies = {
    state,
    tree,
    recover(records) {
      for (const record of records as readonly CopyRecord[]) {
        if (record.kind === 'held') for (const [key, versions] of record.entries) store(key, versions);
        else for (const hint of record.hints) (record.kind === 'hints' ? addHint : removeHint)(hint);
      }
      for (const [key, versions] of held) addDigest(key, digestOf(versions));
    },
    get: (key) => held.get(key) ?? NOTHING,
    take(key, versions) {
      const before = copies.get(key);
      const after = reconcile(before, versions);
      // A collected tombstone must not come back from a replica that collects it later.
      if (after === before || (before.length === 0 && after.every(isCollectable))) return before;
      set(key, after);
      write({ kind: 'held', entries: [[key, after]] }, entryBytes(key, after));
      flush();
      return after;
    },
    keepFor(home, key) {
      // A newer hint must differ from one that is being delivered, or the acknowledgement of that one would drop it.
      const earlier = hints.get(home)?.get(key)?.since ?? Number.NEGATIVE_INFINITY;
      const hint = { home, key, since: Math.max(environment.wallClock(), earlier + 1) };
      addHint(hint);
      write({ kind: 'hints', hints: [hint] }, hintBytes([hint]));
      flush();
    },
    takeAll(entries, wanted) {
      const since = environment.wallClock();
      const added = wanted.map(({ home, key }) => ({ home, key, since }));
      for (const [key, versions] of entries) set(key, versions);
      added.forEach(addHint);
      // The log begins anew when these writes would have filled it, so that a restart does not read them all.
      state.records += entries.length + added.length;
      write({ kind: 'held', entries }, entriesBytes(entries));
      write({ kind: 'hints', hints: added }, hintBytes(added));
      flush();
    },
    drop(done) {
      done.forEach(removeHint);
      write({ kind: 'handed', hints: done }, hintBytes(done));
      const needed = (key: string): boolean =>
        ring.homes(key).includes(self) || [...hints.values()].some((ofHome) => ofHome.has(key));
      const entries = done.flatMap(({ key }): KeyEntry[] => (needed(key) ? [] : [[key, NOTHING]]));
      const isOwn = ({ vector }: Version): boolean => vector?.has(state.writer) === true;
      if (entries.some(([key]) => copies.get(key).some(isOwn))) state.writer = newWriter();
      for (const [key] of entries) set(key, NOTHING);
      if (entries.length > 0) write({ kind: 'held', entries }, entriesBytes(entries));
      flush();
    },
    collectTombstones() {
      const entries = [...held].flatMap(([key, versions]): KeyEntry[] =>
        versions.every(isCollectable) ? [[key, NOTHING]] : [],
      );
      if (entries.length === 0) return;
      for (const [key] of entries) set(key, NOTHING);
      write({ kind: 'held', entries }, entriesBytes(entries));
      flush();
    },
    confirm(confirmation) {
      if (state.dirty) state.waiting.push(confirmation);
      else if (state.syncing === undefined) return true;
      else state.syncing.push(confirmation);
      return false;
    },
    synced(token) {
      if (token !== state.tokens) return [];
      const done = state.syncing ?? [];
      state.syncing = undefined;
      flush();
      return done;
    },
  };
  return copies;
}

/** Keeps a newer hint for the same key. */
function deleteHint(hints: CopiesState['hints'], { home, key, since }: Hint): void {
  const ofHome = hints.get(home);
  if (ofHome?.get(key)?.since !== since) return;
  ofHome.delete(key);
  if (ofHome.size === 0) hints.delete(home);
}

const hintBytes = (hints: readonly Hint[]): number => hints.reduce((sum, { key }) => sum + 2 * 8 + key.length, 0);

/** A digest of a key's versions, below 2³². 0 if there are none. */
export function digestOf(versions: Versions): number {
  let digest = 0;
  for (const { writer, time } of versions) {
    const hash = mixIn(mixIn(writer, time >>> 0), Math.floor(time / WORD));
    digest = (digest + mix32(hash)) >>> 0;
  }
  return digest;
}
