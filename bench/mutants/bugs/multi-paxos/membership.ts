/** Multi-Paxos: reconfiguration, and the window of α slots. */
import type { Mutant } from '../../mutant.ts';
import { BROKEN_PROMISE, SPLIT, STUCK, TWO_VALUES } from '../../symptoms.ts';

export const paxosMembership: readonly Mutant[] = [
  {
    id: 'M12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'installing a snapshot keeps the configurations from before it',
    source: 'as etcd-io/etcd: ConfState in snapshots; Reconfiguring a State Machine §2',
    properties: [...SPLIT, ...BROKEN_PROMISE, 'one-value-per-ballot', 'halted', 'exception', 'liveness'],
    pattern: 'change the membership, a newcomer gets a snapshot and is needed',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/snapshot.ts',
        find: '  state.configurations.splice(0, state.configurations.length, ...configurations);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'M13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a snapshot forgets the configuration that is chosen and not in force yet',
    source: 'devised here; see: Reconfiguring a State Machine §2; as etcd-io/etcd: ConfState in snapshots',
    properties: [
      ...SPLIT,
      'one-vote-per-term',
      'log-matching',
      'liveness',
      'one-value-per-ballot',
      'exception',
      'halted',
    ],
    pattern: 'change the membership, snapshot before it is in force, restart',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/snapshot.ts',
        find: 'configurations: [...state.configurations],',
        replace: 'configurations: [configurationInForce(state)],',
      },
      {
        file: 'algorithms/consensus/multi-paxos/snapshot.ts',
        find: 'import { type Configuration, currentMembership,',
        replace: 'import { type Configuration, configurationInForce, currentMembership,',
      },
    ],
  },
  {
    id: 'O17',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the acceptors of a new configuration are asked for their promise only once',
    source: 'devised here; see: a leader has no election timeout that would repeat phase 1',
    properties: [...STUCK, 'joint-completion'],
    pattern: 'replace two of three voters, lose the prepare requests to the new ones, write',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/heartbeat.ts',
        find: '    if (phase1.promises.has(peer.id) || !isNeeded(peer.id)) continue;',
        replace: '    if (phase1.asked.has(peer.id) || !isNeeded(peer.id)) continue;',
      },
    ],
  },
  {
    id: 'P8',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'proposes beyond the window of α slots',
    source: 'Reconfiguring a State Machine §2; Paxos Made Moderately Complex §4',
    properties: [
      ...TWO_VALUES,
      ...BROKEN_PROMISE,
      'election-safety',
      'halted',
      'exception',
      'quorum-intersection',
      'liveness',
    ],
    pattern: 'a membership change with commands in flight',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: 'if (slot > windowEnd(paxos)) return false;',
        replace: 'if (slot < 0 * options.alpha) return false;',
      },
    ],
  },
  {
    id: 'P9',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a configuration is in force at once, not α slots later',
    source: 'Reconfiguring a State Machine §2',
    properties: [
      ...TWO_VALUES,
      ...BROKEN_PROMISE,
      'election-safety',
      'halted',
      'exception',
      'quorum-intersection',
      'liveness',
    ],
    pattern: 'a membership change with commands in flight',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/membership.ts',
        find: 'Math.max(slot + options.alpha, state.reserved + 1)',
        replace: 'slot + 1',
      },
    ],
  },
  {
    id: 'P13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'proposes to acceptors of a new configuration that have promised nothing',
    source: 'Reconfiguring a State Machine §2; Paxos Made Simple §2.2, P1a',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception', 'quorum-intersection'],
    pattern: 'a membership change, two proposers',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: 'if (!isPhase1Quorum(membership, options, (voter) => promises.has(voter))) return false;',
        replace: 'if (!isPhase1Quorum(membership, options, () => true)) return false;',
      },
    ],
  },
  {
    id: 'P18',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a restart forgets the configurations in the log',
    source: 'Reconfiguring a State Machine §2',
    properties: [
      ...TWO_VALUES,
      ...BROKEN_PROMISE,
      'election-safety',
      'halted',
      'exception',
      'quorum-intersection',
      'liveness',
    ],
    pattern: 'change the membership, restart',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/recovery.ts',
        find: '    if (membership !== undefined) learnConfiguration(paxos, slot, membership);\n',
        replace: '    if (membership !== undefined && slot < 0) learnConfiguration(paxos, slot, membership);\n',
      },
    ],
  },
  {
    id: 'P25',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong:
      'a leader respects values accepted before it led, but not those that the acceptors of a new configuration report',
    source: 'Reconfiguring a State Machine §2; Paxos Made Simple §2.2, P2c',
    properties: [...TWO_VALUES, 'halted', 'exception', 'liveness'],
    pattern: 'replace voters, cut the leader off after its first write there, another old voter leads and writes',
    decisions: 4,
    // The leader waits for slots that it knows of and never proposes for.
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: '  if (state.leadership !== undefined) displaceUnsent(paxos, state.leadership);\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/multi-paxos/phase1.ts',
        find: 'import { becomeLeader, displaceUnsent } from',
        replace: 'import { becomeLeader } from',
      },
    ],
  },
  {
    id: 'V17',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a replica campaigns only if it is a voter in the last configuration that it knows',
    source:
      'devised here; see: the old voters decide until that is in force, and the new ones may not have heard of it',
    properties: [...STUCK, 'joint-completion'],
    pattern: 'replace all voters by newcomers that are cut off, restart the leader, heal',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/membership.ts',
        find: 'state.configurations.some(({ membership }) => membership.voters.includes(environment.self));',
        replace: 'lastConfiguration(state).membership.voters.includes(environment.self);',
      },
    ],
  },
  {
    id: 'W16',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the first slot of a configuration is proposed before its voters have learned what came before',
    source:
      'devised here; see: once it is chosen the old voters no longer campaign, and the new ones must know that they may',
    properties: [...STUCK, 'joint-completion', 'durable-acknowledgement', 'commit-quorum'],
    pattern: 'replace all voters, the new ones accept but their requests to learn are lost until the leader has left',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: 'return state.commitIndex === slot - 1 && isPhase2Quorum(membership, options, learned);',
        replace: 'return state.commitIndex === slot - 1;',
      },
    ],
  },
  {
    id: 'Y16',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the phase 2 quorum keeps its size when fewer votes remain',
    source: 'devised here; see: quorum sizes are checked only for the initial cluster',
    properties: [...STUCK, 'joint-completion', 'exception'],
    pattern: 'a quorum of three of three: remove a voter, write',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/quorum.ts',
        find: 'Math.min(phase2Quorum, votes);',
        replace: 'phase2Quorum;',
      },
    ],
  },
];
