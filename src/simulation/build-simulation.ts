/** From a validated scenario and a seed to a cluster ready to run. */
import type { Cluster } from '../cluster/cluster.ts';
import { createCluster } from '../cluster/create-cluster.ts';
import { type FaultEngine, scheduleFaults } from '../faults/schedule-faults.ts';
import { Kernel } from '../kernel/kernel.ts';
import type { NodeId } from '../kernel/observation.ts';
import { createTrace, type Trace } from '../kernel/trace.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { type Batch, installBatch } from '../services/batch/install-batch.ts';
import { overseeBatch } from '../services/batch/oversee-batch.ts';
import { submitJobs } from '../services/batch/submit-jobs.ts';
import { type ControlPlane, installControlPlane } from '../services/control-plane/install-control-plane.ts';
import { watchedOnly } from '../services/control-plane/tenant.ts';
import { installMaintenance } from '../services/maintenance/install-maintenance.ts';
import { installMembership } from '../services/membership/install-membership.ts';
import type { MembershipGroup } from '../services/membership/member-group.ts';
import { installMonitoring, type Monitoring } from '../services/monitoring/install-monitoring.ts';
import { overseerNode } from '../services/overseers.ts';
import type { CalledServices } from '../services/pool/egress/install-egresses.ts';
import { installPool, type Pool } from '../services/pool/install-pool.ts';
import { installPoolClient } from '../services/pool/install-pool-client.ts';
import { overseePool } from '../services/pool/oversee-pool.ts';
import type { PoolSpec } from '../services/pool/pool.ts';
import { installScaling } from '../services/pool/scaling/install-scaling.ts';
import { installRepair } from '../services/repair/install-repair.ts';
import { type Client, installClient } from '../services/replicated-store/install-client.ts';
import { installReplicatedStore, type ReplicatedStore } from '../services/replicated-store/replicated-store.ts';
import { shardsOf, viewOfShards } from '../services/replicated-store/shards.ts';
import { servicesOfKind } from '../services/service.ts';
import { installWorkerGroup, type WorkerGroup } from '../services/worker-group/install-worker-group.ts';
import { keySpaceOf } from '../workload/probe-keys.ts';
import { monitoredServices } from './monitored-services.ts';

export interface Simulation {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly kernel: Kernel;
  readonly trace: Trace;
  readonly cluster: Cluster;
  readonly stores: readonly ReplicatedStore[];
  readonly pools: readonly Pool[];
  readonly batches: readonly Batch[];
  readonly workerGroups: readonly WorkerGroup[];
  /** Undefined where nothing can silence a machine, or nobody watches over them. */
  readonly controlPlane: ControlPlane | undefined;
  /** With the control plane and its machines, if a failure detector watches over them. */
  readonly memberships: readonly MembershipGroup[];
  /** In the order of the scenario's clients. */
  readonly clients: readonly Client[];
  readonly faults: FaultEngine;
  /** Absent without alerts. */
  readonly monitoring?: Monitoring;
  /** Calendar time at which measuring starts and ends; the warm-up lies before the start. */
  readonly start: number;
  readonly end: number;
}

/** The machines that a client named `name` sends from, one per zone. */
const clientNodes = (scenario: Scenario, name: string): NodeId[] =>
  scenario.topology.nodes
    .filter((node) => node.role === 'client' && node.name.startsWith(`${name}@`))
    .map(({ id }) => id);

/** Of the balancers of a pool: some on every machine of its clients, and one on every server that may call it. */
function balancerZones({ services, clients, topology }: Scenario, target: string): string[] {
  const pools = servicesOfKind(services, 'pool');
  const instances = pools.find(({ name }) => name === target)?.routing.instances ?? 0;
  const calls = ({ calls: made }: PoolSpec): boolean => made.some((call) => call.target === target);
  return [
    ...clients
      .filter((client) => client.target === target)
      .flatMap(({ zones }) => zones.flatMap((zone) => new Array<string>(instances).fill(zone))),
    ...pools.filter(calls).flatMap(({ nodes }) => nodes.map((node) => topology.nodes[node].zone)),
  ];
}

function named<S extends { readonly name: string }>(services: readonly S[], name: string): S {
  const service = services.find((candidate) => candidate.name === name);
  if (service === undefined) throw new RangeError(`unknown service ${name}`);
  return service;
}

/**
 * Builds everything and boots the cluster; nothing has run yet. `watch` may subscribe to the trace before the first
 * observation is made, and watch the kernel's events; `schedule` puts the faults on the calendar.
 */
export function buildSimulation(...parts: Parameters<typeof assembleSimulation>): Simulation {
  const simulation = assembleSimulation(...parts);
  simulation.cluster.boot();
  return simulation;
}

