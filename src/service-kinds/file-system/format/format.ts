/** Services of kind `file-system` in scenario files. */

import { blockPlacements } from '../../../algorithms/block-placement/registry.ts';
import { toSeconds } from '../../../core/time.ts';
import { kindOf, nodesOf } from '../../../engine/service-runtime/registry.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import { rateCurveOf } from '../../../engine/workload/rate-curve.ts';
import type { ClientContext } from '../../../scenario/compile/compile-clients.ts';
import type { IneffectiveRule } from '../../../scenario/compile/ineffective-settings.ts';
import { Resolved } from '../../../scenario/decode/record.ts';
import { nodeList } from '../../../scenario/print/node-list.ts';
import { differing } from '../../../scenario/print/yaml-layout.ts';
import { EVENTS_PER_MESSAGE, type ServiceFormat } from '../../../scenario/service-format.ts';
import type { TreeNode } from '../../../scenario/yaml/tree.ts';
import { storeFormat } from '../../replicated-store/format/format.ts';
import { meteredProtocol } from '../../replicated-store/protocol-metrics.ts';
import type { FileSystemSpec } from '../file-system.ts';
import { fragmentSize } from '../file-system.ts';
import { fileSystemKind } from '../kind.ts';
import { compileFileSystem, DEFAULT_REPLICAS, metadataNodes, widthOf } from './compile-file-system.ts';
import { type FileSystemDraft, FRAGMENTS_MAX, fileSystemShape } from './file-system-shape.ts';
import { fileMessages } from './messages.ts';

/** A file system without `instances` has this many data servers more than one block needs. */
const SPARE_SERVERS = 6;
const BYTES_PER_FRAGMENT = 24;

/** The instants at which a changing rate is looked up. */
const STEPS = 100;

/** Undefined if the number depends on the run. */
function requestsOf(client: ClientSpec, end: number): number | undefined {
  if (client.kind === 'scripted') return client.operations.length;
  if (client.kind !== 'open') return undefined;
  if (client.arrivals.kind === 'timestamps') return client.arrivals.times.length;
  const curve = rateCurveOf(client.arrivals);
  if (curve === undefined) return undefined;
  const rates = Array.from({ length: STEPS }, (_, step) => curve.at(((step + 0.5) * end) / STEPS));
  return (rates.reduce((sum, rate) => sum + rate) / STEPS) * toSeconds(end);
}

/** A run does not store what clients write, so data that cannot fit is noticed here. */
function checkWrittenData(
  spec: FileSystemSpec,
  client: ClientSpec,
  node: TreeNode,
  { runPeriod, reporter }: Pick<ClientContext, 'runPeriod' | 'reporter'>,
): void {
  if (client.kind === 'probe') return;
  const { write = 0, cas = 0, append = 0 } = client.mix;
  const requests = requestsOf(client, runPeriod.end);
  // A write replaces its file, and an append adds to it.
  const files = write + cas === 0 ? 0 : Math.min(client.keys.count, (requests ?? Infinity) * (write + cas));
  const written = ((files + (requests ?? 0) * append) * client.valueBytes * spec.width) / spec.needed;
  const free = spec.server.capacity * spec.nodes.length - spec.blocks * spec.width * fragmentSize(spec);
  if (free >= 0 && written > free)
    reporter.warn(node.key ?? node, fileMessages.writesDoNotFit(client.name, spec.name, written, free));
}

/** Data servers use only the bandwidth and the capacity of a disk. Its latencies matter to logs, such as that of the metadata. */
const idleDiskLatencies: IneffectiveRule = ({ services }) => {
  const withLogs = new Set(
    services.flatMap((each) =>
      each.kind === 'file-system' ? each.metadata.voters : kindOf(each).holdsData ? nodesOf(each) : [],
    ),
  );
  const why = [
    'data servers keep no log, and the metadata is on other nodes',
    'a bandwidth of the disk, or the fault slow-disk',
  ] as const;
  return services
    .filter((each) => each.kind === 'file-system' && !each.nodes.some((node) => withLogs.has(node)))
    .flatMap(({ name }) =>
      ['write', 'fsync', 'groupCommit'].map((key) => ({ path: ['services', name, 'node', 'disk', key], why })),
    );
};

export const fileSystemFormat: ServiceFormat<FileSystemSpec, FileSystemDraft> = {
  kind: fileSystemKind,
  knownAs: { 'file-system': 'hdfs gfs ceph storage object-store s3' },
  placeholder: '<files>',
  idleSettings: idleDiskLatencies,
  distinctiveKeys: ['blocks', 'blockSize'],
  shape: fileSystemShape,
  nodeCount: (draft) => draft.instances?.value ?? widthOf(draft) + SPARE_SERVERS,
  nodeSelections: ({ joins }) => joins.length + 1,
  meteredAlgorithms: ({ metadata, placement }) => [
    meteredProtocol(metadata.consensus),
    blockPlacements.get(placement.name),
  ],
  compile: compileFileSystem,
  checkClient(spec, client, node, context) {
    const { name, metadata } = spec;
    const { places, reporter } = context;
    checkWrittenData(spec, client, node, context);
    const vias = client.kind === 'scripted' ? client.operations.flatMap(({ via }) => via ?? []) : [];
    const stranger = vias.find((via) => !metadata.voters.includes(via));
    if (stranger === undefined) return;
    const servers = metadata.voters.map((id) => places.nodes[id].name);
    reporter.report(node.key ?? node, fileMessages.notAMetadataServer(places.nodes[stranger].name, name, servers));
  },
  written: ({ nodes, width, needed, metadata: { consensus, voters }, joins }, { servers }) => ({
    ...(needed > 1
      ? { code: { data: needed, parity: width - needed } }
      : width !== DEFAULT_REPLICAS && { replicas: width }),
    metadata: {
      consensus,
      nodes: new Resolved(
        differing(voters, metadataNodes(nodes.map((node) => servers[node])), () => nodeList(voters, servers)),
      ),
    },
    joins: joins.map(({ at, nodes: joining }) => ({ at, nodes: new Resolved(nodeList(joining, servers)) })),
  }),
  cost({ metadata, blocks, width, needed }, context) {
    const { eventsPerRequest = 0, eventsPerSecond } = storeFormat.cost?.(metadata, context) ?? {};
    return {
      eventsPerRequest: eventsPerRequest + needed * EVENTS_PER_MESSAGE,
      eventsPerSecond,
      bytesAtStart: Math.min(blocks * width, FRAGMENTS_MAX) * BYTES_PER_FRAGMENT,
    };
  },
};
