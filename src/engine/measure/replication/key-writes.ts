/** The writes of clients, key by key. Their reads, and the values left at the end, are checked against these. */
import type { SkippedKeyWrite } from '../../../algorithms/replication/replication.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { OperationObservation } from '../../kernel/observation.ts';
import type { ObservedWrite } from './client-writes.ts';

export interface KeyWrite {
  readonly id: number;
  readonly f: OperationObservation['f'];
  readonly value: unknown;
  readonly invokedAt: Micros;
  /** Infinity as long as its outcome is unknown: it may take effect at any time. */
  endedAt: Micros;
  /** For a write in skipped time: how many writes it stands for. */
  count?: number;
}

/** The writes of one key, in the order in which they were invoked. */
export type KeyWrites = readonly KeyWrite[];

/** At least this many writes of a key stay objects. Older ones are rarely needed, and move to columns that take less memory. */
const RECENT = 1000;
/** Bounds the columns of one store to about 130 MB. Beyond it the oldest writes are forgotten. */
const OLDER_MAX = 4_000_000;
/** A key keeps this many writes of skipped time apart. Earlier ones are merged. */
const SKIPPED_MAX = 4;

/** The older writes of one key, in the order in which they were invoked. */
export interface OlderWrites {
  readonly f: KeyWrite['f'][];
  /** What each left behind: null for a deletion, the new value for a `cas`. */
  readonly value: unknown[];
  readonly invokedAt: Micros[];
  readonly endedAt: Micros[];
}

export interface WrittenKeys {
  /** Takes in what became of an operation. */
  note(operation: ObservedWrite): void;
  noteSkipped(write: SkippedKeyWrite): void;
  /** The recent writes of a key. */
  of(key: string): KeyWrites;
  older(key: string): OlderWrites | undefined;
  /** The recent writes, preceded by the older ones unless a recent write has replaced them by making `left`. */
  relevantTo(key: string, left: unknown): KeyWrites;
  keys(): Iterable<string>;
  /** Forgets the writes that had been replaced by then, and the earlier ones of unknown outcome. Not for archived writes. */
  forgetBefore(time: Micros): void;
  /** False if a forgotten write may have been a fresh value for this read. */
  canJudge(key: string, found: unknown, invokedAt: Micros): boolean;
}

/** `isArchived`: the older writes of a busy key move to columns. */
export function createWrittenKeys({ isArchived = true } = {}): WrittenKeys {
  const written = new Map<string, KeyWrite[]>();
  const archives = new Map<string, OlderWrites>();
  let archived = 0;
  let forgottenBefore = Number.NEGATIVE_INFINITY;
  /** The keys with a forgotten write that may still take effect. */
  const uncertain = new Set<string>();
  const archive = (key: string, writes: KeyWrites): void => {
    const older = getOrCreate(archives, key, (): OlderWrites => ({ f: [], value: [], invokedAt: [], endedAt: [] }));
    for (const { f, value, invokedAt, endedAt } of writes) {
      older.f.push(f === 'cas' ? 'write' : f);
      older.value.push(f === 'cas' ? (value as readonly unknown[])[1] : f === 'delete' ? null : value);
      older.invokedAt.push(invokedAt);
      older.endedAt.push(endedAt);
    }
    archived += writes.length;
    if (archived <= OLDER_MAX) return;
    const forgotten = Math.max(writes.length, older.f.length >>> 2);
    for (const column of Object.values(older)) column.splice(0, forgotten);
    archived -= forgotten;
  };
  return {
    note({ type, f, key, id, value, time, invokedAt }) {
      const writes = written.get(key);
      if (type === 'invoke') {
        const write = { id, f, value, invokedAt, endedAt: Number.POSITIVE_INFINITY };
        if (writes === undefined) written.set(key, [write]);
        else if (writes.push(write) > 2 * RECENT && isArchived) archive(key, writes.splice(0, RECENT));
        return;
      }
      if (type === 'info' || writes === undefined) return;
      let at = writes.length - 1;
      while (at >= 0 && writes[at].id !== id) at--;
      if (at < 0) return;
      if (type === 'ok') writes[at].endedAt = time;
      else writes.splice(at, 1);
    },
    noteSkipped({ key, value, time, count }) {
      const writes = getOrCreate(written, key, (): KeyWrite[] => []);
      const earlier = writes.filter((write) => write.count !== undefined);
      if (earlier.length >= SKIPPED_MAX) {
        earlier[1].count = (earlier[1].count ?? 0) + (earlier[0].count ?? 0);
        writes.splice(writes.indexOf(earlier[0]), 1);
      }
      writes.push({ id: -1, f: 'write', value, invokedAt: time, endedAt: time, count });
    },
    of: (key) => written.get(key) ?? [],
    older: (key) => archives.get(key),
    relevantTo(key, left) {
      const recent = written.get(key) ?? [];
      const older = archives.get(key);
      if (older === undefined || recent.some((write) => write.f !== 'append' && hasMade(write, left))) return recent;
      const { value, invokedAt, endedAt } = older;
      const restored = older.f.map((f, i) => ({
        id: -1,
        f,
        value: value[i],
        invokedAt: invokedAt[i],
        endedAt: endedAt[i],
      }));
      return [...restored, ...recent];
    },
    keys: () => written.keys(),
    forgetBefore(time) {
      forgottenBefore = time;
      written.forEach((writes, key) => {
        if (writes.length > 1 && dropBefore(writes, time)) uncertain.add(key);
      });
    },
    canJudge: (key, found, invokedAt) =>
      invokedAt >= forgottenBefore &&
      (found === null || !uncertain.has(key) || written.get(key)!.some((write) => hasMade(write, found))),
  };
}

/** Returns whether it has dropped a write of unknown outcome. One such deletion stays, since it explains every empty read. */
function dropBefore(writes: KeyWrite[], time: Micros): boolean {
  let replacedBefore = Number.NEGATIVE_INFINITY;
  let deletion: KeyWrite | undefined;
  for (const write of writes) {
    if (write.endedAt < time) replacedBefore = write.invokedAt;
    else if (write.f === 'delete' && write.endedAt === Number.POSITIVE_INFINITY) deletion ??= write;
  }
  let kept = 0;
  let hasDroppedUnknown = false;
  for (const write of writes) {
    if (write.endedAt === Number.POSITIVE_INFINITY && write.invokedAt < time && write !== deletion)
      hasDroppedUnknown = true;
    else if (write.endedAt >= replacedBefore) writes[kept++] = write;
  }
  writes.length = kept;
  return hasDroppedUnknown;
}

/** Whether it may have made `found`, which may be a list of what several have written; null is what deletions leave. */
export function hasMade({ f, value }: KeyWrite, found: unknown): boolean {
  if (f === 'delete') return found === null;
  const written = f === 'cas' ? (value as readonly unknown[])[1] : value;
  return Array.isArray(found) ? found.includes(written) : found === written;
}
