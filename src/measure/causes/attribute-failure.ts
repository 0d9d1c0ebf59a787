/**
 * From the evidence of a failed call to the service that is to blame, its cause and the fault source.
 *
 * A failure is *confirmed* if its symptom, the health of its service or a fault explains it. A suspect that is confirmed takes the
 * blame: this is how an upstream tier whose slots are held by calls to a dead service passes the blame downstream. A failure that
 * is not confirmed gets the best guess, or the cause `unknown`.
 */
import { MINUTE, type Micros, SECOND } from '../../core/time.ts';
import type { CallFailure } from '../../kernel/call-failure.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { type Cause, SHORT_TIMEOUT } from '../incidents/causes.ts';
import { CPU_SYMPTOMS } from '../incidents/cpu-shortage.ts';
import { type Condition, forEachCondition, type HealthLog } from '../incidents/health.ts';
import { type ActingSource, type FaultSource, type FindSource, releaseSource } from './fault-sources.ts';
import { SaturationEpisodes } from './saturation-episodes.ts';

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
  /** Whether one of the service's machines has no free core now. */
  lacksCores(): boolean;
  /** Whether the network now separates a node from one of the service's machines. */
  isCutOff(node: NodeId): boolean;
}

/** After a service has recovered, callers need about this long to find its new leader. */
const REDISCOVERY: Micros = 2 * SECOND;
/** How far back a cause is looked for before it is given up as unknown. */
const LOOK_BACK: Micros = 30 * SECOND;
/** A failure can keep a server ejected for this long: Envoy's default `max_ejection_time`. */
const LONGEST_EJECTION: Micros = 5 * MINUTE;

const SATURATION_CAUSES = { slots: 'all slots busy', cpu: 'overload', queue: 'queue full' } as const;

type Filter = (source: ActingSource) => boolean;
const isPlanned: Filter = (source) => source.isPlanned;
const stopsNodes: Filter = (source) => !source.isPlanned && source.degradation === undefined;
const degrades: Filter = (source) => source.degradation !== undefined;
const partitions: Filter = (source) => source.degradation === 'partition';
const hitsNetwork: Filter = (source) => partitions(source) || source.degradation === 'network degradation';
const slowsCpu: Filter = (source) => source.degradation === 'overload';
/** Disks and clocks take nothing from a service that only computes and sends. */
const takesCapacity: Filter = (source) => !degrades(source) || hitsNetwork(source) || slowsCpu(source);

/** One failure, with the look-ups that explain it. */
class Inquiry {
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

  onService(accepts?: Filter, aftermath = false): ActingSource | undefined {
    return this.source(this.part.log.nodes, accepts, aftermath);
  }

  /** A fault of the network at the instance or at the caller. */
  onPath(accepts: Filter = hitsNetwork, aftermath = false): ActingSource | undefined {
    return this.onInstance(accepts, aftermath) ?? this.source(new Set([this.failure.caller]), accepts, aftermath);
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
    const { episode, time } = found.condition;
    const isStarved = CPU_SYMPTOMS.has(cause) && episode?.trigger === undefined && this.part.lacksCores();
    const source =
      found.condition.source ??
      episode?.trigger ??
      sourceOfCause(this.find, this.part, cause, { since, until, began: time }, this.failure.node);
    return this.blame(isStarved ? 'overload' : cause, source);
  }

  private source(nodes: ReadonlySet<NodeId> | undefined, accepts: Filter | undefined, aftermath: boolean) {
    const { service, since, until } = this.failure;
    // No fault affects a service without nodes.
    if (this.part.log.nodes.size === 0) return undefined;
    return this.find({ service, nodes, since, until, accepts, aftermath });
  }
}

/** The sources that can be behind a cause. Absent: any. */
const SOURCES_OF: Partial<Record<Cause, Filter>> = {
  release: ({ kind }) => kind === 'release',
  maintenance: ({ kind }) => kind === 'maintenance',
  partition: hitsNetwork,
  'replica down': (source) => !degrades(source) || source.kind === 'bad-release' || source.degradation === 'disk full',
  'leadership transfer': takesCapacity,
  'membership change': isPlanned,
  'orderly stop': (source) => !degrades(source),
  unknown: () => false,
};

/** The causes that a partition can have, also one that does not name the service's nodes. */
const CONNECTIVITY: ReadonlySet<Cause> = new Set<Cause>([
  'partition',
  'leader isolated',
  'loss of quorum',
  'too few replicas',
]);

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
  const query = { service, nodes, since, until, aftermath: true, accepts: SOURCES_OF[cause] };
  const stopping = { ...query, aftermath: false, accepts: query.accepts ?? stopsNodes };
  return (
    (node === undefined ? undefined : find({ ...query, nodes: new Set([node]), accepts: stopping.accepts })) ??
    find(stopping) ??
    find({ ...query, since: began, until: began }) ??
    find(query) ??
    // A store may have removed the member by now.
    find({ ...stopping, nodes: allNodes, aftermath: true }) ??
    // The configuration store runs on other nodes.
    (cause === 'configuration down' ? find({ ...query, nodes: undefined }) : undefined) ??
    (CONNECTIVITY.has(cause) ? find({ ...query, nodes: undefined, accepts: partitions }) : undefined)
  );
}

export class FailureAttribution {
  private readonly parts: ReadonlyMap<string, WatchedPart>;
  private readonly find: FindSource;
  private readonly saturation = new SaturationEpisodes();

