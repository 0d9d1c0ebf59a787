/** Raft: membership changes, joint configurations and learners. */
import type { Mutant } from '../../mutant.ts';
import { LOST_ENTRY, SPLIT, STUCK } from '../../symptoms.ts';

export const raftMembership: readonly Mutant[] = [
  {
    id: 'H1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader rebuilds its quorum only when the set of members changes, not when a learner is promoted',
    source: 'Ongaro, dissertation, §4.1: a configuration is in force as soon as it is in the log',
    properties: SPLIT,
    pattern:
      'Leader A of voters A, B, C promotes the learners D and E. Cut off together with B, it still commits a write, which the leader that C, D and E elect lacks.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: '  members.add(environment.self);\n',
        replace:
          '  members.add(environment.self);\n  const isSame = members.size === progress.size && [...members].every((id) => progress.has(id));\n  if (isSame && leadership.peers.length > 0) return;\n',
      },
    ],
  },
  {
    id: 'J3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a follower rolls back truncated configurations after it has recorded the new ones, and so drops those too',
    source: 'Raft dissertation §4.1: a server uses the latest configuration in its log',
    properties: SPLIT,
    pattern:
      'An isolated leader appends an entry, and its successor changes the membership. After the partition heals, one message both replaces that entry and carries the change, and the former leader keeps the old configuration.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '  if (from <= lastIndex(log)) {',
        replace: '  const conflicts = from <= lastIndex(log);\n  if (conflicts) {',
      },
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '    rollBackMembership(raft, from);\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '  if (noteAppended(raft, added)) refreshRole(raft);',
        replace:
          '  if (noteAppended(raft, added)) refreshRole(raft);\n  if (conflicts) rollBackMembership(raft, from);',
      },
    ],
  },
  {
    id: 'L17',
    protocol: 'raft',
    set: 'seen',
    wrong: 'in a joint configuration, a candidate asks the new voters only',
    source: 'Raft §6: "agreement (for elections and entry commitment) requires separate majorities"',
    properties: ['liveness'],
    pattern: 'replace all voters, crash the leader in the middle of it',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  const membership = currentMembership(raft.state);\n  return membersOf(membership).filter((id) => id !== raft.environment.self && isVoter(membership, id));\n',
        replace: '  return currentMembership(raft.state).voters.filter((id) => id !== raft.environment.self);\n',
      },
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'import { currentMembership, isVoter, mayCampaign, membersOf } from',
        replace: 'import { currentMembership, mayCampaign } from',
      },
    ],
  },
  {
    id: 'M1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a new leader changes the membership before it has committed in its term',
    source: 'raft-dev 2015-07-10; IncludeThesisBug in RaftWithReconfigAddRemove.tla',
    properties: [...LOST_ENTRY, 'quorum-intersection', 'election-safety', 'commit-quorum'],
    pattern: 'four servers, two leaders add and remove in turn',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/membership.ts',
        find: '    !isJoint(current.membership) &&\n    termAt(state.log, state.commitIndex) === state.term\n',
        replace: '    !isJoint(current.membership) && termAt(state.log, state.commitIndex) !== undefined\n',
      },
    ],
  },
  {
    id: 'M2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a configuration takes effect when it is committed, and changes may overlap',
    source: 'etcd-io/etcd#11284, #7625',
    properties: [...LOST_ENTRY, 'quorum-intersection', 'election-safety', 'commit-quorum'],
    pattern: 'remove C, remove B, B and C lag',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/membership.ts',
        find: '  state.configurations[state.configurations.length - 1];',
        replace: '  state.configurations[0];',
      },
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: 'const { voters, outgoing } = state.configurations[state.configurations.length - 1].membership;',
        replace: 'const { voters, outgoing } = state.configurations[0].membership;',
      },
    ],
  },
  {
    id: 'M3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'swaps several servers without a joint phase',
    source: 'Raft §6; etcd-io/raft#372',
    properties: [...LOST_ENTRY, 'quorum-intersection', 'election-safety', 'commit-quorum'],
    pattern: 'one replace with disjoint majorities',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/consensus/raft/membership.ts',
        find: 'return { ...current, voters, outgoing: current.voters, learners };',
        replace: 'return { ...current, voters, outgoing: [], learners };',
      },
    ],
  },
  {
    id: 'M4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'leaves the joint configuration before it is committed',
    source: 'camunda/camunda#60086',
    properties: [...LOST_ENTRY, 'quorum-intersection', 'election-safety', 'commit-quorum'],
    pattern: 'crash the leader in the middle of a change',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/apply-and-sync.ts',
        find: '  if (!isJoint(membership) || index > raft.state.commitIndex) return;',
        replace: '  if (!isJoint(membership) || index < 0) return;',
      },
    ],
  },
  {
    id: 'M5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a snapshot carries a configuration that is not committed',
    source: 'databendlabs/openraft#1808',
    properties: [...LOST_ENTRY, 'configuration-agreement', 'quorum-intersection', 'election-safety', 'commit-quorum'],
    pattern: 'a change that does not commit, and a snapshot',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/membership.ts',
        find: 'export const committedMembership = (state: RaftState): Membership => state.configurations[0].membership;',
        replace: 'export const committedMembership = (state: RaftState): Membership => currentMembership(state);',
      },
    ],
  },
  {
    id: 'M8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a configuration stays in force when its entry is truncated',
    source: 'canonical/raft#354',
    properties: [
      ...LOST_ENTRY,
      'configuration-agreement',
      'quorum-intersection',
      'election-safety',
      'commit-quorum',
      'liveness',
    ],
    pattern: 'truncate a configuration entry',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/follow.ts',
        find: '    rollBackMembership(raft, from);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'M10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a restart forgets the configurations in the log',
    source: 'dissertation §4.1',
    properties: [
      ...LOST_ENTRY,
      'configuration-agreement',
      'quorum-intersection',
      'election-safety',
      'commit-quorum',
      'liveness',
    ],
    pattern: 'change the membership, restart',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: 'if (membership !== undefined && index > state.commitIndex)',
        replace: 'if (membership !== undefined && index < 0)',
      },
    ],
  },
  {
    id: 'M11',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a restart forgets the configuration of the snapshot',
    source: 'Raft §7: "the latest configuration in the log as of last included index"',
    properties: [
      ...LOST_ENTRY,
      'configuration-agreement',
      'quorum-intersection',
      'election-safety',
      'commit-quorum',
      'liveness',
    ],
    pattern: 'change the membership, snapshot, restart',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: '    configurations[0] = { index: snapshot.index, membership: snapshot.membership };\n',
        replace: '',
      },
    ],
  },
  {
    id: 'M12',
    protocol: 'raft',
    set: 'seen',
    wrong: 'installing a snapshot leaves the old configuration in force',
    source: 'Raft, Figure 13, step 8',
    properties: [
      ...LOST_ENTRY,
      'configuration-agreement',
      'quorum-intersection',
      'election-safety',
      'commit-quorum',
      'liveness',
    ],
    pattern: 'change the membership, a newcomer gets a snapshot and is needed',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/snapshot.ts',
        find: '  state.configurations.splice(0, state.configurations.length, { index, membership });\n',
        replace: '',
      },
    ],
  },
  {
    id: 'M14',
    protocol: 'raft',
    set: 'seen',
    wrong: 'learners count when entries are committed',
    source: 'dissertation §4.2.1',
    properties: [...LOST_ENTRY, 'commit-quorum'],
    pattern: 'add a learner',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: 'const { voters, outgoing } = state.configurations[state.configurations.length - 1].membership;',
        replace:
          'const { voters: few, learners, outgoing } = state.configurations[state.configurations.length - 1].membership;\n  const voters = [...few, ...learners];',
      },
    ],
  },
  {
    id: 'M15',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader exits only the joint configurations that it entered itself',
    source: 'devised here; see: Raft §6; dissertation §4.3',
    properties: ['joint-completion'],
    pattern: 'crash the leader in the middle of a change',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/apply-and-sync.ts',
        find: 'if (!isJoint(membership) || index > raft.state.commitIndex) return;',
        replace: 'if (!isJoint(membership) || index > raft.state.commitIndex || index < leadership.noopIndex) return;',
      },
    ],
  },
  {
    id: 'M16',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a restart brings back a configuration whose entry was replaced',
    source:
      'devised here; see: dissertation §4.1: "a server … must be prepared to fall back to the previous configuration in its log"',
    properties: [...SPLIT, 'one-vote-per-term', 'log-matching', 'liveness'],
    pattern: 'cut off a leader during a membership change, write elsewhere, heal, restart it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/persistence.ts',
        find: '    while (configurations.length > 0 && configurations[configurations.length - 1].index >= first) configurations.pop();\n',
        replace: '',
      },
    ],
  },
  {
    id: 'M17',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a snapshot is taken before the configuration that its last entries committed is recorded',
    source: 'devised here; see: Raft §7: "the latest configuration in the log as of last included index"',
    properties: [...SPLIT, 'one-vote-per-term', 'log-matching', 'liveness'],
    pattern: 'a membership change at whose entry a snapshot is due, then a restart',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/apply-and-sync.ts',
        find: '  apply(raft);\n  const configurationCommitted',
        replace: '  apply(raft);\n  takeSnapshotIfDue(raft);\n  const configurationCommitted',
      },
      {
        file: 'algorithms/consensus/raft/apply-and-sync.ts',
        find: '  } else if (configurationCommitted) refreshRole(raft);\n  takeSnapshotIfDue(raft);\n',
        replace: '  } else if (configurationCommitted) refreshRole(raft);\n',
      },
    ],
  },
  {
    id: 'O7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a replica that believes it is a learner refuses to vote',
    source: 'devised here; see: a learner may be the last to learn of its promotion',
    properties: STUCK,
    pattern: 'promote a learner while it is cut off, lose the leader permanently',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '    message.term === term &&\n',
        replace: "    message.term === term &&\n    state.role !== 'learner' &&\n",
      },
    ],
  },
  {
    id: 'O8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a replica stops standing for election as soon as its removal is in its log',
    source: 'devised here; see: until the removal is committed, it may be the only one that can win',
    properties: STUCK,
    pattern: 'the leader of two removes itself, and steps down before the other has the entry',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'if (!mayCampaign(raft) || state.installing',
        replace: 'if (!isVoter(currentMembership(state), environment.self) || state.installing',
      },
    ],
  },
  {
    id: 'UN1',
    protocol: 'raft',
    set: 'unseen',
    wrong: 'a restart keeps only the last configuration of the log, so a truncation cannot roll it back',
    source: 'Raft dissertation §4.1: a server must be prepared to fall back to the previous configuration',
    properties: SPLIT,
    pattern: 'an uncommitted removal, a restart, its truncation, and another removal during a partition',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: 'configurations.push({ index, membership });',
        replace: 'configurations[0] = { index, membership };',
      },
    ],
  },
  {
    id: 'V5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'every granted vote counts, since only voters are asked',
    source:
      'devised here; see: a candidate may not be a voter itself, and a voter of one half need not be one of the other',
    properties: [...SPLIT, 'halted', 'log-matching'],
    pattern:
      'the leader of four removes itself and misses the answers, cut it off with one voter, both sides elect in one term',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: '    if (answer === true) granted += votes;\n    else if',
        replace: '    if',
      },
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: '  const needed = Math.floor(all / 2) + 1;\n',
        replace:
          '  for (const [voter, answer] of answers) if (answer) granted += votesOf(membership, voter);\n  const needed = Math.floor(all / 2) + 1;\n',
      },
    ],
  },
  {
    id: 'V6',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the outgoing half of a joint configuration has only the departing voters, not all old voters',
    source: 'devised here; see: a majority of them is not a majority of the old configuration, and there may be none',
    properties: [...SPLIT, ...STUCK, 'joint-completion'],
    pattern: 'cut the leader and two newcomers off from the other voters, add both in one change, write on both sides',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/membership.ts',
        find: 'voters, outgoing: current.voters, learners };',
        replace: 'voters, outgoing: current.voters.filter((id) => !voters.includes(id)), learners };',
      },
    ],
  },
  {
    id: 'W7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'an election is counted in the last configuration that is known to be committed',
    source: 'dissertation §4.1: the latest in the log counts; a restart forgets what is committed',
    properties: [...SPLIT, 'log-matching'],
    pattern: 'add two voters, an old one restarts and wins with another old one while the other three commit',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'const outcome = voteOutcome(currentMembership(state),',
        replace: 'const outcome = voteOutcome(state.configurations[0].membership,',
      },
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'if (voteOutcome(currentMembership(state),',
        replace: 'if (voteOutcome(state.configurations[0].membership,',
      },
    ],
  },
  {
    id: 'Y3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'in a joint configuration, a majority of either half wins an election',
    source: 'devised here; see: it takes a majority of each',
    properties: SPLIT,
    pattern: 'a joint configuration reaches the new voters only, cut them off, both sides elect and write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: "incoming === 'won' && outgoing === 'won'",
        replace: "incoming === 'won' || outgoing === 'won'",
      },
    ],
  },
  {
    id: 'Y4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a single-server change is never joint, however many votes the server has',
    source: 'devised here; see: with weighted votes, the majorities before and after need not intersect',
    properties: SPLIT,
    pattern: 'isolate a follower that has most votes, remove it, write on both sides',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/membership.ts',
        find: 'votesOfAll(current, voters));',
        replace: 'votesOfAll({}, voters));',
      },
    ],
  },
  {
    id: 'Z3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'in a joint configuration, the new voters alone commit',
    source: 'devised here; see: the old ones may elect a leader that has never heard of it',
    properties: SPLIT,
    pattern: 'cut the leader and the newcomers off from the old voters, replace those, write on both sides',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: 'quorumValue(leadership.electorate, matchOf);',
        replace: 'majorityValue(leadership.electorate.incoming, matchOf);',
      },
      {
        file: 'algorithms/consensus/raft/replication.ts',
        find: 'import { quorumValue }',
        replace: 'import { majorityValue }',
      },
    ],
  },
  {
    id: 'Z9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a follower records only the last of several configurations in one message',
    source:
      'devised here; see: the one before is in force again when the last is truncated, and belongs in a snapshot until then',
    properties: SPLIT,
    pattern:
      'a follower gets a whole change and the beginning of the next at once, a new leader truncates that, cut the follower off with a removed voter, write on both sides',
    decisions: 8,
    patches: [
      {
        file: 'algorithms/consensus/raft/membership.ts',
        find: '  for (let i = 0; i < entries.length; i++) {\n',
        replace: '  for (let i = entries.length - 1; i >= 0 && !found; i--) {\n',
      },
    ],
  },
];
