/**
 * The contract of a replication scheme: how a store keeps its copies where no consensus protocol does. A scheme handles the
 * requests of clients itself, since schemes differ in who takes a request, who answers it, and what an answer means.
 *
 * What a scheme promises is part of the contract. Checks, hunts and reports follow it: nobody is blamed for what was never
 * promised, nor excused from what was.
 */
import type { OptionConflict, Parameters, ParameterValues } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { Consensus, LogObserver } from '../consensus/consensus.ts';
import type { Environment, Message, Process, ProcessId } from '../environment.ts';
import type { KeyValueCommand, Value } from '../state-machine/key-value-command.ts';
import type { ReplicatedStateMachine } from '../state-machine/state-machine.ts';
import type { SkippedUpdates } from './backlog.ts';
import type { ClientRequest, StoreAnswer } from './client-request.ts';

/** What clients may rely on, whatever breaks that the scheme is made for. */
export interface Guarantees {
  /** All calls look as if there were one copy that carries them out one by one. */
  readonly linearizable: boolean;
  /** A write that was acknowledged is not lost. */
  readonly durable: boolean;
  /** Copies that hear each other end up equal once nobody writes. */
  readonly convergent: boolean;
  /**
   * How many members of the configuration have a committed update on disk; Infinity: all of them. Absent where nothing like that is
   * promised, or where there is no log to tell.
   */
  readonly copiesKept?: number;
}

/**
 * Whom clients ask: `one` replica for everything, such as a primary; one for writes and one for reads, `ends` of a chain;
 * one for writes and `any` for reads; or `all`, where every replica takes every call. Who is wrong is told whom to ask.
 */
export type EntryPoints = 'one' | 'ends' | 'any-read' | 'all';

/** The way back to the clients. */
export interface Clients {
  /** To be called once at most for a request, by whichever replica has it. `valueBytes`: of what was read. */
  answer(request: ClientRequest, answer: StoreAnswer, valueBytes?: number): void;
}

/** Where a replica runs. Names are unique within the topology. */
export interface FailureDomains {
  readonly region: string;
  readonly zone: string;
  readonly rack: string;
}

/** A write needs `count` of these replicas, which are named by their position in the store's list. */
export interface WriteQuorum {
  readonly among: readonly number[];
  readonly count: number;
}

/** How many members must run and reach one another, the leader included. */
export interface MembersNeeded {
  /** For a leader to acknowledge writes, once it has dropped the other members or given up waiting for them. */
  readonly toServe: number;
  /** To replace a leader that has failed. */
  readonly toFailOver: number;
}

export interface ReplicationConfig {
  /** All replicas, in the order in which the scenario lists them. */
  readonly replicas: readonly ProcessId[];
  /** The failure domains of `replicas`, in the same order. Absent: they all share one. */
  readonly domains?: readonly FailureDomains[];
  /** Who keeps the configuration, for schemes that have one; see `configuration/`. */
  readonly configurationService: ProcessId;
  readonly options: ParameterValues;
  /** What the store applies its commands to. */
  readonly machine: ReplicatedStateMachine;
  readonly machineOptions: ParameterValues;
  /** Absent where nobody looks. */
  readonly log?: LogObserver;
  /** The updates that fell into skipped time. Absent: there are none. */
  readonly skipped?: SkippedUpdates;
}

export interface SteadyCopies {
  /** A request is slow only if this many copies of its key are. */
  readonly spare: number;
  /** Every running replica has noticed which replicas are down. */
  readonly isNoticed: boolean;
  /** Replicas that stand in for others can answer reads alone, so fewer and fewer reads are stale as they fill up. */
  readonly isFilling: boolean;
}

/** The last write of a key in skipped time. It stands for `count` writes of that key. */
export interface SkippedKeyWrite {
  readonly key: string;
  readonly value: string;
  readonly valueBytes: number;
  /** In simulated time. */
  readonly time: Micros;
  readonly count: number;
}

/** Two replicas, by place, keep different things of a key. */
export interface Dispute {
  readonly key: string;
  readonly between: readonly [number, number];
}

