/** Client sessions over Raft, which execute a retried command once. */
import type { Mutant } from '../../mutant.ts';

export const raftClientSessions: readonly Mutant[] = [
  {
    id: 'CL1',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a restarted client keeps its id, and numbers its sessions and writes from the start again',
    source: 'Ongaro, dissertation, §6.3: a client registers to get a new id',
    properties: ['linearizability'],
    pattern: 'write, restart the client, write, read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/client-library/client-identity.ts',
        find: 'if (!environment.incarnation) return',
        replace: 'if (next > 0) return',
      },
    ],
  },
  {
    id: 'CL2',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a client matches replies to calls by a serial number that starts from 1 in each incarnation',
    source: 'devised here; see: a reply may arrive after the restart',
    properties: ['linearizability'],
    pattern: 'the reply to a read is delayed, another client writes, the first client restarts and reads',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/client-library/session-client.ts',
        find: 'operation: id, attempt: attempts',
        replace: 'operation: (id - this.environment.self) / SERIAL_UNIT, attempt: attempts',
      },
      {
        file: 'algorithms/client-library/session-client.ts',
        find: 'this.inFlight.get(id);',
        replace: 'this.inFlight.get(id * SERIAL_UNIT + this.environment.self);',
      },
    ],
  },
  {
    id: 'O10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a retried command is answered with success, regardless of its original outcome',
    source: 'devised here; see: a session keeps the response, not only the number',
    properties: ['linearizability', 'session-exactly-once'],
    pattern: 'a compare-and-set that does not match, the leader crashes before it answers, retry at the next one',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/state-machine/key-value.ts',
        find: 'return admission.response;',
        replace: 'return WRITTEN;',
      },
    ],
  },
  {
    id: 'Q5',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a retried command is executed twice',
    source: 'CurvineIO/curvine#676',
    properties: ['session-exactly-once', 'linearizability'],
    pattern: 'lose the answer, retry',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/state-machine/key-value.ts',
        find: "  if (admission.type === 'repeated') return admission.response;\n",
        replace: '',
      },
    ],
  },
  {
    id: 'Q5b',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a snapshot omits the client sessions',
    source: 'dissertation §6.3',
    properties: ['session-exactly-once', 'linearizability'],
    pattern: 'lose an answer, snapshot, restart, retry',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/state-machine/key-value.ts',
        find: '  cells,\n  sessions,\n  contentBytes,\n  carriedOut: 0,\n  shared: true,',
        replace:
          '  cells,\n  sessions: createSessionTable(sessions.capacity),\n  contentBytes,\n  carriedOut: 0,\n  shared: true,',
      },
    ],
  },
  {
    id: 'V9',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a client’s most recently dropped session is assumed to be its highest',
    source: 'devised here; see: sessions are dropped in the order of their use, not of their numbers',
    properties: ['session-exactly-once', 'linearizability'],
    pattern:
      'few sessions are remembered: two of one client are dropped, the higher first; its duplicate reaches a leader',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/state-machine/session-table.ts',
        find: 'Math.max(dropped.session, table.closedUpTo.get(dropped.client) ?? -1)',
        replace: 'dropped.session',
      },
    ],
  },
  {
    id: 'W10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the copy of the sessions after a snapshot omits which ones were dropped',
    source: 'dissertation §6.3: a session that has expired must not be opened again',
    properties: ['session-exactly-once', 'linearizability', 'state-machine-agreement'],
    pattern:
      'a session is dropped, a snapshot is taken, another command is applied, the command of that session comes again',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/state-machine/session-table.ts',
        find: 'closedUpTo: new Map(table.closedUpTo) }',
        replace: 'closedUpTo: new Map() }',
      },
    ],
  },
  {
    id: 'X7',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a session recognizes only its last command as a duplicate, so an older one is executed again',
    source: 'devised here; see: the first attempt may arrive after the retry and the next command',
    properties: ['session-exactly-once', 'linearizability'],
    pattern: 'delay a request, its retry and the next write of the session succeed, deliver it to a leader, read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/state-machine/session-table.ts',
        find: 'stamp.sequence > record.sequence',
        replace: 'stamp.sequence !== record.sequence',
      },
    ],
  },
  {
    id: 'Y10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'a compare-and-set that changed nothing is not recorded in its session',
    source: 'devised here; see: its duplicate may find the value that it expects',
    properties: ['session-exactly-once', 'linearizability'],
    pattern: 'a compare-and-set fails, another client writes what it expected, its duplicate reaches a leader, read',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/state-machine/key-value.ts',
        find: '  recordResponse(state.sessions,',
        replace: "  if (response.status === 'ok') recordResponse(state.sessions,",
      },
    ],
  },
  {
    id: 'Z10',
    protocol: 'raft',
    set: 'seen',
    wrong: 'the most recently expired session can be reopened',
    source: 'devised here; see: the remembered session number is itself closed',
    properties: ['session-exactly-once', 'linearizability'],
    pattern:
      'few sessions are remembered: write, others write until the session is dropped, its duplicate reaches a leader',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/state-machine/session-table.ts',
        find: 'stamp.session <= (',
        replace: 'stamp.session < (',
      },
    ],
  },
];
