/** Multi-Paxos, phase 2: accept requests, their quorums and their retransmission. */
import type { Mutant } from '../../mutant.ts';
import { BROKEN_PROMISE, LOST, STUCK, TWO_VALUES } from '../../symptoms.ts';

export const paxosPhase2: readonly Mutant[] = [
  {
    id: 'J6',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong:
      'a batch whose first value is accepted already is treated as a duplicate, and acknowledged without being stored',
    source: 'Paxos Made Simple §2.5: an acceptor records its response before sending it',
    properties: [...LOST, 'exception'],
    pattern:
      'The connection to an acceptor breaks while its slow disk syncs slot 1. The leader then sends slots 1 and 2 in one batch. The sync ends before the next heartbeat, so slot 2 counts as chosen although only the leader has it.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'values.every(isNew) ? values : values.filter(isNew);',
        replace: 'isNew(values[0]) ? values.filter(isNew) : [];',
      },
    ],
  },
  {
    id: 'L5',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a lost proposal is not sent again unless a later one arrives',
    source: 'Paxos Made Simple §2.1: messages can be lost',
    properties: ['liveness'],
    pattern: 'lose one accept request to an acceptor that is needed',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/heartbeat.ts',
        find: '    resendGaps(paxos, leadership, peer, received + 1, firstLater);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'L7',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'an acceptor whose connection broke once is sent no proposals any more',
    source: 'devised here; see: as etcd-io/raft tracker.Progress: a response shows that a peer is reachable again',
    properties: ['liveness'],
    pattern: 'restart one follower, then the other, and write',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/peer.ts',
        find: '  peer.silent = false;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'O14',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'requests of a lower ballot are dropped without a response',
    source: 'devised here; see: with pre-votes, nothing else tells a leader that an acceptor has left it',
    properties: STUCK,
    pattern: 'transfer leadership, lose the prepare requests of the target, then it is needed',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/multi-paxos.ts',
        find: "      environment.send(from, { kind: 'multi-paxos/preempted', term }, HEADER_BYTES);\n",
        replace: '',
      },
    ],
  },
  {
    id: 'P3',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'an acceptor accepts values of a lower ballot than it has promised',
    source: '6.824 Paxos pseudo-code, lines 18–22',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'accept of an old proposer after a promise to a new one',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/multi-paxos.ts',
        find: "    case 'multi-paxos/prepare':\n    case 'multi-paxos/accept':\n    case 'multi-paxos/heartbeat':\n      environment.send",
        replace:
          "    case 'multi-paxos/accept':\n      if (state.role !== 'leader') return true;\n    case 'multi-paxos/prepare':\n    case 'multi-paxos/heartbeat':\n      environment.send",
      },
    ],
  },
  {
    id: 'P7',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'counts messages, not acceptors',
    source: 'as ktoso/akka-raft#45',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'duplicate one answer',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: 'if (commander.chosen || commander.acceptors.includes(acceptor) || !voters.includes(acceptor)) continue;',
        replace: 'if (commander.chosen || !voters.includes(acceptor)) continue;',
      },
    ],
  },
  {
    id: 'V13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'an acceptor treats all slots up to the last that it accepted as received',
    source: 'devised here; see: a request before it may be lost or late',
    properties: [...LOST, ...STUCK, 'exception', 'halted'],
    pattern: 'lose a write on its way to one follower, write again',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'endOfRun(slots, state.received, ballot);',
        replace: 'Math.max(state.received, added[added.length - 1].slot);',
      },
    ],
  },
  {
    id: 'W12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the commit index jumps to the highest chosen slot, past slots that are not chosen',
    source: 'Paxos Made Simple §3: slots are chosen in any order',
    properties: LOST,
    pattern:
      'a value reaches no acceptor and the next reaches a quorum, the leader is cut off, the next one fills the gap',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: '  while (commanders.get(commit + 1)?.chosen) commanders.delete(++commit);\n',
        replace:
          '  for (const [slot, { chosen }] of commanders) if (chosen && slot > commit) commit = slot;\n  for (let slot = state.commitIndex + 1; slot <= commit; slot++) commanders.delete(slot);\n',
      },
    ],
  },
  {
    id: 'X13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'stepping down cancels the timer of a batch, which still counts as armed',
    source: 'devised here; see: `batchDelay`; nothing is proposed while a batch is gathered',
    properties: STUCK,
    pattern: 'depose a leader while it gathers a batch, it leads again, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/state.ts',
        find: '  leadership: Leadership | undefined;\n',
        replace: '  leadership: Leadership | undefined;\n  former?: Leadership;\n',
      },
      {
        file: 'algorithms/consensus/multi-paxos/roles.ts',
        find: '  state.leadership = undefined;\n',
        replace: '  state.former = leadership ?? state.former;\n  state.leadership = undefined;\n',
      },
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: 'flushArmed: false,',
        replace: 'flushArmed: state.former?.flushArmed ?? false,',
      },
    ],
  },
  {
    id: 'X16',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a leader counts its own acceptor for new values only, not for those that it recovers',
    source: 'devised here; see: after a failover there may be no acceptor to spare',
    properties: STUCK,
    pattern: 'permanently lose the leader of three while a write is in flight, write',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: '    acknowledge(paxos, paxos.environment.self, values);\n',
        replace:
          '    const fresh = values.filter(({ slot }) => slot > leadership.phase1.recovered);\n    if (fresh.length > 0) acknowledge(paxos, paxos.environment.self, fresh);\n',
      },
    ],
  },
  {
    id: 'Y15',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the answer to a heartbeat stops values from being sent again, but does not count as their acceptance',
    source: 'devised here; see: nothing else makes up for a lost acknowledgement',
    properties: STUCK,
    pattern: 'lose the acknowledgements of one slot, write',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/heartbeat.ts',
        find: '  countAccepted(paxos, leadership, peer.id, 1, durable);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'Y17',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the votes for a value are compared with a majority of the replicas, not of the votes',
    source: 'devised here; see: such a quorum need not intersect a phase 1 quorum',
    properties: [...LOST, 'quorum-intersection'],
    pattern: 'isolate a follower that has most votes, write on both sides',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: 'phase2Size(votesOfAll(membership, voters), options)',
        replace: 'phase2Size(voters.length, options)',
      },
    ],
  },
  {
    id: 'Z14',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'every acknowledgement counts towards a value’s quorum, even from a non-voter of that slot',
    source: 'devised here; see: learners and the voters of other configurations are sent values, too',
    properties: [...LOST, 'quorum-intersection'],
    pattern: 'cut the leader off with a learner, write on both sides',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: ' || !voters.includes(acceptor)) continue;',
        replace: ') continue;',
      },
    ],
  },
];
