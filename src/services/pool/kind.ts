/** The kind `pool`: stateless servers behind load balancers. */

import type { Cluster } from '../../cluster/cluster.ts';
import type { SlotUse } from '../../measure/causes/watch-system.ts';
import { watchPoolHealth } from '../../measure/pools/pool-health.ts';
import { poolFamily } from '../../measure/pools/pool-metrics.ts';
import type { Service } from '../service.ts';
import { groupOf } from '../service.ts';
import type { InstallContext, ServiceKind } from '../service-kind.ts';
import { poolControlPlaneHooks } from './control-plane-hooks.ts';
import { createPoolEgress } from './egress/pool-egress.ts';
import { poolRequests } from './failed-requests.ts';
import { installCaller } from './install-caller.ts';
import type { Pool } from './install-pool.ts';
import { installPool } from './install-pool.ts';
import { installPoolClient } from './install-pool-client.ts';
import { keySpaceOfPool } from './key-space.ts';
import { maintainPool } from './maintain-pool.ts';
import type { PoolSpec } from './pool.ts';
import { installScaling } from './scaling/install-scaling.ts';

export const poolKind: ServiceKind<PoolSpec, Pool> = {
  name: 'pool',
  movable: true,
  hasLoad: true,
  callable: {
    connect(target, { name, service, node, call }, context) {
      const { cluster, kernel, trace, seed } = context;
      const pool = (): Pool => groupOf(poolKind, context.service(target.name));
      const caller = installCaller(cluster, kernel, trace, { name, service, node, policy: call, target, pool, seed });
      return createPoolEgress(caller, target, name, seed);
    },
    installClient({ name }, { spec, nodes, firstSession, keySpace }, { cluster, kernel, trace, seed, service }) {
      const pool = groupOf(poolKind, service(name));
      return installPoolClient(cluster, kernel, trace, spec, nodes, pool, seed, firstSession, keySpace);
    },
    keySpace: keySpaceOfPool,
  },
  fastForward: {},
  requests: poolRequests,
  metrics: poolFamily,
  nodes: ({ nodes }) => nodes,
  dependencies: ({ calls }) => calls,
  plannedChanges: ({ releases }) => ({ release: releases.length }),
  install(spec, context) {
    const { cluster, kernel, trace, seed, connect } = context;
    const pool = installPool(cluster, kernel, trace, spec, seed, {
      connect,
      paths: context.probePaths(spec),
      balancerZones: () => balancerZones(spec, context),
    });
    return {
      spec,
      groups: [pool],
      view: pool,
      start() {
        if (spec.scaling !== undefined) installScaling(cluster, kernel, trace, pool, spec.scaling, seed);
      },
      controlPlaneHooks: (node) => poolControlPlaneHooks(cluster, node, pool),
      maintenance: maintainPool(pool, () => kernel.now),
      monitored: monitoredPool(pool),
      extrapolator: pool.extrapolator,
      health: ({ trace: observed }) => [watchPoolHealth(observed, spec.name, spec.nodes)],
      slotUse: () => slotUseOf(pool, cluster),
      statusOn(node, observed) {
        const server = pool.replicas().indexOf(node);
        const keys = observed.keys(spec.name, node);
        return [{ service: spec.name, state: pool.state(server), term: 0, load: pool.load(server), keys }];
      },
    };
  },
};

/** The zone of each balancer of a pool. Every machine of a client has `instances` of them, and every calling server has one. */
const balancerZones = ({ name, routing }: PoolSpec, { system, callerZones }: InstallContext): string[] => [
  ...system.clients
    .filter(({ target }) => target === name)
    .flatMap(({ zones }) => zones.flatMap((zone) => new Array<string>(routing.instances).fill(zone))),
  ...callerZones(name),
];

/** A machine has the slots of one server while it is on. */
function slotUseOf(pool: Pool, cluster: Cluster): SlotUse {
  let taken = 0;
  let available = 0;
  for (const [machine, node] of pool.spec.nodes.entries()) {
    taken += pool.occupied(machine);
    available +=
      (cluster.statistics(node).available / cluster.topology.nodes[node].machine.cores) * pool.spec.concurrency;
  }
  return { taken, available };
}

/** Monitoring does not scrape the servers that the autoscaler has switched off. */
function monitoredPool(pool: Pool): Service['monitored'] {
  const nodes = pool.replicas();
  const count = (of: (server: number) => number): number => nodes.reduce((sum, _, server) => sum + of(server), 0);
  return {
    machines: () => nodes.filter((_, server) => pool.wanted(server)),
    ready: () => count((server) => (pool.state(server) === 'ready' ? 1 : 0)),
    waited: () => count(pool.waited),
  };
}
