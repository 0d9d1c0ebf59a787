/** Multi-Paxos: leadership transfers. */
import type { Mutant } from '../../mutant.ts';
import { LOST, STUCK } from '../../symptoms.ts';

export const paxosLeadershipTransfer: readonly Mutant[] = [
  {
    id: 'O20',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the timeout of a leadership transfer is cancelled when the takeover request is sent',
    source: 'devised here; see: the takeover request may be lost',
    properties: STUCK,
    pattern: 'transfer leadership, lose the takeover request, write',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/transfer.ts',
        find: '  transfer.sent = true;\n',
        replace: '  transfer.sent = true;\n  paxos.environment.cancelTimer(TIMER.transfer);\n',
      },
    ],
  },
  {
    id: 'V19',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the timeout of a leadership transfer starts only when the takeover request is sent',
    source: 'devised here; see: the target may never catch up',
    properties: STUCK,
    pattern: 'cut a follower off, remove it and transfer leadership to it before that is in force, heal, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/transfer.ts',
        find: '  environment.setTimer(TIMER.transfer, delayOf(paxos, options.transferTimeout));\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/multi-paxos/transfer.ts',
        find: '  transfer.sent = true;\n',
        replace:
          '  transfer.sent = true;\n  paxos.environment.setTimer(TIMER.transfer, delayOf(paxos, paxos.options.transferTimeout));\n',
      },
    ],
  },
  {
    id: 'W19',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a takeover request counts as its sender’s promise, since the target has all of the sender’s values',
    source: 'devised here; see: the request may arrive after the transfer was aborted',
    properties: [...LOST, 'election-safety'],
    pattern:
      'a takeover request is late, the leader continues and has a value chosen without the target, which then leads and writes',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '  startPhase1(paxos, state.ballot);\n',
        replace:
          '  const { leader } = state;\n  startPhase1(paxos, state.ballot);\n  if (leader !== undefined) state.phase1?.promises.add(leader);\n',
      },
    ],
  },
  {
    id: 'X19',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a takeover request is matched by its sender, not by its ballot',
    source: 'devised here; see: the same leader may hold a new lease in a later ballot',
    properties: ['linearizability'],
    pattern:
      'delay a takeover request, its sender is elected again, deliver it, write at the target, read from the sender',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'if (transfer === state.ballot || (',
        replace: 'if ((transfer !== undefined && proposerOf(transfer) === proposerOf(state.ballot)) || (',
      },
    ],
  },
  {
    id: 'Z19',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a repeated request for the leadership transfer in progress restarts its timeout',
    source:
      'devised here; see: the leader preference repeats the request at every check, and the takeover request is sent only once',
    properties: STUCK,
    pattern: 'a preferred replica catches up, lose the takeover request, write',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/transfer.ts',
        find: '  if (leadership.transfer?.to === to) return;\n',
        replace:
          '  if (leadership.transfer?.to === to) {\n    environment.setTimer(TIMER.transfer, delayOf(paxos, options.transferTimeout));\n    return;\n  }\n',
      },
    ],
  },
];
