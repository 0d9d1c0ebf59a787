/** Watches one run from boot to end and puts its `RunResult` together. Takes plain values; never drives. */
import { type Micros, toSeconds } from '../core/time.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import { type ObservedAlerts, watchAlerts } from './alerts/watch-alerts.ts';
import { watchRequests } from './availability/by-request.ts';
import { availabilityByTime } from './availability/by-time.ts';
import { watchUsers } from './availability/by-user.ts';
import { type ProbePlace, watchProbes } from './availability/probe-log.ts';
import { userUptime, windowedUptime } from './availability/uptime-curve.ts';
import { type BatchWatch, type ObservedBatch, watchBatches } from './batches/watch-batches.ts';
import { watchCosts } from './changes/cost-of-changes.ts';
import { watchChanges } from './changes/draw-changes.ts';
import { failoversOf } from './failover.ts';
import type { Piece, PlaceContext } from './incidents/attribute-outage.ts';
import { OVERCOME } from './incidents/causes.ts';
import { type DegradationOf, watchFaults, watchRefusals } from './incidents/fault-log.ts';
import { incidentsOf } from './incidents/incidents.ts';
import { type LeaderlessOptions, watchLeaderless } from './incidents/leaderless.ts';
import { watchLeadership } from './incidents/leadership.ts';
import type { VotersOptions } from './incidents/voters.ts';
import { watchLatency } from './latency.ts';
import { type RequestsServed, watchLoad } from './load.ts';
import { observeUntil } from './measured-requests.ts';
import type { ObservedClient } from './observed-client.ts';
import type { CallWatcher } from './pools/call-log.ts';
import { watchDefects } from './pools/defect-log.ts';
import { watchPoolCauses } from './pools/pool-causes.ts';
import { watchPoolConditions } from './pools/pool-conditions.ts';
import type { ServerUse } from './pools/server-use-log.ts';
import { type ObservedPool, type PoolWatch, watchPools } from './pools/watch-pools.ts';
import { NO_PHASES, type ObservedRepairs, watchRepairs } from './repair/watch-repairs.ts';
import { type ConsensusStore, watchConsensusLosses } from './replication/lost-by-consensus.ts';
import { type WatchedStore, watchStores } from './replication/watch-stores.ts';
import type { HistoryVerdict, NodeLoad, RepairPhases, RunResult, Violation } from './result.ts';
import type { SteadyStateLatencies } from './steady-state-latencies.ts';
import { watchTimeline } from './timeline.ts';

export interface ObservedStore extends Pick<VotersOptions, 'voters' | 'votes' | 'membersNeeded'> {
  readonly name: string;
  /** Replicated by a scheme, and not by consensus. */
  readonly scheme?: true;
  /** Where nobody leads: see `ReplicationScheme.writesNeed`. */
  readonly writesNeed?: number;
  readonly left?: WatchedStore['left'];
  readonly writeQuorums?: LeaderlessOptions['writeQuorums'];
  readonly copies?: number;
  readonly replicaSets?: WatchedStore['replicaSets'];
  readonly lastIndex?: ConsensusStore['lastIndex'];
  /** Of a shard: the store that it is a part of. */
  readonly store?: string;
}

export interface ObserveRunOptions {
  readonly trace: Trace;
  /** Names by node id. */
  readonly nodes: readonly string[];
  readonly services: readonly ObservedStore[];
  /** Absent: none. */
  readonly pools?: readonly ObservedPool[];
  readonly batches?: readonly ObservedBatch[];
  /** Starts further observers of services. The returned function gives their sections of the result. */
  readonly observeServices?: (run: MeasuredRun) => () => Readonly<Record<string, unknown>>;
  /** Absent where nobody watches. */
  readonly alerts?: ObservedAlerts;
  readonly clients: readonly ObservedClient[];
  /** Calendar times of the end of the warm-up and of the run: what lies between is measured. */
  readonly start: Micros;
  readonly end: Micros;
  readonly degradationOf: DegradationOf;
  /** Absent: nobody repairs. */
  readonly repairs?: ObservedRepairs;
  /** Something is planned that changes while it runs. */
  readonly changes?: boolean;
  /** Keep the timeline. */
  readonly timeline: boolean;
  /** Latencies of the steady states that calendar is skipped in. */
  readonly steady?: SteadyStateLatencies;
  /**
   * Whether a message sent now from one node to the other could arrive (`Cluster.connected`). Without it causes of
   * downtime that lie in who reaches whom are told from the faults' kinds alone.
   */
  readonly connected?: (from: NodeId, to: NodeId) => boolean;
  /** What the servers of a pool have counted so far, numbered as in its `nodes`. Without it pools have no busy shares and queues. */
  readonly use?: (pool: string, server: number) => ServerUse;
  /** Has a watcher told of the calls to a pool. Without it pools have no goodput. */
  readonly watchCalls?: (pool: string, watcher: CallWatcher) => void;
  /** When the requests that are at a server of a pool have arrived. Without it none are. */
  readonly arrivals?: (pool: string, server: number) => readonly Micros[];
}

