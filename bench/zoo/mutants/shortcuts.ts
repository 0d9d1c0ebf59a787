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
    'devised here; see: the first tick of a follower may come at once',
    STALE_READ,
    'followers that tick just after a heartbeat, isolate the leader, write elsewhere, read from it within a tick',
    5,
    raft.patch('options.ts', '(electionTimeout.min - electionTick)', 'electionTimeout.min'),
  ),
  raft.slip(
    'X2',
    'a new term resets the time at which a leader was last heard',
    'devised here; see: a lease must remain valid after a higher term is seen',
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
    'the log of the target of a transfer is not compared in its election',
    'devised here; see: it was up to date when the takeover request was sent, but need not be when it arrives',
    [...LOST, 'log-matching'],
    'delay a takeover request until the transfer is aborted, write without its target, deliver it',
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
    'devised here; see: heartbeats are answered without the disk, and may be answered first',
    STALE_READ,
    'crash the leader before it announces a commit, delay the next leader’s no-op beyond a heartbeat, read',
    4,
    raft.patch('reads.ts', 'appliedIndex < readIndex(raft, leadership))', 'appliedIndex < raft.state.commitIndex)'),
  ),
  raft.slip(
    'X5',
    'stepping down cancels the timer of a leadership transfer, but not the transfer itself',
    'devised here; see: a leader that has transferred its leadership may lead again',
    STUCK,
    'transfer leadership, the former leader is elected again, write',
    3,
    ...keepFormer(raft),
    raft.patch('election.ts', 'transfer: undefined,', 'transfer: state.former?.transfer,'),
  ),
  raft.slip(
    'X6',
    'a re-elected leader keeps the match indices of its previous term',
    'devised here; see: another leader may have replaced those entries',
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
    'a session recognizes only its last command as a duplicate, so an older one is executed again',
    'devised here; see: the first attempt may arrive after the retry and the next command',
    ['session-exactly-once', 'linearizability'],
    'delay a request, its retry and the next write of the session succeed, deliver it to a leader, read',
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
    'devised here; see: a majority of the replicas need not intersect a majority of the votes',
    [...LOST, 'quorum-intersection', 'election-safety', ...STUCK],
    'cut off a minority that has most votes and the leader, write there, the others elect',
    2,
    raft.patch('quorum.ts', 'votesOf(membership, voter);', 'Math.min(1, votesOf(membership, voter));'),
  ),
  raft.slip(
    'X9',
    'a snapshot that the disk rejected counts as being installed forever',
    'devised here; see: the error path must clear the same state as the success path',
    STUCK,
    'the disk of a lagging follower refuses a snapshot once, then the follower is needed',
    3,
    raft.patch('snapshot.ts', '  raft.state.installing = undefined;', '  raft.state.receiving = undefined;'),
  ),
  raft.slip(
    'X10',
    'a read through the log is answered when its index is applied, even if another leader wrote that entry',
    'devised here; see: the entry that replaces it may be older than the read',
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
    'devised here; see: clocks drift apart for as long as the lease is not renewed',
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
    'devised here; see: the promise may still wait for its sync',
    [...PROMISE, 'election-safety'],
    'duplicate a prepare request, power failure of the acceptor before its sync, the old leader writes with it',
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
    'devised here; see: `batchDelay`; nothing is proposed while a batch is gathered',
    STUCK,
    'depose a leader while it gathers a batch, it leads again, write',
    4,
    ...keepFormer(paxos),
    paxos.patch('phase2.ts', 'flushArmed: false,', 'flushArmed: state.former?.flushArmed ?? false,'),
  ),
  paxos.slip(
    'X14',
    'reads are confirmed by a phase 1 quorum',
    'devised here; see: a leader needs only a phase 2 quorum, which may be smaller',
    STUCK,
    'quorums of three and two of four: lose two followers permanently, read',
    3,
    paxos.patch('reads.ts', 'return isPhase2Quorum(', 'return isPhase1Quorum('),
    paxos.patch('reads.ts', 'Acceptors, isPhase2Quorum,', 'Acceptors, isPhase1Quorum,'),
  ),
  paxos.slip(
    'X15',
    'a value that is on the disk already is not written again for a higher ballot',
    'devised here; see: the ballot of an acceptance must be as durable as its value',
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
    'devised here; see: after a failover there may be no acceptor to spare',
    STUCK,
    'permanently lose the leader of three while a write is in flight, write',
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
    'compaction omits the promise, assuming that accepted values imply it',
    'devised here; see: no value accepted in that ballot may remain',
    [...PROMISE, 'one-value-per-ballot', 'election-safety'],
    'isolate the leader, write elsewhere up to a snapshot, restart an acceptor, the old leader reaches it first',
    5,
    paxos.patch('persistence.ts', "    { kind: 'promised', ballot: state.ballot },\n", ''),
  ),
  paxos.slip(
    'X18',
    'a promise is truncated to the number of slots that a message may carry',
    'devised here; see: a slot that is not reported counts as free',
    [...LOST, 'exception'],
    'more writes in flight than a message carries, crash the leader, a replica that missed them leads',
    4,
    paxos.patch(
      'acceptor.ts',
      'slot <= lastSlot(slots); slot++',
      'slot <= lastSlot(slots) && values.length < options.maxEntriesPerMessage; slot++',
    ),
  ),
  paxos.slip(
    'X19',
    'a takeover request is matched by its sender, not by its ballot',
    'devised here; see: the same leader may hold a new lease in a later ballot',
    STALE_READ,
    'delay a takeover request, its sender is elected again, deliver it, write at the target, read from the sender',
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
    'devised here; see: heartbeat rounds are renumbered in every ballot',
    STUCK,
    'depose a long-standing leader while a read waits, it leads again, read',
    4,
    ...keepFormer(paxos),
    paxos.patch('phase2.ts', '    reads: [],', '    reads: state.former?.reads ?? [],'),
  ),
];
