/**
 * Everything that can be observed in a run. Measures, invariants and trace writers watch this stream; nothing in it
 * drives the run. Times are calendar time. High-rate kinds (`message`, `apply`, `log`, `proposal`, `attempt`) are published only while somebody
 * subscribes to them, see `Trace`.
 */

import type { Grounds } from '../algorithms/consensus/consensus.ts';
import type { ProcessId } from '../algorithms/environment.ts';
import type { ProtocolEvent } from '../algorithms/protocol-event.ts';
import type { SkippedKeyWrite } from '../algorithms/replication/replication.ts';
import type { Micros } from '../core/time.ts';
import type { CallFailure } from './call-failure.ts';
import type { ExtrapolatedAttemptsObservation, ExtrapolationObservation } from './extrapolation.ts';

export type NodeId = number;

export interface NodeObservation {
  readonly kind: 'node';
  readonly time: Micros;
  readonly node: NodeId;
  /** `halt`: a process gave up by itself (`Environment.halt`). `wipe`: the disk was replaced by an empty one. */
  readonly change: 'start' | 'stop' | 'crash' | 'restart' | 'pause' | 'resume' | 'halt' | 'wipe';
  /** The processes whose lives it begins or ends, if there may be others on the node that go on. */
  readonly processes?: readonly ProcessId[];
  readonly detail?: string;
}

/** A fault begins or ends. `id` numbers the occurrences of a run. */
export interface FaultObservation {
  readonly kind: 'fault';
  readonly time: Micros;
  readonly id: number;
  readonly phase: 'start' | 'end';
  /** The kind of fault: `crash`, `partition`, … */
  readonly fault: string;
  /** As a person would say it: `crash of n3`, `partition: zone a | rest`. */
  readonly description: string;
  /** The nodes that it touches. */
  readonly nodes: readonly NodeId[];
  /** What was durable there is gone or wrong afterwards. */
  readonly losesData?: true;
  /** Ends at this calendar time, if that is known at the start. */
  readonly until?: Micros;
}

export interface ProtocolObservation {
  readonly kind: 'protocol';
  readonly time: Micros;
  readonly service: string;
  readonly process: ProcessId;
  readonly node: NodeId;
  readonly event: ProtocolEvent;
}

/** A replica applied a log entry. `digest` identifies the command, so that replicas can be compared. */
export interface ApplyObservation {
  readonly kind: 'apply';
  readonly time: Micros;
  readonly service: string;
  readonly process: ProcessId;
  readonly node: NodeId;
  readonly index: number;
  readonly term: number;
  readonly digest: number;
  /**
   * What it did to the state machine: `new` it was carried out, `repeated` its session had carried it out before, `none`
   * it is no command of a client or was refused.
   */
  readonly effect: 'new' | 'repeated' | 'none';
  /** Names a client's command, the same in every attempt: `client/session/sequence`. undefined for one without a session. */
  readonly command: string | undefined;
}

/** The log of a replica changed. `index`, `term` and `digest` are 0 where they mean nothing. */
export interface LogObservation {
  readonly kind: 'log';
  readonly time: Micros;
  readonly service: string;
  readonly process: ProcessId;
  readonly node: NodeId;
  /** See `LogObserver`. */
  readonly change: 'append' | 'truncate' | 'commit';
  readonly index: number;
  readonly term: number;
  /** Identifies the command, as in `apply`. */
  readonly digest: number;
}

/** A replica has decided something, and says what that rests on. */
export interface GroundsObservation {
  readonly kind: 'grounds';
  readonly time: Micros;
  readonly service: string;
  readonly process: ProcessId;
  readonly node: NodeId;
  readonly grounds: Grounds;
}

/** A client's command is handed to the protocol here, which may refuse it: many are, while nobody leads. */
export interface ProposalObservation {
  readonly kind: 'proposal';
  readonly time: Micros;
  readonly service: string;
  readonly node: NodeId;
  /** Identifies the command, as in `apply`. */
  readonly digest: number;
}

