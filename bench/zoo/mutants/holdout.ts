/**
 * A held-out set across all algorithms, written by a model that had not read the hunter or the checkers and ran no hunt.
 * Each `pattern` gives the options and a schedule that break a guarantee. The schedules were derived from the source, not run.
 */
import type { Mutant, Patch } from '../mutant.ts';
import { slipsIn } from '../slip.ts';
import { LOST, SPLIT, STALE_READ } from '../symptoms.ts';

const LOST_UPDATE = [
  'acknowledged-writes-kept',
  'acknowledged-copies',
  'update-propagation',
  'log-matching',
  'linearizability',
];
const STALE_REPLICA = ['lease-reads', 'replica-reads', ...STALE_READ];
const LOST_VERSION = ['write-quorum', 'quorum-reads', 'acknowledged-writes-kept'];
const TWO_LEADERS = ['mutual-exclusion', 'lease-gap'];

const patchIn =
  (folder: string) =>
  (file: string, find: string, replace: string): Patch => ({ file: `algorithms/${folder}/${file}`, find, replace });

const raft = slipsIn('raft').patch;
const paxos = slipsIn('multi-paxos').patch;
const replication = patchIn('replication');
const election = patchIn('election');
const swim = patchIn('detection/swim');

export const holdout: readonly Mutant[] = [
  {
    id: 'H1',
    protocol: 'raft',
    wrong: 'a leader rebuilds its quorum only when the set of members changes, not when a learner is promoted',
    source: 'Ongaro, dissertation, §4.1: a configuration is in force as soon as it is in the log',
    properties: SPLIT,
    pattern:
      'Leader A of voters A, B, C promotes the learners D and E. Cut off together with B, it still commits a write, ' +
      'which the leader that C, D and E elect lacks.',
    decisions: 4,
    patches: [
      raft(
        'replication.ts',
        '  members.add(environment.self);\n',
        '  members.add(environment.self);\n' +
          '  const isSame = members.size === progress.size && [...members].every((id) => progress.has(id));\n' +
          '  if (isSame && leadership.peers.length > 0) return;\n',
      ),
    ],
  },
  {
    id: 'H2',
    protocol: 'raft',
    wrong: 'a new term is written to disk only together with a vote',
    source: 'Raft, Figure 2: currentTerm is persistent',
    properties: ['monotonic-term', 'promise-kept', 'election-safety', ...LOST],
    pattern:
      'Of five voters, B misses the election of term 2 and then completes the majority for an entry of that term. ' +
      'B restarts in term 1, and lets the old leader overwrite the committed entry.',
    decisions: 4,
    patches: [raft('roles.ts', '  saveHardState(raft);\n', '  if (votedFor !== undefined) saveHardState(raft);\n')],
  },
  {
    id: 'H3',
    protocol: 'raft',
    wrong: 'a heartbeat response of an earlier term is accepted, although rounds start from 0 in each term',
    source: 'Ongaro, dissertation, §6.4: a majority must confirm the leader after the read has arrived',
    properties: STALE_READ,
    pattern:
      'Three voters, read-index, no check-quorum: a response to round 50 of A is delayed until A leads a later term. ' +
      'A is then cut off, the others commit a write, and A confirms a stale read with the old response.',
    decisions: 5,
    patches: [
      raft(
        'raft.ts',
        "    case 'raft/request-vote':\n      return true;\n",
        "    case 'raft/request-vote':\n    case 'raft/heartbeat-response':\n      return true;\n",
      ),
    ],
  },
  {
    id: 'H4',
    protocol: 'multi-paxos',
    wrong: 'a request for chosen values is answered with all values that were received, chosen or not',
    source: 'Paxos Made Simple, §2.3: only a chosen value may be learned',
    properties: LOST,
    pattern:
      'Of five acceptors, a lagging one asks the leader for chosen values, and also applies a slot that only the leader ' +
      'had accepted. Both are cut off, and the other three choose another value for that slot.',
    decisions: 4,
    patches: [paxos('learner.ts', 'request.commit + 1, commit, max', 'request.commit + 1, state.received, max')],
  },
  {
    id: 'H5',
    protocol: 'multi-paxos',
    wrong: 'a promise claims to carry all chosen values that the candidate lacks, even if some are compacted',
    source: 'Paxos Made Live, §5.5: a replica that is behind the log needs a snapshot',
    properties: ['exception', 'halted', ...LOST],
    pattern:
      'With a small snapshotKeep, a cut-off leader accepts slots 6 to 10 alone while the others choose other values up ' +
      'to 12 and compact up to 10. It campaigns again, is told only 11 and 12, and applies its own 6 to 10 (or throws on an empty slot).',
    decisions: 3,
    patches: [paxos('acceptor.ts', 'slots.base <= proposerCommit && ', '')],
  },
  {
    id: 'H6',
    protocol: 'primary-backup',
    wrong: 'a synchronous commit does not wait for a replica whose admission has been proposed',
    source: 'PacificA, §2.2: every member of the configuration in effect has each committed update',
    properties: LOST_UPDATE,
    pattern:
      'Synchronous: a lone primary admits B, misses the new configuration, and acknowledges a write that B does not ' +
      'receive. The primary crashes, and B takes over without the write.',
    decisions: 4,
    patches: [
      replication(
        'primary-backup/primary.ts',
        "options.acknowledge === 'synchronous' ? group.others() : group.members().slice(1);",
        'group.members().slice(1);',
      ),
    ],
  },
  {
    id: 'H7',
    protocol: 'primary-backup',
    wrong: 'a backup keeps its matched index when another primary takes over',
    source: 'devised here; see: the log is known to match only that of the primary which sent it',
    properties: [...LOST_UPDATE, 'replica-reads'],
    pattern:
      'Synchronous: update 9 reaches only B, the primary crashes, and C takes over while B is cut off. B rejoins and ' +
      'acknowledges its old 9, so C acknowledges a different update 9 that B never receives, and then crashes.',
    decisions: 5,
    patches: [
      replication(
        'primary-backup/primary-backup.ts',
        '      if (before.term !== group.term()) backup.receiver.state.matched = 0;\n',
        '',
      ),
    ],
  },
  {
    id: 'H8',
    protocol: 'primary-backup',
    wrong: 'a restarted backup obeys the primary again, although it has reported its log position for a failover',
    source: 'devised here; see: a reported position is a promise to take no more updates in that epoch',
    properties: LOST_UPDATE,
    pattern:
      'Semi-synchronous with timeout 0, three members: the primary is cut off with a write in flight, B reports its ' +
      'position to C, and the proposal of C is delayed. B restarts and acknowledges the resent write, and C then takes over without it.',
    decisions: 5,
    patches: [
      replication(
        'primary-backup/primary-backup.ts',
        'restarted && group.isMember() && this.backupsMayDiffer()',
        'false',
      ),
    ],
  },
  {
    id: 'H9',
    protocol: 'chain',
    wrong: 'a member lease counts from the arrival of the grant, not from the request',
    source: 'Gray and Cheriton, Leases (SOSP 1989): the holder must allow for the delay of the grant',
    properties: STALE_REPLICA,
    pattern:
      'Reads at the tail: a grant to the tail is delayed while the tail is removed and the new tail acknowledges a write. ' +
      'The grant arrives before the new configuration, and the old tail serves a stale read.',
    decisions: 4,
    patches: [
      replication(
        'configuration/group.ts',
        'extendMemberLease(this, lease.from, lease.lasts)',
        'extendMemberLease(this, this.environment.now(), lease.lasts)',
      ),
    ],
  },
  {
    id: 'H10',
    protocol: 'chain',
    wrong: 'a restarted tail forgets that it may have proposed a successor',
    source: 'OSDI ’04, §3.3: the old tail stops acting as the tail before the new one starts',
    properties: [...LOST_UPDATE, ...STALE_REPLICA],
    pattern:
      'Reads at the tail: the tail proposes a newcomer, restarts while the proposal is delayed, and acknowledges a write ' +
      'alone. The proposal takes effect, and the newcomer serves a read without that write.',
    decisions: 5,
    patches: [
      replication('chain/downstream.ts', 'restarted && isTail(group) && group.members().length < replicas', 'false'),
    ],
  },
  {
    id: 'H11',
    protocol: 'craq',
    wrong: 'a key becomes clean when one of its versions is committed, even if a later one is in flight',
    source: 'ATC ’09, §2.3: an object is clean only if its latest version is',
    properties: STALE_REPLICA,
    pattern:
      'Strong reads: two writes of one key are in flight, and the head learns of the first commit only. The tail ' +
      'acknowledges the second write, and a later read at the head returns the first.',
    decisions: 3,
    patches: [replication('chain/dirty-versions.ts', 'add(written, -1);', 'counts.delete(written);')],
  },
  {
    id: 'H12',
    protocol: 'craq',
    wrong: 'a tail needs its lease to answer clients, but not to answer version queries',
    source: 'ATC ’09, §2.3: a version query is a read at the tail',
    properties: STALE_REPLICA,
    pattern:
      'Strong reads: the tail is removed, and only the middle replica learns of it and acknowledges a pending write as ' +
      'the new tail. The head, whose lease still runs, asks the old tail about that key and returns the old value.',
    decisions: 5,
    patches: [
      replication(
        'chain/chain-replica.ts',
        '!this.downstream.state.resigned && group.holdsMemberLease();',
        '!this.downstream.state.resigned;',
      ),
    ],
  },
  {
    id: 'H13',
    protocol: 'quorum',
    wrong: 'a write that arrives during a sync is acknowledged when that sync ends',
    source: 'devised here; see: a sync covers only what was written before it began',
    properties: LOST_VERSION,
    pattern:
      'W = 2 without handoff: a write reaches two replicas while each syncs an earlier one, and is acknowledged when ' +
      'those syncs end. Both lose power before their next sync ends, and the write is gone.',
    decisions: 3,
    patches: [
      replication(
        'quorum/copies.ts',
        'state.waiting.push(confirmation);',
        '(state.syncing ?? state.waiting).push(confirmation);',
      ),
    ],
  },
  {
    id: 'H14',
    protocol: 'quorum',
    wrong: 'the acknowledgement of a handoff also drops a newer hint for the same key',
    source: 'Dynamo §4.6: a hinted copy may be deleted only once it has been delivered',
    properties: ['hinted-handoff', 'liveness', ...LOST_VERSION],
    pattern:
      'Sloppy handoff, no repair: while a substitute hands a key to its returned home, a coordinator that still considers ' +
      'the home down stores a newer version there. The acknowledgement deletes that version and its hint, so the home never gets it.',
    decisions: 4,
    patches: [replication('quorum/copies.ts', 'ofHome?.get(key)?.since !== since', 'ofHome === undefined')],
  },
  {
    id: 'H15',
    protocol: 'quorum',
    wrong: 'a blocking read repair counts a stale replica when the repair is sent, not when it is acknowledged',
    source: 'Cassandra documentation, "Read repair": monotonic quorum reads',
    properties: ['quorum-reads'],
    pattern:
      'N = 3, R = W = 2, no handoff, blockingReadRepair: a write reaches only A, a read of A and B returns it, and the ' +
      'repair of B is lost. A later read of B and C returns the older value.',
    decisions: 4,
    patches: [replication('quorum/coordinator.ts', 'peers.length - stale.length;', 'peers.length;')],
  },
  {
    id: 'H16',
    protocol: 'chubby',
    wrong: 'a session is relied on for a whole lease from the response to a renewal, not from its request',
    source: 'Burrows 2006, §2.8: the client allows for the time that the reply was in flight',
    properties: TWO_LEADERS,
    pattern:
      'lockDelay 0: the response to a renewal is delayed by a quarter of the lease, and the leader is then cut off from ' +
      'the store. It leads for that much longer than its session lasts, while the next worker takes the lock.',
    decisions: 2,
    patches: [election('parts/session.ts', 'Math.max(0, sentAt + reliance - environment.now())', 'reliance')],
  },
  {
    id: 'H17',
    protocol: 'client-go',
    wrong: 'the late response to an abandoned call is taken for the response to the current one',
    source: 'client-go, leaderelection.go: the renew deadline cancels the call in flight',
    properties: [...TWO_LEADERS, 'fencing', 'lease-takeover', 'exception'],
    pattern:
      'Any options: the renew deadline passes with a call in flight, so two attempts overlap from then on. The response to ' +
      'one read starts a compare-and-set that is lost, the other counts as its success, and the worker leads while another takes the lease.',
    decisions: 3,
    patches: [election('client-go.ts', '      if (answered !== call) return;\n', '')],
  },
  {
    id: 'H18',
    protocol: 'zookeeper',
    wrong: 'a worker leads as soon as its predecessor is gone, without reading the line again',
    source: 'ZooKeeper recipes, Leader Election: list the children again when the watch fires',
    properties: [...TWO_LEADERS, 'fencing', 'lease-takeover'],
    pattern:
      'Three workers, any options: the second in line crashes and its session expires. The third starts to lead while ' +
      'the first still does.',
    decisions: 1,
    patches: [
      election(
        'zookeeper.ts',
        '  let leads = false;\n',
        '  let leads = false;\n  let fromOwn: readonly string[] = [];\n',
      ),
      election(
        'zookeeper.ts',
        '    if (place < 0) join();\n',
        '    fromOwn = nodes.slice(place);\n    if (place < 0) join();\n',
      ),
      election('zookeeper.ts', 'gone: look,', 'gone: () => take(fromOwn),'),
    ],
  },
  {
    id: 'H19',
    protocol: 'swim',
    wrong: 'a refutation ends the suspicion, but does not cancel its timer',
    source: 'Das et al. 2002, §4.2: only a member that is still suspected at the timeout is declared failed',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'Default options: a member is paused until it is suspected, resumes, and refutes the suspicion in time. Its peers ' +
      'clear it, and still mark it as failed when the old timer fires.',
    decisions: 1,
    patches: [
      swim('peer-states.ts', '    if (peer.suspicion !== undefined) parts.cancelSuspicionTimer(peer.number);\n', ''),
    ],
  },
  {
    id: 'H20',
    protocol: 'swim',
    wrong: 'a suspicion overrides a failure with the same incarnation number',
    source: 'Das et al. 2002, §4.2: Confirm overrides Suspect',
    properties: ['swim-rules', 'liveness'],
    pattern:
      'Default options, three members: one crashes and is marked as failed. Each full state exchange reports it as ' +
      'suspected, which takes the verdict back although no newer update exists.',
    decisions: 1,
    patches: [swim('peer-states.ts', "    else if (peer.state === 'alive') {\n", '    else {\n')],
  },
];
