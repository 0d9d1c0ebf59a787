/** Multi-Paxos, phase 1: prepare requests, promises, and the values that a new leader must adopt. */
import type { Mutant } from '../../mutant.ts';
import { BROKEN_PROMISE, LOST, STUCK, TWO_VALUES } from '../../symptoms.ts';

export const paxosPhase1: readonly Mutant[] = [
  {
    id: 'H5',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a promise claims to carry all chosen values that the candidate lacks, even if some are compacted',
    source: 'Paxos Made Live, §5.5: a replica that is behind the log needs a snapshot',
    properties: [...LOST, 'exception', 'halted'],
    pattern:
      'With a small snapshotKeep, a cut-off leader accepts slots 6 to 10 alone while the others choose other values up to 12 and compact up to 10. It campaigns again, is told only 11 and 12, and applies its own 6 to 10 (or throws on an empty slot).',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'slots.base <= proposerCommit && ',
        replace: '',
      },
    ],
  },
  {
    id: 'J4',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong:
      'a promise lists a ballot for an empty slot too, so the values after a gap are paired with the wrong ballots',
    source: 'Paxos Made Simple §2.2: the proposer takes the value of the highest-numbered proposal',
    properties: [...LOST, 'promise-kept'],
    pattern:
      'A holds a value of an old ballot for slot 2. B has another value chosen there with C, which missed slot 1. B fails, A campaigns with the promise of C, and proposes its old value.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: '    if (value === undefined) continue;\n    ballots.push(ballotAt(slots, slot));\n',
        replace: '    ballots.push(ballotAt(slots, slot));\n    if (value === undefined) continue;\n',
      },
    ],
  },
  {
    id: 'L8',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'acceptors that hear a leader ignore prepare requests of that leader, too',
    source: 'devised here; see: Reconfiguring a State Machine §2 with dissertation §4.2.3',
    properties: ['liveness'],
    pattern: 'add two learners, replace two of three voters by them, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: '(paxos: Paxos, from: ProcessId, { term, transfer }: Prepare)',
        replace: '(paxos: Paxos, _from: ProcessId, { transfer }: Prepare)',
      },
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'if (transfer === state.ballot || (term === state.ballot && from === state.leader)) return false;',
        replace: 'if (transfer === state.ballot) return false;',
      },
    ],
  },
  {
    id: 'O15',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the last promise, not the longest, determines how many slots to recover',
    source: 'devised here; see: every slot that any acceptor reports must be proposed again',
    properties: LOST,
    pattern: 'two writes in flight, one acceptor misses the second and is the last to promise',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'Math.max(phase1.recovered, value.slot)',
        replace: 'value.slot',
      },
    ],
  },
  {
    id: 'O16',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a new leader recovers slots only up to the first for which nothing is reported',
    source: 'devised here; see: slots are accepted in any order, and gaps are filled with no-ops',
    properties: [...LOST, ...STUCK],
    pattern: 'lose the first of two accept requests, crash the leader, read',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: 'slot <= phase1.recovered; slot++',
        replace: 'phase1.reports.has(slot); slot++',
      },
    ],
  },
  {
    id: 'O18',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a candidate takes the lead with promises from only a phase 2 quorum, and then cannot propose',
    source: 'devised here; see: the quorums of the two phases may differ in size',
    properties: [...STUCK, 'quorum-intersection', 'leader-completeness'],
    pattern: 'quorums of three and two of four: crash the leader, lose one prepare request, write',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '  if (state.installing !== undefined || !hasPhase1Quorum(paxos, phase1.promises)) return;\n',
        replace:
          '  const { membership } = configurationInForce(state);\n  const elected = isPhase2Quorum(membership, paxos.options, (voter) => phase1.promises.has(voter));\n  if (state.installing !== undefined || !elected) return;\n',
      },
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '{ isPhase1Quorum }',
        replace: '{ isPhase1Quorum, isPhase2Quorum }',
      },
    ],
  },
  {
    id: 'P1',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a proposer ignores previously accepted values',
    source: '6.824 Paxos pseudo-code, line 5; P2c of Paxos Made Simple',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a second proposer after a partial accept',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '  report(phase1, message);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'P1b',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a proposer takes the first value that is reported, not that of the highest ballot',
    source: 'P2c of Paxos Made Simple',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'two partial accepts of different proposers, then a third proposer',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'if (known === undefined || ballots[i] > known.ballot)',
        replace: 'if (known === undefined)',
      },
    ],
  },
  {
    id: 'P1c',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'an acceptor does not report the last value that it accepted',
    source: 'Paxos Made Simple §2.2, P2c',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a second proposer after a partial accept',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'slot <= lastSlot(slots); slot++',
        replace: 'slot < lastSlot(slots); slot++',
      },
    ],
  },
  {
    id: 'P1d',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a proposer omits the values that it has accepted itself',
    source: 'Paxos Made Simple §2.2, P2c',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a second proposer after a partial accept',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'own ? promiseFor(paxos, commit) : message',
        replace: 'own ? { ...promiseFor(paxos, commit), values: [], ballots: [] } : message',
      },
    ],
  },
  {
    id: 'P5',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'quorums of the two phases need not intersect',
    source: 'Flexible Paxos; happy-simulator#43',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception', 'quorum-intersection'],
    pattern: 'disjoint quorums',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/quorum.ts',
        find: 'return Math.max(wanted, votes - phase2Size(votes, sizes) + 1);',
        replace: 'return Math.max(1, Math.min(wanted, votes - phase2Size(votes, sizes)));',
      },
    ],
  },
  {
    id: 'P16',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'leads before it has learned the values that an acceptor knows to be chosen',
    source: 'Paxos Made Simple §3',
    properties: [...TWO_VALUES, 'halted', 'exception', 'liveness'],
    pattern: 'a lagging replica leads, with few slots per message',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'if (state.commitIndex < phase1.sourceCommit) askToLearn',
        replace: 'if (state.commitIndex < 0) askToLearn',
      },
    ],
  },
  {
    id: 'P19',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a leader counts the promise of an acceptor that knows of more chosen values than it reports',
    source: 'Paxos Made Simple §3; Reconfiguring a State Machine §2',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a membership change, the leader is cut off, a lagging replica leads',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'message.after > state.commitIndex) {',
        replace: 'message.after < 0) {',
      },
    ],
  },
  {
    id: 'P22',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a lagging candidate treats every value that an acceptor reports as chosen',
    source: 'Paxos Made Simple §2.3',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a partitioned leader proposes, and answers the prepare request of a lagging replica',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '({ slot }) => slot > commitIndex && slot <= message.commit)',
        replace: '({ slot }) => slot > commitIndex)',
      },
    ],
  },
  {
    id: 'P24',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a proposer compares when values were first proposed, not in which ballots they were accepted',
    source: 'Paxos Made Simple §2.2, P2c: "the highest-numbered proposal among the responses"',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'two partial accepts of different proposers, a third one has the older value chosen, then a fourth',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'ballots[i] > known.ballot)',
        replace: 'value.origin > known.value.origin)',
      },
    ],
  },
  {
    id: 'V11',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a replica whose own ballot is still the highest that it knows reuses that ballot',
    source: 'devised here; see: a crash may have made it forget what it proposed in that ballot',
    properties: [...TWO_VALUES, ...STUCK, 'ballot-monotonicity', 'monotonic-term', 'election-safety'],
    pattern:
      'a proposal reaches one acceptor and not the disk of the leader, which restarts and wins with the other; write',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '  enterBallot(paxos, nextBallot(state.ballot, self));\n',
        replace:
          '  const isOwn = state.ballot !== NO_BALLOT && proposerOf(state.ballot) === self;\n  enterBallot(paxos, isOwn ? state.ballot : nextBallot(state.ballot, self));\n',
      },
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '{ type Ballot, nextBallot }',
        replace: '{ type Ballot, NO_BALLOT, nextBallot, proposerOf }',
      },
    ],
  },
  {
    id: 'V12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a promise ends at the acceptor’s first empty slot',
    source: 'devised here; see: slots are accepted in any order',
    properties: [...LOST, 'configuration-agreement'],
    pattern: 'two writes reach one follower each, isolate the leader, the follower with the first wins, write',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: '    if (value === undefined) continue;\n',
        replace: '    if (value === undefined) break;\n',
      },
    ],
  },
  {
    id: 'W11',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a candidate learns from the last acceptor that is ahead of it, not from the one that is furthest',
    source: 'devised here; see: an acceptor that is far ahead does not report what it knows to be chosen',
    properties: LOST,
    pattern: 'of five, a candidate lags far behind one acceptor and less far behind another, whose promise comes last',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'if (message.commit > phase1.sourceCommit) {',
        replace: 'if (message.commit > state.commitIndex) {',
      },
    ],
  },
  {
    id: 'X12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a prepare request for the ballot that is promised already is answered without waiting for the disk',
    source: 'devised here; see: the promise may still wait for its sync',
    properties: [...LOST, ...BROKEN_PROMISE, 'election-safety'],
    pattern:
      'duplicate a prepare request, power failure of the acceptor before its sync, the old leader writes with it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/multi-paxos.ts',
        find: '  if (message.term === term) return true;\n',
        replace:
          "  if (message.term === term && message.kind === 'multi-paxos/prepare') {\n    environment.send(from, promiseFor(paxos, message.commit), HEADER_BYTES);\n    return false;\n  }\n  if (message.term === term) return true;\n",
      },
      {
        file: 'algorithms/consensus/multi-paxos/multi-paxos.ts',
        find: 'ignoresPrepare } from',
        replace: 'ignoresPrepare, promiseFor } from',
      },
    ],
  },
  {
    id: 'X18',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a promise is truncated to the number of slots that a message may carry',
    source: 'devised here; see: a slot that is not reported counts as free',
    properties: [...LOST, 'exception'],
    pattern: 'more writes in flight than a message carries, crash the leader, a replica that missed them leads',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'slot <= lastSlot(slots); slot++',
        replace: 'slot <= lastSlot(slots) && values.length < options.maxEntriesPerMessage; slot++',
      },
    ],
  },
  {
    id: 'Y12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'prepare requests are sent before their ballot is on the proposer’s disk',
    source: 'devised here; see: its next incarnation may reuse the ballot',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE],
    pattern:
      'a proposer with a slow disk leads and proposes to one acceptor, power failure, it leads in the same ballot with the other',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '    sendWhenDurable(paxos, acceptor, own ? promiseFor(paxos, commit) : message, HEADER_BYTES);\n',
        replace:
          '    if (own) sendWhenDurable(paxos, acceptor, promiseFor(paxos, commit), HEADER_BYTES);\n    else environment.send(acceptor, message, HEADER_BYTES);\n',
      },
    ],
  },
  {
    id: 'Y19',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a candidate counts a late promise of one of its earlier ballots',
    source: 'devised here; see: the acceptor may have accepted more since',
    properties: [...LOST, 'quorum-intersection', 'promise-kept', 'election-safety'],
    pattern: 'delay a promise, the others choose a value, deliver it when its proposer tries a higher ballot, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/multi-paxos.ts',
        find: '  if (message.term === term) return true;\n',
        replace:
          "  if (message.term === term) return true;\n  if (message.kind === 'multi-paxos/promise' && state.role === 'candidate') return true;\n",
      },
    ],
  },
  {
    id: 'Z11',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'phase 1 ends when it is won, not when a higher ballot is promised',
    source:
      'devised here; see: a candidate that has its promises may still be learning, and then leads in another proposer’s ballot',
    properties: [...TWO_VALUES, 'election-safety', 'exception'],
    pattern:
      'a lagging candidate has its promises, lose its request to learn, another wins and sends it the chosen values, write at both',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/roles.ts',
        find: '  state.prePromises.clear();\n  state.phase1 = undefined;\n',
        replace: '  state.prePromises.clear();\n',
      },
      {
        file: 'algorithms/consensus/multi-paxos/roles.ts',
        find: '  state.leadership = undefined;\n  state.phase1 = undefined;\n',
        replace: '  state.leadership = undefined;\n',
      },
    ],
  },
  {
    id: 'Z18',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a leader ignores the promise of an acceptor that is far ahead of it, and keeps leading',
    source: 'devised here; see: a leader never learns from others, and its heartbeats keep them from campaigning',
    properties: [...STUCK, 'joint-completion'],
    pattern:
      'old voters miss the end of a change, the new ones write on, isolate the leader, an old voter wins, heal, write',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '    if (message.commit >= state.leadership.nextSlot) becomeFollower(paxos, state.ballot, undefined);\n',
        replace: '',
      },
    ],
  },
];