/** A client operation, Jepsen-shaped. One `invoke`, then at most one completion per operation `id`. */
export interface OperationObservation {
  readonly kind: 'operation';
  readonly time: Micros;
  readonly id: number;
  /** `fail`: certainly without effect. `info`: outcome unknown (timed out, connection lost). */
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly service: string;
  /** The client's name in the scenario, e.g. `probes`, `web`. */
  readonly client: string;
  readonly probe: boolean;
  /** The client machine's node and its zone. */
  readonly node: NodeId;
  readonly zone: string;
  /** Numbered from 0 within the client: whose uptime it counts towards. */
  readonly user: number;
  /** `call`: of a pool of servers. */
  readonly f: 'read' | 'write' | 'cas' | 'append' | 'delete' | 'call';
  readonly key: string;
  readonly value: unknown;
  /** When it was invoked (equals `time` for `invoke`). */
  readonly invokedAt: Micros;
  /** Attempts so far, 1 for no retry. */
  readonly attempts: number;
  /**
   * Of a store: the longest time that an attempt waited for the replica that had answered this machine last, whether in vain
   * or not. Absent if others were asked.
   */
  readonly waited?: Micros;
  /** Why it failed or is unknown: `timeout`, `not-leader`, `overload`, … */
  readonly reason?: string;
  /** Evidence of why a call failed, where the caller has any. */
  readonly failure?: CallFailure;
  /** For an acknowledged write: where the log holds it. */
  readonly position?: { readonly index: number; readonly term: number };
}

export interface MessageObservation {
  readonly kind: 'message';
  readonly time: Micros;
  readonly type: 'send' | 'deliver' | 'drop';
  /** Numbers the messages of a run; the same for send and deliver. */
  readonly id: number;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly fromNode: NodeId;
  readonly toNode: NodeId;
  readonly message: { readonly kind: string };
  readonly bytes: number;
  readonly reason?: string;
}

/** A node's disk starts or stops to stall, fills up, loses or corrupts data. */
export interface DiskObservation {
  readonly kind: 'disk';
  readonly time: Micros;
  readonly node: NodeId;
  readonly change: 'lost-unsynced' | 'torn' | 'corrupt' | 'full';
  readonly records: number;
  /** Of `lost-unsynced`, where somebody asks for grounds: what they are. */
  readonly lost?: readonly unknown[];
}

/** Work done by a service's replica for one client request: what load is measured from. */
export interface ServedObservation {
  readonly kind: 'served';
  readonly time: Micros;
  readonly service: string;
  readonly node: NodeId;
  /** Present after a fast-forward: it stands for this many requests, which need not be a whole number. */
  readonly extrapolated?: number;
}

/** A server of a pool is done with an attempt, whatever became of it. Every attempt that arrives at a server has exactly one. */
export interface AttemptObservation {
  readonly kind: 'attempt';
  readonly time: Micros;
  readonly service: string;
  readonly node: NodeId;
  /** When it arrived at the server. */
  readonly arrivedAt: Micros;
  /** Time in the queue and time in progress; 0 for what was not reached. */
  readonly wait: Micros;
  readonly inService: Micros;
  /**
   * `ok`; `refused` on arrival (full queue, shed, not ready); `dropped` from the queue; `expired` in the queue; `cancelled`
   * by its caller; `failed` for a service that it called; `lost` with its server.
   */
  readonly outcome: 'ok' | 'refused' | 'dropped' | 'expired' | 'cancelled' | 'failed' | 'lost';
  /** Of `ok`: the caller had given up by then, as far as the server can know (`PoolRequest.patience`). Absent: not told. */
  readonly late?: boolean;
  /** `PoolRequest.key` and `session`. Absent: not told. */
  readonly key?: number;
  readonly session?: number;
}

/** What a caller of a pool does about failures. `node`: where the caller runs. */
export interface RoutingObservation {
  readonly kind: 'routing';
  readonly time: Micros;
  /** The pool that is called. */
  readonly service: string;
  readonly node: NodeId;
  readonly event:
    | 'retry'
    | 'hedge'
    | 'no-backend'
    | 'breaker-refused'
    | 'breaker-open'
    | 'breaker-closed'
    | 'ejected'
    | 'returned'
    | 'unhealthy'
    | 'healthy';
  /** Of `ejected`, `returned`, `unhealthy` and `healthy`: the server's node. */
  readonly server?: NodeId;
}

/** An autoscaler has decided something else than before. */
export interface ScalingDecisionObservation {
  readonly kind: 'scaling';
  readonly time: Micros;
  readonly service: string;
  readonly from: number;
  readonly to: number;
  /** Cores asked for by an instance; absent: as before. */
  readonly request?: number;
  readonly reason: string;
}

