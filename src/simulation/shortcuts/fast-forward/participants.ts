/** All services of a simulation, and monitoring, as one extrapolator. */

import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { JobFastForward } from '../../../engine/measure/fast-forward/fast-forward-result.ts';
import { neededForReadiness } from '../../../engine/service-runtime/calls/readiness-calls.ts';
import { breakersOf } from '../../../engine/service-runtime/calls/service-limits.ts';
import {
  type Extrapolator,
  type ExtrapolatorContext,
  type Headroom,
  type Meter,
  NO_PRESSURE,
  type RoutineCycle,
  SPARE_SHARE,
} from '../../../engine/service-runtime/extrapolation/extrapolator.ts';
import { withBandwidth } from '../../../engine/service-runtime/extrapolation/with-bandwidth.ts';
import { withLimits } from '../../../engine/service-runtime/extrapolation/with-limits.ts';
import { longestWindow, watchesService } from '../../../engine/service-runtime/monitoring/alert-watch.ts';
import type { MonitoringPace } from '../../../engine/service-runtime/monitoring/extrapolate-monitoring.ts';
import { nodesOf } from '../../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../../engine/service-runtime/service.ts';
import { longestAccessCache } from '../../../scenario/secured-services.ts';
import type { Simulation } from '../../build-simulation.ts';
import type { ClientLoad } from './client-load.ts';
import type { PressedService, SampledWindow } from './sample.ts';
import { mayTip } from './tipping-risk.ts';

export interface ServiceMeter {
  readonly meter: Meter;
  /** The service whose load it counts, extra requests included. Absent for those of monitoring. */
  readonly loadOf?: string;
  /** The index of its tally in a sample. */
  readonly index: number;
  /** The clients whose requests it counts. */
  readonly clients: readonly number[];
  /** See `ClientLoad.checkShareOf`. */
  readonly checkShare: ((time: Micros) => number) | undefined;
}

export class Participants {
  /** Those of the services come first, in their order. */
  readonly meters: readonly ServiceMeter[];
  readonly monitoring: MonitoringPace | undefined;
  /** Services that share a node affect each other's counters, and their nodes are not interchangeable. */
  readonly sharesNodes: boolean;
  readonly names: readonly string[];
  private readonly extrapolators: readonly Extrapolator[];
  private readonly simulation: Simulation;
  /** The expected requests of the whole run. */
  private readonly requests: number;
  private readonly nodes: readonly ReadonlySet<NodeId>[];
  /** By service: how long the health checks that depend on it take to follow a change. */
  private readonly checkLags: readonly Micros[];
  /** Count the changes after which no earlier sample is valid, although the services name the same regime. */
  readonly epochs = { upgrades: 0, faultSteps: 0 };

  /** RangeError for a service without an extrapolator. */
  constructor(
    simulation: Simulation,
    offered: ClientLoad,
    context: Omit<ExtrapolatorContext, 'ownsCpu' | 'actingFaults'>,
  ) {
    const services = [...simulation.services.values()];
    const owners = new Map<NodeId, string>();
    const nodes = simulation.scenario.services.flatMap((spec) =>
      nodesOf(spec).map((node) => ({ node, name: spec.name })),
    );
    for (const { node, name } of nodes) if (!owners.has(node)) owners.set(node, name);
    this.simulation = simulation;
    this.requests = offered.total();
    this.sharesNodes = owners.size < nodes.length;
    this.names = services.map(({ spec }) => spec.name);
    this.extrapolators = services.map(({ spec, extrapolator }) => {
      const { name } = spec;
      if (extrapolator === undefined)
        throw new RangeError(`${name} has no extrapolator, although its kind declares fastForward`);
      const own: ExtrapolatorContext = {
        ...context,
        actingFaults: () => this.actingFaults().join('\n'),
        ownsCpu: this.sharesNodes ? (node) => owners.get(node) === name : () => true,
      };
      const use = simulation.limitUse.get(name);
      const inner = withBandwidth(extrapolator(own), nodesOf(spec as ServiceSpec), simulation.cluster, own);
      if (use === undefined) return inner;
      return withLimits(inner, { spec, use, breakers: breakersOf(spec, simulation.scenario) }, simulation, own);
    });
    this.monitoring = simulation.monitoring?.extrapolate(context.random);
    const meters = [
      ...this.extrapolators.map((meter, i) => [this.names[i], meter] as const),
      ...(this.monitoring?.meters ?? []),
      ...simulation.callCounters,
    ];
    const ofMonitoring = new Set([...(this.monitoring?.meters ?? [])].map(([, meter]) => meter));
    this.meters = meters.map(([service, meter], index) => ({
      meter,
      index,
      clients: offered.clientsOf(service),
      checkShare: offered.checkShareOf(service),
      loadOf: ofMonitoring.has(meter) ? undefined : service,
    }));
    const checked = services.map(({ spec }) => neededForReadiness(spec, simulation.scenario.services, 'healthChecks'));
    this.checkLags = this.names.map((name) =>
      Math.max(
        0,
        ...this.extrapolators.map(({ reactionTimes }, i) => (checked[i].has(name) ? reactionTimes.fault : 0)),
      ),
    );
    this.nodes = services.map(({ spec }) => new Set(nodesOf(spec as ServiceSpec)));
  }

