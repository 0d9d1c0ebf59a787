/** The observers of availability on a simulation that was built and has not run yet. */

import { type Micros, toSeconds } from '../core/time.ts';
import { traitsOfFault } from '../engine/faults/registry.ts';
import type { ObservedAlerts } from '../engine/measure/alerts/watch-alerts.ts';
import { detectionFamily } from '../engine/measure/detection/detection-metrics.ts';
import { watchDetection } from '../engine/measure/detection/watch-detection.ts';
import { limitCountersOf } from '../engine/measure/limit-counts.ts';
import type { ObserveRunOptions, ServiceObserver } from '../engine/measure/observe-options.ts';
import { observeRun, type RunObserver } from '../engine/measure/observe-run.ts';
import type { ObservedProbe } from '../engine/measure/observed-client.ts';
import { policyFamily, policyMetersOf } from '../engine/measure/policy-metrics.ts';
import { keySpaceOf } from '../engine/service-runtime/install-services.ts';
import { latenessOf, type MonitoringSpec } from '../engine/service-runtime/monitoring/monitoring.ts';
import { plannedChanges } from '../engine/service-runtime/planned-changes.ts';
import {
  dependenciesOf,
  hasLatencyTotal,
  isMovable,
  kindOf,
  nodesOf,
  serviceKinds,
} from '../engine/service-runtime/registry.ts';
import { repairActions } from '../engine/service-runtime/repair/actions.ts';
import type { Service } from '../engine/service-runtime/service.ts';
import { groupsOf } from '../engine/service-runtime/service.ts';
import type { ObserveContext } from '../engine/service-runtime/service-kind.ts';
import type { ClientSpec } from '../engine/workload/client.ts';
import type { Simulation } from './build-simulation.ts';
import { plannedDisturbances } from './causes/loss-sources.ts';
import { mildFaultsOf } from './mild-faults.ts';
import { shortagesOf } from './observe-shortages.ts';
import { observedSystem } from './observe-system.ts';

function observedProbe({ scenario, services, cluster }: Simulation, client: ClientSpec): ObservedProbe | undefined {
  if (client.kind !== 'probe') return undefined;
  const { every, timeout, target } = client;
  const service = services.get(target) as Service;
  const { spec } = service;
  const count = kindOf(spec).callable?.shards?.(spec) ?? 1;
  const shards = count > 1 ? count : undefined;
  return { every, timeout, shards, sweep: keySpaceOf(scenario, target).sweep, ...shortagesOf(service, cluster) };
}

/** The service, and those that it calls without a timeout, directly or through others. */
function untimedPath({ services }: Simulation['scenario'], target: string): string[] {
  const reached = new Set([target]);
  for (const name of reached) {
    const calls = services.flatMap((spec) => (spec.name === name ? dependenciesOf(spec) : []));
    for (const call of calls) if (call.timeout === Infinity) reached.add(call.target);
  }
  return [...reached];
}

const observedAlerts = (monitoring: MonitoringSpec): ObservedAlerts => ({
  alerts: monitoring.alerts.map((alert) => ({
    name: alert.name,
    severity: alert.severity,
    lateness: toSeconds(latenessOf(monitoring, alert)),
  })),
  significantSeconds: monitoring.significant * (1 - monitoring.objective) * toSeconds(monitoring.period),
});

/** The observers and meters of the kinds, and the observers of the features that measure services. */
function observeServices(simulation: Simulation, context: ObserveContext, sumsFrom?: Micros): ServiceObserver[] {
  const { services, meters, gated, channels } = simulation;
  const ofKinds = [...serviceKinds.values()].flatMap((kind): ServiceObserver | [] => {
    const groups = groupsOf(kind, services.values());
    const start = context.period.start + ((kind.metrics?.sums && sumsFrom) ?? 0);
    // No chart shows a sample, and spreading its long segments over windows would take a tenth of its time.
    const period = sumsFrom === undefined ? context.period : { ...context.period, start, windowsMax: 1 };
    const observer = groups.length === 0 ? undefined : kind.observe?.(groups, { ...context, period });
    if (typeof observer !== 'function') return observer ?? [];
    return { finish: () => (kind.metrics === undefined ? {} : { [kind.metrics.section]: observer() }) };
  });
  const ofMeters = [...meters].map(([service, meter]) => ({
    finish: () => ({
      [meter.family.section]: {
        [service]: meter.finish({ timeline: context.timeline, isSkipped: context.skipped() > 0 }),
      },
    }),
  }));
  const detection = observeDetectors(simulation, context);
  const policies = policyMetersOf(simulation.kernel);
  limitCountersOf(simulation.kernel).period = context.period;
  const finish = () => ({
    [policyFamily.section]: policies.results(context.skipped() > 0, context.timeline),
    ...gated?.results(),
    ...channels?.results(context.skipped()),
    [detectionFamily.section]: detection(),
  });
  return [...ofKinds, ...ofMeters, { finish }];
}

