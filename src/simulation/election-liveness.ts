/** What a group of workers owes once nothing breaks any more: of those that reach their store, exactly one leads. */

import type { NodeId } from '../kernel/observation.ts';
import type { Simulation } from './build-simulation.ts';
import { storesOf, workerGroupsOf } from './groups.ts';

/** A line for each group of which that is not so now. */
export function electionLivenessProblems({ cluster, scenario, services }: Simulation): readonly string[] {
  const workerGroups = workerGroupsOf(services);
  const stores = storesOf(services);
  const names = (nodes: readonly NodeId[]): string =>
    nodes.map((node) => scenario.topology.nodes[node].name).join(', ');
  const hear = (a: NodeId, b: NodeId): boolean => a === b || (cluster.connected(a, b) && cluster.connected(b, a));
  return workerGroups.flatMap(({ name, spec, leads }) => {
    const replicas = stores.find((store) => store.name === spec.store)?.replicas() ?? [];
    const able = spec.nodes.filter(
      (node) => cluster.isRunning(node) && replicas.some((replica) => hear(node, replica)),
    );
    const leaders = able.filter(leads);
    if (able.length === 0 || leaders.length === 1) return [];
    if (leaders.length > 1) return [`${name}: ${names(leaders)} still lead at once, long after the faults`];
    return [`${name}: no worker leads long after the faults, though ${names(able)} can reach ${spec.store}`];
  });
}
