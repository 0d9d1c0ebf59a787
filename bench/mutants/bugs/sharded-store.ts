/**
 * Splits and merges of a sharded store. TiKV and CockroachDB change all replicas on a node in place, and this store hands keys from one
 * log to another. So a mutant with a report as its source makes the same mistake in this protocol, and is not the same code.
 */
import type { Mutant } from '../mutant.ts';

export const shardedStore: readonly Mutant[] = [
  {
    id: 'RG1',
    protocol: 'raft',
    isSharded: true,
    set: 'seen',
    wrong: 'takes the order of an earlier split for a new one, because the range has the same span again',
    source: 'after tikv#6460',
    properties: ['liveness', 'range-ownership'],
    pattern: 'split, merge; a copy of the order to split arrives late',
    decisions: 3,
    patches: [
      {
        file: 'service-kinds/sharded-store/replica/range-state.ts',
        find: 'order.generation !== state.generation',
        replace: 'order.at >= state.end',
      },
      {
        file: 'service-kinds/sharded-store/replica/range-replica.ts',
        find: 'message.order.generation >= generation',
        replace: 'message.order.at < this.state.end',
      },
    ],
  },
  {
    id: 'RG2',
    protocol: 'raft',
    isSharded: true,
    set: 'seen',
    wrong: 'keeps serving reads of keys that it has released, although the new owner may already take writes',
    source: 'after tikv#8034',
    properties: ['linearizability'],
    pattern: 'write, split or merge, read while the release is committed',
    decisions: 3,
    patches: [
      {
        file: 'service-kinds/sharded-store/replica/range-replica.ts',
        find: 'else if (!covers(this.state, read.position)) this.refuseKey(read);',
        replace: '',
      },
    ],
  },
  {
    id: 'RG3',
    protocol: 'raft',
    isSharded: true,
    set: 'seen',
    wrong: 'a delayed handoff overwrites the range that has already adopted it',
    source: 'after tikv#529',
    properties: ['range-ownership', 'linearizability'],
    pattern: 'split; the handoff is repeated',
    decisions: 2,
    patches: [
      {
        file: 'service-kinds/sharded-store/replica/range-state.ts',
        find: 'if (target.generation !== state.generation) return false;',
        replace: '',
      },
      {
        file: 'service-kinds/sharded-store/replica/range-replica.ts',
        find: 'this.state.generation > handoff.target.generation',
        replace: 'false',
      },
    ],
  },
  {
    id: 'RG4',
    protocol: 'raft',
    isSharded: true,
    set: 'seen',
    wrong: 'a snapshot that spans a merge does not widen the replica that receives it',
    source: 'after cockroach#29080',
    properties: ['range-ownership'],
    pattern: 'a replica lags during a merge and gets a snapshot',
    decisions: 3,
    patches: [
      {
        file: 'service-kinds/sharded-store/replica/range-replica.ts',
        find: 'this.state = restoreRange(data as RangeSnapshot);',
        replace:
          'const { start, end } = this.state;\n          this.state = restoreRange(data as RangeSnapshot);\n          if (start < end) this.state.end = Math.min(end, this.state.end);',
      },
    ],
  },
  {
    id: 'RG5',
    protocol: 'raft',
    isSharded: true,
    set: 'seen',
    wrong: 'hands keys over without the client sessions, so a retried write is applied twice',
    source: 'Raft dissertation §6.3',
    properties: ['linearizability'],
    pattern: 'an append loses its answer, the range splits, the client retries',
    decisions: 4,
    patches: [
      {
        file: 'service-kinds/sharded-store/replica/range-state.ts',
        find: 'contentOf(released, sessions)',
        replace: 'contentOf(released, { ...sessions, records: new Map() })',
      },
    ],
  },
  {
    id: 'RG6',
    protocol: 'raft',
    isSharded: true,
    set: 'seen',
    wrong: 'checks that it owns a key when a write arrives, and not when it is applied',
    source: 'devised here',
    properties: ['linearizability'],
    pattern: 'a write arrives while the release is committed; read',
    decisions: 3,
    patches: [
      {
        file: 'service-kinds/sharded-store/replica/range-replica.ts',
        find: 'covers(this.state, position)',
        replace: 'true',
      },
    ],
  },
];
