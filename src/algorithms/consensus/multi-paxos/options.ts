/**
 * What can be set on Multi-Paxos. Where an option means the same as in Raft it has Raft's name and default, so that one
 * scenario compares both.
 *
 * Combinations: `readMode: lease` makes acceptors ignore other proposers while they hear a leader, even without
 * `checkQuorum`, because a lease means nothing if they promise while it runs. With `electionTick` set, the election
 * timeout, the heartbeat interval and the quorum check all count ticks of that length from the start of the process.
 */
import type { Parameters, ParameterValues, Range, ValuesOf } from '../../../core/parameters.ts';
import { MILLISECOND, type Micros, SECOND } from '../../../core/time.ts';
import { leaderPreferenceOptions } from '../leader-preference.ts';
import { readNumbers, votesOption } from '../votes.ts';

export const READ_MODES = ['read-index', 'lease', 'log', 'stale'] as const;
export type ReadMode = (typeof READ_MODES)[number];

const MEBIBYTE = 1024 * 1024;

const range = (min: number, max: number): Range => ({ min: min * MILLISECOND, max: max * MILLISECOND });

export const multiPaxosOptions = {
  electionTimeout: {
    type: 'duration-range',
    doc: 'how long a replica waits without hearing from the leader before it starts its own ballot; a new value is drawn uniformly from this range each time',
    default: { min: SECOND, max: 2 * SECOND },
    source: 'the same as for raft (etcd 3.6): 1000 ms, randomised to between one and two times that',
    swarm: [range(1000, 2000), range(150, 300), range(100, 200), range(300, 600)],
  },
  electionTick: {
    type: 'duration',
    doc: 'election timeouts are whole multiples of this length, as in implementations that count ticks; with 0 they can have any length',
    default: 0,
    source: 'the same as for raft',
    min: 0,
    swarm: [0, 10 * MILLISECOND, 50 * MILLISECOND],
  },
  heartbeatInterval: {
    type: 'duration',
    doc: 'time between the heartbeats of a leader',
    default: 100 * MILLISECOND,
    source: 'the same as for raft (etcd 3.6)',
    min: 1,
    swarm: [100 * MILLISECOND, 50 * MILLISECOND, 20 * MILLISECOND],
  },
  preVote: {
    type: 'boolean',
    doc: 'ask whether a quorum would promise before raising the ballot, so that a replica that was cut off does not preempt the leader when it returns',
    default: true,
    source: 'Raft dissertation §9.6, adapted to ballots',
    swarm: [true, false],
  },
  checkQuorum: {
    type: 'boolean',
    doc: 'a leader that hears from no quorum of phase 2 for a minimum election timeout steps down, and acceptors ignore other proposers while they hear a leader',
    default: true,
    source: 'Raft dissertation §6.2 and §4.2.3, adapted to ballots',
    swarm: [true, false],
  },
  alpha: {
    type: 'integer',
    doc: 'how many slots beyond the last chosen one may have proposals in flight; a membership change takes effect this many slots after the slot in which it was chosen',
    default: 1024,
    source: 'Paxos Made Simple §3 (α, left open); Paxos Made Moderately Complex §2.1 (WINDOW)',
    min: 1,
    // A change of the membership takes that many slots, and a short run has few.
    swarm: [10, 1, 2, 5, 1024],
  },
  phase1Quorum: {
    type: 'integer',
    doc: 'the number of acceptors that must promise before a proposer leads; 0 for a majority. If a membership change adds voters, this number is raised as far as needed for every quorum of phase 1 to intersect every quorum of phase 2',
    default: 0,
    source: 'Flexible Paxos (OPODIS 2016) §5; majorities in Paxos Made Simple §2.2',
    min: 0,
    swarm: [0, 2, 3, 4],
  },
  phase2Quorum: {
    type: 'integer',
    doc: 'the number of acceptors that must accept a value for it to be chosen, or all of them if there are fewer; 0 for a majority',
    default: 0,
    source: 'Flexible Paxos (OPODIS 2016) §5; majorities in Paxos Made Simple §2.2',
    min: 0,
    swarm: [0, 1, 2, 3, 4],
  },
  readMode: {
    type: { oneOf: READ_MODES },
    doc: 'how reads are served. read-index: the leader first confirms its leadership with a quorum. lease: the leader answers alone while its lease lasts, which relies on clocks. log: each read waits for a no-op in the log. stale: any replica answers, which is NOT linearizable and is meant for teaching',
    default: 'read-index',
    source: 'Raft dissertation §6.4; Paxos Made Live §5.2 (leases)',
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
    doc: 'the maximum number of slots in one message. The reply in phase 1 (the promise) is exempt: it always carries all slots that are not known to be chosen',
    default: 4096,
    source: 'the same as for raft',
    min: 1,
    swarm: [4096, 1, 3],
  },
  maxBytesPerMessage: {
    type: 'size',
    doc: 'the maximum bytes of values in one message, which always carries at least one value',
    default: MEBIBYTE,
    source: 'the same as for raft (etcd 3.6: maxSizePerMsg)',
    min: 1,
    swarm: [MEBIBYTE, 300, 50],
  },
  maxInflight: {
    type: 'integer',
    doc: 'the maximum number of unacknowledged accept requests per acceptor',
    default: 512,
    source: 'the same as for raft (etcd 3.6: maxInflightMsgs = 4096 / 8)',
    min: 1,
    swarm: [512, 1, 3],
  },
  batchDelay: {
    type: 'duration',
    doc: 'how long a leader batches proposals before it sends them; 0 sends each at once',
    default: 0,
    source: 'the same as for raft (etcd 3.6 sends at once)',
    min: 0,
    swarm: [0, 5 * MILLISECOND],
  },
  snapshotEvery: {
    type: 'integer',
    doc: 'a replica takes a snapshot after applying this many slots',
    default: 10_000,
    source: 'the same as for raft (etcd 3.6: --snapshot-count)',
    min: 1,
    swarm: [10_000, 3, 10],
  },
  snapshotKeep: {
    type: 'integer',
    doc: 'how many log slots are kept although a snapshot covers them, so that a slow replica can catch up without the snapshot',
    default: 5000,
    source: 'the same as for raft (etcd 3.6: --snapshot-catchup-entries)',
    min: 0,
    swarm: [5000, 0, 2],
  },
  snapshotChunk: {
    type: 'size',
    doc: 'bytes of a snapshot that one message carries',
    default: MEBIBYTE,
    source: 'the same as for raft (LogCabin soft RPC size limit)',
    min: 1,
    swarm: [MEBIBYTE, 100],
  },
  maxUncommittedBytes: {
    type: 'size',
    doc: 'the most bytes of proposals at the leader that are not applied yet; beyond that it rejects requests as busy',
    default: 64 * MEBIBYTE,
    source: 'a choice: 64 messages of the largest size, the same as for raft',
    min: 1,
    swarm: [64 * MEBIBYTE, 500, 50],
  },
  votes: votesOption,
  transferTimeout: {
    type: 'duration',
    doc: 'the timeout of a leadership transfer; 0 means the lower end of electionTimeout',
    default: 0,
    source: 'Raft dissertation §3.10: about an election timeout',
    min: 0,
    swarm: [0, 20 * MILLISECOND, 500 * MILLISECOND],
  },
  ...leaderPreferenceOptions,
} satisfies Parameters;

/** The options, typed, with durations in microseconds. */
export interface PaxosOptions extends Omit<ValuesOf<typeof multiPaxosOptions>, 'leaseDriftBound' | 'votes'> {
  /**
   * The part of the minimum election timeout that a lease may use: a share of (1 − ε) / (1 + ε). With ticks, a
   * follower's timeout may be up to one tick shorter, because the first tick may come at once.
   */
  readonly leaseDuration: Micros;
  /** The votes of the initial voters, in order. Any further voter has one vote. */
  readonly votes: readonly number[];
}

/** Fills in defaults. Values are taken to have been validated against `multiPaxosOptions`. */
export function readOptions(values: ParameterValues): PaxosOptions {
  const value = <T>(name: keyof typeof multiPaxosOptions): T => (values[name] ?? multiPaxosOptions[name].default) as T;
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
    alpha: value('alpha'),
    phase1Quorum: value('phase1Quorum'),
    phase2Quorum: value('phase2Quorum'),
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
    leaderPreference: value('leaderPreference'),
    leaderPreferenceDelay: value('leaderPreferenceDelay'),
    leaderPreferenceGain: value('leaderPreferenceGain'),
    leaderWeights: value('leaderWeights'),
  };
}
