/** Connects the block layer to the cluster: it learns which data servers are reachable, and what faults do to their disks. */

import { bulkCoding } from '../../engine/cluster/channels/bulk-coding.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import { hasBandwidth } from '../../engine/cluster/topology.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import type { BlockHardware } from './blocks/block-hardware.ts';
import { BlockLayer } from './blocks/block-layer.ts';
import { type FileSystemSpec, fragmentSize } from './file-system.ts';

export type BlockWorld = Pick<InstallContext, 'cluster' | 'kernel' | 'trace' | 'seed' | 'gates'>;

export interface AttachedBlocks {
  /** The time for which repairs, rebalancing and backups have used the narrowest pipe of a data server. */
  carried(node: NodeId): number;
  /** The block layer, brought up to the present time. */
  current(): BlockLayer;
  /** Passes on the changes of this instant now, and not in an event after them. */
  flush(): void;
}

const isLinked = (cluster: Cluster, a: NodeId, b: NodeId): boolean =>
  cluster.linkBandwidth(a, b) > 0 && cluster.linkBandwidth(b, a) > 0;

const CUT = 1;
const LIMITED = 2;
const UNLIMITED = 3;

/** Pipes without a limit are left out, which makes a copy cheaper. */
function hardwareOf(spec: FileSystemSpec, cluster: Cluster): BlockHardware {
  const { name, nodes } = spec;
  const { transfers, topology } = cluster;
  const isLimited = nodes.map((node) => Number.isFinite(topology.nodes[node].machine.disk.bandwidth));
  /** By source and target; 0 until the link is looked up. Choosing a target asks about many links, which is slow without this. */
  let links: Uint8Array[] = [];
  cluster.watchControls(({ type }) => {
    if (type === 'network') links = [];
  });
  const lookUp = (a: NodeId, b: NodeId): number => {
    if (!isLinked(cluster, a, b)) return CUT;
    const hasPort = hasBandwidth(topology.nodes[a]) || hasBandwidth(topology.nodes[b]);
    return hasPort || Number.isFinite(cluster.linkBandwidth(a, b)) ? LIMITED : UNLIMITED;
  };
  const stateOf = (from: number, to: number): number => {
    links[from] ??= new Uint8Array(nodes.length);
    links[from][to] ||= lookUp(nodes[from], nodes[to]);
    return links[from][to];
  };
  return {
    transfers,
    coding: bulkCoding(cluster.channels, name, fragmentSize(spec)),
    isLinked: (from, to) => stateOf(from, to) !== CUT,
    path: (from, to) => (stateOf(from, to) === LIMITED ? transfers.path(nodes[from], nodes[to]) : undefined),
    disk: (server) => (isLimited[server] ? transfers.disk(nodes[server]) : undefined),
  };
}

/** `leader`: the node of the metadata leader, if one runs. */
export function attachBlocks(
  spec: FileSystemSpec,
  { cluster, kernel, trace, seed }: BlockWorld,
  leader: () => NodeId | undefined,
): AttachedBlocks {
  const places = spec.nodes.map((node) => cluster.topology.nodes[node]);
  const layer = new BlockLayer(spec, places, seed, hardwareOf(spec, cluster), kernel);
  const serverOf = new Map(spec.nodes.map((node, server) => [node, server]));
  const { voters } = spec.metadata;
  const changedNodes = new Set<NodeId>();
  let isDue = false;
  let hasNetworkChanged = false;
  let lastLeader: NodeId | undefined;

  const current = (): BlockLayer => {
    cluster.transfers.catchUp();
    return layer;
  };
  const reaches = (a: NodeId, b: NodeId | undefined): boolean =>
    cluster.isRunning(a) && (b === undefined || isLinked(cluster, a, b));
  const flush = (): void => {
    const claimed = leader();
    const hasQuorum =
      claimed !== undefined && 2 * voters.filter((node) => reaches(node, claimed)).length > voters.length;
    const leading = hasQuorum ? claimed : undefined;
    const nodes = hasNetworkChanged || leading !== lastLeader ? spec.nodes : [...changedNodes];
    const haveLinksChanged = hasNetworkChanged;
    changedNodes.clear();
    isDue = false;
    hasNetworkChanged = false;
    lastLeader = leading;
    current().update(
      hasQuorum,
      nodes.map((node) => [serverOf.get(node) as number, reaches(node, leading)]),
    );
    if (haveLinksChanged) layer.linksChanged();
  };
  const flushHandler = kernel.register(flush, { name: 'data servers' });
  const flushSoon = (): void => {
    if (!isDue) kernel.post(0, flushHandler, 0, 0);
    isDue = true;
  };

  trace.subscribe('node', ({ node }) => {
    if (serverOf.has(node)) changedNodes.add(node);
    if (serverOf.has(node) || voters.includes(node)) flushSoon();
  });
  trace.subscribe('protocol', ({ service }) => service === spec.name && flushSoon());
  cluster.watchControls((change) => {
    if (change.type === 'network') {
      hasNetworkChanged = true;
      return flushSoon();
    }
    const server = serverOf.get(change.node);
    if (server === undefined) return;
    if (change.type !== 'disk') return current()[change.type](server);
    current().setDisk(server, cluster.diskFaults(change.node));
  });
  const carried = (node: NodeId): number =>
    Math.max(...layer.state.pipesOf(serverOf.get(node) as number).map((pipe) => cluster.transfers.carried(pipe)));
  return { current, flush, carried };
}
