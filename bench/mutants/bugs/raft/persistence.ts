/** Raft: what must be on the disk, when, and what a restart recovers. */
import type { Mutant } from '../../mutant.ts';
import { LOST, LOST_ENTRY, STUCK, TWO_LEADERS } from '../../symptoms.ts';

export const raftPersistence: readonly Mutant[] = [
  {
    id: 'D1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a follower acknowledges before its disk has synced',
    source: 'Vanlightly raft-tlaplus RaftFsync.tla, yugabyte-db#23453',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'power failure of a majority',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: 'const index = Math.min(state.matchedIndex, state.stableIndex);',
        replace: 'const index = state.matchedIndex;',
      },
      {
        file: 'algorithms/consensus/raft/apply-and-sync.ts',
        find: 'if (state.answerDue && state.matchedIndex <= state.stableIndex) answerAppends(raft);',
        replace: 'if (state.answerDue) answerAppends(raft);',
      },
    ],
  },
  {
    id: 'D2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the leader counts itself before its own disk has synced',
    source: 'etcd-io/etcd#14370, RaftFsync.tla',
    properties: [...LOST_ENTRY, 'commit-quorum', 'liveness'],
    pattern: 'power failure of the leader, a single replica suffices',
    decisions: 2,
    // A single replica commits before its proposal returns, and its clients wait for ever.
    patches: [
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: '  saveEntries(raft, entries);\n',
        replace:
          '  saveEntries(raft, entries);\n  leadership.progress.get(environment.self)!.match = index;\n  advanceCommit(raft, leadership);\n',
      },
    ],
  },
  {
    id: 'D4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a late sync completion marks entries as durable that have replaced the synced ones',
    source: 'etcd-io/raft rawnode.go (ABA)',
    properties: [...LOST_ENTRY, 'commit-quorum', 'liveness'],
    pattern: 'slow disk, leaders A, C, A',
    decisions: 4,
    // Whoever lost what it had acknowledged is never sent it again.
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: '  for (const sync of state.syncs) sync.stableIndex = Math.min(sync.stableIndex, from - 1);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'D9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'recovery keeps entries that later records replaced',
    source: 'devised here; see: later records on disk supersede earlier ones',
    properties: [...LOST_ENTRY, 'commit-quorum', 'exception', 'halted'],
    pattern: 'truncate, crash, restart',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: '    truncate(log, first);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'D18',
    protocol: 'raft',
    set: 'seen',
    wrong: 'truncating the log does not lower the durable index',
    source: 'Raft, Figure 2, "updated on stable storage before responding"',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'a deposed leader follows, then power failure',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: '  state.stableIndex = Math.min(state.stableIndex, from - 1);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'D20',
    protocol: 'raft',
    set: 'seen',
    wrong: 'compaction drops uncommitted entries from the disk',
    source: 'as databendlabs/openraft#511',
    properties: [...LOST_ENTRY, 'commit-quorum', 'halted'],
    pattern: 'a snapshot with entries after it, then power failure',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: 'entriesFrom(state.log, base.index + 1, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY)',
        replace:
          'entriesFrom(state.log, base.index + 1, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY).filter((entry) => entry.index <= snapshot.index)',
      },
    ],
  },
  {
    id: 'D22',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a failed sync is retried as if no data had been lost',
    source: 'devised here; see: what PostgreSQL did until 2018 (fsyncgate)',
    properties: [
      'monotonic-term',
      'one-vote-per-term',
      'leader-completeness',
      'state-machine-agreement',
      'durable-acknowledgement',
      'commit-quorum',
      'halted',
    ],
    pattern: 'a full disk for a while, then power failure',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: "  if (failed.purpose === 'log') {\n    halt(",
        replace: "  if (failed.purpose === 'log') {\n    if (failed.operations < 0) halt(",
      },
    ],
  },
  {
    id: 'E4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'keeps term and vote in memory only',
    source: 'ktoso/akka-raft#62, tikv/tikv#3572',
    properties: [...TWO_LEADERS, 'monotonic-term'],
    pattern: 'crash and restart between two vote requests of one term',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: "  environment.storage.append({ kind: 'hard-state', term: state.term, votedFor: state.votedFor }, HARD_STATE_BYTES);\n",
        replace: '',
      },
    ],
  },
  {
    id: 'E4c',
    protocol: 'raft',
    set: 'seen',
    wrong: 'recovers the term but not the vote',
    source: 'Raft, Figure 2: votedFor is persistent state',
    properties: TWO_LEADERS,
    pattern: 'crash and restart between two vote requests of one term',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: '    state.votedFor = record.votedFor;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'J1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a completed sync releases all waiting votes, even those written after it began',
    source: 'Raft, Figure 2: state is on stable storage before a response is sent',
    properties: [...TWO_LEADERS, 'promise-kept', 'durable-acknowledgement', 'monotonic-term'],
    pattern:
      'A replica grants a vote while an earlier sync is in flight, and sends it when that sync ends. It crashes before the next sync ends, restarts, and votes for another candidate of the same term.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: 'while (state.deferred.length > 0 && state.deferred[0].operations <= state.durableOperations) {',
        replace: 'while (state.deferred.length > 0) {',
      },
    ],
  },
  {
    id: 'LD6',
    protocol: 'raft',
    set: 'seen',
    wrong: 'installing a snapshot drops the vote from the disk',
    source: 'Raft, Figure 2: persistent state',
    properties: [...LOST, ...TWO_LEADERS, 'monotonic-term'],
    pattern: 'a voter lags, installs a snapshot and restarts, all in one term',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: "    { kind: 'hard-state', term: state.term, votedFor: state.votedFor },\n",
        replace:
          "    { kind: 'hard-state', term: state.term, votedFor: purpose === 'install' ? undefined : state.votedFor },\n",
      },
    ],
  },
  {
    id: 'LD7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'recovery from a torn write also discards the last intact record',
    source: 'Raft, Figure 2: persistent state',
    properties: [...LOST, ...TWO_LEADERS, 'monotonic-term'],
    pattern: 'a torn write directly after an acknowledged entry',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: 'recover(state, records);',
        replace: "recover(state, integrity === 'torn' ? records.slice(0, -1) : records);",
      },
    ],
  },
  {
    id: 'M7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a replica without entries does not save term and vote',
    source: 'tikv/tikv#3572, #9579',
    properties: [...TWO_LEADERS, 'monotonic-term'],
    pattern: 'crash and restart between two vote requests of the first term',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: "  environment.storage.append({ kind: 'hard-state', term: state.term, votedFor: state.votedFor }, HARD_STATE_BYTES);\n",
        replace:
          "  if (lastIndex(state.log) > 0)\n    environment.storage.append({ kind: 'hard-state', term: state.term, votedFor: state.votedFor }, HARD_STATE_BYTES);\n",
      },
    ],
  },
  {
    id: 'O2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'duplicate entries are acknowledged at once, even if they are not durable yet',
    source: 'devised here; see: entries in the log need not be durable yet',
    properties: [...LOST, 'log-matching', 'liveness'],
    pattern: 'duplicate an append, power failure of the follower before its sync, lose the leader',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '    adopt(raft, entries);\n',
        replace:
          "    if (entries.length > 0 && termAt(state.log, end) === entries[entries.length - 1].term) {\n      const answer = { term: state.term, success: true, index: end, hintIndex: 0, hintTerm: 0 };\n      raft.environment.send(from, { kind: 'raft/append-response', ...answer }, HEADER_BYTES);\n    }\n    adopt(raft, entries);\n",
      },
    ],
  },
  {
    id: 'R20',
    protocol: 'raft',
    set: 'seen',
    wrong: 'compaction drops the vote from the disk',
    source: 'devised here; see: Raft, Figure 2, persistent state: votedFor',
    properties: TWO_LEADERS,
    pattern: 'vote, take a snapshot, restart, vote for another',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: "{ kind: 'hard-state', term: state.term, votedFor: state.votedFor },\n  ];",
        replace: "{ kind: 'hard-state', term: state.term, votedFor: undefined },\n  ];",
      },
    ],
  },
  {
    id: 'V3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a sync counts for the log as it is when the sync ends, not when it began',
    source: 'devised here; see: entries written in the meantime need the next sync',
    properties: [...LOST, ...STUCK],
    pattern:
      'an entry comes while a follower syncs, the follower acknowledges it and crashes, then wins without the leader',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: 'Math.max(state.stableIndex, done.stableIndex);',
        replace: 'lastIndex(state.log);',
      },
    ],
  },
  {
    id: 'W5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a torn last record is treated as a corrupt log',
    source: 'devised here; see: a record torn by a crash was never acknowledged',
    properties: [...STUCK, 'halted'],
    pattern: 'a crash tears a write, the replica restarts',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: "if (integrity === 'corrupt') halt(",
        replace: "if (integrity !== 'clean') halt(",
      },
    ],
  },
  {
    id: 'Z2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'after a restart, all entries on the disk count as matching the leader’s log',
    source: 'devised here; see: the term may have been written before the tail was repaired',
    properties: [...LOST, 'log-matching', 'exception'],
    pattern: 'a deposed leader with a tail learns the new term and restarts, then gets fewer entries than its tail had',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: 'state.matchedIndex = state.commitIndex;',
        replace: 'state.matchedIndex = state.stableIndex;',
      },
    ],
  },
];