/** The same before anything has booted. What it throws is wrong with the scenario; what booting throws, with an algorithm. */
export function assembleSimulation(
  scenario: Scenario,
  seed: number,
  watch?: (trace: Trace, kernel: Kernel) => void,
  schedule: typeof scheduleFaults = scheduleFaults,
): Simulation {
  // 0 and not -0 where there is no warm-up.
  const kernel = new Kernel(0 - scenario.warmup);
  const trace = createTrace();
  watch?.(trace, kernel);
  const cluster = createCluster(kernel, trace, scenario.topology, seed);
  const storeOf = (name: string): ReplicatedStore => named(stores, name);
  const storeSpecs = servicesOfKind(scenario.services, 'replicated-store');
  const brought = (scenario.maintenance ?? []).flatMap(({ version }) => version ?? []);
  const stores: readonly ReplicatedStore[] = storeSpecs
    .flatMap(shardsOf)
    .map((spec) =>
      installReplicatedStore(
        ...([cluster, kernel, trace, spec, seed, overseerNode(scenario.topology.nodes, spec), storeOf] as const),
        brought,
      ),
    );
  const shardsNamed = (name: string): readonly ReplicatedStore[] =>
    stores.filter(({ spec }) => (spec.shard?.store ?? spec.name) === name);
  const called: CalledServices = {
    spec: (name) => scenario.services.find((spec) => spec.name === name),
    pool: (name) => named(pools, name),
    store: (name) => named(stores, name),
    balancerZones: (name) => balancerZones(scenario, name),
    callEnded: scenario.monitoring && ((service, answered, took) => monitoring?.countCall(service, answered, took)),
  };
  // Pools may call one another in circles of any length: they find each other when their servers start.
  const pools: readonly Pool[] = servicesOfKind(scenario.services, 'pool').map((spec) =>
    installPool(cluster, kernel, trace, spec, seed, called),
  );
  for (const pool of pools) {
    const { scaling } = pool.spec;
    if (scaling !== undefined) installScaling(cluster, kernel, trace, pool, scaling, seed);
  }
  const { controlPlane: platform } = scenario;
  const watcher = platform && scenario.topology.nodes.find(({ role }) => role === 'control-plane')?.id;
  const overseen = watcher !== undefined;
  const batches = servicesOfKind(scenario.services, 'batch').map((spec) =>
    installBatch(cluster, kernel, trace, spec, overseerNode(scenario.topology.nodes, spec) as NodeId, seed, overseen),
  );
  const controlPlane =
    platform && overseen
      ? installControlPlane(
          cluster,
          kernel,
          trace,
          {
            platform,
            node: watcher,
            tenants: [
              ...pools.map((pool) => overseePool(cluster, watcher, pool)),
              ...batches.map(overseeBatch),
              ...(scenario.repair ?? []).map(({ nodes }) => watchedOnly(nodes)),
            ],
          },
          seed,
        )
      : undefined;
  for (const spec of scenario.jobs ?? []) submitJobs(kernel, spec, seed, named(batches, spec.target).submit);
  const workerGroups = servicesOfKind(scenario.services, 'worker-group').map((spec) => {
    const storageNode = overseerNode(scenario.topology.nodes, spec) as NodeId;
    return installWorkerGroup(cluster, kernel, trace, spec, {
      store: named(stores, spec.store),
      storageNode,
      seed,
    });
  });
  const memberships = servicesOfKind(scenario.services, 'membership').map((spec) =>
    installMembership(cluster, kernel, trace, spec, seed),
  );
  let sessions = 0;
  const clients = scenario.clients.map((spec) => {
    const nodes = clientNodes(scenario, spec.name);
    const pool = pools.find(({ name }) => name === spec.target);
    const firstSession = sessions;
    sessions += spec.users;
    const keys = spec.kind === 'probe' ? keySpaceOf(scenario, spec.target) : undefined;
    if (pool !== undefined)
      return installPoolClient(cluster, kernel, trace, spec, nodes, pool, seed, firstSession, keys);
    return installClient(cluster, kernel, trace, spec, nodes, shardsNamed(spec.target), seed, keys);
  });
  const start = 0;
  const end = scenario.duration;
  const faults = schedule(
    {
      kernel,
      trace,
      cluster,
      services: [
        ...storeSpecs.map(({ name }) => viewOfShards(name, shardsNamed(name))),
        ...pools,
        ...batches,
        ...workerGroups,
        ...memberships,
      ],
      seed,
    },
    scenario.faults,
    start,
    end,
  );
  if (scenario.repair !== undefined && controlPlane !== undefined) {
    const movable = [...pools.flatMap((pool) => pool.replicas()), ...batches.flatMap(({ spec }) => spec.nodes)];
    installRepair(
      cluster,
      kernel,
      trace,
      scenario.repair,
      {
        ...{ machines: faults.repairs, controlPlane, stores, memberships, movable: new Set(movable) },
        isRunning: cluster.isRunning,
        now: () => kernel.now,
      },
      seed,
    );
  }
  for (const plan of scenario.maintenance ?? []) {
    const others = [...workerGroups, ...memberships];
    installMaintenance(
      cluster,
      kernel,
      trace,
      plan,
      { machines: faults.repairs, pools, stores, batches, others },
      seed,
    );
  }
  const watching = controlPlane?.members === undefined ? memberships : [...memberships, controlPlane.members];
  const services = { stores, pools, batches, workerGroups, memberships: watching, controlPlane };
  const parts = { scenario, seed, kernel, trace, cluster, ...services, clients, faults, start, end };
  const monitoring: Monitoring | undefined =
    scenario.monitoring &&
    installMonitoring(cluster, kernel, trace, scenario.monitoring, monitoredServices(parts), start, seed);
  return monitoring === undefined ? parts : { ...parts, monitoring };
}
