/**
 * What can be set on Raft, with etcd's server as the usual provenance.
 *
 * Combinations: `readMode: lease` keeps the vote rule of §4.2.3 on even without `checkQuorum`, because a lease means
 * nothing if followers vote while it runs (etcd refuses the combination). With `electionTick` set, the election
 * timeout, the heartbeat interval and the quorum check all count ticks of that length from the start of the process.
 *
 * Here a log is cut when a snapshot is taken. etcd 3.6 cuts the copy in memory every 100 entries besides, so that a follower
 * needs a snapshot once it lags by `snapshotKeep`; here between that and `snapshotKeep` + `snapshotEvery`.
 */
import type { Parameters, ParameterValues, Range, ValuesOf } from '../../../core/parameters.ts';
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import { leaderPreferenceOptions } from '../leader-preference.ts';
import { readNumbers, votesOption } from '../votes.ts';

export const READ_MODES = ['read-index', 'lease', 'log', 'stale'] as const;

const MEBIBYTE = 1024 * 1024;

const range = (min: number, max: number): Range => ({ min: min * MILLISECOND, max: max * MILLISECOND });

export const raftOptions = {
  electionTimeout: {
    type: 'duration-range',
    tunable: true,
    doc: 'how long a follower waits without hearing from the leader before it starts an election; a new value is drawn uniformly from this range each time',
    default: { min: SECOND, max: 2 * SECOND },
    source: 'etcd 3.6: 1000 ms, randomised to between one and two times that',
    swarm: [range(1000, 2000), range(150, 300), range(100, 200), range(300, 600)],
  },
  electionTick: {
    type: 'duration',
    doc: 'election timeouts are whole multiples of this length, as in implementations that count ticks; with 0 they can have any length. With 100ms and an electionTimeout of 1s..1.9s the timeout is 10..19 whole ticks, as in etcd',
    default: 0,
    source: 'Raft paper §5.2 (continuous)',
    min: 0,
    swarm: [0, 10 * MILLISECOND, 50 * MILLISECOND],
  },
  heartbeatInterval: {
    type: 'duration',
    tunable: true,
    knownAs: 'heartbeat',
    doc: 'time between the heartbeats of a leader',
    default: 100 * MILLISECOND,
    source: 'etcd 3.6: --heartbeat-interval',
    min: 1,
    swarm: [100 * MILLISECOND, 50 * MILLISECOND, 20 * MILLISECOND],
  },
  preVote: {
    type: 'boolean',
    tunable: true,
    title: 'pre-vote',
    doc: 'ask whether an election could be won before raising the term, so that a replica that was cut off does not depose the leader when it returns',
    default: true,
    source: 'dissertation §9.6; on by default since etcd 3.5',
    swarm: [true, false],
  },
  checkQuorum: {
    type: 'boolean',
    tunable: true,
    doc:
      'a leader steps down if it hears from no majority for a minimum election timeout, and a follower rejects ' +
      'vote requests while it hears from a leader',
    default: true,
    source: 'dissertation §6.2 and §4.2.3; always on in etcd 3.6',
    swarm: [true, false],
  },
  readMode: {
    type: { oneOf: READ_MODES },
    knownAs: 'reads consistency readConsistency',
    doc: 'how reads are served. read-index: the leader first confirms its leadership with a majority. lease: the leader answers alone while its lease lasts, which relies on clocks. log: each read is appended to the log. stale: any replica answers, which is NOT linearizable and is meant for teaching',
    default: 'read-index',
    source: 'dissertation §6.4; etcd 3.6, ReadOnlySafe',
    swarm: ['read-index', 'lease', 'log'],
  },
  leaseDriftBound: {
    type: 'ppm',
    doc: 'with readMode lease: how much any clock may run fast or slow. The leader shortens its lease accordingly',
    default: 500,
    source: 'RFC 5905: the largest frequency correction of NTP',
    min: 0,
    max: 500_000,
    swarm: [500, 100_000],
  },
  maxEntriesPerMessage: {
    type: 'integer',
    tunable: true,
    doc: 'the maximum number of entries in one AppendEntries; 1 turns batching off',
    default: 4096,
    source: 'a choice: etcd 3.6 bounds bytes only',
    min: 1,
    swarm: [4096, 1, 3],
  },
  maxBytesPerMessage: {
    type: 'size',
    tunable: true,
    doc: 'the maximum bytes of entries in one AppendEntries, which always carries at least one entry',
    default: MEBIBYTE,
    source: 'etcd 3.6: maxSizePerMsg',
    min: 1,
    swarm: [MEBIBYTE, 300, 50],
  },
  maxInflight: {
    type: 'integer',
    tunable: true,
    doc: 'the maximum number of unacknowledged AppendEntries with entries per follower',
    default: 512,
    source: 'etcd 3.6: maxInflightMsgs = 4096 / 8',
    min: 1,
    swarm: [512, 1, 3],
  },
  batchDelay: {
    type: 'duration',
    tunable: true,
    doc: 'how long a leader batches proposals before it sends them; at 0 it batches only while its CPU is still sending earlier messages',
    default: 0,
    source: 'etcd 3.6 sends at once',
    min: 0,
    swarm: [0, 5 * MILLISECOND],
  },
  snapshotEvery: {
    type: 'integer',
    tunable: true,
    knownAs: 'snapshotCount snapshotThreshold',
    doc: 'a replica takes a snapshot after applying this many entries',
    default: 10_000,
    source: 'etcd 3.6: --snapshot-count (100,000 until 3.5)',
    min: 1,
    swarm: [10_000, 3, 10],
  },
  snapshotKeep: {
    type: 'integer',
    tunable: true,
    doc: 'how many log entries are kept although a snapshot covers them, so that a slow follower can catch up from the log',
    default: 5000,
    source: 'etcd 3.6: --snapshot-catchup-entries',
    min: 0,
    swarm: [5000, 0, 2],
  },
  snapshotChunk: {
    type: 'size',
    tunable: true,
    doc: 'bytes of a snapshot that one InstallSnapshot carries',
    default: MEBIBYTE,
    source: 'LogCabin soft RPC size limit',
    min: 1,
    swarm: [MEBIBYTE, 100],
  },
  maxUncommittedBytes: {
    type: 'size',
    tunable: true,
    doc: 'the most bytes of uncommitted proposals at the leader; beyond that it rejects requests as busy',
    default: 64 * MEBIBYTE,
    source: 'a choice: 64 messages of the largest size; etcd 3.6 has no limit',
    min: 1,
    swarm: [64 * MEBIBYTE, 500, 50],
  },
  votes: votesOption,
  transferTimeout: {
    type: 'duration',
    tunable: true,
    doc: 'the timeout of a leadership transfer; 0 means the lower end of electionTimeout',
    default: 0,
    source: 'dissertation §3.10: about an election timeout',
    min: 0,
    swarm: [0, 20 * MILLISECOND, 500 * MILLISECOND],
  },
  handoverOnStop: {
    type: 'boolean',
    tunable: true,
    doc: 'a leader that is shut down cleanly first tells its most advanced follower to start an election at once',
    default: false,
    source: 'dissertation §3.10 leaves it to the operator; etcd 3.4 does it on SIGTERM',
  },
  leaderWaitsForDisk: {
    type: 'boolean',
    doc: 'the leader commits only entries that are on its own disk, as in Consul and etcd. With false, it may commit before its own write has finished, if enough followers have the entry to form a majority of the cluster',
    default: false,
    source: 'dissertation §10.2.1',
  },
  leaderStallsWithDisk: {
    type: 'boolean',
    doc: 'the leader sends no heartbeats or entries once a sync of its log has lasted a whole heartbeat interval, as in etcd. A long stall of its disk then causes an election. A follower relays no forwarded answer during a sync',
    default: false,
    source: 'dissertation §10.2.1 writes in parallel; etcd 3.6 sends from the loop that syncs its log',
  },
  ...leaderPreferenceOptions,
} satisfies Parameters;

