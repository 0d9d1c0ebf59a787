/**
 * Everything a Multi-Paxos replica knows, as one record of plain data, and the context that the functions of this folder
 * share. Every replica is acceptor, learner and, when it leads, proposer. Only what `persistence.ts` has written survives
 * a crash.
 */
import type { Micros } from '../../../core/time.ts';
import type { Environment, ProcessId } from '../../environment.ts';
import type { Membership } from '../../protocol-event.ts';
import { type Ballot, NO_BALLOT } from '../ballot.ts';
import type { LogObserver } from '../consensus.ts';
import type { IssuedSync, LeaderState, ReplicaContext, VolatileState } from '../replica-state.ts';
import type { Configuration } from './membership.ts';
import type { PaxosMessage } from './messages.ts';
import type { PaxosOptions } from './options.ts';
import type { Peer } from './peer.ts';
import type { PaxosRecord } from './persistence.ts';
import type { Acceptors } from './quorum.ts';
import { createSlots, type Slots, type SlotValue } from './slots.ts';
import type { Snapshot } from './snapshot.ts';

export interface PendingSync extends IssuedSync {
  /** `received` at the time; lowered when a new ballot begins meanwhile. */
  received: number;
}

/** A value with the ballot in which some acceptor accepted it. */
export interface Report {
  readonly ballot: Ballot;
  readonly value: SlotValue;
}

/** Phase 1 of the own ballot. It goes on while leading: acceptors of later configurations must promise as well. */
export interface Phase1 {
  readonly asked: Set<ProcessId>;
  readonly promises: Set<ProcessId>;
  /** By slot: the highest-numbered proposal that was reported. */
  readonly reports: Map<number, Report>;
  /** The highest slot that was reported. */
  recovered: number;
  /** The promising acceptor with the highest commit index, and that index. */
  source: ProcessId | undefined;
  sourceCommit: number;
}

export interface PendingRead {
  readonly token: number;
  /** The commit index that the state machine must have reached, or the slot of its no-op. */
  index: number;
  /** The heartbeat round that must be confirmed by a quorum of `acceptors`; 0 while it waits for one. */
  round: number;
  acceptors: Acceptors;
}

/** Phase 2 of one slot ("Paxos Made Moderately Complex": a commander). */
export interface Commander {
  readonly acceptors: ProcessId[];
  /** The total votes of those acceptors. */
  votes: number;
  chosen: boolean;
}

export interface Leadership extends LeaderState<PendingRead> {
  readonly phase1: Phase1;
  /** The first slot that was not known to be chosen when the ballot was won. */
  readonly firstSlot: number;
  /** The next slot to propose for. What is to be proposed from there on waits in `queue`, slot by slot. */
  nextSlot: number;
  readonly queue: SlotValue[];
  /** By slot, of those from the commit index to `nextSlot`. */
  readonly commanders: Map<number, Commander>;
  /** The last slot that was given a configuration. */
  configurationSlot: number;
  /** Every other member of a configuration that counts. */
  readonly peers: Map<ProcessId, Peer>;
}

export interface PaxosState extends VolatileState<PaxosMessage, Snapshot, PendingSync> {
  /** Persistent: the highest ballot promised, and what was accepted. */
  ballot: Ballot;
  slots: Slots;
  snapshot: Snapshot | undefined;
  /** Everything up to this slot is known to be chosen. Written along with what is accepted. */
  commitIndex: number;

  /** Volatile, like all that follow. The configuration in force at the commit index, and those that are known and come after it. */
  readonly configurations: Configuration[];
  /** The last slot that a chosen value has reserved, see `window.ts`. */
  reserved: number;

  /** Every slot up to here is known to be chosen, or accepted in `ballot`; `durable`: and is on disk. */
  received: number;
  durable: number;
  /** The highest slot accepted in `ballot`, or the commit index at its beginning. */
  lastInBallot: number;
  /** The storage operation that wrote `ballot`, and the last ballot that observers were told of. */
  promiseOperation: number;
  toldPromise: Ballot;

  /** As a learner: everything up to here is chosen, as the leader says. */
  heardCommit: number;
  /** When it last asked for what it lacks; undefined if that was answered. */
  askedAt: Micros | undefined;
  /** See `chunkTimeoutAfter`. Undefined before the first response in this ballot. */
  learnTimeout: Micros | undefined;
  /** Chunks of a snapshot that have arrived. */
  receiving: { readonly index: number; readonly origin: Ballot; offset: number } | undefined;
  /** Snapshots that are being sent, by receiver. */
  readonly lent: Map<ProcessId, Snapshot>;

  /** As a pre-candidate: the acceptors that would promise. */
  readonly prePromises: Set<ProcessId>;
  /** As a candidate. */
  phase1: Phase1 | undefined;

  leadership: Leadership | undefined;
}

/** What the functions of this folder are given. */
export interface Paxos extends ReplicaContext {
  readonly state: PaxosState;
  readonly environment: Environment<PaxosMessage, PaxosRecord>;
  readonly options: PaxosOptions;
  readonly log: LogObserver | undefined;
}

export const createState = (membership: Membership): PaxosState => ({
  ballot: NO_BALLOT,
  slots: createSlots(),
  snapshot: undefined,
  commitIndex: 0,
  role: 'follower',
  leader: undefined,
  appliedIndex: 0,
  halted: false,
  startedAt: 0,
  configurations: [{ index: 0, from: 1, membership }],
  reserved: 0,
  operations: 0,
  durableOperations: 0,
  received: 0,
  durable: 0,
  lastInBallot: 0,
  lastToken: 0,
  syncs: [],
  deferred: [],
  promiseOperation: 0,
  toldPromise: NO_BALLOT,
  saving: undefined,
  installing: undefined,
  nextSnapshotIndex: 0,
  catchUps: new Map(),
  heardCommit: 0,
  askedAt: undefined,
  learnTimeout: undefined,
  receiving: undefined,
  lent: new Map(),
  lastContact: undefined,
  electionTimeout: 0,
  electionDeadline: 0,
  electionTimerAt: undefined,
  prePromises: new Set(),
  phase1: undefined,
  leadership: undefined,
});
