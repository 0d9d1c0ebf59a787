/** A step that seemed needless, or state that outlives its leadership. Written without a look at the hunter. */

import type { Mutant } from '../mutant.ts';
import { type SlipWriter, slipsIn } from '../slip.ts';
import { LOST, STALE_READ, STUCK } from '../symptoms.ts';

const PROMISE = ['promise-kept', 'ballot-monotonicity', 'monotonic-term', ...LOST];

const raft = slipsIn('raft');
const paxos = slipsIn('multi-paxos');

/** Keeps the last leadership as `state.former`: stands for a field of the replica that nobody resets. */
const keepFormer = ({ patch }: SlipWriter) => [
  patch(
    'state.ts',
    '  leadership: Leadership | undefined;\n',
    '  leadership: Leadership | undefined;\n  former?: Leadership;\n',
  ),
  patch(
    'roles.ts',
    '  state.leadership = undefined;\n',
    '  state.former = leadership ?? state.former;\n  state.leadership = undefined;\n',
  ),
];

export const shortcuts: readonly Mutant[] = [
  raft.slip(
    'X1',
    'a lease does not allow for timeouts that are counted in ticks',
    'own: the first tick of a follower may come at once',
    STALE_READ,
    'followers that tick just after a heartbeat, isolate the leader, write elsewhere, read from it within a tick',
    5,
    raft.patch('options.ts', '(electionTimeout.min - electionTick)', 'electionTimeout.min'),
  ),
  raft.slip(
    'X2',
    'a new term wipes out when a leader was last heard',
    'own: a lease must outlast news of a higher term',
    STALE_READ,
    'a late answer tells a follower of the term of a candidate that is cut off from the leader, write there, read from the leader',
    6,
    raft.patch(
      'roles.ts',
      '  state.answerDue = false;\n',
      '  state.answerDue = false;\n  state.lastContact = undefined;\n',
    ),
  ),
  raft.slip(
    'X3',
    'the log of a candidate that was told to take over is not compared',
    'own: it had everything when the order was sent, not when it arrives',
    [...LOST, 'log-matching'],
    'hold an order to take over back until it is given up, write without its target, deliver it',
    4,
    raft.patch(
      'election.ts',
      '    isUpToDate(state.log, message.lastIndex, message.lastTerm);',
      '    (message.transfer || isUpToDate(state.log, message.lastIndex, message.lastTerm));',
    ),
  ),
  raft.slip(
    'X4',
    'a new leader reads under its lease before its no-op is committed',
    'own: heartbeats are answered without the disk, and may be answered first',
    STALE_READ,
    'crash the leader before it tells of a commit, delay the no-op of the next one beyond a heartbeat, read',
    4,
    raft.patch('reads.ts', 'appliedIndex < readIndex(raft, leadership))', 'appliedIndex < raft.state.commitIndex)'),
  ),
  raft.slip(
    'X5',
    'stepping down cancels the timer of a hand-over, but not the hand-over',
    'own: who has handed over may lead again',
    STUCK,
    'hand over, the former leader is elected again, write',
    3,
    ...keepFormer(raft),
    raft.patch('election.ts', 'transfer: undefined,', 'transfer: state.former?.transfer,'),
  ),
  raft.slip(
    'X6',
    'a leader that is elected again keeps what its followers matched the last time',
    'own: another leader may have replaced those entries',
    [...LOST, 'exception', ...STUCK],
    'entries reach one follower of four, another leader replaces them, the first leads again and writes with a minority',
    6,
    ...keepFormer(raft),
    raft.patch(
      'election.ts',
      '  refreshProgress(raft, leadership);\n',
      '  refreshProgress(raft, leadership);\n' +
        '  for (const peer of leadership.peers) peer.match = state.former?.progress.get(peer.id)?.match ?? 0;\n',
    ),
  ),
  raft.slip(
    'X7',
    'a session knows only its last command for a repetition: an older one is carried out again',
    'own: the first attempt may arrive after the retry and the next command',
    ['session-exactly-once', 'linearizability'],
    'hold a request back, its retry and the next write of the session succeed, deliver it to a leader, read',
    4,
    {
      file: 'algorithms/state-machine/session-table.ts',
      find: 'stamp.sequence > record.sequence',
      replace: 'stamp.sequence !== record.sequence',
    },
  ),
  raft.slip(
    'X8',
    'elections count replicas, while commits count votes',
    'own: a majority of the replicas need not meet a majority of the votes',
    [...LOST, 'quorum-intersection', 'election-safety', ...STUCK],
    'cut off a minority that has most votes and the leader, write there, the others elect',
    2,
    raft.patch('quorum.ts', 'votesOf(membership, voter);', 'Math.min(1, votesOf(membership, voter));'),
  ),
  raft.slip(
    'X9',
    'a snapshot that the disk refused counts as being installed for ever',
    'own: the path of the error must clear what the path of success clears',
    STUCK,
    'the disk of a lagging follower refuses a snapshot once, then the follower is needed',
    3,
    raft.patch('snapshot.ts', '  raft.state.installing = undefined;', '  raft.state.receiving = undefined;'),
  ),
  raft.slip(
    'X10',
    'a read through the log is answered when its index is applied, whoever wrote the entry there',
    'own: the entry that takes its place may be older than the read',
    STALE_READ,
    'isolate the leader, write elsewhere, read from it, heal',
    4,
    ...keepFormer(raft),
    raft.patch('roles.ts', '  for (const read of leadership.logReads) machine.readFailed(read.token);\n', ''),
    raft.patch(
      'apply-and-sync.ts',
      '    if (leadership === undefined) continue;\n',
      '    if (state.former !== undefined) serveLogReads(raft, state.former, entry.index);\n' +
        '    if (leadership === undefined) continue;\n',
    ),
  ),
  paxos.slip(
    'X11',
    'a lease allows for the drift of one heartbeat interval, not of its whole length',
    'own: clocks drift apart for as long as the lease is not renewed',
    STALE_READ,
    'a slow clock at the leader, fast ones elsewhere, isolate it, write elsewhere, read from it',
    5,
    paxos.patch(
      'options.ts',
      '((electionTimeout.min - electionTick) * (1 - drift)) / (1 + drift)',
      "electionTimeout.min - electionTick - 2 * drift * value<Micros>('heartbeatInterval')",
    ),
  ),
  paxos.slip(
    'X12',
    'a prepare request for the ballot that is promised already is answered without waiting for the disk',
    'own: the promise may still wait for its sync',
    [...PROMISE, 'election-safety'],
    'double a prepare request, power failure of the acceptor before its sync, the old leader writes with it',
    4,
    paxos.patch(
      'multi-paxos.ts',
      '  if (message.term === term) return true;\n',
      "  if (message.term === term && message.kind === 'multi-paxos/prepare') {\n" +
        '    environment.send(from, promiseFor(paxos, message.commit), HEADER_BYTES);\n' +
        '    return false;\n' +
        '  }\n' +
        '  if (message.term === term) return true;\n',
    ),
    paxos.patch('multi-paxos.ts', 'ignoresPrepare } from', 'ignoresPrepare, promiseFor } from'),
  ),
  paxos.slip(
    'X13',
    'stepping down cancels the timer of a batch, which still counts as armed',
    'own: `batchDelay`; nothing is proposed while a batch is gathered',
    STUCK,
    'depose a leader while it gathers a batch, it leads again, write',
    4,
    ...keepFormer(paxos),
    paxos.patch('phase2.ts', 'flushArmed: false,', 'flushArmed: state.former?.flushArmed ?? false,'),
  ),
  paxos.slip(
    'X14',
    'reads are confirmed by a quorum of the size that elects a leader',
    'own: a leader goes on with a quorum of phase 2, which may be smaller',
    STUCK,
    'quorums of three and two of four: lose two followers for good, read',
    3,
    paxos.patch('reads.ts', 'return isPhase2Quorum(', 'return isPhase1Quorum('),
    paxos.patch('reads.ts', 'Acceptors, isPhase2Quorum,', 'Acceptors, isPhase1Quorum,'),
  ),
  paxos.slip(
    'X15',
    'a value that is on the disk already is not written again for a higher ballot',
    'own: the ballot of an acceptance must be as durable as its value',
    PROMISE,
    'two partial accepts, the older value is chosen in a third ballot, its first acceptor restarts and promises a fourth',
    6,
    paxos.patch(
      'acceptor.ts',
      '  for (const value of added) {\n',
      '  const unwritten = added.filter(({ slot, origin }) => valueAt(slots, slot)?.origin !== origin);\n' +
        '  for (const value of added) {\n',
    ),
    paxos.patch('acceptor.ts', '  saveAccepted(paxos, added);', '  saveAccepted(paxos, unwritten);'),
  ),
  paxos.slip(
    'X16',
    'a leader counts its own acceptor for new values only, not for those that it recovers',
    'own: after a fail-over there may be no acceptor to spare',
    STUCK,
    'lose the leader of three for good while a write is under way, write',
    3,
    paxos.patch(
      'phase2.ts',
      '    acknowledge(paxos, paxos.environment.self, values);\n',
      '    const fresh = values.filter(({ slot }) => slot > leadership.phase1.recovered);\n' +
        '    if (fresh.length > 0) acknowledge(paxos, paxos.environment.self, fresh);\n',
    ),
  ),
  paxos.slip(
    'X17',
    'compaction leaves out the promise, since what is accepted implies it',
    'own: nothing that was accepted in the ballot need be left',
    [...PROMISE, 'one-value-per-ballot', 'election-safety'],
    'isolate the leader, write elsewhere up to a snapshot, restart an acceptor, the old leader reaches it first',
    5,
    paxos.patch('persistence.ts', "    { kind: 'promised', ballot: state.ballot },\n", ''),
  ),
  paxos.slip(
    'X18',
    'a promise is cut off at the number of slots that a message may carry',
    'own: a slot that is not reported counts as free',
    [...LOST, 'exception'],
    'more writes under way than a message carries, crash the leader, one that missed them leads',
    4,
    paxos.patch(
      'acceptor.ts',
      'slot <= lastSlot(slots); slot++',
      'slot <= lastSlot(slots) && values.length < options.maxEntriesPerMessage; slot++',
    ),
  ),
  paxos.slip(
    'X19',
    'an order to take over is matched by who gave it, not by its ballot',
    'own: the same leader may hold a new lease in a later ballot',
    STALE_READ,
    'hold an order to take over back, its sender is elected again, deliver it, write at the target, read from the sender',
    6,
    paxos.patch(
      'acceptor.ts',
      'if (transfer === state.ballot || (',
      'if ((transfer !== undefined && proposerOf(transfer) === proposerOf(state.ballot)) || (',
    ),
  ),
  paxos.slip(
    'X20',
    'reads that failed when a leader stepped down stay in its queue, and later ones wait behind them',
    'own: rounds of heartbeats are numbered anew in every ballot',
    STUCK,
    'depose a leader of long standing while a read waits, it leads again, read',
    4,
    ...keepFormer(paxos),
    paxos.patch('phase2.ts', '    reads: [],', '    reads: state.former?.reads ?? [],'),
  ),
];
