/** Nothing that anybody is told is wrong, but somebody waits for ever, or for a timeout, in a cluster that is well. */
import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';

const STUCK = ['liveness'];

const raft = slipsIn('raft');
const paxos = slipsIn('multi-paxos');

export const leftWaiting: readonly Mutant[] = [
  raft.slip(
    'L14',
    'a follower that acknowledged only some of the entries it received believes that it has responded',
    'devised here; see: Raft §5.3; several AppendEntries that share a sync share an answer',
    ['bounded-response', ...STUCK],
    'two writes close together',
    2,
    raft.patch(
      'follow.ts',
      '  if (index === state.matchedIndex) state.answerDue = false;\n',
      '  state.answerDue = false;\n',
    ),
  ),
  raft.slip(
    'L15',
    'compaction drops entries that were applied while the snapshot was written',
    'devised here; see: Raft §7: "discards the log entries … up through the last included index"',
    STUCK,
    'a lagging follower, writes while the leader saves a snapshot',
    3,
    raft.patch(
      'snapshot.ts',
      'const base = snapshot.index - options.snapshotKeep;',
      'const base = state.appliedIndex - options.snapshotKeep;',
    ),
  ),
  raft.slip(
    'L16',
    'a follower does not respond to a snapshot that it already has',
    'devised here; see: Raft, Figure 13, step 6: "retain log entries following it and reply"',
    STUCK,
    'a lagging follower installs a snapshot, its answer is lost',
    3,
    raft.patch(
      'snapshot.ts',
      '    state.matchedIndex = Math.max(state.matchedIndex, state.commitIndex);\n    state.answerDue = true;\n',
      '    state.matchedIndex = Math.max(state.matchedIndex, state.commitIndex);\n',
    ),
  ),
  raft.slip(
    'L17',
    'in a joint configuration, a candidate asks the new voters only',
    'Raft §6: "agreement (for elections and entry commitment) requires separate majorities"',
    STUCK,
    'replace all voters, crash the leader in the middle of it',
    2,
    raft.patch(
      'election.ts',
      '  const membership = currentMembership(raft.state);\n' +
        '  return membersOf(membership).filter((id) => id !== raft.environment.self && isVoter(membership, id));\n',
      '  return currentMembership(raft.state).voters.filter((id) => id !== raft.environment.self);\n',
    ),
    raft.patch(
      'election.ts',
      'import { currentMembership, isVoter, mayCampaign, membersOf } from',
      'import { currentMembership, mayCampaign } from',
    ),
  ),
  raft.slip(
    'L18',
    'a leader without a lease refuses reads rather than ask a majority',
    'devised here; see: dissertation §6.4.1 with §3.10',
    STUCK,
    'lose the takeover request of a transfer, read',
    3,
    raft.patch(
      'reads.ts',
      '  } else {\n    leadership.reads.push(',
      "  } else if (options.readMode === 'lease') {\n    machine.readFailed(token);\n  } else {\n    leadership.reads.push(",
    ),
  ),
  paxos.slip(
    'L6',
    'reads keep waiting for replaced voters, and block all later reads',
    'devised here; see: Reconfiguring a State Machine §2; reads as dissertation §6.4',
    STUCK,
    'replace distant voters by near ones while reads are in flight',
    2,
    paxos.patch('apply-and-sync.ts', '    restartReads(leadership);\n', ''),
    paxos.patch('apply-and-sync.ts', 'import { restartReads, serveLogReads,', 'import { serveLogReads,'),
  ),
  paxos.slip(
    'L7',
    'an acceptor whose connection broke once is sent no proposals any more',
    'devised here; see: as etcd-io/raft tracker.Progress: a response shows that a peer is reachable again',
    STUCK,
    'restart one follower, then the other, and write',
    3,
    paxos.patch('peer.ts', '  peer.silent = false;\n', ''),
  ),
  paxos.slip(
    'L8',
    'acceptors that hear a leader ignore prepare requests of that leader, too',
    'devised here; see: Reconfiguring a State Machine §2 with dissertation §4.2.3',
    STUCK,
    'add two learners, replace two of three voters by them, write',
    4,
    paxos.patch(
      'acceptor.ts',
      '(paxos: Paxos, from: ProcessId, { term, transfer }: Prepare)',
      '(paxos: Paxos, _from: ProcessId, { transfer }: Prepare)',
    ),
    paxos.patch(
      'acceptor.ts',
      'if (transfer === state.ballot || (term === state.ballot && from === state.leader)) return false;',
      'if (transfer === state.ballot) return false;',
    ),
  ),
];
