/** Slips in Multi-Paxos, as those in Raft (`slips.ts`). */
import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';

const AGREEMENT = [
  'state-machine-agreement',
  'durable-acknowledgement',
  'one-value-per-ballot',
  'commit-quorum',
  'leader-completeness',
  'linearizability',
  'halted',
  'exception',
];
const PROMISE = ['promise-kept', 'ballot-monotonicity', 'election-safety', 'monotonic-term', ...AGREEMENT];
const STUCK = ['liveness'];

const { patch, slip } = slipsIn('multi-paxos');

export const paxosSlips: readonly Mutant[] = [
  slip(
    'P1c',
    'an acceptor does not report the last value that it accepted',
    'Paxos Made Simple §2.2, P2c',
    AGREEMENT,
    'a second proposer after a partial accept',
    2,
    patch('acceptor.ts', 'slot <= lastSlot(slots); slot++', 'slot < lastSlot(slots); slot++'),
  ),
  slip(
    'P14',
    'the slots that were accepted in one ballot count as accepted in the next',
    'Paxos Made Simple §2.2, P2b',
    PROMISE,
    'a deposed leader with values of its own follows',
    2,
    patch('persistence.ts', '  state.durable = Math.min(state.durable, state.commitIndex);\n', ''),
  ),
  slip(
    'P15',
    'the answer to a heartbeat counts for values that are not on disk yet',
    'Paxos Made Simple §2.5',
    PROMISE,
    'power failure of a majority',
    2,
    patch(
      'heartbeat.ts',
      "{ kind: 'multi-paxos/heartbeat-response', term, round, sentAt, received, ...durableExtent(state) },",
      "{ kind: 'multi-paxos/heartbeat-response', term, round, sentAt, received, commit: state.commitIndex, durable: state.received },",
    ),
  ),
  slip(
    'P16',
    'leads before it has learned the values that an acceptor knows to be chosen',
    'Paxos Made Simple §3',
    [...AGREEMENT, 'liveness'],
    'a lagging replica leads, with few slots per message',
    2,
    patch(
      'phase1.ts',
      'if (state.commitIndex < phase1.sourceCommit) askToLearn',
      'if (state.commitIndex < 0) askToLearn',
    ),
  ),
  slip(
    'P18',
    'a restart forgets the configurations in the log',
    'Reconfiguring a State Machine §2',
    [...PROMISE, 'quorum-intersection', 'liveness'],
    'change the membership, restart',
    2,
    patch(
      'recovery.ts',
      '    if (membership !== undefined) learnConfiguration(paxos, slot, membership);\n',
      '    if (membership !== undefined && slot < 0) learnConfiguration(paxos, slot, membership);\n',
    ),
  ),
  slip(
    'L5',
    'a proposal that was lost is not sent again',
    'Paxos Made Simple §2.1: messages can be lost',
    STUCK,
    'lose one accept request to an acceptor that is needed',
    2,
    patch('heartbeat.ts', '    peer.next = received + 1;\n', ''),
  ),
  slip(
    'Q4d',
    'a leader keeps its lease during a leadership transfer',
    'as dissertation §6.4.1 with §3.10',
    ['linearizability'],
    'transfer the leadership, write at the new leader, read from the old one',
    3,
    patch('transfer.ts', '  leadership.leaseForfeited = true;\n', ''),
  ),
  slip(
    'P1d',
    'a proposer omits the values that it has accepted itself',
    'Paxos Made Simple §2.2, P2c',
    AGREEMENT,
    'a second proposer after a partial accept',
    2,
    patch(
      'phase1.ts',
      'own ? promiseFor(paxos, commit) : message',
      'own ? { ...promiseFor(paxos, commit), values: [], ballots: [] } : message',
    ),
  ),
  slip(
    'P19',
    'a leader counts the promise of an acceptor that knows of more chosen values than it reports',
    'Paxos Made Simple §3; Reconfiguring a State Machine §2',
    [...AGREEMENT, 'exception'],
    'a membership change, the leader is cut off, a lagging replica leads',
    3,
    patch('phase1.ts', 'message.after > state.commitIndex) {', 'message.after < 0) {'),
  ),
  slip(
    'P20',
    'learns values beyond a gap of slots that it has not learned',
    'Paxos Made Simple §3: commands are executed in order',
    AGREEMENT,
    'a lagging replica, one answer to it is lost',
    2,
    patch('learner.ts', 'if (values[0].slot > state.commitIndex + 1 || state.installing', 'if (state.installing'),
  ),
  slip(
    'M12',
    'installing a snapshot keeps the configurations from before it',
    'as etcd-io/etcd: ConfState in snapshots; Reconfiguring a State Machine §2',
    [...PROMISE, 'quorum-intersection', 'configuration-agreement', 'liveness'],
    'change the membership, a newcomer gets a snapshot and is needed',
    3,
    patch('snapshot.ts', '  state.configurations.splice(0, state.configurations.length, ...configurations);\n', ''),
  ),
  slip(
    'Q7',
    'a restart forgets that a leader’s lease may still depend on this acceptor',
    'as dissertation §6.4.1',
    ['linearizability'],
    'isolate the leader, restart a follower, elect another within the lease, write there, read from the old one',
    5,
    patch('recovery.ts', "  if (options.readMode === 'lease') state.lastContact = environment.now();\n", ''),
  ),
];
