/**
 * The contract of a consensus protocol: a replicated log that drives a state machine. Raft, Multi-Paxos and whatever
 * comes later stand behind it, so nothing above this file knows which one runs.
 *
 * A service hosts one `Consensus` per replica. The service proposes commands and reads on behalf of clients; the
 * protocol calls back into the `StateMachine` it was given, in log order.
 */
import type { OptionConflict, Parameters, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Environment, Message, Process, ProcessId } from '../environment.ts';
import type { Membership, Role } from '../protocol-event.ts';

/** Opaque to the protocol. `bytes` is its size in messages and on disk. */
export interface Command {
  readonly data: unknown;
  readonly bytes: number;
}

/** A position in the replicated log. (index, term) names one proposal for ever. */
export interface LogPosition {
  readonly index: number;
  readonly term: number;
}

/** What the protocol drives. Implemented by the service. */
export interface StateMachine {
  /** A committed entry, in order, each once per life of the process. `command` is undefined for no-ops and configuration entries. */
  apply(index: number, term: number, command: Command | undefined): void;
  /** The whole state after the last applied entry, as plain data that later `apply` calls do not change. */
  snapshot(): { readonly data: unknown; readonly bytes: number };
  /** Replaces the state by a snapshot whose last entry is `position`. */
  restore(data: unknown, position: LogPosition): void;
  /**
   * Replaces the state by one that an earlier life of this process had come to, further on than the present one: what was
   * applied then need not be applied again. Its last entry is at or before `last` and has the term that `termAt` says.
   * Answers its index, or undefined where nothing was replaced. Absent: a restart applies everything again.
   */
  resume?(last: number, termAt: (index: number) => number | undefined): number | undefined;
  /** A read that `Consensus.read(token)` started may be answered from the state as it is now. */
  readReady(token: number): void;
  /** It may not: leadership was lost, or cannot be confirmed. The read has no effect and may be retried elsewhere. */
  readFailed(token: number): void;
  /** Who leads, as far as this process knows; called at every change. */
  leaderChanged(leader: ProcessId | undefined, term: number): void;
  /** The process stopped leading: proposals that are not applied yet have an unknown outcome. */
  leadershipLost(): void;
}

export type Proposal =
  | { readonly status: 'accepted'; readonly position: LogPosition }
  | { readonly status: 'not-leader'; readonly leader: ProcessId | undefined }
  /** The leader refuses for now: too much in flight, or it is handing over its leadership. */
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
  /** Where several versions of a protocol work together: which one this replica runs, and which one the cluster has finalized. */
  readonly versions?: { readonly runs: string; readonly finalized: string };
}

/**
 * What a replica at rest does for ever as long as nothing but keep-alives reaches it and those are not late: it
 * changes nothing that a client, an operator or another replica could see. On the local clock.
 */
export interface Quiescence {
  /** What it does repeats itself after this long. */
  readonly period: Micros;
  /** Between two keep-alives. */
  readonly keepAliveInterval: Micros;
  /** Silence up to this long makes nobody act. */
  readonly toleratedSilence: Micros;
  /** Reads append to the log, as writes do. */
  readonly readsAppend: boolean;
  /** A write waits for one replica in particular, or for all: it is slow as soon as one is. Absent: it waits for a majority. */
  readonly waitsForEach?: true;
  /** The order in which replicas sync a write: along a `chain`, or the leader before the others. Absent: all at once. */
  readonly order?: 'chain' | 'leader-first';
  /** It renews a lease from its configuration service at this interval. Each lasts so long from its request. */
  readonly lease?: { readonly interval: Micros; readonly lasts: Micros };
  /** It gives a request up after this long. */
  readonly deadline?: Micros;
}

export interface Consensus<M extends Message = Message, R = unknown> extends Process<M, R> {
  propose(command: Command): Proposal;
  /** Starts a linearizable read; `token` comes back in `readReady` or `readFailed`, possibly before this returns. */
  read(token: number): void;
  changeMembership(change: MembershipChange): Proposal;
  transferLeadership(to: ProcessId): void;
  status(): ConsensusStatus;
  /**
   * Whether it is at rest: caught up, with nothing under way. Replicas that are not `alive` are not waited for.
   * undefined where that is not so or cannot be told.
   */
  quiescence(alive: (process: ProcessId) => boolean): Quiescence | undefined;
  /**
   * What has to come before it can go on, for people: `votes of term 7: has n1; needs 1 of n2, n3`. undefined for nothing.
   * `name` says what processes are called; without it they have their numbers.
   */
  awaiting?(name?: (process: ProcessId) => string): string | undefined;
  /** Plain data of this process, for snapshots, hashes and printing by a world. */
  readonly state: unknown;
}