/** A copy. `status` has what a consensus protocol says of itself: an epoch is a term, a primary a leader. */
export interface SchemeReplica<M extends Message = Message, R = unknown>
  extends Process<M, R>,
    Pick<Consensus, 'status' | 'quiescence' | 'awaiting' | 'state'> {
  request(request: ClientRequest): void;
  /** Client requests taken up and not answered yet. */
  pending(): number;
  /** An operator wants this replica to be the primary: in order, if there is one that works. Absent: there is none. */
  takeOver?(): void;
  /** An operator wants this replica to leave the store, which it does once it does not come first. Absent: it cannot. */
  leave?(): void;
  /** So much time was skipped, during which its clocks and timers stood still. */
  skipped?(length: Micros): void;
}

/** A scheme as the registry knows it. */
export interface ReplicationScheme {
  readonly name: string;
  /** One line for `fivenines list`. */
  readonly summary: string;
  readonly source: string;
  readonly options: Parameters;
  /** See `ConsensusProtocol.check`; `replicas`: how many there are. */
  check?(options: ParameterValues, replicas?: number): OptionConflict | undefined;
  /** `options`: with defaults filled in, here and below. */
  guarantees(options: ParameterValues): Guarantees;
  entryPoints(options: ParameterValues): EntryPoints;
  /** It asks a configuration service who belongs to it. */
  readonly configured: boolean;
  /**
   * Present where nobody leads: how many replicas, of so many, have to reach one another so that whatever is written finds enough
   * of its own among them.
   */
  writesNeed?(options: ParameterValues, replicas: number): number;
  /**
   * Refines `writesNeed` where it matters which replicas are left: every key can be written if all of these quorums are reached.
   * Default: any `writesNeed` replicas.
   */
  writeQuorums?(options: ParameterValues, domains: readonly FailureDomains[]): readonly WriteQuorum[];
  /**
   * For a scheme with a leader, given its current number of members. Causes of downtime and rare events follow it. Default: one member
   * if the scheme is `configured`, otherwise a majority.
   */
  membersNeeded?(options: ParameterValues, members: number): MembersNeeded;
  /** How many replicas keep a key. Absent: all. */
  copies?(options: ParameterValues): number;
  /** With `copies`: the sets of replicas, by position, that keep the same keys. Default: any `copies` replicas may be such a set. */
  replicaSets?(options: ParameterValues, domains: readonly FailureDomains[]): readonly (readonly number[])[];
  /**
   * Present where copies are kept by key and not by log: what is left of `key` once these replicas have told each other all that
   * they have. For observers.
   */
  left?(replicas: readonly Pick<SchemeReplica, 'state'>[], key: string): Value;
  /** With `left`: how long copies that hear each other take at most to become equal, once nobody writes. Infinity: they need not. */
  equalWithin?(options: ParameterValues, replicas: number): Micros;
  /**
   * With `left`: a key of which two replicas that are to keep it have different things, if there is one. `replicas`: all of them in
   * their order, undefined for those that do not run; `hear`: whether two of them, by place, hear each other. For observers.
   */
  disputed?(
    options: ParameterValues,
    replicas: readonly (Pick<SchemeReplica, 'state'> | undefined)[],
    hear: (a: number, b: number) => boolean,
    domains?: readonly FailureDomains[],
  ): Dispute | undefined;
  /**
   * Lets a store without a leader be skipped. Undefined unless every key has enough running copies and none is catching up.
   * `replicas`: as created, undefined for those that do not run. `compare`: the copies must also agree, which they do not while writes
   * are in flight.
   */
  steadyCopies?(replicas: readonly (SchemeReplica | undefined)[], compare: boolean): SteadyCopies | undefined;
  /** With `left`: stores writes that fell into skipped time of this `length`, as if the running replicas had served them. */
  writeKeys?(
    replicas: readonly (SchemeReplica | undefined)[],
    writes: readonly SkippedKeyWrite[],
    length: Micros,
    random: () => number,
  ): void;
  /** Whether wall clocks decide which of two writes wins. Default: false. */
  ordersByClock?(options: ParameterValues): boolean;
  /** Commands that it cannot carry out. Absent: it can all. */
  refuses?(options: ParameterValues): readonly KeyValueCommand['op'][];
  create(environment: Environment<Message, unknown>, clients: Clients, config: ReplicationConfig): SchemeReplica;
}
