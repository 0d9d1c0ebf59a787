/** Chain replication with apportioned queries: clean and dirty versions. */
import type { Mutant } from '../mutant.ts';
import { LOST_UPDATE } from '../symptoms.ts';

export const craq: readonly Mutant[] = [
  {
    id: 'A1',
    protocol: 'craq',
    set: 'seen',
    wrong: 'answers a dirty key from the newest version that it has itself',
    source: 'ATC ’09, §2.3',
    properties: LOST_UPDATE,
    pattern: 'a write in flight, a read upstream of the tail, a read at the tail',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: 'else ask(request);',
        replace: 'else answer(request, newest(key));',
      },
    ],
  },
  {
    id: 'A2',
    protocol: 'craq',
    set: 'seen',
    wrong: 'answers a dirty key from the last version that it knows to be committed',
    source: 'ATC ’09, §2.3',
    properties: LOST_UPDATE,
    pattern: 'a write that the tail has answered, and a read upstream of the tail',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: 'else ask(request);',
        replace: 'else answer(request, link.read(key));',
      },
    ],
  },
  {
    id: 'A3',
    protocol: 'craq',
    set: 'seen',
    wrong: 'a replica serves reads although the chain may have been reconfigured without it',
    source: 'ATC ’09, §5.3: a removed replica has to know that it was removed',
    properties: LOST_UPDATE,
    pattern: 'cut off a replica, write, read there',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: 'if (!holdsMemberLease) return false;',
        replace: '',
      },
    ],
  },
  {
    id: 'A4',
    protocol: 'craq',
    set: 'seen',
    wrong: 'asks the tail for the committed version, but still returns its old value',
    source: 'ATC ’09, §2.3',
    properties: LOST_UPDATE,
    pattern: 'a write that the tail has answered, and a read upstream of the tail',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: 'commit(message.committed);\n      answer(',
        replace: 'answer(',
      },
    ],
  },
  {
    id: 'A5',
    protocol: 'craq',
    set: 'seen',
    wrong: 'a replica decides itself which version is committed, even if it is not the tail',
    source: 'ATC ’09, §2.3',
    properties: LOST_UPDATE,
    pattern: 'a write in flight, and a read upstream of a tail that has resigned',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: 'else ask(request);',
        replace: 'else { commit(log.state.durable); answer(request, link.read(key)); }',
      },
    ],
  },
  {
    id: 'H11',
    protocol: 'craq',
    set: 'seen',
    wrong: 'a key becomes clean when one of its versions is committed, even if a later one is in flight',
    source: 'ATC ’09, §2.3: an object is clean only if its latest version is',
    properties: ['lease-reads', 'replica-reads', 'linearizability'],
    pattern:
      'Strong reads: two writes of one key are in flight, and the head learns of the first commit only. The tail acknowledges the second write, and a later read at the head returns the first.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/dirty-versions.ts',
        find: 'add(written, -1);',
        replace: 'counts.delete(written);',
      },
    ],
  },
  {
    id: 'H12',
    protocol: 'craq',
    set: 'seen',
    wrong: 'a tail needs its lease to answer clients, but not to answer version queries',
    source: 'ATC ’09, §2.3: a version query is a read at the tail',
    properties: ['lease-reads', 'replica-reads', 'linearizability'],
    pattern:
      'Strong reads: the tail is removed, and only the middle replica learns of it and acknowledges a pending write as the new tail. The head, whose lease still runs, asks the old tail about that key and returns the old value.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/chain/chain-replica.ts',
        find: '!this.downstream.state.resigned && group.holdsMemberLease();',
        replace: '!this.downstream.state.resigned;',
      },
    ],
  },
  {
    id: 'J12',
    protocol: 'craq',
    set: 'seen',
    wrong: 'version queries are numbered from 1 in each incarnation, so a late reply answers another read',
    source: 'CRAQ §2.3: a dirty read returns the version that the tail has committed',
    properties: ['linearizability', 'replica-reads'],
    pattern:
      'The reply to a version query is delayed, the tail commits a write, and the asking replica restarts within the same epoch. The late reply matches its first new query, and it returns the value from before the write.',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: 'let reads = firstId(environment);',
        replace: 'let reads = 0;',
      },
      {
        file: 'algorithms/replication/chain/craq.ts',
        find: "import { firstId } from '../../incarnation.ts';\n",
        replace: '',
      },
    ],
  },
  {
    id: 'J13',
    protocol: 'craq',
    set: 'seen',
    wrong: 'after a compaction, dirty versions are counted from the end of the log instead of the commit index',
    source: 'CRAQ §2.3: an object with an uncommitted version is dirty',
    properties: ['linearizability', 'replica-reads'],
    pattern:
      'A replica compacts its log past the position of its last read. The tail then commits a write whose acknowledgement is delayed, and the replica treats the key as clean and returns the old value.',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/replication/chain/dirty-versions.ts',
        find: 'counted = { index: clean, term: log.termAt(clean) ?? 0 };',
        replace: 'counted = log.last;',
      },
    ],
  },
  {
    id: 'UN8',
    protocol: 'craq',
    set: 'unseen',
    wrong: 'the answer to a version query serves all waiting reads, even those that arrived after the query',
    source: 'CRAQ §2.3: each read of a dirty object asks the tail',
    properties: ['linearizability'],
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