  /** How long the services on these nodes take to react. */
  reactionTime(to: 'fault' | 'step', nodes?: readonly NodeId[]): Micros {
    // Cached permissions hide an outage of the authorization service, or a revocation, for a while.
    const cached = to === 'fault' ? longestAccessCache(this.simulation.scenario) : 0;
    return (
      cached +
      Math.max(...this.servicesOn(nodes).map((i) => this.extrapolators[i].reactionTimes[to] + this.checkLags[i]))
    );
  }

  /** Whether the client's requests reach a service on these nodes. */
  reaches(client: number, nodes: readonly NodeId[]): boolean {
    return this.servicesOn(nodes).some((i) => this.meters[i].clients.includes(client));
  }

  /** Without `nodes`, or with a node that runs none: all services. */
  private servicesOn(nodes: readonly NodeId[] = []): number[] {
    const isLocal = nodes.length > 0 && nodes.every((node) => this.nodes.some((own) => own.has(node)));
    return [...this.nodes.keys()].filter((i) => !isLocal || nodes.some((node) => this.nodes[i].has(node)));
  }

  /** See `Extrapolator.isUnused`. */
  areUnused(nodes: readonly NodeId[] = []): boolean {
    const isUnused = (node: NodeId): boolean => {
      const hosted = this.extrapolators.filter((_, i) => this.nodes[i].has(node));
      return hosted.length > 0 && hosted.every((each) => each.isUnused?.(node) === true);
    };
    return nodes.length > 0 && nodes.every(isUnused);
  }

  /** The regime of the whole system, apart from the load. A fault that only takes nodes down shows in the regimes of the services. */
  regime(): string {
    const acting = this.actingFaults();
    const exact = this.sharesNodes || acting.length > 0;
    const services = this.extrapolators.map((extrapolator) => extrapolator.regime(exact));
    return [...services, ...acting, this.epochs.upgrades].join('\n');
  }

  private actingFaults(): string[] {
    const { faults, controlPlane, cluster } = this.simulation;
    const acting = faults.inert() ? [] : faults.active().filter(({ inert }) => !inert);
    const isUnmanaged = controlPlane !== undefined && !cluster.isRunning(controlPlane.node);
    const causes = acting.map(
      ({ name, description, nodes }) => `${name}: ${description} ${nodes} ${this.epochs.faultSteps}`,
    );
    return isUnmanaged ? [...causes, 'unmanaged'] : causes;
  }

  /** By service, for those that extrapolate jobs. */
  jobs(): (readonly [string, JobFastForward])[] {
    return this.extrapolators.flatMap((each, i) => (each.jobs ? [[this.names[i], each.jobs()] as const] : []));
  }

  needsRequests(): string | undefined {
    for (const extrapolator of this.extrapolators) {
      const reason = extrapolator.needsRequests();
      if (reason !== undefined) return reason;
    }
    return this.callersLag();
  }

  callersLag(): string | undefined {
    for (const extrapolator of this.extrapolators) {
      const reason = extrapolator.callersLag?.();
      if (reason !== undefined) return reason;
    }
    return undefined;
  }

  isIdle(): boolean {
    const { clients, cluster, controlPlane } = this.simulation;
    return (
      controlPlane?.settled() !== false &&
      cluster.lateMessages() === 0 &&
      clients.every((client) => client.pending() === 0) &&
      this.extrapolators.every((extrapolator) => extrapolator.isIdle())
    );
  }

  /** Whether the timers may stand still while requests are in flight. */
  isSettled(): boolean {
    return (
      this.simulation.controlPlane?.settled() !== false &&
      this.extrapolators.every((each) => each.isSettled?.() === true)
    );
  }

  /** By service. */
  backlogs(): number[] {
    return this.extrapolators.map((extrapolator) => extrapolator.backlog());
  }

  nextChange(): Micros {
    return this.extrapolators.reduce((next, each) => Math.min(next, each.nextChange?.() ?? Infinity), Infinity);
  }