/** A server of a pool changes: `requested` it is being provisioned (and paid for), `ready`, `draining`, `stopped` (and no longer paid for). */
export interface InstanceObservation {
  readonly kind: 'instance';
  readonly time: Micros;
  readonly service: string;
  readonly node: NodeId;
  readonly change: 'requested' | 'started' | 'ready' | 'draining' | 'stopped';
  /** US dollars an hour, while it is paid for. */
  readonly price: number;
  /** On the second place there: in a release old and new stand side by side, each paid for like one with a machine of its own. */
  readonly second?: true;
}

/** A new version of the software of a pool gets onto its servers, or does not. */
export interface ReleaseObservation {
  readonly kind: 'release';
  readonly time: Micros;
  readonly service: string;
  /** Counted from 1. */
  readonly release: number;
  /**
   * `step`: of a canary, has so many new servers now. `switched`: all requests go to new servers. `failed`: it is rolled back from now
   * on, until it is `rolled-back`. `superseded`: another release has begun.
   */
  readonly change: 'begun' | 'step' | 'switched' | 'stalled' | 'failed' | 'rolled-back' | 'superseded' | 'done';
  readonly detail?: string;
}

/** A server of a pool has failed a request because the version of this release is bad. */
export interface DefectObservation {
  readonly kind: 'defect';
  readonly time: Micros;
  readonly service: string;
  readonly release: number;
  /** `PoolRequest.session`. */
  readonly session: number;
}

/** A task of a batch cluster starts or ends on a machine. */
export interface TaskObservation {
  readonly kind: 'task';
  readonly time: Micros;
  readonly service: string;
  readonly node: NodeId;
  readonly job: number;
  readonly task: number;
  /** A speculative copy. */
  readonly copy: boolean;
  /** `superseded`: another copy has finished first. `failed`: its machine went down. */
  readonly change: 'started' | 'finished' | 'preempted' | 'superseded' | 'failed';
  /** Cores and bytes that it holds while it runs. */
  readonly cores: number;
  readonly memory: number;
}

/** A job of a batch cluster is submitted or is over. */
export interface JobObservation {
  readonly kind: 'job';
  readonly time: Micros;
  readonly service: string;
  readonly job: number;
  /** Name of its class, and its user. */
  readonly jobClass: string;
  readonly user: string;
  readonly tasks: number;
  readonly change: 'submitted' | 'finished' | 'failed';
  readonly submittedAt: Micros;
  /** When its first task started; absent if none did. */
  readonly startedAt?: Micros;
  readonly late: boolean;
}

/** A write of a worker that acts as the leader of its group has reached the storage of the group. */
export interface StorageWriteObservation {
  readonly kind: 'storage-write';
  readonly time: Micros;
  /** The group, and the worker that wrote. */
  readonly service: string;
  readonly process: ProcessId;
  readonly node: NodeId;
  /** Its fencing token. */
  readonly token: number;
  /** Whether the write took effect. */
  readonly taken: boolean;
  /** Whether the storage checks tokens. */
  readonly fence: boolean;
}

/** Somebody takes a machine, or his peer on it, for failed, or no longer does. */
export interface SuspicionObservation {
  readonly kind: 'suspicion';
  readonly time: Micros;
  /** The service whose detector speaks, or the control plane. */
  readonly service: string;
  /** Where the accuser runs. */
  readonly by: NodeId;
  /** The accused. */
  readonly node: NodeId;
  /** `suspected`: it may still refute that; `failed`: it is treated as gone; `cleared`: it is taken to be well. */
  readonly change: 'suspected' | 'failed' | 'cleared';
}

/** A rule of `alerts` begins to page, or stops. */
export interface AlertObservation {
  readonly kind: 'alert';
  readonly time: Micros;
  readonly alert: string;
  readonly service: string;
  readonly change: 'firing' | 'resolved';
  /** What it is about, where it names machines. */
  readonly nodes?: readonly NodeId[];
  /** For people: `5.2 % of requests fail, more than 1.44 %`. */
  readonly reason: string;
}

/** Whoever repairs machines has something to do with some of them. */
export interface RepairObservation {
  readonly kind: 'repair';
  readonly time: Micros;
  /** The rule of `repair` that he follows. */
  readonly rule: string;
  /** `restart`, `replace`, `page`, …; absent when they are `noticed`. */
  readonly action?: string;
  readonly nodes: readonly NodeId[];
  /** `noticed`: something looks wrong with them, and it is his affair. `begun`, `done`: an action, whatever it came to. */
  readonly change: 'noticed' | 'begun' | 'done';
  /** Of `done`: the faults that no longer hold them, see `FaultObservation.id`. */
  readonly cured?: readonly number[];
}

