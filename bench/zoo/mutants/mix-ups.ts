/** One thing taken for another that looks like it: accepted for chosen, known for in force, one clock for the other. */

import type { Mutant } from '../mutant.ts';
import { slipsIn } from '../slip.ts';
import { STALE_READ } from '../symptoms.ts';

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

const raft = slipsIn('raft');
const paxos = slipsIn('multi-paxos');

export const mixUps: readonly Mutant[] = [
  raft.slip(
    'E15',
    'a repeated vote request is granted at once, even if the vote is not durable yet',
    'devised here; see: Raft, Figure 2: "updated on stable storage before responding to RPCs"',
    ['one-vote-per-term', 'election-safety', 'monotonic-term'],
    'duplicate a vote request, power failure of the voter, another candidate',
    3,
    raft.patch(
      'election.ts',
      '  if (state.votedFor === undefined) {\n    state.votedFor = from;\n    saveHardState(raft);\n  }\n',
      '  if (state.votedFor === from) {\n' +
        "    environment.send(from, { kind: 'raft/vote-response', term, granted }, HEADER_BYTES);\n" +
        '    return;\n' +
        '  }\n' +
        '  state.votedFor = from;\n' +
        '  saveHardState(raft);\n',
    ),
  ),
  raft.slip(
    'Q10',
    'a lease is measured by the wall clock',
    'devised here; see: dissertation §6.4.1; wall clocks can jump',
    STALE_READ,
    'cut the leader off, set its clock back, write elsewhere, read from it',
    4,
    raft.patch('heartbeat.ts', 'const sentAt = environment.now();', 'const sentAt = environment.wallClock();'),
    raft.patch('heartbeat.ts', 'own.ackedRoundAt = environment.now();', 'own.ackedRoundAt = environment.wallClock();'),
    raft.patch('heartbeat.ts', '? environment.now() - heard :', '? environment.wallClock() - heard :'),
    raft.patch('reads.ts', 'const now = raft.environment.now();', 'const now = raft.environment.wallClock();'),
    raft.patch(
      'transfer.ts',
      'return environment.now() - peer.ackedRoundAt',
      'return environment.wallClock() - peer.ackedRoundAt',
    ),
  ),
  raft.slip(
    'Q11',
    'in a joint configuration, the new voters alone confirm leadership',
    'devised here; see: Raft §6, "separate majorities", with dissertation §6.4, step 3',
    STALE_READ,
    'cut a leader off with newcomers, have them replace the others, write there, read from it',
    4,
    raft.patch(
      'reads.ts',
      'quorumValue(leadership.electorate, ackedRoundOf);',
      'quorumValue({ ...leadership.electorate, outgoing: [] }, ackedRoundOf);',
    ),
  ),
  paxos.slip(
    'P21',
    'acknowledgements of single slots are merged into a range that includes the slots between them',
    'devised here; see: Paxos Made Simple §2.2, P1a; acknowledgements that share a sync',
    AGREEMENT,
    'lose one of several accept requests while the disk of the acceptor is busy',
    3,
    paxos.patch('persistence.ts', ' || next.message.first !== last + 1) break;', ') break;'),
  ),
  paxos.slip(
    'P22',
    'a lagging candidate treats every value that an acceptor reports as chosen',
    'Paxos Made Simple §2.3',
    AGREEMENT,
    'a partitioned leader proposes, and answers the prepare request of a lagging replica',
    4,
    paxos.patch(
      'phase1.ts',
      '({ slot }) => slot > commitIndex && slot <= message.commit)',
      '({ slot }) => slot > commitIndex)',
    ),
  ),
  paxos.slip(
    'P23',
    'after a restart, all values on the disk count as accepted in the current ballot',
    'Paxos Made Simple §2.2, P2b',
    AGREEMENT,
    'a deposed leader with values of its own promises, restarts and follows',
    3,
    paxos.patch(
      'recovery.ts',
      'state.received = endOfRun(state.slots, state.commitIndex, state.ballot);',
      'state.received = lastSlot(state.slots);',
    ),
    paxos.patch('recovery.ts', 'import { ballotAt, endOfRun, lastAcceptedIn,', 'import { ballotAt, lastAcceptedIn,'),
  ),
  paxos.slip(
    'P24',
    'a proposer compares when values were first proposed, not in which ballots they were accepted',
    'Paxos Made Simple §2.2, P2c: "the highest-numbered proposal among the responses"',
    AGREEMENT,
    'two partial accepts of different proposers, a third one has the older value chosen, then a fourth',
    5,
    paxos.patch('phase1.ts', 'ballots[i] > known.ballot)', 'value.origin > known.value.origin)'),
  ),
  paxos.slip(
    'P25',
    'a leader respects values accepted before it led, but not those that the acceptors of a new configuration report',
    'Reconfiguring a State Machine §2; Paxos Made Simple §2.2, P2c',
    // The leader waits for slots that it knows of and never proposes for.
    [...AGREEMENT, 'liveness'],
    'replace voters, cut the leader off after its first write there, another old voter leads and writes',
    4,
    paxos.patch('phase1.ts', '  if (state.leadership !== undefined) displaceUnsent(paxos, state.leadership);\n', ''),
    paxos.patch('phase1.ts', 'import { becomeLeader, displaceUnsent } from', 'import { becomeLeader } from'),
  ),
  paxos.slip(
    'Q8',
    'a takeover request overrides the lease of any leader, not only that of its sender',
    'devised here; see: dissertation §6.4.1 with §3.10; the request may arrive long after it was sent',
    STALE_READ,
    'delay a takeover request, let a third replica lead, deliver it, write there, read from the third',
    6,
    paxos.patch('acceptor.ts', 'if (transfer === state.ballot || (', 'if (transfer !== undefined || ('),
  ),
  paxos.slip(
    'Q9',
    'reads are confirmed by the voters of a configuration that is not in force yet',
    'devised here; see: Reconfiguring a State Machine §2; reads as dissertation §6.4, step 3',
    STALE_READ,
    'replace two of three voters and write, cut the leader off from those two before it hears of the write, read from it',
    4,
    paxos.patch(
      'reads.ts',
      'const { membership } = configurationInForce(paxos.state);',
      'const { membership } = lastConfiguration(paxos.state);',
    ),
    paxos.patch(
      'reads.ts',
      'import { configurationInForce } from',
      'import { configurationInForce, lastConfiguration } from',
    ),
  ),
];
