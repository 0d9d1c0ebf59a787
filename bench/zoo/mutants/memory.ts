/** What a replica takes for news though it is old, forgets though somebody counts on it, or believes to be on its disk. */

import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';
import { STALE_READ } from '../symptoms.ts';

const LOST = ['leader-completeness', 'state-machine-agreement', 'durable-acknowledgement', 'commit-quorum', 'halted'];

const { patch, slip } = slipsIn('raft');

export const memory: readonly Mutant[] = [
  slip(
    'R20',
    'compaction drops the vote from the disk',
    'devised here; see: Raft, Figure 2, persistent state: votedFor',
    ['one-vote-per-term', 'election-safety'],
    'vote, take a snapshot, restart, vote for another',
    3,
    patch(
      'persistence.ts',
      "{ kind: 'hard-state', term: state.term, votedFor: state.votedFor },\n  ];",
      "{ kind: 'hard-state', term: state.term, votedFor: undefined },\n  ];",
    ),
  ),
  slip(
    'R19',
    'a leader counts acknowledgements of an earlier term',
    'devised here; see: Raft §5.1 rejects requests with a stale term, and the same applies to responses',
    LOST,
    'a leader with an uncommitted tail, another leader, the first again, and a late response',
    5,
    patch(
      'raft.ts',
      '    default:\n      return false;\n  }\n}\n\n/** The message is of',
      "    default:\n      return message.kind === 'raft/append-response' && message.success;\n  }\n}\n\n/** The message is of",
    ),
  ),
  slip(
    'D21',
    'a late snapshot replaces newer state',
    'devised here; see: Raft, Figure 13; etcd ignores snapshots that are not beyond its commit index',
    ['monotonic-apply', 'monotonic-commit', ...LOST],
    'a follower catches up by a snapshot, compacts, and gets the snapshot again',
    4,
    patch(
      'snapshot.ts',
      'if (index <= state.commitIndex || termAt(state.log, index) === indexTerm) {',
      'if (termAt(state.log, index) === indexTerm) {',
    ),
  ),
  slip(
    'D22',
    'a failed sync is retried as if no data had been lost',
    'devised here; see: what PostgreSQL did until 2018 (fsyncgate)',
    ['monotonic-term', 'one-vote-per-term', ...LOST],
    'a full disk for a while, then power failure',
    2,
    patch(
      'raft.ts',
      "  if (failed.purpose === 'log') {\n    halt(",
      "  if (failed.purpose === 'log') {\n    if (failed.operations < 0) halt(",
    ),
  ),
  slip(
    'D23',
    'a snapshot is used although it could not be written',
    'devised here; see: Raft, Figure 13, step 5: "save snapshot file"',
    LOST,
    'a lagging follower with a full disk, then power failure',
    4,
    patch('raft.ts', '  else abandonInstall(raft);', '  else finishInstall(raft);'),
    patch('raft.ts', 'import { abandonInstall, abandonSnapshot', 'import { abandonSnapshot'),
  ),
  slip(
    'Q7',
    'a restart forgets that a lease may still be valid',
    'devised here; see: dissertation §6.4.1 with §4.2.3',
    STALE_READ,
    'isolate the leader, restart a follower, elect another within the lease, write there, read from the old one',
    5,
    patch('recovery.ts', "  if (options.readMode === 'lease') state.lastContact = environment.now();\n", ''),
  ),
  slip(
    'Q8',
    'the lease is restored when a leadership transfer is aborted',
    'devised here; see: dissertation §6.4.1 with §3.10',
    STALE_READ,
    'a takeover request that arrives late, write at the new leader, read from the old one',
    4,
    patch(
      'transfer.ts',
      '  leadership.transfer = undefined;\n',
      '  leadership.transfer = undefined;\n  leadership.leaseForfeited = false;\n',
    ),
  ),
  slip(
    'Q9',
    'learners count towards confirming leadership',
    'devised here; see: dissertation §4.2.1 and §6.4, step 3',
    STALE_READ,
    'isolate the leader with as many learners, write elsewhere, read from it',
    5,
    patch(
      'reads.ts',
      'quorumValue(leadership.electorate, ackedRoundOf);',
      'quorumValue({ incoming: [...leadership.progress.values()], outgoing: [] }, ackedRoundOf);',
    ),
  ),
  slip(
    'M15',
    'a leader exits only the joint configurations that it entered itself',
    'devised here; see: Raft §6; dissertation §4.3',
    ['joint-completion'],
    'crash the leader in the middle of a change',
    2,
    patch(
      'apply-and-sync.ts',
      'if (!isJoint(membership) || index > raft.state.commitIndex) return;',
      'if (!isJoint(membership) || index > raft.state.commitIndex || index < leadership.noopIndex) return;',
    ),
  ),
];
