/** Watches the servers of all services for their balance, and keeps the overview of the run if that is wanted. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { INVOKED } from '../../kernel/observations/observation-columns.ts';
import type { ProcessState } from '../../kernel/observations/process-state.ts';
import type { Trace } from '../../kernel/trace.ts';
import { watchChangesWithOrigins } from '../changes/draw-changes.ts';
import type { FaultRecord } from '../incidents/fault-log.ts';
import type { Latency } from '../latency.ts';
import type { RequestsServed } from '../load.ts';
import { isMeasured, observeUntil, type Period, UNANSWERED } from '../measured-requests.ts';
import type { RunResult } from '../result.ts';
import type { ServiceBalance } from './balance-result.ts';
import { watchDegradations } from './degraded-servers.ts';
import { type DisturbanceContext, disturbanceSpans, type ServiceDisturbance } from './disturbance-spans.ts';
import { judgeBalance } from './judge-balance.ts';
import { watchLatencyCourse } from './latency-course.ts';
import { burstsBySlot, burstsOf, incidentView, LOSS_SLOTS } from './loss-bursts.ts';
import type { LossBurst, Overview, TimeView } from './overview-result.ts';
import { RequestLog } from './request-log.ts';
import { type ServiceLog, serviceRows } from './server-rows.ts';
import { watchServerStates } from './server-states.ts';
import { type ObservedServers, ServerUseRecorder, type ServiceUse } from './server-use.ts';

const DISTURBANCES_MAX = 1000;
/** The costliest incident is that of the downtime if the probes lose this many times the share that the other clients lose. */
const PROBES_LEAD = 1.25;

export interface OverviewOptions {
  readonly services: readonly ObservedServers[];
  processState(service: string, node: NodeId): ProcessState;
  /** Whether idle time may be skipped. */
  readonly hasSkips: boolean;
  regionOf(node: NodeId): string;
  /** Infinity for a client without one. */
  timeoutOf(client: string): Micros;
  /** Present if the overview is to be kept. The balance is judged in any case. */
  readonly kept?: DisturbanceContext;
  /** The incident that the overview enlarges is looked for from this time on. Default: the start. */
  readonly incidentsFrom?: Micros;
}

/** What the other observers of the run have found. */
export interface OverviewFacts
  extends Pick<RunResult, 'seed' | 'incidents' | 'latencyOverTime' | 'errors' | 'fastForward'> {
  readonly faults: readonly FaultRecord[];
  /** The admin operations that the scenario plans. */
  readonly operations: readonly ServiceDisturbance[];
  readonly answersOf: Latency['answersOf'];
  readonly losses: () => readonly LossBurst[];
  readonly outagesOf: (service: string) => readonly Period[];
  readonly probes: ReadonlySet<string>;
  readonly hasOnlyProbes: boolean;
}

export interface WatchedOverview extends Pick<RunResult, 'loadBalance' | 'overview' | 'lostOverTime'> {
  /** The share of the period in which a server could take requests, or was down in a service that cannot replace it. */
  inServiceShare(service: string, node: NodeId): number;
}

/** The clients' requests to each shard, by service. */
function watchShardRequests(trace: Trace, period: Period): (service: string) => Map<string, number> {
  const counts = new Map<string, { requests: number }>();
  const bySubject = trace.operations.bySubject(({ service, probe }) =>
    probe ? { requests: 0 } : getOrCreate(counts, service, () => ({ requests: 0 })),
  );
  trace.operations.take(({ count, subjects, changes, madeAt }) => {
    for (let i = 0; i < count; i++)
      if (changes[i] === INVOKED && isMeasured(period, madeAt[i])) bySubject.get(subjects[i]).requests++;
  });
  return (service) =>
    new Map(
      [...counts].flatMap(([shard, { requests }]) => (shard.startsWith(`${service}/`) ? [[shard, requests]] : [])),
    );
}

const downtimeAsLosses = ({ incidents }: OverviewFacts): LossBurst[] =>
  incidents.flatMap(({ segments, endSeconds }) =>
    segments.map(({ service = '', cause, source, sourceKind, startSeconds, seconds }) => ({
      service,
      cause,
      ...(sourceKind !== 'none' && { source }),
      startSeconds,
      endSeconds,
      count: seconds,
    })),
  );