  sampleSize(): number {
    return this.extrapolators.reduce((most, each) => Math.max(most, each.sampleSize?.() ?? 0), 0);
  }

  /** Whether the client's requests reach a service that routes them by key. */
  routesByKey(client: number): boolean {
    return this.extrapolators.some((each, i) => each.routesByKey === true && this.meters[i].clients.includes(client));
  }

  /**
   * By client: the largest `Extrapolator.skew` of the services that it reaches. Infinity under a fault that does more than take nodes down,
   * which may harm one caller alone.
   */
  skews({ tallies }: SampledWindow): number[] {
    const isUnknown = this.actingFaults().length > 0;
    return this.simulation.scenario.clients.map(({ kind, target }, client) => {
      if (isUnknown || kind !== 'probe') return Number.POSITIVE_INFINITY;
      const skews = this.extrapolators.map((each, i) =>
        this.meters[i].clients.includes(client) ? (each.skew?.(tallies[i], this.names[i] === target) ?? Infinity) : 1,
      );
      return Math.max(...skews);
    });
  }

  /** See `Extrapolator.followsLoad`. An alert on load has the same effect. */
  followsLoad(service: number): boolean {
    const alerts = this.simulation.scenario.monitoring?.alerts ?? [];
    const watching = alerts.filter((alert) => watchesService(alert, this.names[service]));
    return this.extrapolators[service].followsLoad === true || longestWindow(watching, 'load') > 0;
  }

  /** `perSecond`: the calls that the service got in the sample. */
  headroom(service: number, { tallies, seconds }: SampledWindow, perSecond: number): Headroom {
    const extrapolator = this.extrapolators[service];
    if (extrapolator.headroom !== undefined) return extrapolator.headroom(tallies[service], seconds);
    const { peak } = extrapolator.pressure(tallies[service], seconds);
    const more = peak > 0 ? (perSecond * SPARE_SHARE * Math.max(0, 1 - peak)) / peak : Number.POSITIVE_INFINITY;
    return { perSecond: more, inProgress: Number.POSITIVE_INFINITY };
  }

  stepVariant(service: string): string {
    return this.extrapolators[this.names.indexOf(service)]?.stepVariant?.() ?? '';
  }

  /** The first service that could tip over in the state of the sample, if the run were `factor` times as long. */
  tippingIn(
    sample: Pick<SampledWindow, 'tallies' | 'seconds' | 'rate'> | undefined,
    factor: number,
  ): string | undefined {
    if (sample === undefined || sample.seconds === 0) return undefined;
    const { tallies, seconds, rate } = sample;
    const load = { requests: factor * this.requests, rate };
    return this.names.find((service, i) =>
      mayTip(this.simulation.scenario, service, this.extrapolators[i].pressure(tallies[i], seconds), load),
    );
  }

  /** A caller's slots fill up while it waits for a saturated service, so the cores of one service go before the slots of another. */
  bottleneck({ tallies, seconds, rate }: Pick<SampledWindow, 'tallies' | 'seconds' | 'rate'>): PressedService {
    const all = this.extrapolators.map((each, i): PressedService => {
      const pressure = each.pressure(tallies[i], seconds);
      const service = this.names[i];
      const isAtRisk = mayTip(this.simulation.scenario, service, pressure, { requests: this.requests, rate });
      return { ...pressure, service, amplifies: pressure.amplifies === true || isAtRisk };
    });
    const rank = ({ peak, resource, amplifies }: PressedService): number =>
      (amplifies === true ? Math.max(peak, 0.9) : peak) + (resource === 'cores' && peak >= 0.9 ? 1 : 0);
    const worst = all.reduce((a, b) => (rank(b) > rank(a) ? b : a), { ...NO_PRESSURE, service: '' });
    return {
      ...worst,
      waiting: Math.max(...all.map(({ waiting }) => waiting)),
      mean: Math.max(...all.map(({ mean }) => mean)),
      hasUnknownLimit: all.some(({ hasUnknownLimit }) => hasUnknownLimit),
      allEjected: all.reduce((sum, { allEjected = 0 }) => sum + allEjected, 0),
      cycle: longestCycle(all.flatMap(({ cycle }) => cycle ?? [])),
    };
  }
}

function longestCycle(cycles: readonly RoutineCycle[]): RoutineCycle | undefined {
  const most = (field: keyof RoutineCycle): number => Math.max(...cycles.map((cycle) => cycle[field]));
  return cycles.length === 0 ? undefined : { length: most('length'), settling: most('settling'), burst: most('burst') };
}
