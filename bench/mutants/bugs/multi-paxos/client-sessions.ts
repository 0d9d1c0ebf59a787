/** Client sessions over Multi-Paxos, which execute a retried command once. */
import type { Mutant } from '../../mutant.ts';
import { STUCK } from '../../symptoms.ts';

export const paxosClientSessions: readonly Mutant[] = [
  {
    id: 'V20',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a plain write bypasses its session, since it is idempotent',
    source: 'devised here; see: not if another write comes between the two',
    properties: ['session-exactly-once', 'linearizability'],
    pattern: 'write, lose the answer, another client writes the key, the first is retried, read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/state-machine/key-value.ts',
        find: 'if (command.session === undefined) return',
        replace: "if (command.session === undefined || op === 'write') return",
      },
    ],
  },
  {
    id: 'W20',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'client and session are packed into a key by a shift of 32 bits, which shifts nothing',
    source: 'devised here; see: JavaScript shifts modulo 32, so sessions of different clients share a record',
    properties: [...STUCK, 'linearizability', 'session-exactly-once', 'acknowledged-writes-kept'],
    pattern: 'two clients whose keys collide write with the same sequence number; read',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/state-machine/session-table.ts',
        find: 'stamp.client * 4_294_967_296 + stamp.session;',
        replace: '(stamp.client << 32) + stamp.session;',
      },
    ],
  },
  {
    id: 'Z20',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the session table is copied shallowly, so a snapshot’s sessions keep changing while its values do not',
    source: 'devised here; see: commands after the snapshot are then treated as duplicates when they are applied to it',
    properties: ['linearizability', 'session-exactly-once', 'state-machine-agreement', 'durable-acknowledgement'],
    pattern: 'write up to a snapshot and once more, restart a replica, it comes to lead, read',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/state-machine/session-table.ts',
        find: 'records: new Map(table.records),',
        replace: 'records: table.records,',
      },
    ],
  },
];