/** Planned work on machines. */
export type MaintenanceObservation = {
  readonly kind: 'maintenance';
  readonly time: Micros;
  readonly name: string;
} & (
  | {
      readonly node: NodeId;
      /** `on`: it runs again; `done`: so does all that it is there for. */
      readonly change: 'draining' | 'off' | 'on' | 'done';
    }
  /** Of all of it. `waiting`: nothing has happened for a while, and nobody is at work. */
  | { readonly node?: undefined; readonly change: 'begun' | 'waiting' | 'over'; readonly detail?: string }
);

/** A store is taken from the machines that it runs on to others, or to more or fewer. */
export interface ReconfigurationObservation {
  readonly kind: 'reconfiguration';
  readonly time: Micros;
  readonly service: string;
  /** Counted from 1. */
  readonly order: number;
  /**
   * `waiting`: it cannot go on. `superseded`: another order has begun. `given-up`: it has taken longer than the operator
   * insists.
   */
  readonly change: 'begun' | 'step' | 'waiting' | 'superseded' | 'given-up' | 'done';
  /** For people: `n4 catches up`. */
  readonly detail?: string;
  /** Where a replica is to run now, and how many more those are than there are to be in the end. */
  readonly running: readonly NodeId[];
  readonly surplus: number;
}

/** A replica of a store runs another version of its protocol than in its last life, or the cluster has finalized one. */
export interface UpgradeObservation {
  readonly kind: 'upgrade';
  readonly time: Micros;
  readonly service: string;
  /** Of `started`: where, and what ran there before. */
  readonly node?: NodeId;
  readonly before?: string;
  readonly version: string;
  /** `finalized`: what earlier versions cannot read is written from now on, and nobody goes back. */
  readonly change: 'started' | 'finalized';
}

/**
 * Calendar was skipped while the cluster was at rest. Requests that would have fallen into it are credited: they
 * would all have been answered.
 */
export interface SkipObservation {
  readonly kind: 'skip';
  /** Where the calendar goes on. */
  readonly time: Micros;
  /** Where it stopped; the same as `time` where requests were only held back for a moment. */
  readonly from: Micros;
  /** Names the steady state that the cluster was in: who leads and who runs. */
  readonly state: string;
  readonly credits: readonly RequestCredit[];
  /** The calls that services would have made to each other. Counts need not be whole numbers. Absent: none. */
  readonly calls?: readonly { readonly service: string; readonly count: number }[];
  /** @deprecated Never set: every catch-up is measured. */
  readonly unmeasured?: readonly string[];
}

/** Clients' writes to a store or shard that were acknowledged in skipped time. */
export interface SkippedWritesObservation {
  readonly kind: 'skipped-writes';
  readonly time: Micros;
  readonly service: string;
  /** They follow the log entry at this index; 0 without a log. */
  readonly index: number;
  /** Need not be a whole number. */
  readonly count: number;
  /** Where copies are kept by key: the writes that the replicas were given. */
  readonly keys: readonly SkippedKeyWrite[];
}

export interface RequestCredit {
  readonly service: string;
  readonly client: string;
  readonly zone: string;
  readonly probe: boolean;
  readonly f: OperationObservation['f'];
  readonly count: number;
  /** When the first comes and how long after it each other, where they come in an even rhythm; absent: at random (Poisson). */
  readonly rhythm?: { readonly first: Micros; readonly every: Micros };
  /** The node that would have answered; undefined if that cannot be told. */
  readonly servedBy: NodeId | undefined;
}

export type Observation =
  | NodeObservation
  | FaultObservation
  | ProtocolObservation
  | ApplyObservation
  | LogObservation
  | GroundsObservation
  | ProposalObservation
  | OperationObservation
  | MessageObservation
  | DiskObservation
  | ServedObservation
  | SkipObservation
  | ExtrapolationObservation
  | ExtrapolatedAttemptsObservation
  | SkippedWritesObservation
  | AttemptObservation
  | RoutingObservation
  | ScalingDecisionObservation
  | InstanceObservation
  | ReleaseObservation
  | DefectObservation
  | TaskObservation
  | JobObservation
  | StorageWriteObservation
  | SuspicionObservation
  | AlertObservation
  | RepairObservation
  | MaintenanceObservation
  | ReconfigurationObservation
  | UpgradeObservation;

export type ObservationKind = Observation['kind'];
export type ObservationOf<K extends ObservationKind> = Extract<Observation, { kind: K }>;
