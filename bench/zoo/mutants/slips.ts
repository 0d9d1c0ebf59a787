/**
 * Slips in Raft that nobody may have shipped yet, and that are easily made when these very files are written: a field that is not reset, a
 * guard that is missing, a comparison that is off by one, a timer that is not armed again.
 */

import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';
import { STALE_READ } from '../symptoms.ts';

const LOST_ENTRY = [
  'leader-completeness',
  'state-machine-agreement',
  'durable-acknowledgement',
  'log-matching',
  'commit-quorum',
];
const TWO_LEADERS = ['election-safety', 'one-vote-per-term'];
const TWO_QUORUMS = ['configuration-agreement', 'quorum-intersection', 'election-safety', ...LOST_ENTRY];
const STUCK = ['liveness'];

const { patch, slip } = slipsIn('raft');

export const slips: readonly Mutant[] = [
  slip(
    'E7',
    'asks for votes before its term and its log are durable',
    'Raft, Figure 2, "updated on stable storage"; as sofastack/sofa-jraft#882',
    ['monotonic-term', ...TWO_LEADERS, ...LOST_ENTRY],
    'crash of a candidate',
    3,
    patch(
      'election.ts',
      'for (const voter of electors(raft)) sendWhenDurable(raft, voter, message, HEADER_BYTES);',
      'for (const voter of electors(raft)) environment.send(voter, message, HEADER_BYTES);',
    ),
  ),
  slip(
    'E14',
    'votes are not cleared when a term begins: pre-votes count as votes',
    'dissertation §9.6',
    [...TWO_LEADERS, ...LOST_ENTRY],
    'two candidates at once',
    1,
    patch('roles.ts', '  state.votes.clear();\n', ''),
  ),
  slip(
    'R18',
    'the match index with a former leader is acknowledged to the next leader',
    'Raft, Figure 2: matchIndex is per leader',
    [...LOST_ENTRY, 'exception'],
    'a deposed leader with a tail of its own follows',
    2,
    patch('roles.ts', '  state.matchedIndex = state.commitIndex;\n', ''),
  ),
  slip(
    'D8',
    'probes a follower for compacted entries forever',
    'databendlabs/openraft#1828, #1830',
    STUCK,
    'a lagging follower, compaction',
    1,
    patch(
      'replication.ts',
      'becomeProbe(peer, Math.min(answer.index, agreement + 1));',
      'becomeProbe(peer, Math.max(raft.state.log.baseIndex + 1, Math.min(answer.index, agreement + 1)));',
    ),
  ),
  slip(
    'D15',
    'keeps sending a snapshot that has already arrived',
    'Raft, Figure 13; etcd-io/raft tracker.Progress',
    STUCK,
    'a lagging follower, compaction',
    1,
    patch('replication.ts', 'index >= peer.sending!.index', 'index > peer.sending!.index'),
  ),
  slip(
    'D18',
    'truncating the log does not lower the durable index',
    'Raft, Figure 2, "updated on stable storage before responding"',
    LOST_ENTRY,
    'a deposed leader follows, then power failure',
    3,
    patch('persistence.ts', '  state.stableIndex = Math.min(state.stableIndex, from - 1);\n', ''),
  ),
  slip(
    'D20',
    'compaction drops uncommitted entries from the disk',
    'as databendlabs/openraft#511',
    [...LOST_ENTRY, 'halted'],
    'a snapshot with entries after it, then power failure',
    2,
    patch(
      'persistence.ts',
      'entriesFrom(state.log, base.index + 1, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY)',
      'entriesFrom(state.log, base.index + 1, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY).filter((entry) => entry.index <= snapshot.index)',
    ),
  ),
  slip(
    'M10',
    'a restart forgets the configurations in the log',
    'dissertation §4.1',
    [...TWO_QUORUMS, 'liveness'],
    'change the membership, restart',
    2,
    patch(
      'recovery.ts',
      'if (membership !== undefined && index > state.commitIndex)',
      'if (membership !== undefined && index < 0)',
    ),
  ),
  slip(
    'M11',
    'a restart forgets the configuration of the snapshot',
    'Raft §7: "the latest configuration in the log as of last included index"',
    [...TWO_QUORUMS, 'liveness'],
    'change the membership, snapshot, restart',
    3,
    patch('recovery.ts', '    configurations[0] = { index: snapshot.index, membership: snapshot.membership };\n', ''),
  ),
  slip(
    'M12',
    'installing a snapshot leaves the old configuration in force',
    'Raft, Figure 13, step 8',
    [...TWO_QUORUMS, 'liveness'],
    'change the membership, a newcomer gets a snapshot and is needed',
    3,
    patch('snapshot.ts', '  state.configurations.splice(0, state.configurations.length, { index, membership });\n', ''),
  ),
  slip(
    'M14',
    'learners count when entries are committed',
    'dissertation §4.2.1',
    LOST_ENTRY,
    'add a learner',
    1,
    patch(
      'replication.ts',
      'const { voters, outgoing } = state.configurations[state.configurations.length - 1].membership;',
      'const { voters: few, learners, outgoing } = state.configurations[state.configurations.length - 1].membership;\n  const voters = [...few, ...learners];',
    ),
  ),
  slip(
    'Q6',
    'a read joins a heartbeat round that is already in flight',
    'dissertation §6.4, step 3',
    STALE_READ,
    'isolate the leader, write elsewhere, read from it',
    3,
    patch(
      'reads.ts',
      'index: readIndex(raft, leadership), round: 0 });',
      'index: readIndex(raft, leadership), round: leadership.round });',
    ),
  ),
  slip(
    'L5b',
    'an in-flight window that is full of lost messages never reopens',
    'etcd-io/raft tracker.Inflights: the answer to a heartbeat frees a slot',
    STUCK,
    'lose an append when only one may be in flight',
    1,
    patch(
      'heartbeat.ts',
      "  if (peer.mode === 'replicate' && isPaused(peer, raft.options.maxInflight)) freeOldestInflight(peer);\n",
      '',
    ),
  ),
  slip(
    'L7',
    'a candidate that does not win does not try again',
    'Raft §5.2: "each candidate will time out and start a new election"',
    STUCK,
    'a split vote',
    0,
    patch(
      'election.ts',
      '  enterTerm(raft, state.term + 1, self);\n  restartElectionTimeout(raft);\n',
      '  enterTerm(raft, state.term + 1, self);\n',
    ),
  ),
  slip(
    'L8',
    'a leader that steps down has no election timer',
    'Raft §5.2',
    STUCK,
    'isolate the leader for longer than an election timeout, then it is needed',
    2,
    patch('roles.ts', '  if (!newTerm) drawElectionTimeout(raft);\n  restartElectionTimeout(raft);\n', ''),
  ),
  slip(
    'L9',
    'a leadership transfer never times out',
    'dissertation §3.10',
    STUCK,
    'transfer leadership to a machine that is down',
    2,
    patch('raft.ts', '      abortTransfer(raft, leadership);\n      break;', '      break;'),
  ),
  slip(
    'L10',
    'the count of uncommitted bytes is never decreased',
    'devised here; see: `maxUncommittedBytes`',
    STUCK,
    'more writes than may be in flight',
    2,
    patch(
      'apply-and-sync.ts',
      '    if (entry.index >= leadership.noopIndex) leadership.uncommittedBytes -= entry.bytes;\n',
      '',
    ),
  ),
  slip(
    'L12',
    'sends heartbeats once and never again',
    'Raft §5.2: "periodic heartbeats … to prevent new elections"',
    ['steady-leader', ...STUCK],
    'nothing',
    0,
    patch(
      'heartbeat.ts',
      '  broadcastHeartbeat(raft, leadership);\n  armHeartbeat(raft);\n',
      '  broadcastHeartbeat(raft, leadership);\n',
    ),
  ),
  slip(
    'L13',
    'a leader checks its quorum once and never again',
    'dissertation §6.2',
    STUCK,
    'the leader can send but cannot receive',
    1,
    patch(
      'heartbeat.ts',
      '  for (const peer of leadership.peers) peer.recentlyActive = false;\n  armCheckQuorum(raft);\n',
      '  for (const peer of leadership.peers) peer.recentlyActive = false;\n',
    ),
  ),
  slip(
    'Q5b',
    'a snapshot omits the client sessions',
    'dissertation §6.3',
    ['session-exactly-once', 'linearizability'],
    'lose an answer, snapshot, restart, retry',
    3,
    {
      file: 'algorithms/state-machine/key-value.ts',
      find: '  cells,\n  sessions,\n  contentBytes,\n  carriedOut: 0,\n  shared: true,',
      replace:
        '  cells,\n  sessions: createSessionTable(sessions.capacity),\n  contentBytes,\n  carriedOut: 0,\n  shared: true,',
    },
  ),
];
