/** Raft: terms, votes, pre-votes and election timers. */
import type { Mutant } from '../../mutant.ts';
import { LOST, LOST_ENTRY, STUCK, TWO_LEADERS } from '../../symptoms.ts';

export const raftElections: readonly Mutant[] = [
  {
    id: 'E1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'counts vote messages, not voters',
    source: 'ktoso/akka-raft#45',
    properties: [...LOST_ENTRY, ...TWO_LEADERS],
    pattern: 'duplicate one vote while five voters split',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'if (state.votes.get(from) !== true) state.votes.set(from, granted);',
        replace:
          'const { voters } = currentMembership(state);\n  state.votes.set((granted ? voters.find((id) => state.votes.get(id) !== true) : from) ?? from, granted);',
      },
    ],
  },
  {
    id: 'E2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a candidate accepts a vote of an older term',
    source: 'ktoso/akka-raft#46, xnnyygn/xraft#33',
    properties: [...LOST_ENTRY, ...TWO_LEADERS],
    pattern: 'delay a vote over two candidacies',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: "    case 'raft/request-vote':\n      return true;",
        replace: "    case 'raft/request-vote':\n    case 'raft/vote-response':\n      return true;",
      },
    ],
  },
  {
    id: 'E3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'forgets its vote when it steps down within a term',
    source: 'ktoso/akka-raft#56',
    properties: TWO_LEADERS,
    pattern: 'an append of the current term, then a late vote request of the same term',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  if (newTerm) enterTerm(raft, term, undefined);',
        replace: '  if (newTerm) enterTerm(raft, term, undefined);\n  else state.votedFor = undefined;',
      },
    ],
  },
  {
    id: 'E4b',
    protocol: 'raft',
    set: 'seen',
    wrong: 'sends a vote before it is durable',
    source: 'Raft, Figure 2: "updated on stable storage before responding to RPCs"',
    properties: [...TWO_LEADERS, 'monotonic-term'],
    pattern: 'crash and restart between two vote requests of one term',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  sendWhenDurable(raft, from, ',
        replace: '  environment.send(from, ',
      },
    ],
  },
  {
    id: 'E6',
    protocol: 'raft',
    set: 'seen',
    wrong: 'votes without comparing logs',
    source: 'hydro-project/hydro#3082',
    properties: LOST_ENTRY,
    pattern: 'a lagging replica wins after the heal',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/log.ts',
        find: 'return term > ownTerm || (term === ownTerm && index >= lastIndex(log));',
        replace: 'return term >= ownTerm || index >= 0;',
      },
    ],
  },
  {
    id: 'E6b',
    protocol: 'raft',
    set: 'seen',
    wrong: 'compares the lengths of logs, not their last terms',
    source: 'Raft §5.4.1',
    properties: LOST_ENTRY,
    pattern: 'a deposed leader with a long uncommitted tail wins after the heal',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/log.ts',
        find: 'return term > ownTerm || (term === ownTerm && index >= lastIndex(log));',
        replace: 'return index >= lastIndex(log) && (term >= ownTerm || index >= 0);',
      },
    ],
  },
  {
    id: 'E6c',
    protocol: 'raft',
    set: 'seen',
    wrong: 'compares the last terms of logs, not their lengths',
    source: 'Raft §5.4.1',
    properties: LOST_ENTRY,
    pattern: 'a lagging replica of the same term wins after the heal',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/log.ts',
        find: 'return term > ownTerm || (term === ownTerm && index >= lastIndex(log));',
        replace: 'return term > ownTerm || (term === ownTerm && index >= 0);',
      },
    ],
  },
  {
    id: 'E7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'asks for votes before its term and its log are durable',
    source: 'Raft, Figure 2, "updated on stable storage"; as sofastack/sofa-jraft#882',
    properties: [...LOST_ENTRY, ...TWO_LEADERS, 'monotonic-term', 'commit-quorum'],
    pattern: 'crash of a candidate',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'for (const voter of electors(raft)) sendWhenDurable(raft, voter, message, HEADER_BYTES);',
        replace: 'for (const voter of electors(raft)) environment.send(voter, message, HEADER_BYTES);',
      },
    ],
  },
  {
    id: 'E8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'wins with half of the votes, rounded down',
    source: 'hydro-project/hydro#3082; DSLabs IncorrectSingleInstancePaxos',
    properties: [...LOST_ENTRY, ...TWO_LEADERS],
    pattern: 'one of three, or an even split',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: 'const needed = Math.floor(all / 2) + 1;',
        replace: 'const needed = Math.max(1, Math.floor(all / 2));',
      },
    ],
  },
  {
    id: 'E9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a candidate accepts entries from a leader of a lower term',
    source: 'vesoft-inc/nebula#685',
    properties: LOST_ENTRY,
    pattern: 'a candidate that has timed out many times hears a leader of a lower term',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: "    case 'raft/append':\n    case 'raft/heartbeat':\n    case 'raft/install-snapshot':\n",
        replace:
          "    case 'raft/append':\n      if (state.role !== 'leader') return true;\n    case 'raft/heartbeat':\n    case 'raft/install-snapshot':\n",
      },
    ],
  },
  {
    id: 'E14',
    protocol: 'raft',
    set: 'seen',
    wrong: 'votes are not cleared when a term begins: pre-votes count as votes',
    source: 'dissertation §9.6',
    properties: [...LOST_ENTRY, ...TWO_LEADERS, 'commit-quorum'],
    pattern: 'two candidates at once',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  state.votes.clear();\n',
        replace: '',
      },
    ],
  },
  {
    id: 'E15',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a repeated vote request is granted at once, even if the vote is not durable yet',
    source: 'devised here; see: Raft, Figure 2: "updated on stable storage before responding to RPCs"',
    properties: [...TWO_LEADERS, 'monotonic-term'],
    pattern: 'duplicate a vote request, power failure of the voter, another candidate',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  if (state.votedFor === undefined) {\n    state.votedFor = from;\n    saveHardState(raft);\n  }\n',
        replace:
          "  if (state.votedFor === from) {\n    environment.send(from, { kind: 'raft/vote-response', term, granted }, HEADER_BYTES);\n    return;\n  }\n  state.votedFor = from;\n  saveHardState(raft);\n",
      },
    ],
  },
  {
    id: 'H2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a new term is written to disk only together with a vote',
    source: 'Raft, Figure 2: currentTerm is persistent',
    properties: [...LOST, 'monotonic-term', 'promise-kept', 'election-safety'],
    pattern:
      'Of five voters, B misses the election of term 2 and then completes the majority for an entry of that term. B restarts in term 1, and lets the old leader overwrite the committed entry.',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  saveHardState(raft);\n',
        replace: '  if (votedFor !== undefined) saveHardState(raft);\n',
      },
    ],
  },
  {
    id: 'L2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a rejected pre-vote does not propagate the higher term',
    source: 'databendlabs/openraft#1796, canonical/raft#279, etcd-io/etcd#8501',
    properties: ['liveness'],
    pattern: 'longer log with a low term against a short log with a high term',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: '  if (message.term > term) {\n',
        replace:
          "  if (message.term > term && message.kind === 'raft/pre-vote-response') return message.granted;\n  if (message.term > term) {\n",
      },
    ],
  },
  {
    id: 'L7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a candidate that does not win does not try again',
    source: 'Raft §5.2: "each candidate will time out and start a new election"',
    properties: ['liveness'],
    pattern: 'a split vote',
    decisions: 0,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  enterTerm(raft, state.term + 1, self);\n  restartElectionTimeout(raft);\n',
        replace: '  enterTerm(raft, state.term + 1, self);\n',
      },
    ],
  },
  {
    id: 'L8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader that steps down has no election timer',
    source: 'Raft §5.2',
    properties: ['liveness'],
    pattern: 'isolate the leader for longer than an election timeout, then it is needed',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  if (!newTerm) drawElectionTimeout(raft);\n  restartElectionTimeout(raft);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'L13',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader checks its quorum once and never again',
    source: 'dissertation §6.2',
    properties: ['liveness'],
    pattern: 'the leader can send but cannot receive',
    decisions: 1,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: '  for (const peer of leadership.peers) peer.recentlyActive = false;\n  armCheckQuorum(raft);\n',
        replace: '  for (const peer of leadership.peers) peer.recentlyActive = false;\n',
      },
    ],
  },
  {
    id: 'O5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a new leader counts its inherited tail as uncommitted bytes, but subtracts only its own entries',
    source: 'devised here; see: `maxUncommittedBytes`',
    properties: STUCK,
    pattern: 'several writes, a replica that has restarted leads, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'uncommittedBytes: 0,',
        replace: 'uncommittedBytes: sizeOf(state.log.entries.slice(state.commitIndex - state.log.baseIndex)),',
      },
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'lastTerm } from',
        replace: 'lastTerm, sizeOf } from',
      },
    ],
  },
  {
    id: 'O6',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a new leader whose whole log is committed skips the no-op that reads wait for',
    source: 'devised here; see: reads and membership changes wait for an entry of the term',
    properties: STUCK,
    pattern: 'crash the leader of an idle cluster, read before any write',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: 'appendAsLeader(raft, leadership, undefined, undefined);',
        replace:
          'if (state.commitIndex === 0 || state.commitIndex < lastIndex(state.log))\n    appendAsLeader(raft, leadership, undefined, undefined);',
      },
    ],
  },
  {
    id: 'V1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the stored vote is tested by truthiness, so a vote for replica 0 counts as none',
    source: 'devised here; see: ids begin at 0',
    properties: [...LOST, ...TWO_LEADERS, 'halted', 'log-matching'],
    pattern: 'replica 0 and another campaign in one term, a third hears replica 0 first',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '(state.votedFor === undefined || state',
        replace: '(!state.votedFor || state',
      },
    ],
  },
  {
    id: 'W1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a candidate votes for itself after the record of its new term is written',
    source: 'Raft, Figure 2: votedFor is persistent, including a vote for oneself',
    properties: [...LOST, ...TWO_LEADERS, 'halted', 'log-matching', 'promise-kept'],
    pattern: 'a candidate wins and crashes before its no-op is durable, another campaigns in the same term and asks it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  enterTerm(raft, state.term + 1, self);\n',
        replace: '  enterTerm(raft, state.term + 1, undefined);\n  state.votedFor = self;\n',
      },
    ],
  },
  {
    id: 'W2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a pre-vote that is granted from a lower term is dropped like any stale answer',
    source:
      'devised here; see: a replica that grants one stays in its term, and a newcomer cannot campaign to learn a later one',
    properties: [...STUCK, 'joint-completion'],
    pattern: 'a change needs the votes of newcomers that are cut off, the leader steps down before they hear of it',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: '      return message.granted;\n',
        replace: '      return false;\n',
      },
    ],
  },
  {
    id: 'W8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a follower that hears a leader ignores only those vote requests that would raise its term',
    source: 'dissertation §6.4.1: the term may have come by another message, and the lease still runs',
    properties: ['linearizability'],
    pattern:
      'a follower that renews a lease learns a term from a late refusal, then is asked for its vote; write there, read here',
    decisions: 7,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: 'message.term >= term && ignoresVoteRequest',
        replace: 'message.term > term && ignoresVoteRequest',
      },
    ],
  },
  {
    id: 'X2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a new term resets the time at which a leader was last heard',
    source: 'devised here; see: a lease must remain valid after a higher term is seen',
    properties: ['linearizability'],
    pattern:
      'a late answer tells a follower of the term of a candidate that is cut off from the leader, write there, read from the leader',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  state.answerDue = false;\n',
        replace: '  state.answerDue = false;\n  state.lastContact = undefined;\n',
      },
    ],
  },
  {
    id: 'X8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'elections count replicas, while commits count votes',
    source: 'devised here; see: a majority of the replicas need not intersect a majority of the votes',
    properties: [...LOST, ...STUCK, 'quorum-intersection', 'election-safety'],
    pattern: 'cut off a minority that has most votes and the leader, write there, the others elect',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/quorum.ts',
        find: 'votesOf(membership, voter);',
        replace: 'Math.min(1, votesOf(membership, voter));',
      },
    ],
  },
  {
    id: 'Y2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a follower whose connection to the leader breaks is free to vote at once',
    source: 'devised here; see: a broken connection ends no lease',
    properties: ['linearizability'],
    pattern:
      'cut one follower off from the leader until it campaigns, break the connection of the other, write there, read from the leader',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: '  const progress = raft.state.leadership?.progress.get(peer);\n',
        replace:
          '  if (peer === raft.state.leader) raft.state.lastContact = undefined;\n  const progress = raft.state.leadership?.progress.get(peer);\n',
      },
    ],
  },
  {
    id: 'Y9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a vote is written only if the record of its term still waits for the disk',
    source: 'devised here; see: the term may have been learned long before the request that gets the vote',
    properties: [...LOST, ...TWO_LEADERS, 'halted'],
    pattern: 'a voter learns a term from a candidate that it refuses, votes for a second, restarts, votes for a third',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '    saveHardState(raft);\n',
        replace: '    if (state.operations > state.durableOperations) saveHardState(raft);\n',
      },
    ],
  },
  {
    id: 'Z1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a candidate that has returned to the pre-vote phase still counts late votes of its term',
    source: 'devised here; see: they are then counted together with pre-votes',
    properties: [...LOST, 'election-safety', 'halted', 'log-matching'],
    pattern: 'two of five campaign in one term, delay a vote for the loser, deliver it when the loser has one pre-vote',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: "  if (state.role !== 'candidate') return;\n",
        replace: "  if (state.role !== 'candidate' && state.role !== 'pre-candidate') return;\n",
      },
    ],
  },
];
