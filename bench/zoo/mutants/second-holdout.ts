/**
 * A second blind test set for the fuzzer. A model wrote these mutants from the source of the algorithms, without reading or running
 * the fuzzer. `properties` and `decisions` are model-labelled estimates.
 */
import type { Mutant, Patch } from '../mutant.ts';
import { LOST, SPLIT } from '../symptoms.ts';

/** `file` is relative to `src/algorithms/`. */
const patch = (file: string, find: string, replace: string): Patch => ({ file: `algorithms/${file}`, find, replace });

export const secondHoldout: readonly Mutant[] = [
  {
    id: 'J1',
    protocol: 'raft',
    wrong: 'a completed sync releases all waiting votes, even those written after it began',
    source: 'Raft, Figure 2: state is on stable storage before a response is sent',
    properties: ['one-vote-per-term', 'election-safety', 'promise-kept', 'durable-acknowledgement', 'monotonic-term'],
    pattern:
      'A replica grants a vote while an earlier sync is in flight, and sends it when that sync ends. It crashes before the next sync ends, restarts, and votes for another candidate of the same term.',
    decisions: 4,
    patches: [
      patch(
        'consensus/raft/raft.ts',
        'while (state.deferred.length > 0 && state.deferred[0].operations <= state.durableOperations) {',
        'while (state.deferred.length > 0) {',
      ),
    ],
  },
  {
    id: 'J2',
    protocol: 'raft',
    wrong: 'the commit rule sorts the match indices, but leaves the vote weights in the order of the voters',
    source: 'Raft §5.3: an entry is committed once a majority stores it',
    properties: LOST,
    pattern:
      'The voters have 3, 1 and 1 votes, and the second one leads. It is cut off from the first, commits a write with two of five votes, and the first elects itself without that write.',
    decisions: 3,
    patches: [
      patch('consensus/raft/quorum.ts', '      weights[j] = weights[j - 1];\n', ''),
      patch('consensus/raft/quorum.ts', 'weights[j] = votes;', 'weights[i] = votes;'),
    ],
  },
  {
    id: 'J3',
    protocol: 'raft',
    wrong: 'a follower rolls back truncated configurations after it has recorded the new ones, and so drops those too',
    source: 'Raft dissertation §4.1: a server uses the latest configuration in its log',
    properties: SPLIT,
    pattern:
      'An isolated leader appends an entry, and its successor changes the membership. After the partition heals, one message both replaces that entry and carries the change, and the former leader keeps the old configuration.',
    decisions: 4,
    patches: [
      patch(
        'consensus/raft/follow.ts',
        '  if (from <= lastIndex(log)) {',
        '  const conflicts = from <= lastIndex(log);\n  if (conflicts) {',
      ),
      patch('consensus/raft/follow.ts', '    rollBackMembership(raft, from);\n', ''),
      patch(
        'consensus/raft/follow.ts',
        '  if (noteAppended(raft, added)) refreshRole(raft);',
        '  if (noteAppended(raft, added)) refreshRole(raft);\n  if (conflicts) rollBackMembership(raft, from);',
      ),
    ],
  },
  {
    id: 'J4',
    protocol: 'multi-paxos',
    wrong:
      'a promise lists a ballot for an empty slot too, so the values after a gap are paired with the wrong ballots',
    source: 'Paxos Made Simple §2.2: the proposer takes the value of the highest-numbered proposal',
    properties: [...LOST, 'promise-kept'],
    pattern:
      'A holds a value of an old ballot for slot 2. B has another value chosen there with C, which missed slot 1. B fails, A campaigns with the promise of C, and proposes its old value.',
    decisions: 5,
    patches: [
      patch(
        'consensus/multi-paxos/acceptor.ts',
        '    if (value === undefined) continue;\n    ballots.push(ballotAt(slots, slot));\n',
        '    ballots.push(ballotAt(slots, slot));\n    if (value === undefined) continue;\n',
      ),
    ],
  },
  {
    id: 'J5',
    protocol: 'multi-paxos',
    wrong: 'a received snapshot replaces the state although the replica has applied later slots while it was written',
    source: 'Paxos Made Simple §3: a replica executes each chosen command once, in order',
    properties: ['monotonic-commit', 'monotonic-apply', 'state-machine-agreement'],
    pattern:
      'An accept request is delayed, so a follower asks for the slot and gets a snapshot. The request arrives while the slow disk writes the snapshot, the follower applies slots beyond it, and the end of the write moves it back.',
    decisions: 3,
    patches: [patch('consensus/multi-paxos/snapshot.ts', '  if (index <= state.appliedIndex) return;\n', '')],
  },
  {
    id: 'J6',
    protocol: 'multi-paxos',
    wrong:
      'a batch whose first value is accepted already is treated as a duplicate, and acknowledged without being stored',
    source: 'Paxos Made Simple §2.5: an acceptor records its response before sending it',
    properties: [...LOST, 'exception'],
    pattern:
      'The connection to an acceptor breaks while its slow disk syncs slot 1. The leader then sends slots 1 and 2 in one batch. The sync ends before the next heartbeat, so slot 2 counts as chosen although only the leader has it.',
    decisions: 3,
    patches: [
      patch(
        'consensus/multi-paxos/acceptor.ts',
        'values.every(isNew) ? values : values.filter(isNew);',
        'isNew(values[0]) ? values.filter(isNew) : [];',
      ),
    ],
  },
  {
    id: 'J7',
    protocol: 'primary-backup',
    wrong: 'a semi-synchronous failover keeps the lagging backups as members',
    source: 'PacificA §2.3: every member that may become the primary has the committed updates',
    properties: ['acknowledged-writes-kept', 'acknowledged-copies', 'update-propagation', 'linearizability'],
    pattern:
      'With semi-synchronous replication and no timeout, B acknowledges a write that C misses. The primary crashes, B takes over with C as its backup and crashes before C has caught up, and C takes over without the write.',
    decisions: 4,
    patches: [
      patch(
        'replication/primary-backup/acknowledge.ts',
        "    .filter(([, position]) => acknowledge !== 'semi-synchronous' || lacksNothing(position))\n",
        '',
      ),
      patch(
        'replication/primary-backup/acknowledge.ts',
        '  const [[, furthest]] = ordered;\n  const lacksNothing = ({ index, term }: LogPosition): boolean => index === furthest.index && term === furthest.term;\n',
        '',
      ),
    ],
  },
  {
    id: 'J8',
    protocol: 'primary-backup',
    wrong: 'the lease of the primary counts from the arrival of an acknowledgement, not from the sending of its beacon',
    source: 'PacificA §2.4: the lease ends before the grace period of the backups',
    properties: ['linearizability', 'replica-reads'],
    pattern:
      'The acknowledgements of a beacon are delayed while the primary is cut off from the backups and the configuration service. A backup takes over and commits a write, the acknowledgements arrive, and the old primary serves a stale read.',
    decisions: 4,
    patches: [
      patch(
        'replication/configuration/group-leader.ts',
        'heardAt.set(from, Math.max(sentAt, heardAt.get(from) ?? sentAt));',
        'heardAt.set(from, Math.max(sentAt, group.environment.now()));',
      ),
    ],
  },
  {
    id: 'J9',
    protocol: 'primary-backup',
    wrong: 'a primary that steps down stays degraded, so it acknowledges asynchronously when it leads again',
    source: 'MySQL semi-synchronous replication: a commit waits for its replicas until the timeout',
    properties: ['acknowledged-copies'],
    pattern:
      'An isolated semi-synchronous primary times out on a write, is replaced, and rejoins without a restart. Its successor crashes, it takes over, and it acknowledges a write at once with a single copy.',
    decisions: 5,
    patches: [patch('replication/primary-backup/primary.ts', '    this.state.degraded = false;\n', '')],
  },
  {
    id: 'J10',
    protocol: 'chain',
    wrong: 'the head hands over once its log is on its own disk, not once the whole chain has it',
    source: 'Chain replication §3.1: the update propagation invariant',
    properties: ['update-propagation', 'log-matching', 'acknowledged-writes-kept', 'linearizability'],
    pattern:
      'An update is on the disk of the head, but delayed on its way down, when an operator makes the tail the head. The new head lacks an update that its successor has, and gives the same index to another one.',
    decisions: 3,
    patches: [
      patch(
        'replication/chain/chain-replica.ts',
        'hasEverything: () => store.committed() === log.last.index,',
        'hasEverything: () => log.state.durable === log.last.index,',
      ),
    ],
  },
  {
    id: 'J11',
    protocol: 'chain',
    wrong: 'a replica that was removed from the chain still assumes that its whole log matches',
    source: 'Chain replication §3.3: a new tail starts from the history of the current tail',
    properties: ['update-propagation', 'log-matching', 'acknowledged-writes-kept', 'linearizability', 'replica-reads'],
    pattern:
      'An isolated head stores an update and is removed. It rejoins before the chain has written that index, keeps the update, and commits it as the new tail although no predecessor has it.',
    decisions: 3,
    patches: [
      patch(
        'replication/chain/chain-replica.ts',
        'receiver.state.matched = group.isMember() ? log.last.index : 0;',
        'receiver.state.matched = log.last.index;',
      ),
    ],
  },
  {
    id: 'J12',
    protocol: 'craq',
    wrong: 'version queries are numbered from 1 in each incarnation, so a late reply answers another read',
    source: 'CRAQ §2.3: a dirty read returns the version that the tail has committed',
    properties: ['linearizability', 'replica-reads'],
    pattern:
      'The reply to a version query is delayed, the tail commits a write, and the asking replica restarts within the same epoch. The late reply matches its first new query, and it returns the value from before the write.',
    decisions: 5,
    patches: [
      patch('replication/chain/craq.ts', 'let reads = firstId(environment);', 'let reads = 0;'),
      patch('replication/chain/craq.ts', "import { firstId } from '../../incarnation.ts';\n", ''),
    ],
  },
  {
    id: 'J13',
    protocol: 'craq',
    wrong: 'after a compaction, dirty versions are counted from the end of the log instead of the commit index',
    source: 'CRAQ §2.3: an object with an uncommitted version is dirty',
    properties: ['linearizability', 'replica-reads'],
    pattern:
      'A replica compacts its log past the position of its last read. The tail then commits a write whose acknowledgement is delayed, and the replica treats the key as clean and returns the old value.',
    decisions: 3,
    patches: [
      patch(
        'replication/chain/dirty-versions.ts',
        'counted = { index: clean, term: log.termAt(clean) ?? 0 };',
        'counted = log.last;',
      ),
    ],
  },
  {
    id: 'J14',
    protocol: 'quorum',
    wrong: 'compaction writes the values but not the hints',
    source: 'Dynamo §4.6: hinted replicas are kept in a local database until they are delivered',
    properties: ['hinted-handoff', 'liveness', 'acknowledged-writes-kept'],
    pattern:
      'A replica stores a hint for an unreachable home replica, compacts its log, and restarts. Without anti-entropy or a read, the home replica never gets the write.',
    decisions: 3,
    patches: [patch('replication/quorum/copies.ts', "      { kind: 'hints', hints: kept },\n", '')],
  },
  {
    id: 'J15',
    protocol: 'quorum',
    wrong: 'a write that changes nothing is acknowledged at once, although the sync of its first copy is in flight',
    source: 'Dynamo §4.5: W replicas have stored a write before it succeeds',
    properties: ['write-quorum', 'acknowledged-writes-kept', 'quorum-reads'],
    pattern:
      'A replica receives a version twice, by duplication or through a repair, while its slow disk syncs the first copy. It acknowledges the second, the client is answered, and the replica crashes before the sync ends.',
    decisions: 3,
    patches: [
      patch(
        'replication/quorum/copies.ts',
        '      if (state.dirty) state.waiting.push(confirmation);\n      else if (state.syncing === undefined) return true;\n      else state.syncing.push(confirmation);\n',
        '      if (!state.dirty) return true;\n      state.waiting.push(confirmation);\n',
      ),
    ],
  },
  {
    id: 'J16',
    protocol: 'quorum',
    wrong: 'a restart loads the keys but does not rebuild their Merkle tree',
    source: 'Dynamo §4.7: equal digests mean equal data',
    properties: ['liveness', 'acknowledged-writes-kept'],
    pattern:
      'With handoff off, a replica misses the first write of a key, and the replicas that have it restart. All digests of its leaf are 0, so anti-entropy never repairs the key.',
    decisions: 4,
    patches: [
      patch(
        'replication/quorum/copies.ts',
        '      for (const [key, versions] of held) addDigest(key, digestOf(versions));\n',
        '',
      ),
    ],
  },
  {
    id: 'J17',
    protocol: 'client-go',
    wrong: 'a lease record counts as observed when the attempt began, not when the response arrived',
    source: 'client-go, leaderelection.go: setObservedRecord reads the clock',
    properties: ['lease-gap', 'mutual-exclusion', 'lease-takeover'],
    pattern:
      'The read of a candidate is delayed and returns a renewal made seconds after it was sent. The response to that renewal is slow too, and the leader is then cut off, so the candidate takes over before the guaranteed gap.',
    decisions: 3,
    patches: [patch('election/client-go.ts', 'observedTime = environment.now();', 'observedTime = now;')],
  },
  {
    id: 'J18',
    protocol: 'chubby',
    wrong: 'a worker recognizes its lock by its own identity, not by its current session',
    source: 'Chubby §2.4 and §2.8: a lock belongs to a session',
    properties: ['mutual-exclusion', 'lease-gap', 'liveness'],
    pattern:
      'The leader is cut off until its session expires, and opens a new one during the lock-delay. It leads under the lock of the old session, and keeps leading when another worker takes the freed lock.',
    decisions: 2,
    patches: [
      patch(
        'election/chubby.ts',
        // biome-ignore lint/suspicious/noTemplateCurlyInString: this is source text.
        '!holder.endsWith(` ${own}`)',
        "!holder.includes('/' + environment.identity + '.')",
      ),
    ],
  },
  {
    id: 'J19',
    protocol: 'swim',
    wrong: 'a failure report is accepted whatever its incarnation number, so a late one overrides the refutation',
    source: 'memberlist, state.go: deadNode ignores old incarnation numbers',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'A member is declared failed during a partition, and refutes that after it heals. A peer that has the refutation then receives the old report, and marks the healthy member as failed.',
    decisions: 2,
    patches: [
      patch(
        'detection/swim/peer-states.ts',
        'if (peer === undefined || news.incarnation < peer.incarnation) return;',
        "if (peer === undefined || (news.state !== 'dead' && news.incarnation < peer.incarnation)) return;",
      ),
    ],
  },
  {
    id: 'J20',
    protocol: 'swim',
    wrong: 'the incarnation number of a peer is recorded only when its state changes',
    source: 'SWIM §4.2: an alive message overrides those with lower incarnation numbers',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'Two members receive a refutation without having heard the suspicion. They keep the old incarnation number, gossip the refutation to each other as news without end, and accept the outdated suspicion if it arrives.',
    decisions: 2,
    patches: [
      patch(
        'detection/swim/peer-states.ts',
        '    peer.incarnation = news.incarnation;\n    if (state === news.state) return;\n',
        '    if (state === news.state) return;\n    peer.incarnation = news.incarnation;\n',
      ),
    ],
  },
];
