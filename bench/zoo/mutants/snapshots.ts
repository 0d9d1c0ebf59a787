/** What a replica no longer knows, or believes too soon, once a snapshot or a restart has replaced what it knew. */
import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';

const LOST_ENTRY = [
  'leader-completeness',
  'state-machine-agreement',
  'durable-acknowledgement',
  'log-matching',
  'commit-quorum',
  'linearizability',
];
const TWO_QUORUMS = [
  'configuration-agreement',
  'quorum-intersection',
  'election-safety',
  'one-vote-per-term',
  ...LOST_ENTRY,
  'liveness',
];

const raft = slipsIn('raft');
const paxos = slipsIn('multi-paxos');

export const snapshots: readonly Mutant[] = [
  raft.slip(
    'M16',
    'a restart brings back a configuration whose entry was replaced',
    'devised here; see: dissertation §4.1: "a server … must be prepared to fall back to the previous configuration in its log"',
    TWO_QUORUMS,
    'cut off a leader during a membership change, write elsewhere, heal, restart it',
    4,
    raft.patch(
      'persistence.ts',
      '    while (configurations.length > 0 && configurations[configurations.length - 1].index >= first) configurations.pop();\n',
      '',
    ),
  ),
  raft.slip(
    'M17',
    'a snapshot is taken before the configuration that its last entries committed is recorded',
    'devised here; see: Raft §7: "the latest configuration in the log as of last included index"',
    TWO_QUORUMS,
    'a membership change at whose entry a snapshot is due, then a restart',
    3,
    raft.patch(
      'apply-and-sync.ts',
      '  apply(raft);\n  const configurationCommitted',
      '  apply(raft);\n  takeSnapshotIfDue(raft);\n  const configurationCommitted',
    ),
    raft.patch(
      'apply-and-sync.ts',
      '  } else if (configurationCommitted) refreshRole(raft);\n  takeSnapshotIfDue(raft);\n',
      '  } else if (configurationCommitted) refreshRole(raft);\n',
    ),
  ),
  raft.slip(
    'D24',
    'the durable index is not lowered when a snapshot replaces a longer log',
    'devised here; see: Raft, Figure 13, step 7, with Figure 2, "updated on stable storage before responding"',
    LOST_ENTRY,
    'a leader that is cut off takes more writes than the others, catches up by a snapshot, then power failure',
    5,
    raft.patch(
      'snapshot.ts',
      '  state.stableIndex = index;\n',
      '  state.stableIndex = Math.max(state.stableIndex, index);\n',
    ),
  ),
  raft.slip(
    'D25',
    'a follower takes entries while the snapshot that replaces its log is being written',
    'devised here; see: Raft, Figure 13, step 7: "discard the entire log"',
    ['monotonic-commit', 'monotonic-apply', 'halted', 'exception', ...LOST_ENTRY],
    'delay an AppendEntries until the follower is writing a snapshot, then restart it',
    4,
    raft.patch(
      'follow.ts',
      '  // The log is about to be replaced: nothing can be matched against it before that is durable.\n' +
        '  if (state.installing !== undefined) return;\n',
      '',
    ),
  ),
  paxos.slip(
    'M13',
    'a snapshot forgets the configuration that is chosen and not in force yet',
    'devised here; see: Reconfiguring a State Machine §2; as etcd-io/etcd: ConfState in snapshots',
    [...TWO_QUORUMS, 'one-value-per-ballot', 'exception', 'halted'],
    'change the membership, snapshot before it is in force, restart',
    3,
    paxos.patch(
      'snapshot.ts',
      'configurations: [...state.configurations], ...machine.snapshot()',
      'configurations: [configurationInForce(state)], ...machine.snapshot()',
    ),
    paxos.patch(
      'snapshot.ts',
      'import { type Configuration, currentMembership,',
      'import { type Configuration, configurationInForce, currentMembership,',
    ),
  ),
];
