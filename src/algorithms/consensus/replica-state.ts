/** The state and the fixed answers that Raft and Multi-Paxos have in common. Each adds its own state in its `state.ts`. */

import type { Micros } from '../../core/time.ts';
import type { ProcessId } from '../environment.ts';
import type { Role } from '../protocol-event.ts';
import type { CatchUps } from './catch-up.ts';
import type { Grounds, Proposal, Quiescence, StateMachine } from './consensus.ts';
import type { BetterLeaders } from './leader-preference.ts';

/** A sync that storage has not answered. */
export interface IssuedSync {
  readonly token: number;
  /** What failing means: `log` is fatal, the others leave the old content in place. */
  readonly purpose: 'log' | 'snapshot' | 'install';
  /** Storage operations issued before it: they are durable once it is answered. */
  readonly operations: number;
}

/** A message that may leave only when everything that was written before it is durable. */
export interface DeferredMessage<Message> {
  readonly operations: number;
  readonly to: ProcessId;
  readonly message: Message;
  readonly bytes: number;
}

/** What only a leader has; gone when it steps down. */
export interface LeaderState<Read> {
  uncommittedBytes: number;
  /** The last heartbeat round that was started. */
  round: number;
  /** Reads whose round is not confirmed, oldest first. */
  readonly reads: Read[];
  /** Reads whose no-op is not applied, oldest first. */
  readonly logReads: Read[];
  transfer: { readonly to: ProcessId; sent: boolean } | undefined;
  /** A replica was told to take over, so votes may ignore the lease from now on (Raft dissertation §6.4.1 with §3.10). */
  leaseForfeited: boolean;
  /** The preferred replica that was caught up at the last check. */
  preferred: ProcessId | undefined;
  /** The commit index at the last check. A replica that has reached it by the next check is keeping up, however distant. */
  committedAtLook: number;
  flushArmed: boolean;
}

/** What a replica holds in memory only, whatever its protocol. */
export interface VolatileState<Message, Snapshot, Sync extends IssuedSync> {
  role: Role;
  leader: ProcessId | undefined;
  appliedIndex: number;
  halted: boolean;
  /** When this incarnation began, on the local clock. Ticks are counted from here. */
  startedAt: Micros;

  /** Durability: what has been handed to storage and what it has confirmed. */
  operations: number;
  durableOperations: number;
  lastToken: number;
  readonly syncs: Sync[];
  readonly deferred: DeferredMessage<Message>[];
  /** The snapshot that is being written to disk: `saving` if it was taken here, `installing` if it was received. */
  saving: Snapshot | undefined;
  installing: Snapshot | undefined;
  /** Snapshots are not retried before this index, once one could not be saved. */
  nextSnapshotIndex: number;
  readonly catchUps: CatchUps;

  /** When a leader was last heard. Undefined if none was in this incarnation. */
  lastContact: Micros | undefined;
  electionTimeout: Micros;
  electionDeadline: Micros;
  /** When the armed election timer fires; undefined if none is. It may fire early and is then armed again. */
  electionTimerAt: Micros | undefined;
}

/** What the functions of a protocol are given, besides its state, environment and options. */
export interface ReplicaContext {
  readonly machine: StateMachine;
  readonly why: ((grounds: Grounds) => void) | undefined;
  readonly betterLeaders: BetterLeaders;
  /** A handler is running: what it calls may call back in, and must not settle twice. */
  running: boolean;
}

/** The quiescence of a replica that is in no active configuration. */
export const OUTSIDER: Quiescence = {
  period: 1,
  keepAliveInterval: Number.POSITIVE_INFINITY,
  toleratedSilence: Number.POSITIVE_INFINITY,
  readsAppend: false,
};

/** What a halted replica answers. */
export const REFUSED: Proposal = { status: 'not-leader', leader: undefined };

export const BUSY: Proposal = { status: 'busy' };
