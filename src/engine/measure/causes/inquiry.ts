/** The look-ups that explain a failed call: in the health of its service, and among the fault sources. */

import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { CallFailure } from '../../kernel/observations/call-failure.ts';
import { type Cause, mayHide, traitsOfCause } from '../incidents/causes.ts';
import { type Condition, forEachCondition, type HealthLog } from '../incidents/health.ts';
import type { ActingSource, FaultSource, FindSource } from './fault-sources.ts';

export interface Blame {
  /** Never a shard. */
  readonly service: string;
  readonly cause: Cause;
  readonly source: FaultSource | undefined;
}

/** A service or one of its shards. */
export interface WatchedPart {
  readonly service: string;
  readonly log: HealthLog;
  /** Every node on which the service may run. */
  readonly allNodes: ReadonlySet<NodeId>;
  /** The caches in front of it. */
  readonly caches?: readonly { readonly service: string; readonly nodes: ReadonlySet<NodeId> }[];
  /** Whether one of the service's machines has no free core now. */
  lacksCores(): boolean;
  /** Whether enough messages queue for the bandwidth of one of its machines now to explain such a wait. */
  lacksBandwidth?(waited: Micros): boolean;
  /** Whether writes have queued for the bandwidth of one of its disks since then. */
  hadDiskBacklog?(since: Micros): boolean;
  /** Whether the network now separates a node from some (the default) or all of the service's machines. */
  isCutOff(node: NodeId, from?: 'some' | 'every'): boolean;
}

type Filter = (source: ActingSource) => boolean;
export const isPlanned: Filter = (source) => source.isPlanned;
export const stopsNodes: Filter = (source) => !source.isPlanned && source.degradation === undefined;
export const degrades: Filter = (source) => source.degradation !== undefined;
export const partitions: Filter = (source) => source.degradation === 'partition';
const cutsUnnamed: Filter = (source) => partitions(source) && source.effects?.links === 'impaired';
export const hitsNetwork: Filter = (source) =>
  partitions(source) || source.degradation === 'network degradation' || source.degradation === 'message attack';
export const isSevere: Filter = (source) => !source.isMild;
export const slowsCpu: Filter = (source) => source.degradation === 'overload';
/** Disks and clocks take nothing from a service that only computes and sends. */
export const takesCapacity: Filter = (source) =>
  !source.isMild && (!degrades(source) || hitsNetwork(source) || slowsCpu(source));

/** A full disk halts a replica, and a partition cuts it off. */
const takesReplica: Filter = (source) =>
  stopsNodes(source) || partitions(source) || (source.degradation === 'disk full' && isSevere(source));

/** Few calls need more messages in a row, so a delay below this fraction of a call does not explain its length. */
const MESSAGES_PER_CALL_MAX = 20;

/** One failure, with the look-ups that explain it. */
export class Inquiry {
  readonly failure: CallFailure;
  readonly part: WatchedPart;
  private readonly find: FindSource;

  constructor(failure: CallFailure, part: WatchedPart, find: FindSource) {
    this.failure = failure;
    this.part = part;
    this.find = find;
  }

  blame(cause: Cause, source: FaultSource | undefined): Blame {
    return { service: this.part.service, cause, source };
  }

  /** A source that acted on the instance, or on the service if the instance is not known. */
  onInstance(accepts?: Filter, aftermath = false): ActingSource | undefined {
    const { node } = this.failure;
    return this.source(node === undefined ? this.part.log.nodes : new Set([node]), accepts, aftermath);
  }

  /** A source that acted on the replica of a store that was asked last. The store may have removed that member long ago. */
  onReplica(accepts: Filter, aftermath = false): ActingSource | undefined {
    const { replica } = this.failure;
    return replica === undefined ? undefined : this.source(new Set([replica]), accepts, aftermath);
  }

  /** A source that took the replica that was asked, or any if none was, during the call or in the time `before` it. */
  takingReplica(before: Micros): ActingSource | undefined {
    const { service, replica, since, until } = this.failure;
    const nodes = replica === undefined ? this.part.log.nodes : new Set([replica]);
    return this.find({ service, nodes, since: since - before, until, accepts: takesReplica });
  }

