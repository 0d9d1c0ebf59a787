/**
 * Everything a Raft replica knows (Figure 2, and what the dissertation adds), as one record of plain data, and the
 * context that the functions of this folder share. Only what `persistence.ts` has written survives a crash.
 */
import type { Environment, ProcessId } from '../../environment.ts';
import type { Membership } from '../../protocol-event.ts';
import type { LogObserver } from '../consensus.ts';
import type { IssuedSync, LeaderState, ReplicaContext, VolatileState } from '../replica-state.ts';
import { createLog, type Log, type LogEntry } from './log.ts';
import type { RaftMessage } from './messages.ts';
import type { RaftOptions } from './options.ts';
import type { RaftRecord } from './persistence.ts';
import type { Progress } from './progress.ts';
import type { Electorate } from './quorum.ts';
import type { Snapshot } from './snapshot.ts';

/** A configuration and the index of the entry that carries it (0 for the one the cluster booted with). */
export interface Configuration {
  readonly index: number;
  readonly membership: Membership;
}

export interface PendingSync extends IssuedSync {
  /** The log is durable up to here once it is answered; lowered if the log is truncated meanwhile. */
  stableIndex: number;
  /** With `leaderStallsWithDisk`: `seen` at the first heartbeat that it is pending at, and `stalled` from the second on. */
  age?: 'seen' | 'stalled';
}

export interface PendingRead {
  readonly token: number;
  /** `read-index`: the commit index that the state machine must have reached. `log`: the index of its entry. */
  readonly index: number;
  /** The heartbeat round that must be confirmed; 0 while it waits for one. */
  round: number;
}

export interface Leadership extends LeaderState<PendingRead> {
  /** Index of the no-op that opened the term: nothing of this term is committed before it is (§5.4.2, §8). */
  readonly noopIndex: number;
  /** Every other replica that is sent entries, and this one. */
  readonly progress: Map<ProcessId, Progress>;
  /** All of `progress` but this replica. */
  peers: readonly Progress[];
  /** The voters' progress: majorities are counted over it. */
  electorate: Electorate<Progress>;
  /** The last heartbeat round that reads wait for. */
  readRound: number;
  /** With a `batchDelay`: the entries after this index wait for the flush timer. */
  batchAfter: number | undefined;
}

export interface RaftState extends VolatileState<RaftMessage, Snapshot, PendingSync> {
  /** Persistent (Figure 2). */
  term: number;
  votedFor: ProcessId | undefined;
  log: Log;
  snapshot: Snapshot | undefined;

  /** Volatile. */
  commitIndex: number;
  /** The last committed configuration and those after it in the log; the last of all is in force. */
  readonly configurations: Configuration[];

  /** With `leaderWaitsForDisk`: entries that count in `operations`, and that storage gets with the next sync. */
  readonly batch: LogEntry[];
  /** The log, as it is now, is durable up to here. */
  stableIndex: number;

  /** As a follower: the log is known to match the leader's up to here, and an answer is due. */
  matchedIndex: number;
  answerDue: boolean;
  /** Chunks of a snapshot that have arrived. */
  receiving: { readonly index: number; readonly indexTerm: number; offset: number } | undefined;

  /** As a candidate. */
  readonly votes: Map<ProcessId, boolean>;

  leadership: Leadership | undefined;
}

/** What the functions of this folder are given. */
export interface Raft extends ReplicaContext {
  readonly state: RaftState;
  readonly environment: Environment<RaftMessage, RaftRecord>;
  readonly options: RaftOptions;
  readonly observer: LogObserver | undefined;
  /** The commit index that the observer was told last. */
  toldCommitIndex: number;
}

export const createState = (membership: Membership): RaftState => ({
  term: 0,
  votedFor: undefined,
  log: createLog(),
  snapshot: undefined,
  role: 'follower',
  leader: undefined,
  commitIndex: 0,
  appliedIndex: 0,
  halted: false,
  startedAt: 0,
  configurations: [{ index: 0, membership }],
  operations: 0,
  durableOperations: 0,
  batch: [],
  stableIndex: 0,
  lastToken: 0,
  syncs: [],
  deferred: [],
  saving: undefined,
  installing: undefined,
  nextSnapshotIndex: 0,
  catchUps: new Map(),
  matchedIndex: 0,
  answerDue: false,
  receiving: undefined,
  lastContact: undefined,
  electionTimeout: 0,
  electionDeadline: 0,
  electionTimerAt: undefined,
  votes: new Map(),
  leadership: undefined,
});