/** The options, typed, with durations in microseconds. */
export interface RaftOptions extends Omit<ValuesOf<typeof raftOptions>, 'leaseDriftBound' | 'votes'> {
  /**
   * The part of the minimum election timeout that a lease may use: a share of (1 − ε) / (1 + ε). With ticks, a
   * follower's timeout may be up to one tick shorter, because the first tick may come at once.
   */
  readonly leaseDuration: Micros;
  /** The votes of the initial voters, in order. Any further voter has one vote. */
  readonly votes: readonly number[];
}

/** Fills in defaults. Values are taken to have been validated against `raftOptions`. */
export function readOptions(values: ParameterValues): RaftOptions {
  const value = <T>(name: keyof typeof raftOptions): T => (values[name] ?? raftOptions[name].default) as T;
  const electionTimeout = value<Range>('electionTimeout');
  const electionTick = value<Micros>('electionTick');
  const drift = value<number>('leaseDriftBound') / 1_000_000;
  const transferTimeout = value<Micros>('transferTimeout');
  return {
    electionTimeout,
    electionTick,
    heartbeatInterval: value('heartbeatInterval'),
    preVote: value('preVote'),
    checkQuorum: value('checkQuorum'),
    readMode: value('readMode'),
    leaseDuration: Math.floor(((electionTimeout.min - electionTick) * (1 - drift)) / (1 + drift)),
    maxEntriesPerMessage: value('maxEntriesPerMessage'),
    maxBytesPerMessage: value('maxBytesPerMessage'),
    maxInflight: value('maxInflight'),
    batchDelay: value('batchDelay'),
    snapshotEvery: value('snapshotEvery'),
    snapshotKeep: value('snapshotKeep'),
    snapshotChunk: value('snapshotChunk'),
    maxUncommittedBytes: value('maxUncommittedBytes'),
    votes: readNumbers(value('votes')),
    transferTimeout: transferTimeout > 0 ? transferTimeout : electionTimeout.min,
    handoverOnStop: value('handoverOnStop'),
    leaderWaitsForDisk: value('leaderWaitsForDisk'),
    leaderStallsWithDisk: value('leaderStallsWithDisk'),
    leaderPreference: value('leaderPreference'),
    leaderPreferenceDelay: value('leaderPreferenceDelay'),
    leaderPreferenceGain: value('leaderPreferenceGain'),
    leaderWeights: value('leaderWeights'),
  };
}
