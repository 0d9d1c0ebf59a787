/**
 * The contract of a consensus protocol: a replicated log that drives a state machine. Raft, Multi-Paxos and plug-ins
 * implement it, so higher layers do not depend on the protocol.
 *
 * A service hosts one `Consensus` per replica. The service proposes commands and reads on behalf of clients; the
 * protocol calls back into the `StateMachine` it was given, in log order.
 */

import type { AlgorithmEntry, OptionConflict, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { DurabilityAudit } from '../durability.ts';
import type { Environment, Message, Process, ProcessId } from '../environment.ts';
import type { MeteredAlgorithm } from '../own-metrics.ts';
import type { Membership, Role } from '../protocol-event.ts';

/** Its `data` is opaque to the protocol. `bytes` is its size in messages and on disk. */
export interface Command {
  readonly data: unknown;
  readonly bytes: number;
  /** The key that it writes, for protocols that look for conflicts. Absent: it may write any key. */
  readonly key?: string;
}

/** A position in the replicated log. (index, term) names one proposal for ever. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/** The state machine that the protocol drives. The service implements it. */
export interface StateMachine {
  /**
   * Applies a committed entry. Entries arrive in order, once per incarnation of the process. `command` is undefined for
   * no-ops and configuration entries.
   */
  apply(index: number, term: number, command: Command | undefined): void;
  /** The whole state after the last applied entry, as plain data that later `apply` calls do not change. */
  snapshot(): { readonly data: unknown; readonly bytes: number };
  /** Replaces the state by a snapshot whose last entry is `position`. */
  restore(data: unknown, position: LogPosition): void;
  /**
   * Replaces the state by a more advanced one that an earlier incarnation of this process had reached, so that its
   * entries need not be applied again. The last entry of that state is at or before `last` and has the term that
   * `termAt` returns. Returns the index of that entry, or undefined if nothing was replaced. Absent: a restart applies
   * every entry again.
   */
  resume?(last: number, termAt: (index: number) => number | undefined): number | undefined;
  /** The read that `Consensus.read(token)` started may be answered from the current state. */
  readReady(token: number): void;
  /**
   * The read failed because leadership was lost or cannot be confirmed. It has no effect and may be retried elsewhere.
   */
  readFailed(token: number): void;
  /** Called whenever this process's view of the leader changes. */
  leaderChanged(leader: ProcessId | undefined, term: number): void;
  /** The process stopped leading: proposals that are not applied yet have an unknown outcome. */
  leadershipLost(): void;
}

export type Proposal =
  | { readonly status: 'accepted'; readonly position: LogPosition }
  | { readonly status: 'not-leader'; readonly leader: ProcessId | undefined }
  /** The leader refuses for now, because too much is in flight or it is transferring its leadership. */
  | { readonly status: 'busy' };

export type MembershipChange =
  | { readonly type: 'add-voter'; readonly process: ProcessId }
  | { readonly type: 'add-learner'; readonly process: ProcessId }
  | { readonly type: 'remove'; readonly process: ProcessId }
  /** Arbitrary change by joint consensus. */
  | { readonly type: 'replace'; readonly voters: readonly ProcessId[]; readonly learners: readonly ProcessId[] };

export interface ConsensusStatus {
  readonly role: Role;
  readonly term: number;
  readonly leader: ProcessId | undefined;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly lastIndex: number;
  readonly membership: Membership;
  /**
   * For a protocol with several versions: the version that this replica runs, and the one that the cluster has
   * finalized.
   */
  readonly versions?: { readonly runs: string; readonly finalized: string };
}

/**
 * The behaviour of a quiescent replica. As long as it receives only keep-alives, and receives them in time, it changes
 * nothing that a client, an operator or another replica could observe. Times are on the local clock.
 */
export interface Quiescence {
  /** The replica's behaviour repeats with this period. */
  readonly period: Micros;
  /** The time between two keep-alives. */
  readonly keepAliveInterval: Micros;
  /** The longest silence to which no replica reacts. */
  readonly toleratedSilence: Micros;
  /** Reads append to the log, as writes do. */
  readonly readsAppend: boolean;
  /**
   * A write waits for one particular replica or for all, so one slow replica delays it. Absent: a write waits for a
   * majority.
   */
  readonly waitsForEach?: true;
  /** The order in which replicas sync a write: along a `chain`, or the leader before the others. Absent: all at once. */
  readonly order?: 'chain' | 'leader-first';
  /**
   * The replica renews a lease from its configuration service every `interval`. A lease is valid for `lasts` from its
   * request.
   */
  readonly lease?: { readonly interval: Micros; readonly lasts: Micros };
  /** The replica abandons a request after this time, or may lose its role over a request that takes longer. */
  readonly deadline?: Micros;
}

export interface Consensus<M extends Message = Message, R = unknown> extends Process<M, R> {
  propose(command: Command): Proposal;
  /**
   * Starts a linearizable read; `token` comes back in `readReady` or `readFailed`, possibly before this returns. Without `key`, it may
   * read any key.
   */
  read(token: number, key?: string): void;
  changeMembership(change: MembershipChange): Proposal;
  transferLeadership(to: ProcessId): void;
  status(): ConsensusStatus;
  /**
   * Returns the replica's idle behaviour if it is quiescent: caught up, with nothing in flight. Replicas that are not
   * `alive` are disregarded. Returns undefined if the replica is not quiescent or cannot tell.
   */
  quiescence(alive: (process: ProcessId) => boolean): Quiescence | undefined;
  /**
   * Describes what the replica is waiting for: `votes of term 7: has n1; needs 1 of n2, n3`. Returns undefined if it is
   * not waiting. `name` gives the names of processes; without it, their ids are used.
   */
  awaiting?(name?: (process: ProcessId) => string): string | undefined;
  /** The state of this process as plain data, which the host may snapshot, hash and print. */
  readonly state: unknown;
}

/**
 * Observes the log of one replica, entry by entry, and must not influence it. In protocols without a contiguous log, an
 * index is a slot and a term is the ballot in which its value was accepted; values that are only learned to be chosen
 * are not appended.
 *
 * The protocol reports the whole log again at the start of each incarnation, before it reports its first role, and when
 * a snapshot replaces the log. It calls `truncated(b + 1)`, where a snapshot covers everything up to `b`, then reports
 * the entries above `b`, and then the commit index.
 */
export interface LogObserver {
  /** (index, term) is now in the log of this process, durable or not. It replaces any previous entry at `index`. */
  appended(index: number, term: number, command: Command | undefined): void;
  /** The entries from index `from` onwards were removed. */
  truncated(from: number): void;
  /** The process knows that everything up to `index` is committed. */
  committed(index: number): void;
}

/** The evidence on which a replica based a decision. Annotated traces use it to explain a run. */
export type Grounds =
  /**
   * Reads may be answered because these replicas confirmed the leadership, either just now or earlier for a `lease`.
   */
  | { readonly of: 'read'; readonly by: readonly ProcessId[]; readonly lease: boolean }
  /** A new leader relies on these promises. `reports` has the accepted value with the highest ballot for each slot. */
  | { readonly of: 'leadership'; readonly by: readonly ProcessId[]; readonly reports: readonly LogPosition[] };

export type LogStructure = 'contiguous' | 'slots';

/** The quorum rule of a protocol that decides each slot separately. */
export interface SlotRule {
  /** A configuration that is chosen in slot i decides from slot i + α on. */
  readonly alpha: number;
  /**
   * The number of accepting votes needed to choose a value, out of `votes`. Unless votes are weighted, each voter has
   * one.
   */
  quorum(votes: number): number;
}

export interface ConsensusConfig {
  /** The voters when the cluster first boots. After that, the membership is stored in the log. */
  readonly voters: readonly ProcessId[];
  readonly learners: readonly ProcessId[];
  readonly options: ParameterValues;
  /**
   * This group's position among several groups that share machines and partition the keys. Absent: there is only one
   * group.
   */
  readonly shard?: { readonly index: number; readonly of: number };
  /**
   * Estimates the clients' latency if `leader` were the leader, from the load that the host has observed and its
   * knowledge of the network. Returns undefined if there is no estimate. Absent: there never is one.
   */
  readonly expectedLatency?: (leader: ProcessId) => Micros | undefined;
  /**
   * Whether the whole cluster runs this version or a later one and will not roll back. Data that an earlier version
   * cannot read may be written only from then on. Absent: all replicas run the same version.
   */
  readonly finalized?: () => boolean;
  /** Present if the replica's promises are to be checked against its disk. */
  readonly audit?: DurabilityAudit;
  /** Absent if the log is not observed. */
  readonly log?: LogObserver;
  /** Receives the evidence for the replica's decisions. Absent if no observer needs it. */
  readonly why?: (grounds: Grounds) => void;
}

/**
 * How one version of a protocol reads the messages and records of another. Without a function, they are read unchanged.
 */
export interface Translation {
  /** Returns undefined to ignore the message. */
  message?(message: Message): Message | undefined;
  /** Returns undefined to skip the record, which stays on the disk unchanged. */
  record?(record: unknown): unknown;
}

/**
 * Declares a protocol to be the next version of another, so that replicas of both interoperate during a rolling
 * upgrade. If a translation throws, the replica that was reading halts with the error's message.
 */
export interface Succession {
  /** The name of the previous version. */
  readonly of: string;
  /** How this version reads what the previous version wrote. */
  readonly up?: Translation;
  /** How the previous version reads what this version writes. */
  readonly down?: Translation;
}

/** The registry entry of a consensus protocol. */
export interface ConsensusProtocol extends AlgorithmEntry, MeteredAlgorithm {
  /** Present if this is the next version of another registered protocol. */
  readonly succeeds?: Succession;
  /**
   * Checks the options for conflicts when a scenario is read. Defaults are filled in, and each option is valid on its
   * own. If they are known, `voters` is the initial number of voters and `nameOf` gives their names, numbered from 0.
   */
  check?(options: ParameterValues, voters?: number, nameOf?: (voter: number) => string): OptionConflict | undefined;
  /**
   * The log structure. `contiguous` (default): the log has no gaps, and equal terms at an index imply equal logs up to
   * that index (log matching). `slots`: each index is decided separately.
   */
  readonly logs?: LogStructure;
  /**
   * How long a call may wait for a protocol timer when there are no faults: the batching delay, or the next heartbeat
   * if commands are sent with heartbeats. `options` has its defaults filled in. Absent: unknown.
   */
  pause?(options: ParameterValues): Micros;
  /**
   * Whether followers answer reads, so that clients send them to a nearby replica. `options` has its defaults filled in. Absent:
   * clients read from the leader.
   */
  readsAnywhere?(options: ParameterValues): boolean;
  /**
   * The quorum rule, for observers that count accepted values themselves. `options` has its defaults filled in. Absent
   * for contiguous logs.
   */
  slotRule?(options: ParameterValues): SlotRule;
  /**
   * The round of elections that a term belongs to, from 1, if terms are ballots that also encode their proposer.
   * `fivenines explore --terms` bounds it. Absent: the term itself.
   */
  roundOf?(term: number): number;
  /** Describes a disk record for users: `its vote for n2 in term 3`. `name` gives the names of processes. */
  describeRecord?(record: unknown, name: (process: ProcessId) => string): string;
  /** Its kinds of messages, so that a hunt can name those that it never delivered. */
  readonly messages?: readonly string[];
  create(environment: Environment<Message, unknown>, machine: StateMachine, config: ConsensusConfig): Consensus;
}
