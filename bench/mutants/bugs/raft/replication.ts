/** Raft: log replication, flow control and the commit rule. */
import type { Mutant } from '../../mutant.ts';
import { LOST, LOST_ENTRY, STUCK } from '../../symptoms.ts';

export const raftReplication: readonly Mutant[] = [
  {
    id: 'E8b',
    protocol: 'raft',
    set: 'seen',
    wrong: 'commits with half of an even number of voters',
    source: 'hydro-project/hydro#3082',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'an even split of four',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: 'while (2 * votes <= all)',
        replace: 'while (2 * votes < all)',
      },
    ],
  },
  {
    id: 'G1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'an old leader counts acknowledgements from followers that have voted for another candidate',
    source: 'MongoDB SERVER-22136, ajdavis/mongo-repl-tla',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'the term changes while an entry is replicated',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: "    case 'raft/append':\n    case 'raft/heartbeat':\n    case 'raft/install-snapshot':\n",
        replace:
          "    case 'raft/append':\n      if (state.role !== 'leader') return true;\n    case 'raft/heartbeat':\n    case 'raft/install-snapshot':\n",
      },
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: '  if (message.term > term) {\n',
        replace:
          "  if (message.kind === 'raft/append-response' && message.success) return true;\n  if (message.term > term) {\n",
      },
    ],
  },
  {
    id: 'H3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a heartbeat response of an earlier term is accepted, although rounds start from 0 in each term',
    source: 'Ongaro, dissertation, §6.4: a majority must confirm the leader after the read has arrived',
    properties: ['linearizability'],
    pattern:
      'Three voters, read-index, no check-quorum: a response to round 50 of A is delayed until A leads a later term. A is then cut off, the others commit a write, and A confirms a stale read with the old response.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: "    case 'raft/request-vote':\n      return true;\n",
        replace: "    case 'raft/request-vote':\n    case 'raft/heartbeat-response':\n      return true;\n",
      },
    ],
  },
  {
    id: 'J2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the commit rule sorts the match indices, but leaves the vote weights in the order of the voters',
    source: 'Raft §5.3: an entry is committed once a majority stores it',
    properties: LOST,
    pattern:
      'The voters have 3, 1 and 1 votes, and the second one leads. It is cut off from the first, commits a write with two of five votes, and the first elects itself without that write.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: '      weights[j] = weights[j - 1];\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: 'weights[j] = votes;',
        replace: 'weights[i] = votes;',
      },
    ],
  },
  {
    id: 'L5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a follower that is probed is never probed again once a probe is lost',
    source: 'etcd-io/raft tracker.Progress: the answer to a heartbeat lifts the pause of a probe',
    properties: ['liveness'],
    pattern: 'lose one append to a follower that is needed for the majority',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: '  peer.probing = false;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'L5b',
    protocol: 'raft',
    set: 'seen',
    wrong: 'an in-flight window that is full of lost messages never reopens',
    source: 'etcd-io/raft tracker.Inflights: the answer to a heartbeat frees a slot',
    properties: ['liveness'],
    pattern: 'lose an append when only one may be in flight',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: "  if (peer.mode === 'replicate' && isPaused(peer, raft.options.maxInflight)) freeOldestInflight(peer);\n",
        replace: '',
      },
    ],
  },
  {
    id: 'L10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the count of uncommitted bytes is never decreased',
    source: 'devised here; see: `maxUncommittedBytes`',
    properties: ['liveness'],
    pattern: 'more writes than may be in flight',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/apply-and-sync.ts',
        find: '    if (entry.index >= leadership.noopIndex) leadership.uncommittedBytes -= entry.bytes;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'L12',
    protocol: 'raft',
    set: 'seen',
    wrong: 'sends heartbeats once and never again',
    source: 'Raft §5.2: "periodic heartbeats … to prevent new elections"',
    properties: ['steady-leader', 'liveness'],
    pattern: 'nothing',
    decisions: 0,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: '  broadcastHeartbeat(raft, leadership);\n  armHeartbeat(raft);\n',
        replace: '  broadcastHeartbeat(raft, leadership);\n',
      },
    ],
  },
  {
    id: 'L14',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a follower that acknowledged only some of the entries it received believes that it has responded',
    source: 'devised here; see: Raft §5.3; several AppendEntries that share a sync share an answer',
    properties: STUCK,
    pattern: 'two writes close together',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '  if (index === state.matchedIndex) state.answerDue = false;\n',
        replace: '  state.answerDue = false;\n',
      },
    ],
  },
  {
    id: 'R1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'commits entries of older terms by counting copies',
    source: 'logcabin/logcabin#44, bakwc/PySyncObj#169',
    properties: LOST_ENTRY,
    pattern: 'Figure 8: the leaders are S1, S5, S1, S5',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: ' && termAt(state.log, index) === state.term) state.commitIndex',
        replace: ') state.commitIndex',
      },
    ],
  },
  {
    id: 'R2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'adopts the leader’s commit index even if it is lower',
    source: 'bakwc/PySyncObj#166',
    properties: ['monotonic-commit', 'monotonic-apply'],
    pattern: 'a new leader with a lower commit index',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: 'if (index > raft.state.commitIndex) raft.state.commitIndex = index;',
        replace: 'raft.state.commitIndex = index;',
      },
    ],
  },
  {
    id: 'R4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'truncates after the previous entry although the entries match',
    source: 'zhebrak/raftos#26, akka-raft#66, openraft 9540c904, microsoft/CCF#5991',
    properties: [...LOST_ENTRY, 'commit-quorum', 'exception'],
    pattern: 'a delayed shorter append after a longer one',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '    if (index > state.commitIndex && termAt(log, index) !== term) break;',
        replace: '    if (index > state.commitIndex && (term > 0 || termAt(log, index) !== term)) break;',
      },
    ],
  },
  {
    id: 'R5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'acknowledges its own last index instead of the matched index',
    source: 'microsoft/CCF#6001',
    properties: [...LOST_ENTRY, 'commit-quorum', 'exception'],
    pattern: 'a heartbeat reaches a follower with a divergent tail',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: 'if (state.installing === undefined && termAt(state.log, commit) === commitTerm) commitUpTo(raft, commit);',
        replace:
          'if (state.installing === undefined && termAt(state.log, commit) === commitTerm) {\n    commitUpTo(raft, commit);\n    state.matchedIndex = Math.max(state.matchedIndex, lastIndex(state.log));\n    state.answerDue = true;\n  }',
      },
    ],
  },
  {
    id: 'R7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'advances the commit index on a heartbeat that matched no entry',
    source: 'willemt/raft#118.2',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'a deposed leader with a divergent tail is healed',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: 'if (state.installing === undefined && termAt(state.log, commit) === commitTerm) commitUpTo(raft, commit);',
        replace:
          'if (state.installing === undefined) commitUpTo(raft, Math.min(commit, lastIndex(state.log)) + 0 * commitTerm);',
      },
    ],
  },
  {
    id: 'R7b',
    protocol: 'raft',
    set: 'seen',
    wrong:
      'advances the commit index to the end of its own log instead of the matched prefix; its leaders probe one entry at a time',
    source: 'Raft, Figure 2, AppendEntries step 5: "index of last new entry"',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'a deposed leader with a divergent tail catches up in pieces',
    decisions: 3,
    // Harmless by itself: the leader begins further back than it has to. Ours finds the very place where the logs part,
    // and then the first append that matches removes all of the tail.
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '  commitUpTo(raft, Math.min(message.commit, state.matchedIndex));',
        replace: '  commitUpTo(raft, Math.min(message.commit, lastIndex(state.log)));',
      },
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: '    becomeProbe(peer, Math.min(answer.index, agreement + 1));',
        replace: '    becomeProbe(peer, Math.max(1, Math.min(answer.index, agreement) - 1));',
      },
    ],
  },
  {
    id: 'R7c',
    protocol: 'raft',
    set: 'seen',
    wrong: 'does not compare the previous entry',
    source: 'Raft §5.3, consistency check',
    properties: LOST_ENTRY,
    pattern: 'a follower with a divergent tail receives the entries after it',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: 'if (prevIndex > state.commitIndex && termAt(state.log, prevIndex) !== prevTerm) {',
        replace: 'if (prevIndex > lastIndex(state.log) && termAt(state.log, prevIndex) !== prevTerm) {',
      },
    ],
  },
  {
    id: 'R8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'commits the most frequent match index, not the median',
    source: 'ktoso/akka-raft#42',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'delay acknowledgements, elect another leader',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: '  return sorted[last];',
        replace:
          '  const values = sorted.slice(0, count);\n  const copies = (value: number) => values.filter((other) => other === value).length;\n  return values.reduce((best, value) => (copies(value) > copies(best) ? value : best));',
      },
    ],
  },
  {
    id: 'R9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the vector of match indices loses its order',
    source: 'databendlabs/openraft#1802',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'acknowledgements in an uneven order, five voters',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: '    while (j > 0 && sorted[j - 1] < value) {',
        replace: '    if (j > 0 && sorted[j - 1] < value) {',
      },
    ],
  },
  {
    id: 'R14',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the commit rule stops at the first entry of an older term',
    source: 'zhebrak/raftos#30',
    properties: ['liveness'],
    pattern: 'a new leader with a tail of an older term',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: 'termAt(state.log, index) === state.term) state.commitIndex = index;',
        replace: 'termAt(state.log, state.commitIndex + 1) === state.term) state.commitIndex = index;',
      },
    ],
  },
  {
    id: 'R18',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the match index with a former leader is acknowledged to the next leader',
    source: 'Raft, Figure 2: matchIndex is per leader',
    properties: [...LOST_ENTRY, 'commit-quorum', 'exception'],
    pattern: 'a deposed leader with a tail of its own follows',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  state.matchedIndex = state.commitIndex;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'R19',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader counts acknowledgements of an earlier term',
    source: 'devised here; see: Raft §5.1 rejects requests with a stale term, and the same applies to responses',
    properties: [
      'leader-completeness',
      'state-machine-agreement',
      'durable-acknowledgement',
      'commit-quorum',
      'halted',
    ],
    pattern: 'a leader with an uncommitted tail, another leader, the first again, and a late response',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: '    default:\n      return false;\n  }\n}\n\n/** The message is of',
        replace:
          "    default:\n      return message.kind === 'raft/append-response' && message.success;\n  }\n}\n\n/** The message is of",
      },
    ],
  },
  {
    id: 'V2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'entries that begin before the commit index are treated as duplicates, wherever they end',
    source: 'devised here; see: a retransmission may have new entries after the old ones',
    properties: [...LOST, ...STUCK, 'exception'],
    pattern:
      'lose the acknowledgement of an entry that others commit, lose the next entry, both are sent again at once',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '  if (end > state.commitIndex) {\n',
        replace: '  if (prevIndex >= state.commitIndex) {\n',
      },
    ],
  },
  {
    id: 'V10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'messages from a leader of a lower term are dropped without a response',
    source: 'devised here; see: with pre-votes, nothing else tells it of a follower whose term is higher',
    properties: STUCK,
    pattern: 'a follower wins its pre-vote and is cut off before it asks for votes, the leader goes on, heal, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: "      // The answer's term deposes the sender.\n      environment.send(\n        from,\n        { kind: 'raft/append-response', term, success: false, index: 0, hintIndex: 0, hintTerm: 0 },\n        HEADER_BYTES,\n      );\n",
        replace: '',
      },
    ],
  },
  {
    id: 'W3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'an entry is overwritten only by one of a later term',
    source: 'Raft §5.3 and Figure 8: terms that differ conflict, whichever is later',
    properties: [...LOST, ...STUCK, 'log-matching'],
    pattern:
      'a leader appends alone, so does the next at the same index, the first is elected again and reaches the second',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: 'termAt(log, index) !== term) break;',
        replace: '(termAt(log, index) ?? 0) < term) break;',
      },
    ],
  },
  {
    id: 'W4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the commit rule runs when a follower answers, not when the disk of the leader does',
    source: 'dissertation §10.2.1: the leader’s own write may complete the majority',
    properties: [...STUCK, 'joint-completion'],
    pattern: 'every majority needs the leader, as with two voters, and its sync ends after the others respond',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: '  if (own.match > raft.state.commitIndex) advanceCommit(raft, leadership);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'X6',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a re-elected leader keeps the match indices of its previous term',
    source: 'devised here; see: another leader may have replaced those entries',
    properties: [...LOST, ...STUCK, 'exception'],
    pattern:
      'entries reach one follower of four, another leader replaces them, the first leads again and writes with a minority',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/raft/state.ts',
        find: '  leadership: Leadership | undefined;\n',
        replace: '  leadership: Leadership | undefined;\n  former?: Leadership;\n',
      },
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  state.leadership = undefined;\n',
        replace: '  state.former = leadership ?? state.former;\n  state.leadership = undefined;\n',
      },
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  refreshProgress(raft, leadership);\n',
        replace:
          '  refreshProgress(raft, leadership);\n  for (const peer of leadership.peers) peer.match = state.former?.progress.get(peer.id)?.match ?? 0;\n',
      },
    ],
  },
  {
    id: 'Y5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'every heartbeat response restarts the retransmission timer of a snapshot chunk',
    source: 'devised here; see: a reachable follower need not have received the chunk',
    properties: STUCK,
    pattern: 'a follower lags behind a snapshot, lose a chunk, then the follower is needed',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: '    resendChunk(raft, peer);\n',
        replace: '    resendChunk(raft, peer);\n    peer.chunkSentAt = raft.environment.now();\n',
      },
    ],
  },
  {
    id: 'Z6',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a heartbeat response makes the leader send only unsent entries, not unacknowledged ones',
    source: 'devised here; see: the loss of the last entry is then detected only by a later one',
    properties: STUCK,
    pattern: 'lose the last write on its way to the followers, write no more',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: 'if (peer.match < lastSendable(raft) ||',
        replace: 'if (peer.next <= lastSendable(raft) ||',
      },
    ],
  },
];
