/** Multi-Paxos: linearizable reads and leader leases. */
import type { Mutant } from '../../mutant.ts';
import { STUCK } from '../../symptoms.ts';

export const paxosReads: readonly Mutant[] = [
  {
    id: 'FC4',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong:
      'the lease is granted by the voters of the latest configuration that the leader knows, although it is not in force yet',
    source: 'devised here; see: a configuration decides only α slots after it is chosen',
    properties: ['linearizability'],
    pattern:
      'The leader replaces its followers, and loses them before the change is in force. They elect a leader and commit a write, while the new voters renew the lease.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: '  const { membership } = configurationInForce(state);\n',
        replace: '  const { membership } = state.configurations[state.configurations.length - 1];\n',
      },
    ],
  },
  {
    id: 'L6',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'reads keep waiting for replaced voters, and block all later reads',
    source: 'devised here; see: Reconfiguring a State Machine §2; reads as dissertation §6.4',
    properties: ['liveness'],
    pattern: 'replace distant voters by near ones while reads are in flight',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/apply-and-sync.ts',
        find: '    restartReads(leadership);\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/multi-paxos/apply-and-sync.ts',
        find: 'import { restartReads, serveLogReads,',
        replace: 'import { serveLogReads,',
      },
    ],
  },
  {
    id: 'O11',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a lease allows for the drift of one clock, not of two',
    source: 'devised here; see: the leader may be slow while its acceptors are fast',
    properties: ['linearizability'],
    pattern: 'a slow clock at the leader, fast ones elsewhere, isolate it, write elsewhere, read from it',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/options.ts',
        find: '((electionTimeout.min - electionTick) * (1 - drift)) / (1 + drift)',
        replace: '(electionTimeout.min - electionTick) * (1 - drift)',
      },
    ],
  },
  {
    id: 'O13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a lease needs only a majority, regardless of the quorum sizes',
    source: 'devised here; see: the grantors of a lease must intersect every phase 1 quorum',
    properties: ['linearizability'],
    pattern:
      'quorums of two and four of five: two elect another, two more change sides, write there, read from the old leader',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: 'phase2Value(membership, options,',
        replace: 'phase2Value(membership, { ...options, phase2Quorum: 0 },',
      },
    ],
  },
  {
    id: 'P6',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a lease outlasts the acceptors’ timeout',
    source: 'ceph commit fa1d957 (#7736)',
    properties: ['linearizability'],
    pattern: 'isolate the leader, write elsewhere, read from it within its lease',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/options.ts',
        find: '    leaseDuration: Math.floor(((electionTimeout.min - electionTick) * (1 - drift)) / (1 + drift)),',
        replace: '    leaseDuration: 3 * electionTimeout.max + 0 * drift,',
      },
    ],
  },
  {
    id: 'Q1',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the leader reads locally without asking a quorum',
    source: 'deventlab/d-engine#381; aphyr on etcd and Consul',
    properties: ['linearizability'],
    pattern: 'isolate the leader, write elsewhere, read from it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: '  return isPhase2Quorum(acceptors, options, answered);\n',
        replace: '  return isPhase2Quorum(acceptors, options, () => true);\n',
      },
    ],
  },
  {
    id: 'Q2',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'serves reads before the values reported in phase 1 are chosen',
    source: 'etcd-io/etcd#7331, RedisLabs/redisraft#22',
    properties: ['linearizability'],
    pattern: 'write, change of leader, read right after it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: '  paxos.state.commitIndex >= phase1.recovered && hasPhase1Quorum(paxos, phase1.promises);',
        replace: '  paxos.state.commitIndex >= 0 && hasPhase1Quorum(paxos, phase1.promises);',
      },
    ],
  },
  {
    id: 'Q4d',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a leader keeps its lease during a leadership transfer',
    source: 'as dissertation §6.4.1 with §3.10',
    properties: ['linearizability'],
    pattern: 'transfer the leadership, write at the new leader, read from the old one',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/transfer.ts',
        find: '  leadership.leaseForfeited = true;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'Q7',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a restart forgets that a leader’s lease may still depend on this acceptor',
    source: 'as dissertation §6.4.1',
    properties: ['linearizability'],
    pattern:
      'isolate the leader, restart a follower, elect another within the lease, write there, read from the old one',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/recovery.ts',
        find: "  if (options.readMode === 'lease') state.lastContact = environment.now();\n",
        replace: '',
      },
    ],
  },
  {
    id: 'Q8',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a takeover request overrides the lease of any leader, not only that of its sender',
    source: 'devised here; see: dissertation §6.4.1 with §3.10; the request may arrive long after it was sent',
    properties: ['linearizability'],
    pattern: 'delay a takeover request, let a third replica lead, deliver it, write there, read from the third',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: 'if (transfer === state.ballot || (',
        replace: 'if (transfer !== undefined || (',
      },
    ],
  },
  {
    id: 'Q9',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'reads are confirmed by the voters of a configuration that is not in force yet',
    source: 'devised here; see: Reconfiguring a State Machine §2; reads as dissertation §6.4, step 3',
    properties: ['linearizability'],
    pattern:
      'replace two of three voters and write, cut the leader off from those two before it hears of the write, read from it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: 'const { membership } = configurationInForce(paxos.state);',
        replace: 'const { membership } = lastConfiguration(paxos.state);',
      },
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: 'import { configurationInForce } from',
        replace: 'import { configurationInForce, lastConfiguration } from',
      },
    ],
  },
  {
    id: 'V18',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong:
      'a leader serves reads once all reported values are chosen, although the voters of the next slot have not promised',
    source:
      'devised here; see: new voters answer heartbeats before they report what an earlier leader had chosen with them',
    properties: ['linearizability'],
    pattern:
      'old voters miss the end of a change, the new ones write on, an old voter wins, delay their promises, read',
    decisions: 7,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: ' && hasPhase1Quorum(paxos, phase1.promises);',
        replace: ';',
      },
    ],
  },
  {
    id: 'W17',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'acceptors stay loyal to a leader only if check-quorum is on, even with leases',
    source: 'Paxos Made Live §5.2: no other proposer gets a promise during a lease',
    properties: ['linearizability'],
    pattern:
      'leases without check-quorum: a replica that is cut off from the leader wins and writes; read at the old one',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: "return (options.checkQuorum || options.readMode === 'lease') && hearsLeader(paxos);",
        replace: 'return options.checkQuorum && hearsLeader(paxos);',
      },
    ],
  },
  {
    id: 'W18',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a leader that steps down fails the reads that wait for a round, not those that wait for their no-op',
    source: 'devised here; see: there are two queues',
    properties: STUCK,
    pattern: 'reads go through the log, a leader that is cut off takes one and steps down',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/roles.ts',
        find: '  for (const read of leadership.logReads) machine.readFailed(read.token);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'X11',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a lease allows for the drift of one heartbeat interval, not of its whole length',
    source: 'devised here; see: clocks drift apart for as long as the lease is not renewed',
    properties: ['linearizability'],
    pattern: 'a slow clock at the leader, fast ones elsewhere, isolate it, write elsewhere, read from it',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/options.ts',
        find: '((electionTimeout.min - electionTick) * (1 - drift)) / (1 + drift)',
        replace: "electionTimeout.min - electionTick - 2 * drift * value<Micros>('heartbeatInterval')",
      },
    ],
  },
  {
    id: 'X14',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'reads are confirmed by a phase 1 quorum',
    source: 'devised here; see: a leader needs only a phase 2 quorum, which may be smaller',
    properties: STUCK,
    pattern: 'quorums of three and two of four: lose two followers permanently, read',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: 'return isPhase2Quorum(',
        replace: 'return isPhase1Quorum(',
      },
      {
        file: 'algorithms/consensus/multi-paxos/reads.ts',
        find: 'Acceptors, isPhase2Quorum,',
        replace: 'Acceptors, isPhase1Quorum,',
      },
    ],
  },
  {
    id: 'X20',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'reads that failed when a leader stepped down stay in its queue, and later ones wait behind them',
    source: 'devised here; see: heartbeat rounds are renumbered in every ballot',
    properties: STUCK,
    pattern: 'depose a long-standing leader while a read waits, it leads again, read',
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
        find: '    reads: [],',
        replace: '    reads: state.former?.reads ?? [],',
      },
    ],
  },
  {
    id: 'Y13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'an aborted leadership transfer restores the lease',
    source: 'devised here; see: the takeover request may still arrive',
    properties: ['linearizability'],
    pattern:
      'delay a takeover request until the transfer is aborted, deliver it, isolate the leader, write at the target, read from the leader',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/transfer.ts',
        find: '  leadership.transfer = undefined;\n',
        replace: '  leadership.transfer = undefined;\n  leadership.leaseForfeited = false;\n',
      },
    ],
  },
  {
    id: 'Y14',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'an acknowledgement of values renews the lease from when it arrives',
    source: 'devised here; see: it may have waited long for the disk or the network',
    properties: ['linearizability'],
    pattern: 'delay an acknowledgement, isolate the leader, write elsewhere, read from it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: '  hearPeer(peer, commit, durable);\n',
        replace: '  hearPeer(peer, commit, durable);\n  peer.ackedRoundAt = paxos.environment.now();\n',
      },
    ],
  },
  {
    id: 'Z17',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a new leader holds a lease from the start, based on the promises for its ballot',
    source: 'devised here; see: a promise does not keep an acceptor from promising a higher one',
    properties: ['linearizability'],
    pattern: 'delay a promise, another wins and writes, deliver it, read from its proposer',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: '  refreshPeers(paxos, leadership);\n',
        replace:
          '  refreshPeers(paxos, leadership);\n  for (const peer of leadership.peers.values()) {\n    if (phase1.promises.has(peer.id)) peer.ackedRoundAt = environment.now();\n  }\n',
      },
    ],
  },
];
