/** Raft: leadership transfers. */
import type { Mutant } from '../../mutant.ts';
import { LOST, STUCK, TWO_LEADERS } from '../../symptoms.ts';

export const raftLeadershipTransfer: readonly Mutant[] = [
  {
    id: 'L9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leadership transfer never times out',
    source: 'dissertation §3.10',
    properties: ['liveness'],
    pattern: 'transfer leadership to a machine that is down',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: '      abortTransfer(raft, leadership);\n      break;',
        replace: '      break;',
      },
    ],
  },
  {
    id: 'O3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the target of a transfer marks every election as a transfer until it wins one',
    source: 'devised here; see: a takeover request overrides one lease, for one election',
    properties: ['linearizability'],
    pattern:
      'a leadership transfer whose election fails, cut its target off from the next leader, write at the target, read from that leader',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/state.ts',
        find: '  /** As a candidate. */\n',
        replace: '  /** As a candidate. */\n  takingOver?: boolean;\n',
      },
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  startElection(raft, true);',
        replace: '  state.takingOver = true;\n  startElection(raft, true);',
      },
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '    transfer,\n',
        replace: '    transfer: transfer || state.takingOver === true,\n',
      },
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '  state.leadership = leadership;\n',
        replace: '  state.leadership = leadership;\n  state.takingOver = false;\n',
      },
    ],
  },
  {
    id: 'O4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a takeover request is obeyed whatever its term',
    source: 'devised here; see: only the leader that sent the request has given up its lease',
    properties: ['linearizability'],
    pattern: 'delay a takeover request until a later term, write at its target, read from the leader of that term',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/raft/raft.ts',
        find: "    case 'raft/request-vote':\n      return true;",
        replace: "    case 'raft/request-vote':\n    case 'raft/timeout-now':\n      return true;",
      },
    ],
  },
  {
    id: 'V8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the target of a transfer gets a vote that was already granted to another',
    source: 'devised here; see: the takeover request overrides the rule of §4.2.3, not that of one vote per term',
    properties: [...LOST, ...TWO_LEADERS, 'halted', 'log-matching'],
    pattern: 'transfer leadership to one follower and then to the other, both campaign in one term',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: ' || state.votedFor === from) &&',
        replace: ' || state.votedFor === from || message.transfer) &&',
      },
    ],
  },
  {
    id: 'W9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'every non-learner is accepted as the target of a leadership transfer',
    source: 'devised here; see: it may have been removed, or not have been added yet',
    properties: ['exception'],
    pattern: 'remove a voter, then transfer leadership to it',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/transfer.ts',
        find: '|| !isVoter(currentMembership(state), to)) return;',
        replace: '|| currentMembership(state).learners.includes(to)) return;',
      },
    ],
  },
  {
    id: 'X3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the log of the target of a transfer is not compared in its election',
    source: 'devised here; see: it was up to date when the takeover request was sent, but need not be when it arrives',
    properties: [...LOST, 'log-matching'],
    pattern: 'delay a takeover request until the transfer is aborted, write without its target, deliver it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: '    isUpToDate(state.log, message.lastIndex, message.lastTerm);',
        replace: '    (message.transfer || isUpToDate(state.log, message.lastIndex, message.lastTerm));',
      },
    ],
  },
  {
    id: 'X5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'stepping down cancels the timer of a leadership transfer, but not the transfer itself',
    source: 'devised here; see: a leader that has transferred its leadership may lead again',
    properties: STUCK,
    pattern: 'transfer leadership, the former leader is elected again, write',
    decisions: 3,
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
        find: 'transfer: undefined,',
        replace: 'transfer: state.former?.transfer,',
      },
    ],
  },
  {
    id: 'Y8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leadership transfer that replaces another relies on the timer of the first, which was cancelled with it',
    source: 'devised here; see: the second target may fail as well',
    properties: STUCK,
    pattern: 'transfer leadership twice in a row to different followers, lose both takeover requests, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/transfer.ts',
        find: '  if (leadership.transfer !== undefined) abortTransfer(raft, leadership);\n',
        replace:
          '  const replaces = leadership.transfer !== undefined;\n  if (replaces) abortTransfer(raft, leadership);\n',
      },
      {
        file: 'algorithms/consensus/raft/transfer.ts',
        find: '  environment.setTimer(TIMER.transfer,',
        replace: '  if (!replaces) environment.setTimer(TIMER.transfer,',
      },
    ],
  },
];
