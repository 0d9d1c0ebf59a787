/** Raft: linearizable reads and leader leases. */
import type { Mutant } from '../../mutant.ts';
import { STUCK } from '../../symptoms.ts';

export const raftReads: readonly Mutant[] = [
  {
    id: 'FC3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader that is removing itself still counts itself when it confirms a read',
    source: 'devised here; see: dissertation §4.2.2: it does not count itself in majorities',
    properties: ['linearizability'],
    pattern:
      'The leader of four removes itself, and hears from only one follower. The other two elect a leader and commit a write. A client reads from the old leader.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: '  const confirmed = confirmedRound(leadership);\n',
        replace:
          '  const { incoming, outgoing } = leadership.electorate;\n  const isLeaving = outgoing.length === 0 && incoming.length > 2 && incoming.every(({ id }) => id !== raft.environment.self);\n  const rounds = incoming.map(ackedRoundOf).sort((a, b) => b - a);\n  const confirmed = isLeaving ? rounds[(rounds.length >> 1) - 1] : confirmedRound(leadership);\n',
      },
    ],
  },
  {
    id: 'L18',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader without a lease refuses reads rather than ask a majority',
    source: 'devised here; see: dissertation §6.4.1 with §3.10',
    properties: ['liveness'],
    pattern: 'lose the takeover request of a transfer, read',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: '  } else {\n    leadership.reads.push(',
        replace:
          "  } else if (options.readMode === 'lease') {\n    machine.readFailed(token);\n  } else {\n    leadership.reads.push(",
      },
    ],
  },
  {
    id: 'O1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the drift bound is read as parts per billion, so the lease has almost no margin',
    source: 'devised here; see: `leaseDriftBound` is in parts per million',
    properties: ['linearizability'],
    pattern: 'a slow clock at the leader, fast ones elsewhere, isolate it, write elsewhere, read from it',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/options.ts',
        find: '/ 1_000_000;',
        replace: '/ 1_000_000_000;',
      },
    ],
  },
  {
    id: 'Q1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the leader reads locally without asking a quorum',
    source: 'deventlab/d-engine#381; aphyr on etcd and Consul',
    properties: ['linearizability'],
    pattern: 'isolate the leader, write elsewhere, read from it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: '    leadership.reads.push({ token, index: readIndex(raft, leadership), round: 0 });',
        replace: '    machine.readReady(token);',
      },
    ],
  },
  {
    id: 'Q2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'takes the read index before it has committed in its term',
    source: 'etcd-io/etcd#7331, RedisLabs/redisraft#22',
    properties: ['linearizability'],
    pattern: 'write, change of leader, read right after it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: '  Math.max(raft.state.commitIndex, leadership.noopIndex);',
        replace: '  Math.min(raft.state.commitIndex, Math.max(raft.state.commitIndex, leadership.noopIndex));',
      },
    ],
  },
  {
    id: 'Q3',
    protocol: 'raft',
    set: 'seen',
    wrong: 'counts the response to an old heartbeat towards the latest read',
    source: 'etcd-io/etcd#20418',
    properties: ['linearizability'],
    pattern: 'hold the answer to a heartbeat, write elsewhere, read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: '  if (answer.round > peer.ackedRound) {\n    peer.ackedRound = answer.round;',
        replace: '  if (answer.round > 0) {\n    peer.ackedRound = raft.state.leadership!.round;',
      },
    ],
  },
  {
    id: 'Q4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'starts the lease when the response arrives, not when the heartbeat was sent',
    source: 'etcd-io/etcd#6005, tikv/tikv#964, sofa-jraft#34, nebula#2723',
    properties: ['linearizability'],
    pattern: 'late answers to heartbeats, write elsewhere, read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: '    peer.ackedRoundAt = answer.sentAt;',
        replace: '    peer.ackedRoundAt = raft.environment.now();',
      },
    ],
  },
  {
    id: 'Q4b',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a lease outlasts the election timeout of the followers',
    source: 'dissertation §6.4.1; tikv/tikv#964',
    properties: ['linearizability'],
    pattern: 'isolate the leader, write elsewhere, read from it within its lease',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/options.ts',
        find: '    leaseDuration: Math.floor(((electionTimeout.min - electionTick) * (1 - drift)) / (1 + drift)),',
        replace: '    leaseDuration: 3 * electionTimeout.max + 0 * drift,',
      },
    ],
  },
  {
    id: 'Q4c',
    protocol: 'raft',
    set: 'seen',
    wrong: 'followers vote while the lease of a leader runs',
    source: 'dissertation §4.2.3 and §6.4.1',
    properties: ['linearizability'],
    pattern: 'one follower stands for election early, write there, read from the old leader',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/election.ts',
        find: "(raft.options.checkQuorum || raft.options.readMode === 'lease') && hearsLeader(raft);",
        replace: "raft.options.checkQuorum && raft.options.readMode !== 'lease' && hearsLeader(raft);",
      },
    ],
  },
  {
    id: 'Q4d',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a leader keeps its lease during a leadership transfer',
    source: 'dissertation §6.4.1 with §3.10',
    properties: ['linearizability'],
    pattern: 'transfer the leadership, write at the new leader, read from the old one',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/transfer.ts',
        find: '  leadership.leaseForfeited = true;\n',
        replace: '',
      },
    ],
  },
  {
    id: 'Q6',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a read joins a heartbeat round that is already in flight',
    source: 'dissertation §6.4, step 3',
    properties: ['linearizability'],
    pattern: 'isolate the leader, write elsewhere, read from it',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: 'index: readIndex(raft, leadership), round: 0 });',
        replace: 'index: readIndex(raft, leadership), round: leadership.round });',
      },
    ],
  },
  {
    id: 'Q7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a restart forgets that a lease may still be valid',
    source: 'devised here; see: dissertation §6.4.1 with §4.2.3',
    properties: ['linearizability'],
    pattern:
      'isolate the leader, restart a follower, elect another within the lease, write there, read from the old one',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: "  if (options.readMode === 'lease') state.lastContact = environment.now();\n",
        replace: '',
      },
    ],
  },
  {
    id: 'Q8',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the lease is restored when a leadership transfer is aborted',
    source: 'devised here; see: dissertation §6.4.1 with §3.10',
    properties: ['linearizability'],
    pattern: 'a takeover request that arrives late, write at the new leader, read from the old one',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/transfer.ts',
        find: '  leadership.transfer = undefined;\n',
        replace: '  leadership.transfer = undefined;\n  leadership.leaseForfeited = false;\n',
      },
    ],
  },
  {
    id: 'Q9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'learners count towards confirming leadership',
    source: 'devised here; see: dissertation §4.2.1 and §6.4, step 3',
    properties: ['linearizability'],
    pattern: 'isolate the leader with as many learners, write elsewhere, read from it',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: 'quorumValue(leadership.electorate, ackedRoundOf);',
        replace: 'quorumValue({ incoming: [...leadership.progress.values()], outgoing: [] }, ackedRoundOf);',
      },
    ],
  },
  {
    id: 'Q10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a lease is measured by the wall clock',
    source: 'devised here; see: dissertation §6.4.1; wall clocks can jump',
    properties: ['linearizability'],
    pattern: 'cut the leader off, set its clock back, write elsewhere, read from it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: 'const sentAt = environment.now();',
        replace: 'const sentAt = environment.wallClock();',
      },
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: 'own.ackedRoundAt = environment.now();',
        replace: 'own.ackedRoundAt = environment.wallClock();',
      },
      {
        file: 'algorithms/consensus/raft/heartbeat.ts',
        find: '? environment.now() - heard :',
        replace: '? environment.wallClock() - heard :',
      },
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: 'const now = raft.environment.now();',
        replace: 'const now = raft.environment.wallClock();',
      },
      {
        file: 'algorithms/consensus/raft/transfer.ts',
        find: 'return environment.now() - peer.ackedRoundAt',
        replace: 'return environment.wallClock() - peer.ackedRoundAt',
      },
    ],
  },
  {
    id: 'Q11',
    protocol: 'raft',
    set: 'seen',
    wrong: 'in a joint configuration, the new voters alone confirm leadership',
    source: 'devised here; see: Raft §6, "separate majorities", with dissertation §6.4, step 3',
    properties: ['linearizability'],
    pattern: 'cut a leader off with newcomers, have them replace the others, write there, read from it',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: 'quorumValue(leadership.electorate, ackedRoundOf);',
        replace: 'quorumValue({ ...leadership.electorate, outgoing: [] }, ackedRoundOf);',
      },
    ],
  },
  {
    id: 'V7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a lease is compared with the time of the last heartbeat, to save a clock read',
    source: 'devised here; see: that time does not advance while the process is paused',
    properties: ['linearizability'],
    pattern: 'pause the leader, another wins and writes, a read reaches the first before its timers fire',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: '  const now = raft.environment.now();\n  leadership.progress.get(raft.environment.self)!.ackedRoundAt = now;\n',
        replace: '  const now = leadership.progress.get(raft.environment.self)!.ackedRoundAt;\n',
      },
    ],
  },
  {
    id: 'X1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a lease does not allow for timeouts that are counted in ticks',
    source: 'devised here; see: the first tick of a follower may come at once',
    properties: ['linearizability'],
    pattern:
      'followers that tick just after a heartbeat, isolate the leader, write elsewhere, read from it within a tick',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/options.ts',
        find: '(electionTimeout.min - electionTick)',
        replace: 'electionTimeout.min',
      },
    ],
  },
  {
    id: 'X4',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a new leader reads under its lease before its no-op is committed',
    source: 'devised here; see: heartbeats are answered without the disk, and may be answered first',
    properties: ['linearizability'],
    pattern: 'crash the leader before it announces a commit, delay the next leader’s no-op beyond a heartbeat, read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: 'appliedIndex < readIndex(raft, leadership))',
        replace: 'appliedIndex < raft.state.commitIndex)',
      },
    ],
  },
  {
    id: 'X10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a read through the log is answered when its index is applied, even if another leader wrote that entry',
    source: 'devised here; see: the entry that replaces it may be older than the read',
    properties: ['linearizability'],
    pattern: 'isolate the leader, write elsewhere, read from it, heal',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/raft/state.ts',
        find: '  leadership: Leadership | undefined;\n',
        replace: '  leadership: Leadership | undefined;\n  former?: Leadership;\n',
      },
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  state.leadership = undefined;\n',
        replace: '  state.former = leadership ?? state.former;\n  state.leadership = undefined;\n',
      },
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  for (const read of leadership.logReads) machine.readFailed(read.token);\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/raft/apply-and-sync.ts',
        find: '    if (leadership === undefined) continue;\n',
        replace:
          '    if (state.former !== undefined) serveLogReads(raft, state.former, entry.index);\n    if (leadership === undefined) continue;\n',
      },
    ],
  },
  {
    id: 'Y1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'waiting reads are failed when a higher term deposes the leader, not when it steps down by itself',
    source: 'devised here; see: check-quorum ends a leadership within its term',
    properties: STUCK,
    pattern: 'isolate the leader, read from it, it steps down, heal',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/raft/roles.ts',
        find: '  for (const read of leadership.reads)',
        replace: '  if (newTerm) for (const read of leadership.reads)',
      },
    ],
  },
  {
    id: 'Z5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a read through the log waits for the last in-flight entry instead of appending its own',
    source: 'devised here; see: that entry may have been acknowledged before the read began',
    properties: ['linearizability'],
    pattern: 'delay the acknowledgements of a write, isolate the leader, write elsewhere, read from it, deliver them',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: '  const { index } = appendAsLeader(raft, leadership, undefined, undefined);\n',
        replace:
          '  const last = lastIndex(raft.state.log);\n  const index = last > raft.state.commitIndex ? last : appendAsLeader(raft, leadership, undefined, undefined).index;\n',
      },
      {
        file: 'algorithms/consensus/raft/reads.ts',
        find: 'import { ackedRoundAtOf,',
        replace: "import { lastIndex } from './log.ts';\nimport { ackedRoundAtOf,",
      },
    ],
  },
];
