/** Whether the machines of a service lack CPU time or bandwidth now, for the attribution of its failures. */
import { MILLISECOND, type Micros } from '../core/time.ts';
import type { Cluster } from '../engine/cluster/cluster.ts';
import { hasBandwidth } from '../engine/cluster/topology.ts';
import type { NodeId } from '../engine/kernel/observation.ts';
import { kindOf, nodesOf } from '../engine/service-runtime/registry.ts';
import type { Service } from '../engine/service-runtime/service.ts';

/** A shorter queue of messages is an ordinary burst. An own value: 500 messages at the default cost, or 1.25 MB at 1 Gbit/s. */
const BACKLOG_MIN: Micros = 10 * MILLISECOND;
/** A write passes ports four times: request, append, acknowledgement and response. One of them has at least this share of its wait. */
const SHARE_OF_WAIT = 0.25;

export function shortagesOf({ spec, view }: Service, cluster: Cluster) {
  const { ports, topology } = cluster;
  const limited = ports === undefined ? [] : nodesOf(spec).filter((node) => hasBandwidth(topology.nodes[node]));
  const withSlowDisks = nodesOf(spec).filter((node) => Number.isFinite(topology.nodes[node].machine.disk.bandwidth));
  // A replica sends on one thread, which can be saturated while cores are free.
  const lacksCpu = (node: NodeId): boolean =>
    cluster.isSaturated(node) || cluster.sendBacklog(node, spec.name) >= BACKLOG_MIN;
  const lacksBandwidth = (waited: Micros): boolean =>
    limited.some((node) => (ports?.backlog(node) ?? 0) >= Math.max(BACKLOG_MIN, SHARE_OF_WAIT * waited));
  const hadDiskBacklog = (since: Micros): boolean =>
    withSlowDisks.some((node) => cluster.diskBackloggedUntil(node) > since);
  return {
    isDiskless: !kindOf(spec).holdsData,
    hadDiskBacklog,
    lacksCores: () => view.replicas().some(lacksCpu),
    ...(limited.length > 0 && { lacksBandwidth }),
  };
}