/** Logs the requests and the planned changes. The returned function assembles the overview at the end of the run. */
function recordOverview(
  trace: Trace,
  names: readonly string[],
  period: Period,
  { incidentsFrom = period.start, regionOf, timeoutOf }: OverviewOptions,
  context: DisturbanceContext,
) {
  const ofUsers = new RequestLog(trace, period, false);
  const ofProbes = new RequestLog(trace, period, true);
  const within = observeUntil(trace, period.end);
  const changes = watchChangesWithOrigins(within, names, period.end);
  const degradations = watchDegradations(within, period, context.markOf);
  const latencyOf = watchLatencyCourse(trace, period, timeoutOf);
  return (
    facts: OverviewFacts,
    logs: readonly ServiceLog[],
    uses: readonly ServiceUse[],
  ): Pick<RunResult, 'overview' | 'lostOverTime'> => {
    const counted = facts.hasOnlyProbes ? ofProbes : ofUsers;
    const unanswered = facts.errors[UNANSWERED] ?? 0;
    if (unanswered > 0) counted.addAt(period.end, unanswered, unanswered);
    const onlyProbesFailed = counted.lost === 0 && ofProbes.lost > 0;
    const requests = onlyProbesFailed ? ofProbes : counted;
    const losses = onlyProbesFailed ? downtimeAsLosses(facts) : facts.losses();
    const bursts = burstsOf(losses, period);
    const outages = logs.flatMap(({ service: { name }, outages }) =>
      outages.map((outage) => ({ ...outage, kind: 'outage', description: `outage of ${name}`, service: name })),
    );
    const disturbances = disturbanceSpans(
      { ...facts, changes: changes(), outages, bursts, degradations },
      context,
      period,
    );
    const surroundings = { regionOf, degradations: [...degradations, ...context.untraced().degradations] };
    const hasClients = facts.latencyOverTime.length > 0 || requests.lost > 0;
    const viewOf = (view: Period, withLoad: boolean): TimeView => {
      const span = { startSeconds: toSeconds(view.start), endSeconds: toSeconds(view.end) };
      const shown = disturbances.filter(
        (each) => each.endSeconds >= span.startSeconds && each.startSeconds < span.endSeconds,
      );
      const cuts = shown.map(({ startSeconds }) => Math.round(startSeconds * SECOND));
      const stride = Math.ceil(shown.length / DISTURBANCES_MAX);
      return {
        ...span,
        disturbances: shown.filter((_, i) => i % stride === 0),
        requests: hasClients ? requests.bins(view, cuts) : [],
        ...(requests === ofProbes && { countsProbes: true as const }),
        ...(requests !== ofProbes && ofProbes.lost > 0 && { probes: ofProbes.bins(view, cuts) }),
        services: logs.map((log, i) => serviceRows({ ...log, ...surroundings }, view, withLoad ? uses[i] : undefined)),
      };
    };
    const latency = latencyOf(
      { overTime: facts.latencyOverTime, answersOf: facts.answersOf },
      (client) => facts.hasOnlyProbes || !facts.probes.has(client),
    );
    const costly = ofProbes.lostShare > PROBES_LEAD * counted.lostShare ? downtimeAsLosses(facts) : [];
    const incident = incidentView(costly.length > 0 ? costly : losses, disturbances, {
      start: incidentsFrom,
      end: period.end,
    });
    const overview: Overview = {
      seed: facts.seed,
      ...viewOf(period, true),
      ...(latency && { latency }),
      ...(hasClients && !facts.hasOnlyProbes && { arrivals: ofUsers.arrivals() }),
      bursts,
      outages: burstsOf(downtimeAsLosses(facts), period),
      ...(incident && { incident: viewOf(incident, false) }),
    };
    if (counted.lost === 0) return { overview };
    return { overview, lostOverTime: { ...counted.bySlot(LOSS_SLOTS), bursts: burstsBySlot(losses, period) } };
  };
}

/** `names`: by node id. */
export function watchOverview(
  trace: Trace,
  options: OverviewOptions,
  {
    names,
    period,
    served,
  }: { readonly names: readonly string[]; readonly period: Period; readonly served: RequestsServed },
): { look(now: Micros): void; finish(facts: OverviewFacts): WatchedOverview } {
  const { services, processState, hasSkips, kept } = options;
  const states = watchServerStates(observeUntil(trace, period.end), services, period, processState);
  const recorders = services.map(
    (service) => new ServerUseRecorder(service, period, (node) => served(service.name, node), hasSkips),
  );
  const hasShards = services.some(({ hasLeaders, hasRoles }) => hasLeaders && !hasRoles);
  const shardRequests = hasShards ? watchShardRequests(trace, period) : undefined;
  const assemble = kept && recordOverview(trace, names, period, options, kept);
  return {
    look(now) {
      for (const recorder of recorders) recorder.look(now);
    },
    finish(facts) {
      trace.operations.flush();
      const spans = states();
      const uses = recorders.map((recorder, i) => recorder.finish(spans[i]));
      const { sampledRequests = 0, regimes = 1, extrapolatedSeconds = 0 } = facts.fastForward ?? {};
      const isSampled = extrapolatedSeconds > 0 && sampledRequests > 0;
      const balance: Record<string, ServiceBalance> = {};
      const logs = services.map((service, i): ServiceLog => {
        const own = service.nodes.map((node) => names[node] ?? `node ${node}`);
        const judged = judgeBalance(uses[i], {
          service,
          names: own,
          sampledRequests: isSampled ? sampledRequests / Math.max(1, regimes) : undefined,
          shardRequests: shardRequests?.(service.name),
        });
        if (judged !== undefined) balance[service.name] = judged;
        const outages = own.length === 0 ? facts.outagesOf(service.name) : [];
        return { service, names: own, spans: spans[i], outages, busiest: judged?.uneven?.server };
      });
      const shares = new Map(logs.map((log) => [log.service.name, inServiceShares(log, period)]));
      return {
        ...(Object.keys(balance).length > 0 && { loadBalance: balance }),
        ...assemble?.(facts, logs, uses),
        inServiceShare: (service, node) => shares.get(service)?.get(node) ?? 1,
      };
    },
  };
}

function inServiceShares({ service, spans }: ServiceLog, period: Period): Map<NodeId, number> {
  const shareOf = (server: number): number =>
    spans[server]
      .filter(({ state }) => state === 'ready' || !service.hasInstances)
      .reduce((sum, { start, end }) => sum + end - start, 0) /
    (period.end - period.start);
  return new Map(service.nodes.map((node, server) => [node, shareOf(server)]));
}
