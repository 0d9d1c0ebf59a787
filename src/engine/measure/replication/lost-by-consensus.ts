/**
 * Counts the acknowledged writes that a consensus store has lost, which takes a fault outside its fault model (lost fsyncs, disk wipes) or
 * a bug. When a replica applies a different entry at an index than was applied there before, the history has forked, and every
 * acknowledged write from that index on is lost. Terms alone cannot show this: a cluster that has lost its disks starts again at term 1.
 */

import { grown } from '../../../core/grown.ts';
import { mixIn } from '../../../core/hash.ts';
import type { Micros } from '../../../core/time.ts';
import type { Trace } from '../../kernel/trace.ts';
import { subscribeToWrites } from './client-writes.ts';
import type { WriteLossWatcher } from './note-lost-writes.ts';
import { createSkippedAcknowledgements, type SkippedAcknowledgements } from './skipped-acknowledgements.ts';

export interface ConsensusStore {
  readonly name: string;
  /** For a shard: the store that its losses are added to. */
  readonly store?: string;
  /** The last index of the log that the store can go on with. Finds losses that no later write has revealed. */
  readonly lastIndex?: () => number;
}

/** An entry takes 16 bits, because a long run has many millions: this flag, and a hash of its term and command that is never 0. */
const ACKNOWLEDGED = 0x8000;
const HASH = 0x7fff;

export const entryHash = (digest: number, term: number): number => 1 + ((mixIn(digest, term) >>> 2) % HASH);

/** How a fork loses writes. */
export const OVERWRITTEN = 'committed entries overwritten';

interface History {
  entries: Uint16Array;
  last: number;
  lost: number;
  readonly skipped: SkippedAcknowledgements;
}

/** Counts the losses from `start` on. The returned function gives the counts by store at the end of the run. */
export function watchConsensusLosses(
  trace: Pick<Trace, 'subscribe'>,
  stores: readonly ConsensusStore[],
  start: Micros,
  onLoss?: WriteLossWatcher,
): () => Record<string, { readonly lostWrites: number }> {
  if (stores.length === 0) return () => ({});
  const histories = new Map(
    stores.map(({ name }): [string, History] => [
      name,
      { entries: new Uint16Array(64), last: 0, lost: 0, skipped: createSkippedAcknowledgements() },
    ]),
  );

  trace.subscribe('apply', ({ time, service, index, term, digest }) => {
    const history = histories.get(service);
    if (history === undefined) return;
    const hash = entryHash(digest, term);
    const known = index <= history.last ? history.entries[index] & HASH : 0;
    if (known === hash) return;
    if (known !== 0) {
      const gone = cutFrom(history, index);
      if (time >= start) {
        history.lost += gone;
        onLoss?.(service, gone, { time, cause: OVERWRITTEN });
      }
    }
    record(history, index, hash);
  });
  subscribeToWrites(trace, ({ service, type, position }) => {
    if (type !== 'ok' || position === undefined) return;
    const history = histories.get(service);
    if (history === undefined) return;
    // A replica applies a write before it answers, so an index beyond the history was cut while the answer was in flight.
    if (position.index > history.last) history.lost++;
    else history.entries[position.index] |= ACKNOWLEDGED;
  });
  trace.subscribe('skipped-writes', ({ service, index, count }) => histories.get(service)?.skipped.add(index, count));

  return () => {
    const lost: Record<string, { lostWrites: number }> = {};
    for (const { name, store = name, lastIndex } of stores) {
      const history = histories.get(name)!;
      const beyond = cutFrom(history, (lastIndex?.() ?? history.last) + 1);
      onLoss?.(store, beyond);
      lost[store] = { lostWrites: (lost[store]?.lostWrites ?? 0) + history.lost + beyond };
    }
    return lost;
  };
}

function record(history: History, index: number, hash: number): void {
  if (index >= history.entries.length) history.entries = grown(history.entries, 2 * index);
  history.entries[index] = hash;
  history.last = Math.max(history.last, index);
}

/** Forgets the entries from `index` on, and returns how many of them were acknowledged. */
function cutFrom(history: History, index: number): number {
  const cut = history.entries.subarray(index, history.last + 1);
  const acknowledged = cut.reduce((count, entry) => count + Number(entry >= ACKNOWLEDGED), 0);
  cut.fill(0);
  history.last = Math.min(history.last, index - 1);
  return acknowledged + history.skipped.cutAfter(index - 1);
}
