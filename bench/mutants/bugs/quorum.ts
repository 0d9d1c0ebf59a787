/** Quorum replication: which versions stand, and which replicas have them when a write is acknowledged. */
import type { Mutant } from '../mutant.ts';

export const quorum: readonly Mutant[] = [
  {
    id: 'H13',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'a write that arrives during a sync is acknowledged when that sync ends',
    source: 'devised here; see: a sync covers only what was written before it began',
    properties: ['write-quorum', 'quorum-reads', 'acknowledged-writes-kept'],
    pattern:
      'W = 2 without handoff: a write reaches two replicas while each syncs an earlier one, and is acknowledged when those syncs end. Both lose power before their next sync ends, and the write is gone.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: 'state.waiting.push(confirmation);',
        replace: '(state.syncing ?? state.waiting).push(confirmation);',
      },
    ],
  },
  {
    id: 'H14',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'the acknowledgement of a handoff also drops a newer hint for the same key',
    source: 'Dynamo §4.6: a hinted copy may be deleted only once it has been delivered',
    properties: ['hinted-handoff', 'liveness', 'write-quorum', 'quorum-reads', 'acknowledged-writes-kept'],
    pattern:
      'Sloppy handoff, no repair: while a substitute hands a key to its returned home, a coordinator that still considers the home down stores a newer version there. The acknowledgement deletes that version and its hint, so the home never gets it.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: 'ofHome?.get(key)?.since !== since',
        replace: 'ofHome === undefined',
      },
    ],
  },
  {
    id: 'H15',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'a blocking read repair counts a stale replica when the repair is sent, not when it is acknowledged',
    source: 'Cassandra documentation, "Read repair": monotonic quorum reads',
    properties: ['quorum-reads'],
    pattern:
      'N = 3, R = W = 2, no handoff, blockingReadRepair: a write reaches only A, a read of A and B returns it, and the repair of B is lost. A later read of B and C returns the older value.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/quorum/coordinator.ts',
        find: 'peers.length - stale.length;',
        replace: 'peers.length;',
      },
    ],
  },
  {
    id: 'J14',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'compaction writes the values but not the hints',
    source: 'Dynamo §4.6: hinted replicas are kept in a local database until they are delivered',
    properties: ['hinted-handoff', 'liveness', 'acknowledged-writes-kept'],
    pattern:
      'A replica stores a hint for an unreachable home replica, compacts its log, and restarts. Without anti-entropy or a read, the home replica never gets the write.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: "      { kind: 'hints', hints: kept },\n",
        replace: '',
      },
    ],
  },
  {
    id: 'J15',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'a write that changes nothing is acknowledged at once, although the sync of its first copy is in flight',
    source: 'Dynamo §4.5: W replicas have stored a write before it succeeds',
    properties: ['write-quorum', 'acknowledged-writes-kept', 'quorum-reads'],
    pattern:
      'A replica receives a version twice, by duplication or through a repair, while its slow disk syncs the first copy. It acknowledges the second, the client is answered, and the replica crashes before the sync ends.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: '      if (state.dirty) state.waiting.push(confirmation);\n      else if (state.syncing === undefined) return true;\n      else state.syncing.push(confirmation);\n',
        replace: '      if (!state.dirty) return true;\n      state.waiting.push(confirmation);\n',
      },
    ],
  },
  {
    id: 'J16',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'a restart loads the keys but does not rebuild their Merkle tree',
    source: 'Dynamo §4.7: equal digests mean equal data',
    properties: ['liveness', 'acknowledged-writes-kept'],
    pattern:
      'With handoff off, a replica misses the first write of a key, and the replicas that have it restart. All digests of its leaf are 0, so anti-entropy never repairs the key.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: '      for (const [key, versions] of held) addDigest(key, digestOf(versions));\n',
        replace: '',
      },
    ],
  },
  {
    id: 'N1',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'for two writes with the same timestamp, each replica keeps the one that it received first',
    source: 'Cassandra: ties between timestamps are broken by value',
    properties: ['liveness'],
    pattern: 'two writes at once, at two replicas',
    decisions: 2,
    // Without this, the shortcut for single versions lets the last one win, and anti-entropy makes the copies agree.
    patches: [
      {
        file: 'algorithms/replication/quorum/versions.ts',
        find: 'a.time === b.time ? a.writer > b.writer : a.time > b.time',
        replace: 'a.time >= b.time',
      },
      {
        file: 'algorithms/replication/quorum/versions.ts',
        find: 'if (isSingle && replaces(others[0], held[0])) return others;',
        replace: '',
      },
    ],
  },
  {
    id: 'N2',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'keeps the version that arrives last, so a repair restores an older one',
    source: 'Dynamo §4.4',
    properties: ['acknowledged-writes-kept', 'liveness'],
    pattern: 'a replica that was down, and a read that includes it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: 'const after = reconcile(before, versions);',
        replace: 'const after = versions.length > 0 ? versions : before;',
      },
    ],
  },
  {
    id: 'N3',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'the later of two siblings replaces the other, although its writer had not seen it',
    source: 'Dynamo §4.4',
    properties: ['acknowledged-writes-kept'],
    pattern: 'two appends at two replicas that are partitioned from each other',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/quorum/versions.ts',
        find: 'return a.vector === undefined ? isLater(a, b) : (a.vector.get(b.writer) ?? Number.NEGATIVE_INFINITY) >= b.time;',
        replace: 'return isLater(a, b);',
      },
    ],
  },
  {
    id: 'N4',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'reuses its writer id after a crash, so its next version replaces one that it has forgotten',
    source: 'Preguiça et al., Dotted Version Vectors (2010)',
    properties: ['acknowledged-writes-kept'],
    pattern: 'an append, its coordinator restarts, another append there',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: 'writer: newWriter(),',
        replace: 'writer: self,',
      },
    ],
  },
  {
    id: 'N5',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'drops a hint when it has sent it, not when it has been delivered',
    source: 'Dynamo §4.6',
    properties: ['acknowledged-writes-kept', 'liveness'],
    pattern: 'two home replicas of a key are down, a write, and the hinted handoff is lost',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/quorum/hinted-handoff.ts',
        find: "send(home, { kind: 'quorum/write', entries, token, hasMore });",
        replace: "send(home, { kind: 'quorum/write', entries, token, hasMore });\n    copies.drop(chosen);",
      },
    ],
  },
  {
    id: 'N6',
    protocol: 'quorum',
    set: 'seen',
    wrong: 'acknowledges a version before it is on disk',
    source: 'KIP-966; Dynamo §6 trades it away on purpose',
    properties: ['acknowledged-writes-kept'],
    pattern: 'a write, and a power failure of all replicas',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/quorum/copies.ts',
        find: 'if (state.dirty) state.waiting.push(confirmation);',
        replace: 'if (state.syncing !== undefined || state.dirty) return true;',
      },
    ],
  },
  {
    id: 'UN7',
    protocol: 'quorum',
    set: 'unseen',
    wrong:
      'a late answer changes the result of a blocking read repair, and replicas with the earlier result still count',
    source: 'Cassandra documentation, “Read repair”: monotonic quorum reads',
    properties: ['quorum-reads'],
    pattern: 'two partial writes, an answer that arrives during a repair, and a second read without that replica',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/replication/quorum/coordinator.ts',
        find: 'operation.result ??= operation.versions;',
        replace: 'operation.result = operation.versions;',
      },
    ],
  },
];