  onService(accepts?: Filter, aftermath = false): ActingSource | undefined {
    return this.source(this.part.log.nodes, accepts, aftermath);
  }

  /** A planned change of the service during the call, or in the time `before` it. */
  changeWithin(before: Micros): ActingSource | undefined {
    const { service, since, until } = this.failure;
    const { nodes } = this.part.log;
    return this.find({ service, nodes, since: since - before, until, accepts: isPlanned, aftermath: true });
  }

  /** A source that has recently hit a cache in front of the service, whose misses then reach the service. */
  onCaches(): ActingSource | undefined {
    const { since, until } = this.failure;
    const query = { since, until, accepts: takesCapacity, aftermath: true };
    return this.part.caches?.map((cache) => this.find({ ...cache, ...query })).find((source) => source !== undefined);
  }

  /** A fault of the network at the instance or at the caller. */
  onPath(accepts: Filter = hitsNetwork, aftermath = false): ActingSource | undefined {
    const named = this.onInstance(accepts, aftermath) ?? this.onCaller(accepts, aftermath);
    if (named === undefined || !cutsUnnamed(named) || named.nodes.size > 1) return named;
    // The middle of a bridge stays connected, so its name is no evidence against another fault that separates nodes without naming them.
    return this.anywhere((other) => accepts(other) && cutsUnnamed(other), aftermath) ?? named;
  }

  onCaller(accepts: Filter, aftermath = false): ActingSource | undefined {
    return this.source(new Set([this.failure.caller]), accepts, aftermath);
  }

  /** A partition of the caller during the call, or in the time `before` it. */
  onCallerWithin(before: Micros): ActingSource | undefined {
    const { service, caller, since, until } = this.failure;
    return this.find({ service, nodes: new Set([caller]), since: since - before, until, accepts: partitions });
  }

  /** A repair action that has taken the instance down. */
  repair(): ActingSource | undefined {
    const { service, node, since, until } = this.failure;
    return this.find({
      service,
      nodes: new Set(node === undefined ? [] : [node]),
      since,
      until,
      aftermath: true,
      repairs: true,
    });
  }

  /** A partition can separate nodes that it does not name, as a bridge does. */
  anywhere(accepts: Filter, aftermath = false): ActingSource | undefined {
    return this.source(undefined, accepts, aftermath);
  }

  /** The blame for a degrading fault or a planned change; for any other source the cause is `otherwise`. */
  bySource(source: ActingSource | undefined, otherwise: Cause = 'replica down'): Blame | undefined {
    if (source === undefined) return undefined;
    const planned = source.kind === 'release' || source.kind === 'maintenance' ? source.kind : 'membership change';
    return this.blame(source.isPlanned ? planned : (source.degradation ?? otherwise), source);
  }

  /** The condition that held for most of the call, and of the time `before` it. `down` goes before `degraded`. */
  byHealth(before: Micros, onlyDown = false): Blame | undefined {
    const { since, until } = this.failure;
    let found: { readonly condition: Condition; readonly length: Micros } | undefined;
    forEachCondition(this.part.log.conditions, since - before, until, (condition, length) => {
      if (condition.state === 'serving' || (onlyDown && condition.state !== 'down')) return;
      const lead =
        found === undefined ? 1 : Number(condition.state === 'down') - Number(found.condition.state === 'down');
      if (lead > 0 || (lead === 0 && length >= (found?.length ?? 0))) found = { condition, length };
    });
    const cause = found?.condition.cause;
    if (found === undefined || cause === undefined) return undefined;
    const { episode, time, state } = found.condition;
    const named = found.condition.source ?? episode?.trigger;
    if (named?.isMild && this.part.lacksCores()) return this.blame('overload', this.onService(takesCapacity, true));
    const ofReplica = state === 'degraded' && named === undefined ? this.byLostReplica(cause) : undefined;
    if (ofReplica !== undefined) return ofReplica;
    const isStarved = mayHide(cause, 'cpu') && episode?.trigger === undefined && this.part.lacksCores();
    const source =
      named ??
      sourceOfCause(
        this.find,
        this.part,
        isStarved ? 'overload' : cause,
        { since, until, began: time },
        this.failure.node,
      );
    return this.blame(isStarved ? 'overload' : cause, source);
  }

