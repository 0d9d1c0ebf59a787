/** A blind set: written without reading or running the hunter. `../proofs/` has a scenario for each bug. */
import type { Mutant } from '../mutant.ts';
import { LOST, SPLIT, STALE_READ } from '../symptoms.ts';

export const unseen: readonly Mutant[] = [
  {
    id: 'UN1',
    protocol: 'raft',
    wrong: 'a restart keeps only the last configuration of the log, so a truncation cannot roll it back',
    source: 'Raft dissertation §4.1: a server must be prepared to fall back to the previous configuration',
    properties: SPLIT,
    pattern: 'an uncommitted removal, a restart, its truncation, and another removal during a partition',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/raft/recovery.ts',
        find: 'configurations.push({ index, membership });',
        replace: 'configurations[0] = { index, membership };',
      },
    ],
  },
  {
    id: 'UN2',
    protocol: 'epaxos',
    wrong: 'validation looks for rivals only among the commands that are not executed yet',
    source: 'EPaxos*: a recovery aborts a command if a conflicting one is committed without it',
    properties: ['dependency-agreement', 'execution-order', 'linearizability'],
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
    id: 'UN3',
    protocol: 'multi-paxos',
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
    id: 'UN4',
    protocol: 'multi-paxos',
    wrong: 'a learner assumes that a response continues its commit index, although a restart can lower that index',
    source: 'Paxos Made Simple §3: a replica executes a slot only when it has learned all earlier ones',
    properties: LOST,
    pattern: 'a deposed leader restarts between two steps of its catch-up, and then receives the response',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/learner.ts',
        find: 'if (values[0].slot > state.commitIndex + 1 || state.installing !== undefined) return;',
        replace: 'if (state.installing !== undefined) return;',
      },
    ],
  },
  {
    id: 'UN5',
    protocol: 'epaxos',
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
  {
    id: 'UN6',
    protocol: 'vsr',
    wrong: 'a view change ranks logs by the view of their last entry, as Raft does, and not by their last normal view',
    source: 'Viewstamped Replication Revisited §4.2, step 3',
    properties: LOST,
    pattern: 'two primaries each keep a write to themselves, a third commits the older, and a fourth sees the newer',
    decisions: 5,
    patches: [
      {
        file: '../examples/vsr/replica.ts',
        find: 'b.lastNormalView - a.lastNormalView ||',
        replace: '(b.entries.at(-1)?.view ?? 0) - (a.entries.at(-1)?.view ?? 0) ||',
      },
    ],
  },
  {
    id: 'UN7',
    protocol: 'quorum',
    wrong:
      'a late answer changes the result of a blocking read repair, and replicas with the earlier result still count',
    source: 'Cassandra documentation, “Read repair”: monotonic quorum reads',
    properties: ['quorum-reads'],
    pattern: 'two partial writes, an answer that arrives during a repair, and a second read without that replica',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/replication/quorum/coordinator.ts',
        find: 'operation.result ??= operation.versions;',
        replace: 'operation.result = operation.versions;',
      },
    ],
  },
  {
    id: 'UN8',
    protocol: 'craq',
    wrong: 'the answer to a version query serves all waiting reads, even those that arrived after the query',
    source: 'CRAQ §2.3: each read of a dirty object asks the tail',
    properties: STALE_READ,
    pattern: 'the tail’s answer and its acknowledgement are late, and a second read arrives after the commit',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: 'asking.delete(read);\n      commit(message.committed);\n      answer(request, link.read(request.command.key));',
        replace:
          'const waiting = [...asking.values()];\n      asking.clear();\n      commit(message.committed);\n      for (const each of waiting) answer(each, link.read(each.command.key));',
      },
    ],
  },
];
