/**
 * Connects a pool to the control plane, which lists the reachable machines in service discovery and starts replacement
 * servers on free machines.
 */
import type { Cluster } from '../../cluster/cluster.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { ManagedService } from '../../services/control-plane/managed-service.ts';
import type { Pool } from '../pool/install-pool.ts';

/** `node`: the machine of the control plane. */
export function poolControlPlaneHooks(cluster: Cluster, node: NodeId, pool: Pool): ManagedService {
  const numbers = new Map(pool.replicas().map((machine, server) => [machine, server]));
  const serverOn = (machine: NodeId): number => numbers.get(machine) as number;
  pool.followControlPlane({
    works: () => cluster.isRunning(node),
    reaches: (caller) => cluster.isRunning(node) && cluster.connected(node, cluster.nodeOf(caller)),
  });
  return {
    nodes: pool.replicas(),
    silent: (machine) => pool.setHeard(serverOn(machine), false),
    gone: (machine) => pool.abandon(serverOn(machine)),
    replace: pool.replace,
    back(machine) {
      const server = serverOn(machine);
      pool.setHeard(server, true);
      pool.replace();
      // Its place has been taken.
      if (pool.abandoned(server)) pool.drainAndStop(server);
    },
  };
}
