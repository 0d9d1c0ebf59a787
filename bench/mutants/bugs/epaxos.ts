/** EPaxos. EP1 to EP5 are published wrong designs. */
import type { Mutant } from '../mutant.ts';
import { DISAGREEMENT } from '../symptoms.ts';

export const epaxos: readonly Mutant[] = [
  {
    id: 'EP1',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'keeps one ballot for promises and acceptances, so a promise makes an old value look new',
    source: 'Sutra, On the correctness of Egalitarian Paxos, arXiv 1906.10917',
    properties: DISAGREEMENT,
    pattern: '3 replicas, 2 commands, repeated recoveries of one instance; 24 steps',
    decisions: 7,
    patches: [
      {
        file: 'algorithms/replication/epaxos/recovery.ts',
        find: 'const { phase, acceptedAt, value, initial } = instance;',
        replace: 'const { phase, promised: acceptedAt, value, initial } = instance;',
      },
    ],
  },
  {
    id: 'EP2',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'takes the fast path with a simple majority',
    source: 'efficient/epaxos#10',
    properties: DISAGREEMENT,
    pattern: '7 replicas; a bare majority pre-accepts, and a majority with only one of them recovers',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/epaxos/commit.ts',
        find: 'if (unchanged >= quorums.fast) {',
        replace: 'if (unchanged >= quorums.majority) {',
      },
    ],
  },
  {
    id: 'EP3',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'answers a pre-accept before the sync',
    source: 'efficient/epaxos#28, an unconfirmed report',
    properties: [...DISAGREEMENT, 'linearizability'],
    pattern: 'a replica of the fast quorum crashes before its sync, and forgets a dependency',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/replication/epaxos/commit.ts',
        find: "send(replica, from, { kind: 'epaxos/pre-accept-ok', id, dependencies });",
        replace:
          "replica.environment.send(replica.config.replicas[from], { kind: 'epaxos/pre-accept-ok', id, dependencies } as PreAcceptOk, 50);",
      },
    ],
  },
  {
    id: 'EP4',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'tests the wrong variable in a loop of the recovery, so one refusal aborts a command that may be committed',
    source: 'efficient/epaxos#23',
    properties: DISAGREEMENT,
    pattern: 'a fast commit that only its proposer knows, and an uncommitted rival at the replica that missed it',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/epaxos/recovery.ts',
        find: 'rivals.some((rival) => !quorum.includes(rival.row))',
        replace: 'rivals.some(() => !quorum.includes(instance.row))',
      },
    ],
  },
  {
    id: 'EP5',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'has no recovery',
    source: 'ailidani/paxi#11',
    properties: ['liveness'],
    pattern: 'the proposer crashes between pre-accept and commit',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/epaxos/timeouts.ts',
        find: 'startRecovery(replica, instance);',
        replace: 'void startRecovery;',
      },
    ],
  },
  {
    id: 'LD1',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'a restart rebuilds the conflict index from committed instances only',
    source: 'EPaxos*: a replica keeps its votes and promises',
    properties: [...DISAGREEMENT, 'linearizability'],
    pattern:
      'a fast commit that only its proposer knows, a restart of its voter, and a conflicting command before the recovery',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/epaxos/snapshot.ts',
        find: 'noteSeen(replica, instance, vote.initial);\n      noteSeen(replica, instance, vote.value);',
        replace: "if (vote.phase === 'committed') noteSeen(replica, instance, vote.value);",
      },
    ],
  },
  {
    id: 'LD2',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'compaction drops pre-accepted instances from the disk',
    source: 'EPaxos*: a replica keeps its votes and promises',
    properties: [...DISAGREEMENT, 'linearizability'],
    pattern: 'a fast commit that only its proposer knows, then a compaction and a restart of its voter',
    decisions: 7,
    patches: [
      {
        file: 'algorithms/replication/epaxos/snapshot.ts',
        find: 'instances.executed).map(recordOf);',
        replace: "instances.executed).filter(({ phase }) => phase !== 'pre-accepted').map(recordOf);",
      },
    ],
  },
  {
    id: 'LD3',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'a proposer announces its commit without a sync',
    source: 'EPaxos*: a replica keeps its votes and promises',
    properties: [...DISAGREEMENT, 'linearizability'],
    pattern: 'the proposer restarts after a fast commit whose announcement is lost',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/epaxos/commit.ts',
        find: 'commit(replica, instance, value);\n  replica.journal.sync();',
        replace: 'commit(replica, instance, value);',
      },
    ],
  },
  {
    id: 'LD4',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'an acceptance in ballot 0 is not synced',
    source: 'EPaxos*: a replica keeps its votes and promises',
    properties: [...DISAGREEMENT, 'linearizability'],
    pattern: 'a slow commit that only its proposer knows, a restart of its voter, and a recovery without the proposer',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/replication/epaxos/commit.ts',
        find: "replica.journal.sync();\n  report(replica, { type: 'accepted'",
        replace: "if (ballot > 0) replica.journal.sync();\n  report(replica, { type: 'accepted'",
      },
    ],
  },
  {
    id: 'LD5',
    protocol: 'epaxos',
    set: 'seen',
    wrong: 'pre-accepts a command although it has promised a ballot of its recovery',
    source: 'EPaxos*: a replica keeps its votes and promises',
    properties: [...DISAGREEMENT, 'linearizability'],
    pattern: 'a slow proposer, a conflict, and a pre-accept that arrives between the two phases of a recovery',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/replication/epaxos/commit.ts',
        find: 'instance.promised > 0 || instance.phase',
        replace: 'instance.phase',
      },
    ],
  },
  {
    id: 'UN2',
    protocol: 'epaxos',
    set: 'unseen',
    wrong: 'validation looks for rivals only among the commands that are not executed yet',
    source: 'EPaxos*: a recovery aborts a command if a conflicting one is committed without it',
    properties: [...DISAGREEMENT, 'linearizability'],
    pattern:
      'of five replicas, two pre-accept a command and three commit a rival, which is executed before the recovery',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/epaxos/recovery.ts',
        find: 'let hasCommittedRival = exceeds(conflictsOf(executed, command), proposal.dependencies);',
        replace: 'let hasCommittedRival = false;',
      },
    ],
  },
  {
    id: 'UN5',
    protocol: 'epaxos',
    set: 'unseen',
    wrong: 'execution treats a dependency on an aborted command as met, and skips the earlier commands of that row',
    source: 'EPaxos*: conflicting commands are executed in the same order everywhere',
    properties: ['execution-order', 'linearizability'],
    pattern: 'a replica misses a commit, and learns that the proposer’s next command of that key is aborted',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/epaxos/execution.ts',
        find: "if (other.phase !== 'committed' || other.value?.command?.key === key) return other;",
        replace:
          "if (other.phase !== 'committed' || other.value?.command?.key === key) return other;\n    if (other.value?.command === null) break;",
      },
    ],
  },
];
