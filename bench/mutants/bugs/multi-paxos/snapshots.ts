/** Multi-Paxos: taking, sending and installing snapshots. */
import type { Mutant } from '../../mutant.ts';
import { LOST, STUCK } from '../../symptoms.ts';

export const paxosSnapshots: readonly Mutant[] = [
  {
    id: 'J5',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a received snapshot replaces the state although the replica has applied later slots while it was written',
    source: 'Paxos Made Simple §3: a replica executes each chosen command once, in order',
    properties: ['monotonic-commit', 'monotonic-apply', 'state-machine-agreement'],
    pattern:
      'An accept request is delayed, so a follower asks for the slot and gets a snapshot. The request arrives while the slow disk writes the snapshot, the follower applies slots beyond it, and the end of the write moves it back.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/snapshot.ts',
        find: '  if (index <= state.appliedIndex) return;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'UN3',
    protocol: 'multi-paxos',
    set: 'unseen',
    wrong: 'the values that remain beyond an installed snapshot count as accepted in the current ballot',
    source: 'Paxos Made Simple §2.3: only a value of the leader’s ballot is known to be the chosen one',
    properties: LOST,
    pattern: 'a deposed leader has unchosen values beyond the snapshot from which it catches up',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/snapshot.ts',
        find: 'endOfRun(state.slots, Math.max(state.received, index), state.ballot);',
        replace: 'Math.max(state.received, index + state.slots.values.length);',
      },
    ],
  },
  {
    id: 'V16',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a sender that switches to a newer snapshot continues at the requested offset',
    source:
      'devised here; see: the learner accepts a new snapshot only from its beginning, and asks for the old one again',
    properties: STUCK,
    pattern: 'lose the last chunk of a snapshot, the sender takes the next before it is asked again',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/send-snapshot.ts',
        find: '    offset = 0;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'W15',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a replica takes a snapshot of its own while a later one that it received is being written',
    source: 'devised here; see: the rewrite that comes last stays on the disk',
    properties: [...LOST, ...STUCK, 'halted', 'exception', 'monotonic-commit'],
    pattern: 'a late value makes a snapshot due at a replica that is installing one; it accepts more, and restarts',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/snapshot.ts',
        find: 'if (state.saving !== undefined || state.installing !== undefined) return;',
        replace: 'if (state.saving !== undefined) return;',
      },
    ],
  },
  {
    id: 'Y18',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'installing a snapshot empties the slots in memory, those beyond it too',
    source: 'devised here; see: an acceptor that lags behind may have helped to choose later slots',
    properties: [...LOST, 'exception'],
    pattern:
      'a lagging acceptor helps to choose a value and then installs a snapshot, crash the leader, the others write',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/snapshot.ts',
        find: '  if (index <= state.appliedIndex) return;\n',
        replace:
          '  if (index <= state.appliedIndex) return;\n  state.slots.ballots.length = 0;\n  state.slots.values.length = 0;\n',
      },
    ],
  },
];
