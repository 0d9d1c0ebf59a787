/** Follows what clients write and read, key by key: staleness, and, where there is no log, writes that are lost. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { Trace } from '../../kernel/trace.ts';
import { isMeasured } from '../measured-requests.ts';
import { type ObservedWrite, subscribeToWrites } from './client-writes.ts';
import { createWrittenKeys, hasMade, type KeyWrite, type WrittenKeys } from './key-writes.ts';
import { lostFrom } from './lost-writes-by-key.ts';
import type { WriteLossWatcher } from './note-lost-writes.ts';
import { createSkippedAcknowledgements } from './skipped-acknowledgements.ts';
import { watchStaleReads } from './stale-reads.ts';
import type { StoreWatch, WatchedStore } from './watch-stores.ts';

/** Writes that only serve to judge reads are forgotten in batches of this many. */
const BATCH = 20_000;
/** Reads that are far behind keep more batches, up to about 100 MB. Beyond that, their staleness is a lower bound. */
const BATCHES_MAX = 50;

export const watchKeys: StoreWatch = (trace, store) => {
  const { name, shards = [], left, isWriteOnly } = store;
  if (isWriteOnly && left === undefined) return () => ({});
  const services = new Set([name, ...shards]);
  const written = createWrittenKeys({ isArchived: left !== undefined });
  const { mostBehind, figures } = watchStaleReads(trace, store, services, written);
  trace.subscribe('skipped-writes', ({ service, keys }) => service === name && keys.forEach(written.noteSkipped));
  if (left === undefined) {
    keepRecentWrites(trace, services, written, mostBehind);
    return figures;
  }
  subscribeToWrites(trace, (write) => write.service === name && written.note(write));
  const lostWrites = watchLostKeys(trace, store, left, written);
  return () => ({ lostWrites: lostWrites(), ...figures() });
};

/** Keeps the last batch, and the writes of twice the time by which a read has been behind. */
function keepRecentWrites(
  trace: Pick<Trace, 'subscribe'>,
  services: ReadonlySet<string>,
  written: WrittenKeys,
  mostBehind: () => Micros,
): void {
  const batchStarts: Micros[] = [];
  let count = 0;
  const note = (write: ObservedWrite): void => {
    if (!services.has(write.service)) return;
    written.note(write);
    if (write.type !== 'invoke' || ++count % BATCH !== 0) return;
    const neededFrom = write.time - 2 * mostBehind();
    if (batchStarts.length >= BATCHES_MAX || batchStarts[0] <= neededFrom) written.forgetBefore(batchStarts.shift()!);
    batchStarts.push(write.time);
  };
  // The keys of probes are never read.
  trace.subscribe('operation', (operation) => operation.f !== 'read' && !operation.probe && note(operation));
  trace.subscribe('server-write', note);
}

function watchLostKeys(
  trace: Pick<Trace, 'subscribe'>,
  { name, period, lastIndex, onWipe, onLoss }: WatchedStore,
  left: (key: string) => unknown,
  written: WrittenKeys,
): () => number {
  /** By key and time of invocation: the writes whose last copy was wiped. A later write of the key would hide that. */
  const wiped = new Map<string, Map<number, KeyWrite>>();
  /** A store with both `left` and `lastIndex` gets skipped writes only as counts. They are lost with the last disk that has their index. */
  const counted = createSkippedAcknowledgements();
  let lostInBulk = 0;
  onWipe?.((before) => {
    if (lastIndex !== undefined) lostInBulk += counted.cutAfter(lastIndex());
    for (const key of written.keys()) {
      const had = before(key);
      const has = left(key);
      if (had === has) continue;
      const writes = written.relevantTo(key, has);
      const earlier = new Set(lostFrom(writes, had));
      for (const write of lostFrom(writes, has))
        if (!earlier.has(write)) getOrCreate(wiped, key, () => new Map()).set(write.invokedAt, { ...write });
    }
  });

  trace.subscribe('skipped-writes', ({ service, index, count }) => {
    if (service === name && lastIndex !== undefined) counted.add(index, count);
  });

  return () => {
    let lostWrites = 0;
    const lose: WriteLossWatcher = (store, count, found) => {
      lostWrites += count;
      onLoss?.(store, count, found);
    };
    lose(name, lostInBulk);
    for (const key of written.keys()) {
      const value = left(key);
      for (const { invokedAt, count = 1 } of lostFrom(written.relevantTo(key, value), value)) {
        if (isMeasured(period, invokedAt) && wiped.get(key)?.has(invokedAt) !== true)
          lose(name, count, { time: invokedAt, cause: 'replaced by an older write' });
      }
      // A hint may have brought a write back.
      for (const write of wiped.get(key)?.values() ?? []) if (!hasMade(write, value)) lose(name, write.count ?? 1);
    }
    return Math.round(lostWrites);
  };
}