/** Measures the failure detectors of the services and of the control plane. */
function observeDetectors({ services, controlPlane }: Simulation, context: ObserveContext) {
  const observed = [
    ...[...services.values()].flatMap(({ members }) => (members ? { members, nodes: members.replicas() } : [])),
    ...(controlPlane?.members
      ? [{ members: controlPlane.members, nodes: controlPlane.machines, watcher: controlPlane.node }]
      : []),
  ];
  return watchDetection(context.trace, {
    ...context,
    groups: observed.map(({ members, ...places }) => ({ name: members.name, ...places, isIdle: context.isIdle })),
    watchTraffic: (name, sent) => observed.find(({ members }) => members.name === name)?.members.watchTraffic(sent),
  });
}

/** A shard counts as its store. A client's process may have the name of its target, but runs on another node. */
function serviceLookup({ scenario, cluster }: Simulation): ObserveRunOptions['serviceAt'] {
  const called = scenario.services.filter((spec) => kindOf(spec).callable);
  const nodes = new Map(called.map((spec) => [spec.name, new Set(nodesOf(spec))]));
  const names: string[] = [];
  return (process, node) => {
    names[process] ??= cluster.serviceOf(process).split('/')[0];
    return nodes.get(names[process])?.has(node) ? names[process] : undefined;
  };
}

/** `timeline`, `steady`, `overview`: see `ObserveRunOptions`. `sumsFrom`: see `SampleFocus.from`. */
export function observeSimulation(
  simulation: Simulation,
  { timeline, steady, overview }: Pick<ObserveRunOptions, 'timeline' | 'steady' | 'overview'>,
  sumsFrom?: Micros,
): RunObserver {
  const { scenario, kernel, trace, cluster, services, start, end } = simulation;
  return observeRun({
    trace,
    nodes: scenario.topology.nodes.map(({ name }) => name),
    lostWrites: new Map(
      [...services].flatMap(([name, { disks }]) => (disks?.lostWrites ? [[name, disks.lostWrites]] : [])),
    ),
    system: observedSystem(simulation),
    observeServices: (run) =>
      observeServices(
        simulation,
        {
          ...run,
          cluster,
          system: scenario,
          skipped: () => kernel.skipped,
          // A fast-forward extrapolates from all simulated time, whether the cluster was idle or not.
          isIdle: () => steady === undefined || steady.present !== undefined,
        },
        sumsFrom,
      ),
    alerts: scenario.monitoring && observedAlerts(scenario.monitoring),
    clients: scenario.clients.map((client) => ({
      name: client.name,
      target: client.target,
      zones: client.zones,
      users: client.users,
      hasTotal: hasLatencyTotal(client, scenario.services),
      waitsForEverOn: client.timeout === Infinity ? untimedPath(scenario, client.target) : undefined,
      probe: observedProbe(simulation, client),
    })),
    start,
    end,
    repairs: scenario.repair && {
      isOfMachine: (kind) => traitsOfFault({ kind })?.endedBy !== undefined,
      isCure: (action) => repairActions.get(action)?.sparesMachine !== true,
      movable: new Set(scenario.services.filter(isMovable).flatMap(nodesOf)),
    },
    objective: scenario.objective,
    serviceAt: scenario.countMessages && serviceLookup(simulation),
    changes: plannedChanges(scenario.services, scenario.maintenance).length > 0,
    isMild: mildFaultsOf(scenario),
    degradationOf: (kind) => traitsOfFault({ kind })?.degradation,
    timeline,
    overview,
    planned: overview && plannedDisturbances(scenario),
    steady,
  });
}