  /** `parts`: by the name under which they are called. */
  constructor(parts: ReadonlyMap<string, WatchedPart>, find: FindSource) {
    this.parts = parts;
    this.find = find;
  }

  /** To be called when the call has failed, in the order of time. `isRefused`: a store has said that it is overloaded. */
  attribute(failure: CallFailure, isRefused = false): Blame {
    const inquiry = this.inquire(failure);
    if (inquiry === undefined) return { service: failure.service, cause: 'unknown', source: undefined };
    const refusal = isRefused ? inquiry.blame('overload', inquiry.onService(takesCapacity, true)) : undefined;
    return this.confirm(failure) ?? refusal ?? this.guess(inquiry);
  }

  /** The saturation at `from` has gone on through extrapolated time. */
  extendSaturation(from: Micros, until: Micros): void {
    this.saturation.extend(from, until);
  }

  private inquire(failure: CallFailure): Inquiry | undefined {
    const part = this.parts.get(failure.service);
    part?.log.settle(failure.until);
    return part && new Inquiry(failure, part, this.find);
  }

  private confirm(failure: CallFailure | undefined): Blame | undefined {
    const inquiry = failure && this.inquire(failure);
    if (failure === undefined || inquiry === undefined) return undefined;
    const { service, symptom, suspect, release = 0, until } = failure;
    switch (symptom) {
      case 'defect':
        return inquiry.blame('release', (this.find.ofRelease ?? releaseSource)(service, release, true));
      case 'error':
        return inquiry.blame('dependency', undefined);
      case 'cut-off':
        return inquiry.blame(
          'partition',
          inquiry.onPath(partitions) ?? inquiry.onPath() ?? inquiry.anywhere(partitions),
        );
      case 'instance-down':
      case 'not-ready':
        return missingInstance(inquiry);
      case 'no-instance':
        return (
          inquiry.byHealth(0, true) ??
          inquiry.bySource(inquiry.onPath(partitions)) ??
          (suspect !== undefined && until - suspect.until <= LONGEST_EJECTION ? this.confirm(suspect) : undefined) ??
          inquiry.bySource(inquiry.onService(isPlanned, true)) ??
          inquiry.byHealth(LOOK_BACK, true) ??
          inquiry.bySource(inquiry.onPath(hitsNetwork, true))
        );
      case 'breaker-open':
        return this.confirm(suspect) ?? inquiry.byHealth(0, true);
      case 'slots':
      case 'cpu':
      case 'queue': {
        const source = inquiry.onInstance(slowsCpu) ?? inquiry.onService(takesCapacity, true);
        return this.saturation.attribute(
          until,
          inquiry.blame(SATURATION_CAUSES[symptom], source),
          this.confirm(suspect),
        );
      }
      case 'slow':
        return (
          inquiry.bySource(inquiry.onInstance(stopsNodes) ?? inquiry.onPath() ?? inquiry.onInstance(slowsCpu)) ??
          this.confirm(suspect)
        );
      case 'no-answer':
        return unanswered(inquiry) ?? this.confirm(suspect);
    }
  }

  private guess(inquiry: Inquiry): Blame {
    const { symptom, suspect, timedOut, since, until } = inquiry.failure;
    // The breaker or the ejections follow from the earlier failure.
    if (suspect !== undefined && (symptom === 'breaker-open' || symptom === 'no-instance'))
      return this.attribute(suspect);
    const isTrusted = inquiry.part.log.isInferred !== true || until - since < SHORT_TIMEOUT;
    if (symptom === 'no-answer' && timedOut === true && isTrusted) return inquiry.blame('slow response', undefined);
    const recentFault = inquiry.bySource(inquiry.onPath(hitsNetwork, true) ?? inquiry.onInstance(stopsNodes, true));
    if (symptom === 'slow')
      return recentFault ?? inquiry.blame('slow response', inquiry.onService(takesCapacity, true));
    return (
      inquiry.bySource(inquiry.anywhere(partitions)) ??
      inquiry.byHealth(LOOK_BACK) ??
      recentFault ??
      inquiry.bySource(inquiry.onService(undefined, true) ?? inquiry.anywhere(partitions, true)) ??
      inquiry.blame('unknown', undefined)
    );
  }
}

/** The request met an instance that was down, starting or draining. */
function missingInstance(inquiry: Inquiry): Blame {
  const isDown = inquiry.failure.symptom === 'instance-down';
  return (
    inquiry.byHealth(0, true) ??
    inquiry.bySource(
      (isDown ? inquiry.onInstance(stopsNodes) : undefined) ??
        inquiry.onInstance((source) => isPlanned(source) || stopsNodes(source), true),
    ) ??
    inquiry.blame('replica down', inquiry.onInstance(takesCapacity, true))
  );
}

/** Tries the same explanations in the same order as for a probe of the service (`incidents/attribute-outage.ts`). */
function unanswered(inquiry: Inquiry): Blame | undefined {
  const partition = (): ActingSource | undefined =>
    inquiry.onPath(partitions) ??
    (inquiry.part.isCutOff(inquiry.failure.caller) ? inquiry.anywhere(partitions) : undefined);
  return (
    inquiry.byHealth(0) ??
    inquiry.byHealth(REDISCOVERY) ??
    inquiry.bySource(partition() ?? inquiry.onPath() ?? inquiry.onService(degrades)) ??
    (inquiry.part.lacksCores() ? inquiry.blame('overload', inquiry.onService(takesCapacity, true)) : undefined)
  );
}