  /** While a store still serves some calls, each of several faults fails the calls that wait for its own replica. */
  private byLostReplica(cause: Cause): Blame | undefined {
    const isLeader = cause === 'leader crash' || cause === 'leader pause' || cause === 'leader isolated';
    const source = isLeader || cause === 'replica down' ? this.onReplica(takesReplica) : undefined;
    if (source === undefined) return undefined;
    if (partitions(source)) return this.blame(isLeader ? 'leader isolated' : 'partition', source);
    const ofLeader = source.effects?.processes === 'paused' ? 'leader pause' : 'leader crash';
    return this.blame(isLeader ? ofLeader : cause, source);
  }

  /** The blame if handshakes with the service fail. */
  byCertificates(): Blame | undefined {
    const blame = this.byHealth(0);
    return blame && traitsOfCause(blame.cause).breaksHandshakes ? blame : undefined;
  }

  private source(nodes: ReadonlySet<NodeId> | undefined, accepts: Filter | undefined, aftermath: boolean) {
    const { service, since, until } = this.failure;
    // No fault affects a service without nodes.
    if (this.part.log.nodes.size === 0) return undefined;
    const explains: Filter = (source) =>
      accepts?.(source) !== false &&
      !(source.isMild && source.addedLatency && MESSAGES_PER_CALL_MAX * source.addedLatency < until - since);
    return this.find({ service, nodes, since, until, accepts: explains, aftermath });
  }
}

/** The sources that can be behind a cause. Absent: any. */
const SOURCES_OF: Partial<Record<Cause, Filter>> = {
  release: ({ kind }) => kind === 'release',
  maintenance: ({ kind }) => kind === 'maintenance',
  partition: hitsNetwork,
  'replica down': (source) =>
    !degrades(source) || source.effects?.processes !== undefined || source.degradation === 'disk full',
  'leadership transfer': takesCapacity,
  'membership change': isPlanned,
  'orderly stop': (source) => !degrades(source),
  'access denied': () => false,
  unknown: () => false,
};

/**
 * The source behind a cause that held from `since` to `until`, and had `began` earlier. It is looked for on the instance, then on the
 * service at that time, then where the cause began.
 */
export function sourceOfCause(
  find: FindSource,
  { log: { name: service, nodes }, allNodes }: WatchedPart,
  cause: Cause,
  { since, until, began }: { readonly since: Micros; readonly until: Micros; readonly began: Micros },
  node?: NodeId,
): FaultSource | undefined {
  const query = {
    service,
    nodes,
    since,
    until,
    aftermath: true,
    accepts: cause === 'overload' ? isSevere : SOURCES_OF[cause],
  };
  const isShortage = cause === 'too few replicas' || cause === 'loss of quorum';
  const stopping = {
    ...query,
    aftermath: false,
    accepts: SOURCES_OF[cause] ?? (isShortage ? takesReplica : stopsNodes),
  };
  // A fault that was there when the cause began, and still is, keeps the blame if another one joins it.
  const firstOf = (among: typeof stopping): ActingSource | undefined =>
    find({ ...among, aftermath: false, accepts: (source) => source.start <= began && among.accepts(source) }) ??
    find(among);
  return (
    (node === undefined ? undefined : firstOf({ ...stopping, nodes: new Set([node]), aftermath: true })) ??
    firstOf(stopping) ??
    find({ ...query, since: began, until: began }) ??
    find(query) ??
    // A store may have removed the member by now.
    find({ ...stopping, nodes: allNodes, aftermath: true }) ??
    find({ ...query, nodes: allNodes, repairs: true }) ??
    // The configuration store and the authorization service run on other nodes.
    (cause === 'configuration down' || cause === 'authorization down'
      ? find({ ...query, nodes: undefined })
      : undefined) ??
    (traitsOfCause(cause).followsPartitions ? find({ ...query, nodes: undefined, accepts: partitions }) : undefined)
  );
}
