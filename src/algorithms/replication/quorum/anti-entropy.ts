/**
 * Anti-entropy: two replicas compare what both should have, and exchange what differs. Dynamo §4.7.
 *
 * Each part of the ring has a tree of digests. It is a Merkle tree of one level: with `LEAVES` leaves a part, a comparison of
 * all is a kilobyte or two, which deeper trees would save now and then.
 */
import type { ProcessId } from '../../environment.ts';
import { type Copies, digestOf } from './copies.ts';
import { entryBytes, type KeyEntry, type QuorumMessage, type Tree } from './messages.ts';
import type { Ring } from './ring.ts';
import type { Versions } from './versions.ts';

export interface AntiEntropy {
  /** Begins to compare with the next of the other replicas. */
  begin(): void;
  receive(from: ProcessId, message: QuorumMessage): void;
}

/** The size limit of the keys in one message. */
const BATCH_BYTES = 512 * 1024;
const NOTHING: Versions = [];

export function createAntiEntropy(
  self: ProcessId,
  replicas: readonly ProcessId[],
  ring: Ring,
  copies: Copies,
  send: (to: ProcessId, message: QuorumMessage) => void,
): AntiEntropy {
  const others = replicas.filter((peer) => peer !== self && ring.shared(self, peer).length > 0);
  let turn = replicas.indexOf(self);

  const treeOf = (part: number): Tree => ({ part, leaves: [...copies.tree(part)] });

  function compare(from: ProcessId, theirs: readonly Tree[]): void {
    const leaves = theirs.map(({ part, leaves: sums }) => ({
      part,
      leaves: sums.flatMap((sum, leaf) => (sum === copies.tree(part)[leaf] ? [] : [leaf])),
    }));
    if (leaves.every((tree) => tree.leaves.length === 0)) return;
    const keys = new Map(within(leaves).map(([key, versions]) => [key, digestOf(versions)]));
    send(from, { kind: 'quorum/differ', keys, leaves });
  }

  /** What is held of the keys in these leaves. */
  function within(trees: readonly Tree[]): KeyEntry[] {
    const chosen = new Map(trees.map(({ part, leaves }) => [part, new Set(leaves)]));
    return [...copies.state.held].filter(([key]) => {
      const { part, leaf } = ring.placeOf(key);
      return chosen.get(part)?.has(leaf) === true;
    });
  }

  function offer(to: ProcessId, theirs: ReadonlyMap<string, number>, leaves: readonly Tree[]): void {
    const mine = new Map(within(leaves));
    let entries: KeyEntry[] = [];
    let bytes = 0;
    const flush = (): void => {
      if (entries.length > 0) send(to, { kind: 'quorum/exchange', entries });
      entries = [];
      bytes = 0;
    };
    for (const key of new Set([...theirs.keys(), ...mine.keys()])) {
      const versions = mine.get(key) ?? NOTHING;
      if (digestOf(versions) === (theirs.get(key) ?? 0)) continue;
      entries.push([key, versions]);
      bytes += entryBytes(key, versions);
      if (bytes >= BATCH_BYTES) flush();
    }
    flush();
  }

  return {
    begin() {
      if (others.length === 0) return;
      const peer = others[turn++ % others.length];
      send(peer, { kind: 'quorum/compare', trees: ring.shared(self, peer).map(treeOf) });
    },
    receive(from, message) {
      if (message.kind === 'quorum/compare') compare(from, message.trees);
      else if (message.kind === 'quorum/differ') offer(from, message.keys, message.leaves);
      else if (message.kind === 'quorum/exchange') {
        const news = message.entries.flatMap(([key, versions]): KeyEntry[] => {
          const held = copies.take(key, versions);
          return digestOf(held) === digestOf(versions) ? [] : [[key, held]];
        });
        if (news.length > 0) send(from, { kind: 'quorum/write', entries: news });
      }
    },
  };
}
