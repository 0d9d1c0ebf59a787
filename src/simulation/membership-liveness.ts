/**
 * What members that watch over each other owe once nothing breaks any more: nobody is held for failed by a member that he reaches and
 * that reaches him, and whom neither a member nor anybody whom it reaches can reach, it holds for failed.
 */

import type { NodeId } from '../kernel/observation.ts';
import type { Simulation } from './build-simulation.ts';
import { membershipsOf } from './groups.ts';

/** A line for each pair of whom one is wrong about the other, as they are now. */
export function membershipLivenessProblems({
  cluster,
  scenario,
  services,
  controlPlane,
}: Simulation): readonly string[] {
  const memberships = membershipsOf(services, controlPlane);
  const nameOf = (node: NodeId): string => scenario.topology.nodes[node].name;
  const hear = (a: NodeId, b: NodeId): boolean => a === b || (cluster.connected(a, b) && cluster.connected(b, a));
  // Machines that only a control plane watches over know nothing of each other.
  const groups = memberships.filter(({ spec }) => scenario.services.includes(spec));
  return groups.flatMap((group) => {
    const members = group.replicas();
    const running = members.filter((node) => cluster.isRunning(node));
    return running.flatMap((by) => {
      const friends = running.filter((other) => hear(by, other));
      return members.flatMap((node) => {
        if (node === by) return [];
        const convicted = group.convicts(by, node);
        if (convicted && hear(by, node))
          return [`${nameOf(by)} still marks ${nameOf(node)} as failed, although it reaches it`];
        if (convicted || friends.some((friend) => hear(friend, node))) return [];
        return [`${nameOf(by)} has not noticed that ${nameOf(node)} is gone`];
      });
    });
  });
}
