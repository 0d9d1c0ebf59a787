/** Builds a cluster that is ready to run from a validated scenario and a seed. */

import type { World } from '../engine/cluster/cluster.ts';
import { createCluster } from '../engine/cluster/create-cluster.ts';
import { type FaultEngine, scheduleFaults } from '../engine/faults/schedule-faults.ts';
import { Kernel } from '../engine/kernel/kernel.ts';
import type { NodeId } from '../engine/kernel/observation.ts';
import { createTrace, type Trace } from '../engine/kernel/trace.ts';
import { policyMetersOf } from '../engine/measure/policy-metrics.ts';
import type { Client } from '../engine/service-runtime/client.ts';
import {
  type ControlPlane,
  installControlPlane,
} from '../engine/service-runtime/control-plane/install-control-plane.ts';
import type { ManagedService } from '../engine/service-runtime/control-plane/managed-service.ts';
import { watchedOnly } from '../engine/service-runtime/control-plane/managed-service.ts';
import type { MembershipGroup } from '../engine/service-runtime/detection/member-group.ts';
import { createServiceInstaller, type ServiceInstaller } from '../engine/service-runtime/install-services.ts';
import { installMaintenance } from '../engine/service-runtime/maintenance/install-maintenance.ts';
import { installMonitoring, type Monitoring } from '../engine/service-runtime/monitoring/install-monitoring.ts';
import type { KnownHistory } from '../engine/service-runtime/monitoring/request-history.ts';
import type { MonitoredTarget } from '../engine/service-runtime/monitoring/service-monitor.ts';
import { isMovable, kindOf, nodesOf } from '../engine/service-runtime/registry.ts';
import type { RepairWorld } from '../engine/service-runtime/repair/actions.ts';
import { installRepair } from '../engine/service-runtime/repair/repair-controller.ts';
import type { Service, Services } from '../engine/service-runtime/service.ts';
import { groupsOf, membershipsOf } from '../engine/service-runtime/service.ts';
import type { ServiceKind } from '../engine/service-runtime/service-kind.ts';
import { pastRequests } from '../engine/workload/past-requests.ts';
import { offered } from '../scenario/offered-load.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { withGates } from './gated-faults.ts';
import { Channels } from './install-channels.ts';
import { createGates, type GatedFeatures, type Gates, installGated } from './install-gated.ts';
import { simulatedKinds } from './simulated-kind.ts';

export interface Simulation extends World {
  readonly scenario: Scenario;
  readonly seed: number;
  /** By name, in the order of installation. */
  readonly services: Services;
  /** By target: the calls between services. */
  readonly callCounters: ServiceInstaller['callCounters'];
  readonly limitUse: ServiceInstaller['limitUse'];
  readonly meters: ServiceInstaller['meters'];
  /** Undefined if nothing can make a machine unreachable, or if the scenario has no control plane. */
  readonly controlPlane: ControlPlane | undefined;
  /** @deprecated Use `services` and `controlPlane.members`: these are the groups of members of both. */
  readonly memberships: readonly MembershipGroup[];
  /** In the order of the scenario's clients. */
  readonly clients: readonly Client[];
  /** The injected faults. A restore or a bad configuration counts as an active fault too. */
  readonly faults: FaultEngine;
  /** The request gates, and the backups and configuration changes that act through them. Absent without any. */
  readonly gated?: GatedFeatures & { readonly gates: Gates };
  /** Compression, message authentication and access control. Absent without any. */
  readonly channels?: Channels;
  /** Absent without alerts. */
  readonly monitoring?: Monitoring;
  /** The simulated times at which measurement starts and ends. The warm-up lies before the start. */
  readonly start: number;
  readonly end: number;
}

/**
 * Builds everything and boots the cluster; nothing has run yet. `watch` may subscribe to the trace before the first
 * observation is made, and watch the kernel's events; `schedule` schedules the faults.
 */
export function buildSimulation(...parts: Parameters<typeof assembleSimulation>): Simulation {
  const simulation = assembleSimulation(...parts);
  simulation.cluster.boot();
  return simulation;
}

/** The requests that reached a service before the run, directly and through pools. */
function historyOf({ services, clients }: Scenario, service: string): KnownHistory {
  const sources = clients.flatMap((client) => {
    const target = services.find(({ name }) => name === client.target);
    const perTick =
      client.kind === 'probe' && target !== undefined ? (kindOf(target).callable?.shards?.(target) ?? 1) : 1;
    const calls = offered(services, [client], () => perTick).get(service) ?? 0;
    return calls === 0 ? [] : [{ calls, past: pastRequests(client) }];
  });
  return {
    requests: (span) => sources.reduce((sum, { calls, past }) => sum + calls * (past?.(span) ?? 0), 0),
    complete: sources.every(({ past }) => past !== undefined),
  };
}