/**
 * Watches the log of one replica, entry by entry; must not influence it. In protocols without a contiguous log, an index
 * is a slot and a term the ballot in which its value was accepted; values that are only learned to be chosen are not
 * appended.
 *
 * At the start of each life, before its first role is told, and when a snapshot replaces the log, the log is told anew: `truncated(b + 1)`, where a
 * snapshot stands for everything up to `b`, then the entries above `b`, then what is known to be committed.
 */
export interface LogObserver {
  /** (index, term) is now in the log of this process, durable or not, in place of what may have stood at `index`. */
  appended(index: number, term: number, command: Command | undefined): void;
  /** The entries from `from` on are gone. */
  truncated(from: number): void;
  /** The process knows that everything up to `index` is committed. */
  committed(index: number): void;
}

/** What a decision rested on, for whoever tells why a run went as it did. */
export type Grounds =
  /** Reads may be answered: these have confirmed that nobody else leads, lately or, for a `lease`, a while ago. */
  | { readonly of: 'read'; readonly by: readonly ProcessId[]; readonly lease: boolean }
  /** A new leader goes by these promises: they reported what had been accepted, of each slot in the highest ballot. */
  | { readonly of: 'leadership'; readonly by: readonly ProcessId[]; readonly reports: readonly LogPosition[] };

export type LogStructure = 'contiguous' | 'slots';

/** Who has a value chosen, where each slot is decided for itself. */
export interface SlotRule {
  /** A configuration that is chosen in slot i decides from slot i + α on. */
  readonly alpha: number;
  /** How many of so many votes must have accepted it: of so many voters, where each has one. */
  quorum(votes: number): number;
}

export interface ConsensusConfig {
  /** The voters when the cluster first boots; after that membership lives in the log. */
  readonly voters: readonly ProcessId[];
  readonly learners: readonly ProcessId[];
  readonly options: ParameterValues;
  /** Which one this is of several groups that share machines, each with keys of its own. Absent: the only one. */
  readonly shard?: { readonly index: number; readonly of: number };
  /**
   * How long clients would wait for an answer if `leader` led, by what its host has seen of their load and knows of the
   * network; undefined where it cannot tell. Absent: never.
   */
  readonly expectedLatency?: (leader: ProcessId) => Micros | undefined;
  /**
   * Whether the whole cluster runs this version or a later one and will not go back: what an earlier one cannot read is written
   * from then on, and not before. Absent: there is nobody who runs another version.
   */
  readonly finalized?: () => boolean;
  /** Absent where nobody looks. */
  readonly log?: LogObserver;
  /** To be told of grounds. Absent where nobody asks. */
  readonly why?: (grounds: Grounds) => void;
}

/** How one version of a protocol reads what another one wrote. What is absent here is read as it stands. */
export interface Translation {
  /** undefined: the message is passed over. */
  message?(message: Message): Message | undefined;
  /** undefined: the record is passed over, and stays on the disk as it is. */
  record?(record: unknown): unknown;
}

/**
 * Makes a protocol the next version of another one, so that replicas of both work together while a cluster is upgraded. Where a
 * function throws, whoever was to read that gives up, with what the error says.
 */
export interface Succession {
  /** Name of the version before. */
  readonly of: string;
  /** How this version reads what the one before wrote. */
  readonly up?: Translation;
  /** How the one before reads what this version writes. */
  readonly down?: Translation;
}

/** A protocol as the registry knows it. */
export interface ConsensusProtocol {
  readonly name: string;
  /** One line for `fivenines list`. */
  readonly summary: string;
  readonly source: string;
  readonly options: Parameters;
  /** Of the next version of a protocol that is registered as well. */
  readonly succeeds?: Succession;
  /**
   * Asked when a scenario is read, with defaults filled in, once each option is right by itself. `voters`: how many there
   * are when the cluster boots, and `nameOf` what they are called, from 0 on, if that is known.
   */
  check?(options: ParameterValues, voters?: number, nameOf?: (voter: number) => string): OptionConflict | undefined;
  /**
   * What a log is here: `contiguous` (the default) is without gaps, and equal terms at an index mean equal logs up to it
   * (log matching); in `slots` each index is decided for itself.
   */
  readonly logs?: LogStructure;
  /**
   * How long a call may wait for a timer of the protocol though nothing is wrong: what it gathers commands for, or the next
   * heartbeat where it sends them with that. `options`: with defaults filled in. Absent: not known.
   */
  pause?(options: ParameterValues): Micros;
  /** For observers, who count for themselves. `options`: with defaults filled in. Absent: contiguous logs. */
  slotRule?(options: ParameterValues): SlotRule;
  /** What a record on its disk holds, for people: `its vote for n2 in term 3`. `name` says what processes are called. */
  describeRecord?(record: unknown, name: (process: ProcessId) => string): string;
  create(environment: Environment<Message, unknown>, machine: StateMachine, config: ConsensusConfig): Consensus;
}
