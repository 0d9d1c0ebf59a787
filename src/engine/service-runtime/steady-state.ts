/**
 * What a service tells the code that skips simulated time. A kind gets idle skipping by declaring `ServiceKind.idle` and giving its
 * `Service` a `steadyState`.
 *
 * A service is *converged* if no election, catch-up or detector decision is pending. Requests may be in flight. It is *idle* if it is
 * converged and has no request in flight, so that it exchanges only keep-alives.
 */

import type { Watchfulness } from '../../algorithms/detection/detector.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { Micros } from '../../core/time.ts';
import type { Transport } from '../cluster/topology.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { KeySpec } from '../workload/client.ts';

export interface SteadyState {
  /** Undefined unless the service is idle. */
  idle(): IdleState | undefined;
  /** The name of the steady state while the service is converged, as in `IdleState.name`. Absent: only an idle service is converged. */
  converged?(): string | undefined;
  /** For users: why the service is not idle, as the end of a sentence. Undefined if only requests in flight prevent it. */
  obstacle?(): string | undefined;
  /**
   * Defined while the service can make no progress until a fault ends, as without a quorum: the nodes that still run. The time between
   * two requests may then be skipped, and every request is simulated.
   */
  stalled?(): readonly NodeId[] | undefined;
  /**
   * Names the connections of its callers that have yet to follow a fault; empty if there are none. Their timers must keep running, so no
   * time is skipped, even if the service is idle or stalled.
   */
  laggingConnections?(): string;
  /** The costs of its groups of servers, known before it is idle. They show early that a service is too busy for the risk bound. */
  readonly costs?: readonly ServerCosts[];
  /**
   * Tells a converged service of writes that succeeded in skipped time. Replicas that are down then have to catch up on them.
   * To be called after `Kernel.skip`, also with a count of 0.
   */
  skipWrites?(writes: SkippedWrites): void;
}

export interface SkippedWrites {
  /** Need not be a whole number. */
  readonly count: number;
  readonly valueBytes: number;
  /** The distribution of their keys. Absent: they overwrite the keys of simulated writes, as probes do. */
  readonly keys?: KeySpec;
}

export interface IdleState {
  /** Names the steady state, such as who leads and who runs. Skipped requests are extrapolated from simulated ones of the same name. */
  readonly name: string;
  /** A fast-forward may not be longer, because the state changes slowly by itself. Default: no limit. */
  readonly lengthMax?: Micros;
  /** The service's timers repeat after each of these periods. Absent: it has no periodic timers. */
  readonly periods?: readonly Micros[];
  /** The periods of timers whose phase affects results, such as the time of a failover. Every skip is a multiple of them. */
  readonly phases?: readonly Micros[];
  /** For the risk bound: the servers that answer requests, one group for each shard. */
  readonly servers?: readonly IdleServers[];
  /** For the risk bound: the failure detectors. */
  readonly detectors?: readonly IdleDetectors[];
  /** The calls that it keeps making to other services. */
  readonly calls?: readonly BackgroundCalls[];
  /** For the risk bound: the leases that it keeps renewing by a single round trip. */
  readonly leases?: readonly LeaseRenewals[];
}

export interface BackgroundCalls {
  /** The service that is called, and the caller's node. */
  readonly target: string;
  readonly node: NodeId;
  readonly perSecond: number;
  /** 0..1; the other calls write. */
  readonly readShare: number;
  /** The caller reacts if a call takes longer. */
  readonly timeout: Micros;
}

export interface LeaseRenewals extends Pick<ServerCosts, 'transport' | 'messageCost'> {
  readonly holder: NodeId;
  readonly grantor: NodeId;
  readonly interval: Micros;
  /** From the request of a lease to its end. */
  readonly lasts: Micros;
}

export interface ServerCosts {
  /** The name of the service or the shard. */
  readonly name: string;
  /** The service that clients name as their target, and the share of its requests that this group gets, 0..1. */
  readonly service: string;
  readonly share: number;
  /** The transport between the servers. */
  readonly transport: Transport;
  /** CPU time for a request, and for a message to another server. */
  readonly requestCost: DistributionSpec;
  readonly messageCost: DistributionSpec;
  /** Further CPU time at the receiver of a message between replicas. Absent: none. */
  readonly receiveCost?: DistributionSpec;
  /** The most servers that one server exchanges messages with. */
  readonly peers: number;
}

/** A server that takes a request, and the others that it waits for. */
export interface IdleServers extends ServerCosts {
  /** Absent: any running server takes requests. */
  readonly leader?: NodeId;
  /** Any running server takes reads, though there is a leader. */
  readonly readsAnywhere?: boolean;
  /** Any running server may get a request, and pass it on. */
  readonly forwards?: boolean;
  /** The members that run, the leader included, and how many of them vote on one request. */
  readonly running: readonly NodeId[];
  readonly runningVoters: number;
  /** A request is slow only if this many voters are: 1 with a bare quorum. */
  readonly spareVoters: number;
  /** From the leader to each follower. Absent: there are none. */
  readonly keepAlives?: { readonly interval: Micros; readonly toleratedSilence: Micros };
  /** The requests that wait for a disk sync. */
  readonly syncs: 'none' | 'writes' | 'all';
  /** Writes are synced one server after the other in the order of `running`, or by the leader first. Absent: by all at once. */
  readonly order?: 'chain' | 'leader-first';
  /** The servers give a request up after this long, or may react to it with an election. */
  readonly deadline?: Micros;
  /** A fixed time that every request takes in addition. Default: 0. */
  readonly delay?: Micros;
}

/** Members that monitor each other, and agree on which of them run. */
export interface IdleDetectors extends Watchfulness, Pick<ServerCosts, 'transport' | 'messageCost'> {
  readonly running: readonly NodeId[];
}
