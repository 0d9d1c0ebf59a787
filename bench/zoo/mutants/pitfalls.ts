/** Code that reads well and passes a quiet day. Written by a model that had not read the hunter. */

import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';
import { LOST, SPLIT, STALE_READ, STUCK } from '../symptoms.ts';

const TWO_VOTES = ['one-vote-per-term', 'election-safety', 'halted', 'log-matching', 'promise-kept', ...LOST];
const SESSIONS = 'algorithms/state-machine/session-table.ts';

const raft = slipsIn('raft');
const paxos = slipsIn('multi-paxos');

export const pitfalls: readonly Mutant[] = [
  raft.slip(
    'W1',
    'a candidate votes for itself after the record of its new term is written',
    'Raft, Figure 2: votedFor is persistent, including a vote for oneself',
    TWO_VOTES,
    'a candidate wins and crashes before its no-op is durable, another campaigns in the same term and asks it',
    4,
    raft.patch(
      'election.ts',
      '  enterTerm(raft, state.term + 1, self);\n',
      '  enterTerm(raft, state.term + 1, undefined);\n  state.votedFor = self;\n',
    ),
  ),
  raft.slip(
    'W2',
    'a pre-vote that is granted from a lower term is dropped like any stale answer',
    'devised here; see: a replica that grants one stays in its term, and a newcomer cannot campaign to learn a later one',
    [...STUCK, 'joint-completion'],
    'a change needs the votes of newcomers that are cut off, the leader steps down before they hear of it',
    2,
    raft.patch('raft.ts', '      return message.granted;\n', '      return false;\n'),
  ),
  raft.slip(
    'W3',
    'an entry is overwritten only by one of a later term',
    'Raft §5.3 and Figure 8: terms that differ conflict, whichever is later',
    ['log-matching', ...LOST, ...STUCK],
    'a leader appends alone, so does the next at the same index, the first is elected again and reaches the second',
    5,
    raft.patch('follow.ts', 'termAt(log, index) !== term) break;', '(termAt(log, index) ?? 0) < term) break;'),
  ),
  raft.slip(
    'W4',
    'the commit rule runs when a follower answers, not when the disk of the leader does',
    'dissertation §10.2.1: the leader’s own write may complete the majority',
    [...STUCK, 'joint-completion'],
    'every majority needs the leader, as with two voters, and its sync ends after the others respond',
    2,
    raft.patch('replication.ts', '  if (own.match > raft.state.commitIndex) advanceCommit(raft, leadership);\n', ''),
  ),
  raft.slip(
    'W5',
    'a torn last record is treated as a corrupt log',
    'devised here; see: a record torn by a crash was never acknowledged',
    ['halted', ...STUCK],
    'a crash tears a write, the replica restarts',
    2,
    raft.patch('recovery.ts', "if (integrity === 'corrupt') halt(", "if (integrity !== 'clean') halt("),
  ),
  raft.slip(
    'W6',
    'a snapshot is accepted while another is being written',
    'devised here; see: until it is durable, nothing else shows that it has arrived',
    ['exception', 'halted', 'monotonic-commit', 'monotonic-apply', ...LOST],
    'a follower needs a snapshot, which comes a second time before its disk has written the first',
    4,
    raft.patch(
      'snapshot.ts',
      'if (!hearLeader(raft, from) || state.installing !== undefined) return;',
      'if (!hearLeader(raft, from)) return;',
    ),
  ),
  raft.slip(
    'W7',
    'an election is counted in the last configuration that is known to be committed',
    'dissertation §4.1: the latest in the log counts; a restart forgets what is committed',
    [...SPLIT, 'log-matching'],
    'add two voters, an old one restarts and wins with another old one while the other three commit',
    5,
    raft.patch(
      'election.ts',
      'const outcome = voteOutcome(currentMembership(state),',
      'const outcome = voteOutcome(state.configurations[0].membership,',
    ),
    raft.patch(
      'election.ts',
      'if (voteOutcome(currentMembership(state),',
      'if (voteOutcome(state.configurations[0].membership,',
    ),
  ),
  raft.slip(
    'W8',
    'a follower that hears a leader ignores only those vote requests that would raise its term',
    'dissertation §6.4.1: the term may have come by another message, and the lease still runs',
    STALE_READ,
    'a follower that renews a lease learns a term from a late refusal, then is asked for its vote; write there, read here',
    7,
    raft.patch('raft.ts', 'message.term >= term && ignoresVoteRequest', 'message.term > term && ignoresVoteRequest'),
  ),
  raft.slip(
    'W9',
    'every non-learner is accepted as the target of a leadership transfer',
    'devised here; see: it may have been removed, or not have been added yet',
    ['exception'],
    'remove a voter, then transfer leadership to it',
    2,
    raft.patch(
      'transfer.ts',
      '|| !isVoter(currentMembership(state), to)) return;',
      '|| currentMembership(state).learners.includes(to)) return;',
    ),
  ),
  raft.slip(
    'W10',
    'the copy of the sessions after a snapshot omits which ones were dropped',
    'dissertation §6.3: a session that has expired must not be opened again',
    ['session-exactly-once', 'linearizability', 'state-machine-agreement'],
    'a session is dropped, a snapshot is taken, another command is applied, the command of that session comes again',
    4,
    { file: SESSIONS, find: 'closedUpTo: new Map(table.closedUpTo) }', replace: 'closedUpTo: new Map() }' },
  ),
  paxos.slip(
    'W11',
    'a candidate learns from the last acceptor that is ahead of it, not from the one that is furthest',
    'devised here; see: an acceptor that is far ahead does not report what it knows to be chosen',
    LOST,
    'of five, a candidate lags far behind one acceptor and less far behind another, whose promise comes last',
    6,
    paxos.patch(
      'phase1.ts',
      'if (message.commit > phase1.sourceCommit) {',
      'if (message.commit > state.commitIndex) {',
    ),
  ),
  paxos.slip(
    'W12',
    'the commit index jumps to the highest chosen slot, past slots that are not chosen',
    'Paxos Made Simple §3: slots are chosen in any order',
    LOST,
    'a value reaches no acceptor and the next reaches a quorum, the leader is cut off, the next one fills the gap',
    4,
    paxos.patch(
      'phase2.ts',
      '  while (commanders.get(commit + 1)?.chosen) commanders.delete(++commit);\n',
      '  for (const [slot, { chosen }] of commanders) if (chosen && slot > commit) commit = slot;\n' +
        '  for (let slot = state.commitIndex + 1; slot <= commit; slot++) commanders.delete(slot);\n',
    ),
  ),
  paxos.slip(
    'W13',
    'a durable acknowledgement is merged with adjacent ones that still wait for the disk',
    'Paxos Made Simple §2.5: each answer waits for its own record',
    LOST,
    'a value comes while an acceptor syncs the one before, it crashes between the two syncs and leads with a third',
    5,
    paxos.patch(
      'persistence.ts',
      '    while (deferred.length > 0 && deferred[0].operations <= durableOperations) {\n      const next',
      '    while (deferred.length > 0) {\n      const next',
    ),
  ),
  paxos.slip(
    'W14',
    'a restart keeps the first value that the disk has for a slot, not the last',
    'devised here; see: later records supersede',
    [...LOST, 'one-value-per-ballot', 'promise-kept', 'ballot-monotonicity'],
    'a leader accepts a value alone, accepts another for that slot from the next leader, and restarts',
    4,
    paxos.patch(
      'persistence.ts',
      'if (value.slot > slots.base) storeValue(',
      'if (value.slot > slots.base && valueAt(slots, value.slot) === undefined) storeValue(',
    ),
  ),
  paxos.slip(
    'W15',
    'a replica takes a snapshot of its own while a later one that it received is being written',
    'devised here; see: the rewrite that comes last stays on the disk',
    ['halted', 'exception', 'monotonic-commit', ...LOST, ...STUCK],
    'a late value makes a snapshot due at a replica that is installing one; it accepts more, and restarts',
    6,
    paxos.patch(
      'snapshot.ts',
      'if (state.saving !== undefined || state.installing !== undefined) return;',
      'if (state.saving !== undefined) return;',
    ),
  ),
  paxos.slip(
    'W16',
    'the first slot of a configuration is proposed before its voters have learned what came before',
    'devised here; see: once it is chosen the old voters no longer campaign, and the new ones must know that they may',
    [...STUCK, 'joint-completion', 'durable-acknowledgement', 'commit-quorum'],
    'replace all voters, the new ones accept but their requests to learn are lost until the leader has left',
    2,
    paxos.patch(
      'phase2.ts',
      'return state.commitIndex === slot - 1 && isPhase2Quorum(membership, options, learned);',
      'return state.commitIndex === slot - 1;',
    ),
  ),
  paxos.slip(
    'W17',
    'acceptors stay loyal to a leader only if check-quorum is on, even with leases',
    'Paxos Made Live §5.2: no other proposer gets a promise during a lease',
    STALE_READ,
    'leases without check-quorum: a replica that is cut off from the leader wins and writes; read at the old one',
    4,
    paxos.patch(
      'acceptor.ts',
      "return (options.checkQuorum || options.readMode === 'lease') && hearsLeader(paxos);",
      'return options.checkQuorum && hearsLeader(paxos);',
    ),
  ),
  paxos.slip(
    'W18',
    'a leader that steps down fails the reads that wait for a round, not those that wait for their no-op',
    'devised here; see: there are two queues',
    STUCK,
    'reads go through the log, a leader that is cut off takes one and steps down',
    2,
    paxos.patch('roles.ts', '  for (const read of leadership.logReads) machine.readFailed(read.token);\n', ''),
  ),
  paxos.slip(
    'W19',
    'a takeover request counts as its sender’s promise, since the target has all of the sender’s values',
    'devised here; see: the request may arrive after the transfer was aborted',
    [...LOST, 'election-safety'],
    'a takeover request is late, the leader continues and has a value chosen without the target, which then leads and writes',
    5,
    paxos.patch(
      'phase1.ts',
      '  startPhase1(paxos, state.ballot);\n',
      '  const { leader } = state;\n  startPhase1(paxos, state.ballot);\n' +
        '  if (leader !== undefined) state.phase1?.promises.add(leader);\n',
    ),
  ),
  paxos.slip(
    'W20',
    'client and session are packed into a key by a shift of 32 bits, which shifts nothing',
    'devised here; see: JavaScript shifts modulo 32, so sessions of different clients share a record',
    ['linearizability', 'session-exactly-once', 'acknowledged-writes-kept', ...STUCK],
    'two clients whose keys collide write with the same sequence number; read',
    3,
    {
      file: SESSIONS,
      find: 'stamp.client * 4_294_967_296 + stamp.session;',
      replace: '(stamp.client << 32) + stamp.session;',
    },
  ),
];