/** What an observer of a kind of service is given. */
export interface MeasuredRun {
  /** The observations until the end of the measured period. */
  readonly trace: ReturnType<typeof observeUntil>;
  /** Node names by id. */
  readonly names: readonly string[];
  readonly period: { readonly start: Micros; readonly end: Micros };
  /** Whether this run keeps a timeline for the charts. */
  readonly timeline: boolean;
  readonly degradationOf: DegradationOf;
}

/** What observers cannot see. */
export interface RunFacts {
  readonly seed: number;
  readonly fingerprint: string;
  readonly virtualSeconds: number;
  readonly skippedSeconds: number;
  readonly events: number;
  /** By service, per node. */
  readonly load: Readonly<Record<string, readonly NodeUse[]>>;
  readonly violations: readonly Violation[];
  /** Where histories were checked. */
  readonly histories?: readonly HistoryVerdict[];
}

export interface NodeUse {
  readonly node: NodeId;
  readonly busyShare: number;
  readonly queueMean: number;
  /** Of servers of pools: share of the period in which the machine was on. */
  readonly onShare?: number;
}

export interface RunObserver {
  /** The calendar time at which `look` is wanted next; Infinity for never. The run may look at any other time, too. */
  readonly nextLook: Micros;
  /** Shows the present: some figures are not published but counted by machines and servers. Changes nothing. */
  look(now: Micros): void;
  /** Requests of the measured period that are not over: the run is to go on after its end until there are none. */
  readonly underWay: number;
  /** To be called once, at the end of the run. */
  finish(facts: RunFacts): RunResult;
}

