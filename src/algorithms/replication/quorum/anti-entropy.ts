/**
 * Anti-entropy: two replicas compare what both should have, and each pulls what differs (`pulls.ts`). Dynamo §4.7.
 *
 * Each part of the ring has a tree of digests. It is a Merkle tree of one level: with `LEAVES` leaves a part, a comparison of
 * all is a kilobyte or two, which deeper trees would save now and then.
 */
import type { ProcessId } from '../../environment.ts';
import { type Copies, digestOf } from './copies.ts';
import type { KeyEntry, QuorumMessage, Tree } from './messages.ts';
import type { Pulls } from './pulls.ts';
import type { Ring } from './ring.ts';

export interface AntiEntropy {
  /** Begins to compare with the next of the other replicas. */
  begin(): void;
  receive(from: ProcessId, message: QuorumMessage): void;
}

export function createAntiEntropy(
  self: ProcessId,
  replicas: readonly ProcessId[],
  ring: Ring,
  copies: Copies,
  pulls: Pulls,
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
    const keys = within(leaves).flatMap(([key, versions]) => (digestOf(versions) === theirs.get(key) ? [] : [key]));
    if (keys.length > 0) send(to, { kind: 'quorum/offer', keys });
    const wanted = [...theirs.keys()].filter((key) => digestOf(copies.get(key)) !== theirs.get(key));
    pulls.want(to, wanted);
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
      else if (message.kind === 'quorum/offer') pulls.want(from, message.keys);
      else if (message.kind === 'quorum/pull') pulls.answer(from, message);
      else if (message.kind === 'quorum/exchange') pulls.receive(from, message);
    },
  };
}
