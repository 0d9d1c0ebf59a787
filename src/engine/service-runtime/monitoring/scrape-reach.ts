/**
 * Which machines answer a scrape. The monitoring system has no node: it is with the largest group of machines that are still connected.
 * Client machines count towards the size of a group, but do not join two groups.
 */
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Cluster, World } from '../../cluster/cluster.ts';
import type { NodeId } from '../../kernel/observation.ts';

/** Prometheus 3: scrape_timeout. A machine that is paused or delayed for less answers late. */
const SCRAPE_TIMEOUT = 10 * SECOND;

/** Call before the cluster boots. Returns whether a machine would answer now. */
export function watchScrapeReach({ cluster, kernel, trace }: World): (node: NodeId) => boolean {
  const pausedAt = new Map<NodeId, Micros>();
  trace.subscribe('node', ({ time, node, change }) => {
    if (change === 'pause') pausedAt.set(node, time);
    else if (change !== 'wipe') pausedAt.delete(node);
  });
  let version = 0;
  /** Undefined until a link is first impaired. */
  let reached: ReadonlySet<NodeId> | undefined;
  return (node) => {
    if (version !== cluster.linksVersion()) {
      version = cluster.linksVersion();
      reached = new Set(largestGroup(cluster));
    }
    const paused = kernel.now - (pausedAt.get(node) ?? kernel.now);
    return cluster.isUp(node) && paused < SCRAPE_TIMEOUT && reached?.has(node) !== false;
  };
}

/** A machine that reaches no other is no group. The last of several equal groups wins. */
function largestGroup({ topology: { nodes }, reaches }: Cluster): NodeId[] {
  const clients = nodes.filter(({ role }) => role === 'client');
  const left = new Set(nodes.filter(({ role }) => role !== 'client').map(({ id }) => id));
  let largest = { group: [] as NodeId[], size: Math.min(2, nodes.length) };
  for (const first of left) {
    left.delete(first);
    const group = [first];
    for (const member of group) {
      for (const other of left) if (reaches(member, other, SCRAPE_TIMEOUT) && left.delete(other)) group.push(other);
    }
    const served = clients.filter(({ id }) => group.some((member) => reaches(member, id, SCRAPE_TIMEOUT)));
    const size = group.length + served.length;
    if (size >= largest.size) largest = { group, size };
  }
  return largest.group;
}