export function observeRun(options: ObserveRunOptions): RunObserver {
  const { trace, nodes, services, clients, start, end, connected } = options;
  const period = { start, end };
  const probes = watchProbes(trace, clients, period);
  const requests = watchRequests(trace, clients, period);
  const users = watchUsers(trace, clients, period);
  const latency = watchLatency(trace, period, options.steady);
  const served = watchLoad(trace, period);
  const within = observeUntil(trace, end);
  const faults = watchFaults(within, options.degradationOf);
  const isProbed = clients.some(({ probe }) => probe !== undefined);
  const refusals = isProbed ? watchRefusals(within) : () => [];
  const { machines } = probes;
  const conditionsOf = new Map(
    (isProbed ? (options.pools ?? []) : []).map(({ name: service, nodes: voters }) => [
      service,
      watchPoolConditions(within, { service, voters, connected, machines }),
    ]),
  );
  const ofStores = services.map(
    ({ name: service, store: name = service, voters, votes, scheme: waitsForEach, writesNeed: needed, ...needs }) => ({
      service,
      name,
      leadership:
        needed === undefined
          ? watchLeadership(within, { service, voters, votes, faults, connected, machines, waitsForEach, ...needs })
          : watchLeaderless(within, { service, voters, needed, connected, machines, ...needs }),
    }),
  );
  const leaderships = [
    ...ofStores,
    ...[...conditionsOf].map(([name, leadership]) => ({ service: name, name, leadership })),
  ];
  const blame = watchDefects(trace, options.pools ?? [], clients, conditionsOf);
  const poolCauses =
    conditionsOf.size === 0
      ? undefined
      : watchPoolCauses(trace, {
          pools: options.pools ?? [],
          clients,
          period,
          faults,
          blame,
          conditionsOf,
          leaderships,
        });
  const pools = watchPools(trace, {
    pools: options.pools ?? [],
    names: nodes,
    period,
    heat: options.timeline,
    use: options.use ?? (() => ({ busy: 0, available: 0, waited: 0 })),
    watchCalls: options.watchCalls ?? (() => {}),
    arrivals: options.arrivals ?? (() => []),
  });
  const batches = watchBatches(within, {
    batches: options.batches ?? [],
    names: nodes,
    period,
    heat: options.timeline,
  });
  const schemes = services.filter(({ scheme }) => scheme);
  const stores = watchStores(trace, schemes, period);
  const consensusLosses = watchConsensusLosses(
    trace,
    services.filter(({ scheme }) => !scheme),
    start,
  );
  const { timeline: keepsTimeline, degradationOf } = options;
  const ofServices = options.observeServices?.({
    trace: within,
    names: nodes,
    period,
    timeline: keepsTimeline,
    degradationOf,
  });
  const alerts = options.alerts && watchAlerts(within, options.alerts);
  const repairs = options.repairs && watchRepairs(within, options.repairs, period);
  const poolNames = new Set(options.pools?.map(({ name }) => name));
  const chosen = services.find(({ writesNeed }) => writesNeed === undefined);
  const timeline = options.timeline
    ? watchTimeline(within, { service: chosen?.name ?? '', names: nodes, nodes: chosen?.voters ?? [], start, end })
    : undefined;

  const costs = options.changes === true ? watchCosts(trace, clients, period, blame) : undefined;
  const changes = options.timeline ? watchChanges(within, nodes, end) : () => [];

  /** What a service waited for in a part of its downtime, if not for itself. */
  const waitedBy = (service: string, { start, end, cause }: Piece): RepairPhases => {
    // A dead server of a pool is left out only once somebody has noticed.
    const isOvercome = OVERCOME.has(cause) && !(cause === 'replica down' && poolNames.has(service));
    if (repairs === undefined || isOvercome) return NO_PHASES;
    const machines = leaderships
      .filter(({ name }) => name === service)
      .flatMap(({ leadership }) => [...leadership.voters]);
    return repairs.waited(machines, start, end);
  };

  const contextOf = (place: ProbePlace): PlaceContext => {
    const { service, node, every, timeout } = place;
    const leadership = leaderships.find((candidate) => candidate.service === service)?.leadership;
    return {
      conditions: leadership?.conditions ?? [],
      cuts: leadership?.cuts.get(node) ?? [],
      faults,
      nodes: new Set([...(leadership?.voters ?? []), node]),
      grace: every + timeout,
      refusals: refusals(service),
      known: poolCauses?.known(place),
      explain: poolCauses && ((stretch) => poolCauses.explain(place, stretch)),
      waited: repairs && ((piece) => waitedBy(service, piece)),
    };
  };

  return {
    get nextLook() {
      return pools.nextLook;
    },
    look: pools.look,
    get underWay() {
      return requests.underWay;
    },
    finish(facts) {
      for (const { leadership } of leaderships) leadership.finish();
      const places = probes.finish();
      const byTime = availabilityByTime(places, end - start);
      const byRequest = requests.finish();
      const curve = users();
      const { histograms, simulated, overTime } = latency();
      // Before the load: it also counts what is still at a server.
      const loaded = loadedServicesOf(pools, batches);
      const sections = ofServices?.();
      const incidents = incidentsOf(places, contextOf, end);
      const changed = changes();
      const spans = timeline?.(places, faults.faults);
      const drawn = spans && (changed.length === 0 ? spans : { ...spans, changes: changed });
      return {
        seed: facts.seed,
        fingerprint: facts.fingerprint,
        virtualSeconds: facts.virtualSeconds,
        skippedSeconds: facts.skippedSeconds,
        events: facts.events,
        availability: {
          time: byTime.mean,
          timeByZone: byTime.byZone,
          requests: byRequest.share,
          counts: byRequest.counts,
          userUptime: userUptime(curve),
          windowedUserUptime: windowedUptime(curve),
        },
        incidents: alerts?.tell(incidents) ?? incidents,
        failovers: leaderships.flatMap(({ service, leadership }) => failoversOf(service, leadership.episodes, period)),
        latency: histograms,
        ...(Object.keys(simulated).length === 0 ? {} : { latencySimulated: simulated }),
        latencyOverTime: overTime,
        load: loadOf(facts, nodes, (service) =>
          poolNames.has(service) ? pools : { arrived: (of, node) => batches.started(of, node) ?? served(of, node) },
        ),
        violations: facts.violations,
        ...(facts.histories === undefined ? {} : { histories: facts.histories }),
        unanswered: byRequest.unanswered,
        errors: byRequest.errors,
        errorsByService: byRequest.errorsByService,
        ...loaded,
        ...(services.length === 0 ? {} : { stores: { ...consensusLosses(), ...stores() } }),
        ...sections,
        ...(alerts === undefined ? {} : { alerts: alerts.finish(incidents, places.length > 0) }),
        ...(costs === undefined ? {} : { changes: costs(places, poolCauses?.known) }),
        ...(repairs === undefined ? {} : { repair: repairs.finish(places.length === 0 ? undefined : incidents) }),
        ...(drawn === undefined
          ? {}
          : { timeline: alerts === undefined ? drawn : { ...drawn, alerts: alerts.drawn(toSeconds(end)) } }),
      };
    },
  };
}

/** Of pools, what their own observer has seen: attempts that arrived and requests that waited at the server. */
type ServiceLoad = { readonly arrived: RequestsServed } & Partial<Pick<PoolWatch, 'queueMean'>>;

const loadOf = (
  { load }: RunFacts,
  names: readonly string[],
  watchOf: (service: string) => ServiceLoad,
): Record<string, NodeLoad[]> =>
  Object.fromEntries(
    Object.entries(load).map(([service, uses]) => {
      const { arrived, queueMean } = watchOf(service);
      return [
        service,
        uses.map(({ node, ...use }) => ({
          id: names[node] ?? `node ${node}`,
          requests: arrived(service, node),
          busyShare: use.busyShare,
          queueMean: queueMean?.(service, node) ?? use.queueMean,
          ...(use.onShare === undefined ? {} : { onShare: use.onShare }),
        })),
      ];
    }),
  );

function loadedServicesOf(pools: PoolWatch, batches: BatchWatch): Pick<RunResult, 'pools' | 'batches'> {
  const ofPools = pools.finish();
  const ofBatches = batches.finish();
  return {
    ...(Object.keys(ofPools).length === 0 ? {} : { pools: ofPools }),
    ...(Object.keys(ofBatches).length === 0 ? {} : { batches: ofBatches }),
  };
}
