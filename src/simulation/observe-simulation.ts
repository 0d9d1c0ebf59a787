/** The observers of availability on a simulation that was built and has not run yet. */

import { replicationSchemes } from '../algorithms/replication/registry.ts';
import { toSeconds } from '../core/time.ts';
import { faultKinds } from '../faults/registry.ts';
import type { NodeId } from '../kernel/observation.ts';
import { isBatch } from '../kinds/batch/batch.ts';
import type { Pool } from '../kinds/pool/install-pool.ts';
import { isPool } from '../kinds/pool/pool.ts';
import type { ReplicatedStore } from '../kinds/replicated-store/replicated-store.ts';
import { needsOf } from '../kinds/replicated-store/store-needs.ts';
import type { ObservedAlerts } from '../measure/alerts/watch-alerts.ts';
import type { ObservedStore, ObserveRunOptions } from '../measure/observe-options.ts';
import { observeRun, type RunObserver } from '../measure/observe-run.ts';
import type { ObservedProbe } from '../measure/observed-client.ts';
import { keySpaceOf } from '../services/install-services.ts';
import { latenessOf, type MonitoringSpec } from '../services/monitoring/monitoring.ts';
import { plannedChanges } from '../services/planned-changes.ts';
import { isMovable, kindOf, nodesOf, serviceKinds } from '../services/registry.ts';
import { repairActions } from '../services/repair/actions.ts';
import type { Service } from '../services/service.ts';
import { groupsOf } from '../services/service.ts';
import type { ObserveContext } from '../services/service-kind.ts';
import type { ClientSpec } from '../workload/client.ts';
import type { Simulation } from './build-simulation.ts';
import { poolsOf, storesOf } from './groups.ts';
import { observeCaches } from './observe-caches.ts';
import { observedSystem } from './observe-system.ts';

function observedStore(store: ReplicatedStore, { cluster }: Simulation): ObservedStore {
  const { name, spec, disks } = store;
  const lastIndex = (): number => disks.lastIndex();
  const { voters, consensus, options } = spec;
  const scheme = replicationSchemes.get(consensus);
  if (scheme === undefined) return { name, store: spec.shard?.store, voters, lastIndex };
  const writesNeed = scheme.writesNeed?.(options, voters.length);
  return {
    name,
    voters,
    scheme: true,
    writesNeed,
    copies: scheme.copies?.(options),
    ...(scheme.left === undefined
      ? { lastIndex }
      : { left: (key) => disks.left(key), onWipe: (listener) => disks.wipeListeners.push(listener) }),
    replicaSets: needsOf(spec, cluster.topology.nodes).replicaSets,
  };
}

function observedProbe({ scenario, services, cluster }: Simulation, client: ClientSpec): ObservedProbe | undefined {
  if (client.kind !== 'probe') return undefined;
  const { every, timeout, target } = client;
  const { spec, view } = services.get(target) as Service;
  const count = kindOf(spec).callable?.shards?.(spec) ?? 1;
  const shards = count > 1 ? count : undefined;
  const lacksCores = (): boolean => view.replicas().some(cluster.isSaturated);
  return { every, timeout, shards, sweep: keySpaceOf(scenario, target).sweep, lacksCores };
}

const observedAlerts = (monitoring: MonitoringSpec): ObservedAlerts => ({
  alerts: monitoring.alerts.map((alert) => ({
    name: alert.name,
    severity: alert.severity,
    lateness: toSeconds(latenessOf(monitoring, alert)),
  })),
  significantSeconds: monitoring.significant * (1 - monitoring.objective) * toSeconds(monitoring.period),
});

/** Starts the observers that the kinds declare. The returned function gives their sections of the run's result. */
function observeKinds(simulation: Simulation, context: ObserveContext): () => Record<string, unknown> {
  const { services, gated } = simulation;
  const ofCaches = observeCaches(simulation, context);
  const observers = [...serviceKinds.values()].flatMap((kind) => {
    const finish = kind.observe?.(groupsOf(kind, services.values()), context);
    return finish === undefined || kind.metrics === undefined ? [] : [{ section: kind.metrics.section, finish }];
  });
  return () => ({
    ...gated?.results(),
    ...simulation.channels?.results(context.skipped()),
    ...ofCaches(),
    ...Object.fromEntries(
      observers
        .map(({ section, finish }) => [section, finish()] as const)
        .filter(([, byService]) => Object.keys(byService).length > 0),
    ),
  });
}

/** `timeline`, `steady`: see `ObserveRunOptions`. */
export function observeSimulation(
  simulation: Simulation,
  { timeline, steady }: Pick<ObserveRunOptions, 'timeline' | 'steady'>,
): RunObserver {
  const { scenario, kernel, trace, cluster, services, controlPlane, start, end } = simulation;
  const poolOf = new Map(poolsOf(services).map((pool) => [pool.name, pool]));
  const coresOf = (node: NodeId): number => scenario.topology.nodes[node].machine.cores;
  const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
  return observeRun({
    trace,
    nodes: scenario.topology.nodes.map(({ name }) => name),
    services: storesOf(services)
      .map((store) => observedStore(store, simulation))
      .map((store) => ({ ...store, steady })),
    lostWrites: new Map(
      [...services].flatMap(([name, { disks }]) => (disks?.lostWrites ? [[name, disks.lostWrites]] : [])),
    ),
    system: observedSystem(simulation),
    pools: scenario.services.filter(isPool),
    batches: scenario.services.filter(isBatch).map(({ name, nodes, memory }) => ({
      name,
      nodes,
      cores: nodes.map(coresOf),
      memory: sum(memory),
    })),
    observeServices: (run) =>
      observeKinds(simulation, {
        ...run,
        controlPlane,
        skipped: () => kernel.skipped,
        // A fast-forward extrapolates from all simulated time, whether the cluster was idle or not.
        isIdle: () => steady === undefined || steady.present !== undefined,
      }),
    alerts: scenario.monitoring && observedAlerts(scenario.monitoring),
    clients: scenario.clients.map((client) => ({
      name: client.name,
      target: client.target,
      zones: client.zones,
      users: client.users,
      probe: observedProbe(simulation, client),
    })),
    start,
    end,
    repairs: scenario.repair && {
      isOfMachine: (kind) => faultKinds.get(kind)?.endedBy !== undefined,
      isCure: (action) => repairActions.get(action)?.sparesMachine !== true,
      movable: new Set(scenario.services.filter(isMovable).flatMap(nodesOf)),
    },
    objective: scenario.objective,
    changes: plannedChanges(scenario.services, scenario.maintenance).length > 0,
    degradationOf: (kind) => faultKinds.get(kind)?.degradation,
    timeline,
    steady,
    watchCalls: (name, watcher) => poolOf.get(name)?.watchCalls(watcher),
    arrivals: (name, server) => poolOf.get(name)?.arrivals(server) ?? [],
    use: (name, server) => {
      const pool = poolOf.get(name) as Pool;
      const { busy, available } = cluster.statistics(pool.servers[server].node);
      return { busy, available, waited: pool.waited(server) };
    },
  });
}