/** The services of a simulation as its monitoring system finds them. In the order of the scenario. */
function monitoredServices({
  scenario,
  services,
  cluster,
}: Pick<Simulation, 'scenario' | 'services' | 'cluster'>): MonitoredTarget[] {
  return scenario.services.map(({ name }) => {
    const { view, monitored } = services.get(name) as Service;
    const nodes = view.replicas();
    const machines = () => nodes.filter((node) => !cluster.isSwitchedOff(node));
    return { name, calledAs: [name], nodes, machines, history: historyOf(scenario, name), ...monitored };
  });
}

/**
 * Builds the simulation without booting it. An error thrown here is a problem of the scenario; one thrown by the boot
 * is a bug in an algorithm.
 */
export function assembleSimulation(
  scenario: Scenario,
  seed: number,
  watch?: (trace: Trace, kernel: Kernel) => void,
  schedule: typeof scheduleFaults = scheduleFaults,
): Simulation {
  // 0 and not -0 where there is no warm-up.
  const kernel = new Kernel(0 - Math.ceil(scenario.warmup));
  const trace = createTrace();
  watch?.(trace, kernel);
  policyMetersOf(kernel).period = { start: 0, end: Math.ceil(scenario.duration) };
  const channels = Channels.of(scenario);
  const cluster = createCluster(kernel, trace, scenario.topology, seed, undefined, channels?.plan);
  const { controlPlane: platform, repair, maintenance = [], jobs = [] } = scenario;
  const watcher = platform && scenario.topology.nodes.find(({ role }) => role === 'control-plane')?.id;
  const gates = createGates(scenario, kernel);
  channels?.start(gates, { cluster, kernel, trace, seed, end: scenario.duration });
  const installer = createServiceInstaller({
    cluster,
    kernel,
    trace,
    seed,
    gates,
    system: scenario,
    hasControlPlane: watcher !== undefined,
    period: { start: 0, end: scenario.duration },
    host: channels && ((name, plain) => channels.host(name, plain)),
    callEnded: scenario.monitoring && ((name, answered, took) => monitoring?.countCall(name, answered, took)),
  });
  const { services, callCounters, limitUse, meters, service, install, installClients, connectDaemon } = installer;
  // The order of these steps determines process ids, and thus fingerprints.
  install(isInstalledFirst);
  const managed = (node: NodeId): ManagedService[] => [
    ...[...services.values()].flatMap(({ controlPlaneHooks }) => controlPlaneHooks?.(node) ?? []),
    ...(repair ?? []).map(({ nodes }) => watchedOnly(nodes)),
  ];
  const controlPlane =
    platform && watcher !== undefined
      ? installControlPlane({ cluster, kernel, trace }, { platform, node: watcher, managed: managed(watcher) }, seed)
      : undefined;
  for (const spec of jobs) service(spec.target).takeJobs?.(spec);
  install((kind) => !isInstalledFirst(kind));
  channels?.connectAuthorizers(connectDaemon);
  const clients = installClients();
  const all = [...services.values()];
  const memberships = membershipsOf(services);
  const aliases = Object.fromEntries(
    simulatedKinds().flatMap((kind) => (kind.alias === undefined ? [] : [[kind.alias, groupsOf(kind, all)]])),
  ) as unknown as Simulation & RepairWorld;
  const start = 0;
  // The durations of samples and hunts are computed, and may have a fraction.
  const end = Math.ceil(scenario.duration);
  const gatedWorld = { cluster, kernel, trace, seed, end };
  const gated = gates.size === 0 ? undefined : { gates, ...installGated(scenario, gates, service, gatedWorld) };
  const injected = schedule(
    { kernel, trace, cluster, services: all.map(({ view }) => view), seed, injectDataFault: gated?.injectDataFault },
    scenario.faults,
    start,
    end,
  );
  const faults = withGates(injected, [...gates.values()], () => kernel.now);
  const machines = faults.repairs;
  if (repair !== undefined && controlPlane !== undefined) {
    const movable = new Set(
      all
        .map(({ spec }) => spec)
        .filter(isMovable)
        .flatMap(nodesOf),
    );
    const world = {
      ...aliases,
      machines,
      controlPlane,
      memberships,
      movable,
      isRunning: cluster.isRunning,
      now: () => kernel.now,
    };
    installRepair({ cluster, kernel, trace }, repair, world, seed);
  }
  for (const plan of maintenance) installMaintenance({ cluster, kernel, trace }, plan, { machines, services }, seed);
  const parts = {
    ...aliases,
    scenario,
    seed,
    kernel,
    trace,
    cluster,
    services,
    callCounters,
    limitUse,
    meters,
    memberships: controlPlane?.members === undefined ? memberships : [...memberships, controlPlane.members],
    controlPlane,
    clients,
    faults,
    ...(gated && { gated }),
    ...(channels && { channels }),
    start,
    end,
  };
  const monitoring: Monitoring | undefined =
    scenario.monitoring &&
    installMonitoring({ cluster, kernel, trace }, scenario.monitoring, monitoredServices(parts), start, seed);
  return monitoring === undefined ? parts : { ...parts, monitoring };
}

/** Services that others call, or that the control plane manages, are installed before the control plane and the other services. */
const isInstalledFirst = ({ callable, movable }: ServiceKind): boolean => callable !== undefined || movable === true;
