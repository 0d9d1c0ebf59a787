/** Multi-Paxos: what an acceptor must have on its disk, when, and what a restart recovers. */
import type { Mutant } from '../../mutant.ts';
import { BROKEN_PROMISE, LOST, STUCK, TWO_VALUES } from '../../symptoms.ts';

export const paxosPersistence: readonly Mutant[] = [
  {
    id: 'LD8',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'recovery keeps the first value of a slot, although a later record replaces it',
    source: 'Paxos Made Simple §2.5',
    properties: [...TWO_VALUES, 'chosen-value'],
    pattern: 'an isolated leader accepts a value, a later leader replaces it, and the first restarts',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: 'if (value.slot > slots.base) storeValue(slots, record.ballot, value);',
        replace: 'if (value.slot > slots.base) storeValue(slots, record.ballot, valueAt(slots, value.slot) ?? value);',
      },
    ],
  },
  {
    id: 'O12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'an accept request that writes nothing new is answered without waiting for the disk',
    source: 'devised here; see: the first copy of the request may still wait for its sync',
    properties: LOST,
    pattern: 'duplicate an accept request, power failure of the acceptor before its sync, lose the leader',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: '  acceptAll(paxos, values);\n',
        replace:
          '  const { state, environment } = paxos;\n  const { operations, ballot: term } = state;\n  acceptAll(paxos, values);\n',
      },
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: '  acknowledge(paxos, from, values);\n',
        replace:
          "  if (state.operations === operations) {\n    const extent = { first: values[0].slot, last: values[values.length - 1].slot, ...durableExtent(state) };\n    environment.send(from, { kind: 'multi-paxos/accepted', term, ...extent }, HEADER_BYTES);\n  } else acknowledge(paxos, from, values);\n",
      },
    ],
  },
  {
    id: 'O19',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'after a restart, a value counts as accepted in the ballot that first proposed it',
    source: 'devised here; see: an acceptor must remember the ballot in which it accepted',
    properties: [...LOST, 'promise-kept', 'ballot-monotonicity'],
    pattern:
      'two partial accepts, the older value is chosen in a third ballot, its acceptor restarts and promises a fourth',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: 'storeValue(slots, record.ballot, value)',
        replace: 'storeValue(slots, value.origin, value)',
      },
    ],
  },
  {
    id: 'P2',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a promise is kept in memory only',
    source: '6.824 Paxos pseudo-code, line 9',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'crash an acceptor between two proposers',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: "  environment.storage.append({ kind: 'promised', ballot: state.ballot }, RECORD_BYTES);\n",
        replace: '  if (environment.self < 0) return;\n',
      },
    ],
  },
  {
    id: 'P2b',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'accepted values are kept in memory only',
    source: '6.824 Paxos pseudo-code, line 9',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'power failure of a majority',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: "  environment.storage.append({ kind: 'accepted', ballot, values, commit }, RECORD_BYTES + sizeOf(values));\n",
        replace: '  if (ballot + commit + values.length + environment.self < 0) return;\n',
      },
    ],
  },
  {
    id: 'P2c',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'responses are sent before the state that they report is durable',
    source: 'Paxos Made Simple §2.5',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'power failure of a majority',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '  if (operations === state.durableOperations && to !== environment.self) environment.send(to, message, bytes);',
        replace: '  if (operations >= 0 && to !== environment.self) environment.send(to, message, bytes);',
      },
    ],
  },
  {
    id: 'P11',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'compaction drops values accepted beyond the snapshot',
    source: 'as databendlabs/openraft#511; Paxos Made Live §5.5',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'snapshot, then power failure',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '    ...acceptedAfter(state, base.slot),\n',
        replace: '    ...acceptedAfter(state, Number.MAX_SAFE_INTEGER),\n',
      },
    ],
  },
  {
    id: 'P12',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a late sync completion counts for a later ballot',
    source: 'etcd-io/raft rawnode.go (ABA)',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'slow disk, two proposers in turn',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '  for (const sync of state.syncs) sync.received = Math.min(sync.received, state.commitIndex);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'P14',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the slots that were accepted in one ballot count as accepted in the next',
    source: 'Paxos Made Simple §2.2, P2b',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'a deposed leader with values of its own follows',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '  state.durable = Math.min(state.durable, state.commitIndex);\n',
        replace: '',
      },
    ],
  },
  {
    id: 'P15',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'the answer to a heartbeat counts for values that are not on disk yet',
    source: 'Paxos Made Simple §2.5',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety', 'halted', 'exception'],
    pattern: 'power failure of a majority',
    decisions: 2,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/heartbeat.ts',
        find: "{ kind: 'multi-paxos/heartbeat-response', term, round, sentAt, received, ...durableExtent(state) },",
        replace:
          "{ kind: 'multi-paxos/heartbeat-response', term, round, sentAt, received, commit: state.commitIndex, durable: state.received },",
      },
    ],
  },
  {
    id: 'P21',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'acknowledgements of single slots are merged into a range that includes the slots between them',
    source: 'devised here; see: Paxos Made Simple §2.2, P1a; acknowledgements that share a sync',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'lose one of several accept requests while the disk of the acceptor is busy',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: ' || next.message.first !== last + 1) break;',
        replace: ') break;',
      },
    ],
  },
  {
    id: 'P23',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'after a restart, all values on the disk count as accepted in the current ballot',
    source: 'Paxos Made Simple §2.2, P2b',
    properties: [...TWO_VALUES, 'halted', 'exception'],
    pattern: 'a deposed leader with values of its own promises, restarts and follows',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/recovery.ts',
        find: 'state.received = endOfRun(state.slots, state.commitIndex, state.ballot);',
        replace: 'state.received = lastSlot(state.slots);',
      },
      {
        file: 'algorithms/consensus/multi-paxos/recovery.ts',
        find: 'import { ballotAt, endOfRun, lastAcceptedIn,',
        replace: 'import { ballotAt, lastAcceptedIn,',
      },
    ],
  },
  {
    id: 'V14',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a leader counts its own acceptor as it proposes, not when its disk has synced',
    source: 'devised here; see: the others may be faster than its disk',
    properties: [...LOST, 'configuration-agreement'],
    pattern:
      'the disk of the leader stalls, a write reaches one follower, the leader restarts and wins with the other, write',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/phase2.ts',
        find: '    acknowledge(paxos, paxos.environment.self, values);\n',
        replace:
          '    countAccepted(paxos, leadership, paxos.environment.self, values[0].slot, leadership.nextSlot - 1);\n',
      },
    ],
  },
  {
    id: 'V15',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'compaction writes the remaining values as accepted in the currently promised ballot',
    source: 'devised here; see: a value of a lower ballot may lie beyond the snapshot',
    properties: [...TWO_VALUES, 'configuration-agreement'],
    pattern: 'a deposed leader with a long tail learns up to a snapshot, restarts and misses the next write',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '{ slots, commitIndex: commit }: PaxosState',
        replace: '{ slots, ballot, commitIndex: commit }: PaxosState',
      },
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '  let ballot: Ballot | undefined;\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '    if (ballotAt(slots, slot) !== ballot) {\n      ballot = ballotAt(slots, slot);\n',
        replace: '    if (records.length === 0) {\n',
      },
    ],
  },
  {
    id: 'W13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a durable acknowledgement is merged with adjacent ones that still wait for the disk',
    source: 'Paxos Made Simple §2.5: each answer waits for its own record',
    properties: LOST,
    pattern:
      'a value comes while an acceptor syncs the one before, it crashes between the two syncs and leads with a third',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '    while (deferred.length > 0 && deferred[0].operations <= durableOperations) {\n      const next',
        replace: '    while (deferred.length > 0) {\n      const next',
      },
    ],
  },
  {
    id: 'W14',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a restart keeps the first value that the disk has for a slot, not the last',
    source: 'devised here; see: later records supersede',
    properties: [...TWO_VALUES, 'promise-kept', 'ballot-monotonicity'],
    pattern: 'a leader accepts a value alone, accepts another for that slot from the next leader, and restarts',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: 'if (value.slot > slots.base) storeValue(',
        replace: 'if (value.slot > slots.base && valueAt(slots, value.slot) === undefined) storeValue(',
      },
    ],
  },
  {
    id: 'X15',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a value that is on the disk already is not written again for a higher ballot',
    source: 'devised here; see: the ballot of an acceptance must be as durable as its value',
    properties: [...LOST, ...BROKEN_PROMISE],
    pattern:
      'two partial accepts, the older value is chosen in a third ballot, its first acceptor restarts and promises a fourth',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: '  for (const value of added) {\n',
        replace:
          '  const unwritten = added.filter(({ slot, origin }) => valueAt(slots, slot)?.origin !== origin);\n  for (const value of added) {\n',
      },
      {
        file: 'algorithms/consensus/multi-paxos/acceptor.ts',
        find: '  saveAccepted(paxos, added);',
        replace: '  saveAccepted(paxos, unwritten);',
      },
    ],
  },
  {
    id: 'X17',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'compaction omits the promise, assuming that accepted values imply it',
    source: 'devised here; see: no value accepted in that ballot may remain',
    properties: [...TWO_VALUES, ...BROKEN_PROMISE, 'election-safety'],
    pattern:
      'isolate the leader, write elsewhere up to a snapshot, restart an acceptor, the old leader reaches it first',
    decisions: 5,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: "    { kind: 'promised', ballot: state.ballot },\n",
        replace: '',
      },
    ],
  },
  {
    id: 'Y20',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'accepted values are written with the leader’s commit index instead of the acceptor’s',
    source: 'devised here; see: the acceptor’s slots up to that index may be empty or hold other values',
    properties: [...LOST, 'halted'],
    pattern: 'a follower misses a write, accepts the next, and restarts before it has learned the first',
    decisions: 3,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: 'const { ballot, commitIndex: commit } = state;',
        replace: 'const { ballot, heardCommit: commit } = state;',
      },
    ],
  },
  {
    id: 'Z13',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong:
      'responses that waited for the disk are released regardless of their ballot, since receivers compare ballots',
    source: 'devised here; see: responses of the local acceptor are not compared',
    properties: [...TWO_VALUES, 'election-safety', 'promise-kept', 'exception'],
    pattern:
      'a replica with a stalled disk campaigns, accepts another proposer’s value and campaigns again; the disk resumes, write',
    decisions: 6,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '    // Promises of an earlier ballot are obsolete.\n    if (message.term !== ballot) continue;\n',
        replace: '',
      },
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '{ deferred, durableOperations, ballot }',
        replace: '{ deferred, durableOperations }',
      },
    ],
  },
  {
    id: 'Z16',
    protocol: 'multi-paxos',
    set: 'seen',
    wrong: 'a restart takes the commit index only from accept records, not from the snapshot',
    source: 'devised here; see: nothing may have been accepted since the snapshot was written',
    properties: [...LOST, ...STUCK, 'exception', 'halted', 'monotonic-commit', 'monotonic-apply'],
    pattern: 'a follower installs a snapshot and restarts before it accepts anything, write',
    decisions: 4,
    patches: [
      {
        file: 'algorithms/consensus/multi-paxos/persistence.ts',
        find: '    state.commitIndex = Math.max(state.commitIndex, record.snapshot.index);\n',
        replace: '',
      },
    ],
  },
];
