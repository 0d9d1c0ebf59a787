/** What holds until a leader changes, or until a second thing goes wrong at the right moment. Written without a look at the hunter. */

import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';
import { LOST, STALE_READ, STUCK } from '../symptoms.ts';

const raft = slipsIn('raft');
const paxos = slipsIn('multi-paxos');

export const oversights: readonly Mutant[] = [
  raft.slip(
    'O1',
    'the drift bound is read as parts per billion, so the lease has almost no margin',
    'devised here; see: `leaseDriftBound` is in parts per million',
    STALE_READ,
    'a slow clock at the leader, fast ones elsewhere, isolate it, write elsewhere, read from it',
    5,
    raft.patch('options.ts', '/ 1_000_000;', '/ 1_000_000_000;'),
  ),
  raft.slip(
    'O2',
    'duplicate entries are acknowledged at once, even if they are not durable yet',
    'devised here; see: entries in the log need not be durable yet',
    [...LOST, 'log-matching', 'liveness'],
    'duplicate an append, power failure of the follower before its sync, lose the leader',
    4,
    raft.patch(
      'follow.ts',
      '    adopt(raft, entries);\n',
      '    if (entries.length > 0 && termAt(state.log, end) === entries[entries.length - 1].term) {\n' +
        '      const answer = { term: state.term, success: true, index: end, hintIndex: 0, hintTerm: 0 };\n' +
        "      raft.environment.send(from, { kind: 'raft/append-response', ...answer }, HEADER_BYTES);\n" +
        '    }\n' +
        '    adopt(raft, entries);\n',
    ),
  ),
  raft.slip(
    'O3',
    'the target of a transfer marks every election as a transfer until it wins one',
    'devised here; see: a takeover request overrides one lease, for one election',
    STALE_READ,
    'a leadership transfer whose election fails, cut its target off from the next leader, write at the target, read from that leader',
    5,
    raft.patch('state.ts', '  /** As a candidate. */\n', '  /** As a candidate. */\n  takingOver?: boolean;\n'),
    raft.patch(
      'election.ts',
      '  startElection(raft, true);',
      '  state.takingOver = true;\n  startElection(raft, true);',
    ),
    raft.patch('election.ts', '    transfer,\n', '    transfer: transfer || state.takingOver === true,\n'),
    raft.patch(
      'election.ts',
      '  state.leadership = leadership;\n',
      '  state.leadership = leadership;\n  state.takingOver = false;\n',
    ),
  ),
  raft.slip(
    'O4',
    'a takeover request is obeyed whatever its term',
    'devised here; see: only the leader that sent the request has given up its lease',
    STALE_READ,
    'delay a takeover request until a later term, write at its target, read from the leader of that term',
    6,
    raft.patch(
      'raft.ts',
      "    case 'raft/request-vote':\n      return true;",
      "    case 'raft/request-vote':\n    case 'raft/timeout-now':\n      return true;",
    ),
  ),
  raft.slip(
    'O5',
    'a new leader counts its inherited tail as uncommitted bytes, but subtracts only its own entries',
    'devised here; see: `maxUncommittedBytes`',
    STUCK,
    'several writes, a replica that has restarted leads, write',
    4,
    raft.patch(
      'election.ts',
      'uncommittedBytes: 0,',
      'uncommittedBytes: sizeOf(state.log.entries.slice(state.commitIndex - state.log.baseIndex)),',
    ),
    raft.patch('election.ts', 'lastTerm } from', 'lastTerm, sizeOf } from'),
  ),
  raft.slip(
    'O6',
    'a new leader whose whole log is committed skips the no-op that reads wait for',
    'devised here; see: reads and membership changes wait for an entry of the term',
    STUCK,
    'crash the leader of an idle cluster, read before any write',
    2,
    raft.patch(
      'election.ts',
      'appendAsLeader(raft, leadership, undefined, undefined);',
      'if (state.commitIndex === 0 || state.commitIndex < lastIndex(state.log))\n' +
        '    appendAsLeader(raft, leadership, undefined, undefined);',
    ),
  ),
  raft.slip(
    'O7',
    'a replica that believes it is a learner refuses to vote',
    'devised here; see: a learner may be the last to learn of its promotion',
    STUCK,
    'promote a learner while it is cut off, lose the leader permanently',
    4,
    raft.patch(
      'election.ts',
      '    message.term === term &&\n',
      "    message.term === term &&\n    state.role !== 'learner' &&\n",
    ),
  ),
  raft.slip(
    'O8',
    'a replica stops standing for election as soon as its removal is in its log',
    'devised here; see: until the removal is committed, it may be the only one that can win',
    STUCK,
    'the leader of two removes itself, and steps down before the other has the entry',
    2,
    raft.patch(
      'election.ts',
      'if (!mayCampaign(raft) || state.installing',
      'if (!isVoter(currentMembership(state), environment.self) || state.installing',
    ),
  ),
  raft.slip(
    'O9',
    'a request for an earlier snapshot chunk is treated as a late response',
    'devised here; see: a follower that has lost its chunks starts again',
    STUCK,
    'a lagging follower loses power between two chunks, or cannot write the snapshot',
    3,
    raft.patch('send-snapshot.ts', 'peer.sentOffset === answer.offset', 'peer.sentOffset >= answer.offset'),
  ),
  raft.slip(
    'O10',
    'a retried command is answered with success, regardless of its original outcome',
    'devised here; see: a session keeps the response, not only the number',
    ['linearizability', 'session-exactly-once'],
    'a compare-and-set that does not match, the leader crashes before it answers, retry at the next one',
    3,
    { file: 'algorithms/state-machine/key-value.ts', find: 'return admission.response;', replace: 'return WRITTEN;' },
  ),
  paxos.slip(
    'O11',
    'a lease allows for the drift of one clock, not of two',
    'devised here; see: the leader may be slow while its acceptors are fast',
    STALE_READ,
    'a slow clock at the leader, fast ones elsewhere, isolate it, write elsewhere, read from it',
    5,
    paxos.patch(
      'options.ts',
      '((electionTimeout.min - electionTick) * (1 - drift)) / (1 + drift)',
      '(electionTimeout.min - electionTick) * (1 - drift)',
    ),
  ),
  paxos.slip(
    'O12',
    'an accept request that writes nothing new is answered without waiting for the disk',
    'devised here; see: the first copy of the request may still wait for its sync',
    LOST,
    'duplicate an accept request, power failure of the acceptor before its sync, lose the leader',
    4,
    paxos.patch(
      'acceptor.ts',
      '  acceptAll(paxos, values);\n',
      '  const { state, environment } = paxos;\n' +
        '  const { operations, ballot: term } = state;\n' +
        '  acceptAll(paxos, values);\n',
    ),
    paxos.patch(
      'acceptor.ts',
      '  acknowledge(paxos, from, values);\n',
      '  if (state.operations === operations) {\n' +
        '    const extent = { first: values[0].slot, last: values[values.length - 1].slot, ...durableExtent(state) };\n' +
        "    environment.send(from, { kind: 'multi-paxos/accepted', term, ...extent }, HEADER_BYTES);\n" +
        '  } else acknowledge(paxos, from, values);\n',
    ),
  ),
  paxos.slip(
    'O13',
    'a lease needs only a majority, regardless of the quorum sizes',
    'devised here; see: the grantors of a lease must intersect every phase 1 quorum',
    STALE_READ,
    'quorums of two and four of five: two elect another, two more change sides, write there, read from the old leader',
    4,
    paxos.patch(
      'reads.ts',
      'phase2Value(membership, options,',
      'phase2Value(membership, { ...options, phase2Quorum: 0 },',
    ),
  ),
  paxos.slip(
    'O14',
    'requests of a lower ballot are dropped without a response',
    'devised here; see: with pre-votes, nothing else tells a leader that an acceptor has left it',
    STUCK,
    'transfer leadership, lose the prepare requests of the target, then it is needed',
    3,
    paxos.patch(
      'multi-paxos.ts',
      "      environment.send(from, { kind: 'multi-paxos/preempted', term }, HEADER_BYTES);\n",
      '',
    ),
  ),
  paxos.slip(
    'O15',
    'the last promise, not the longest, determines how many slots to recover',
    'devised here; see: every slot that any acceptor reports must be proposed again',
    LOST,
    'two writes in flight, one acceptor misses the second and is the last to promise',
    4,
    paxos.patch('phase1.ts', 'Math.max(phase1.recovered, value.slot)', 'value.slot'),
  ),
  paxos.slip(
    'O16',
    'a new leader recovers slots only up to the first for which nothing is reported',
    'devised here; see: slots are accepted in any order, and gaps are filled with no-ops',
    [...STUCK, ...LOST],
    'lose the first of two accept requests, crash the leader, read',
    5,
    paxos.patch('phase2.ts', 'slot <= phase1.recovered; slot++', 'phase1.reports.has(slot); slot++'),
  ),
  paxos.slip(
    'O17',
    'the acceptors of a new configuration are asked for their promise only once',
    'devised here; see: a leader has no election timeout that would repeat phase 1',
    [...STUCK, 'joint-completion'],
    'replace two of three voters, lose the prepare requests to the new ones, write',
    3,
    paxos.patch(
      'heartbeat.ts',
      '    if (phase1.promises.has(peer.id) || !isNeeded(peer.id)) continue;',
      '    if (phase1.asked.has(peer.id) || !isNeeded(peer.id)) continue;',
    ),
  ),
  paxos.slip(
    'O18',
    'a candidate takes the lead with promises from only a phase 2 quorum, and then cannot propose',
    'devised here; see: the quorums of the two phases may differ in size',
    [...STUCK, 'quorum-intersection', 'leader-completeness'],
    'quorums of three and two of four: crash the leader, lose one prepare request, write',
    3,
    paxos.patch(
      'phase1.ts',
      '  if (state.installing !== undefined || !hasPhase1Quorum(paxos, phase1.promises)) return;\n',
      '  const { membership } = configurationInForce(state);\n' +
        '  const elected = isPhase2Quorum(membership, paxos.options, (voter) => phase1.promises.has(voter));\n' +
        '  if (state.installing !== undefined || !elected) return;\n',
    ),
    paxos.patch('phase1.ts', '{ isPhase1Quorum }', '{ isPhase1Quorum, isPhase2Quorum }'),
  ),
  paxos.slip(
    'O19',
    'after a restart, a value counts as accepted in the ballot that first proposed it',
    'devised here; see: an acceptor must remember the ballot in which it accepted',
    [...LOST, 'promise-kept', 'ballot-monotonicity'],
    'two partial accepts, the older value is chosen in a third ballot, its acceptor restarts and promises a fourth',
    6,
    paxos.patch('persistence.ts', 'storeValue(slots, record.ballot, value)', 'storeValue(slots, value.origin, value)'),
  ),
  paxos.slip(
    'O20',
    'the timeout of a leadership transfer is cancelled when the takeover request is sent',
    'devised here; see: the takeover request may be lost',
    STUCK,
    'transfer leadership, lose the takeover request, write',
    3,
    paxos.patch(
      'transfer.ts',
      '  transfer.sent = true;\n',
      '  transfer.sent = true;\n  paxos.environment.cancelTimer(TIMER.transfer);\n',
    ),
  ),
];
