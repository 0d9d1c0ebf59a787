/** Services of kind `file-system` in scenario files. */

import { Resolved } from '../../../scenario/decode/record.ts';
import { nodeList } from '../../../scenario/print/node-list.ts';
import { differing } from '../../../scenario/print/yaml-layout.ts';
import { EVENTS_PER_MESSAGE, type ServiceFormat } from '../../../scenario/service-format.ts';
import { storeFormat } from '../../replicated-store/format/format.ts';
import type { FileSystemSpec } from '../file-system.ts';
import { fileSystemKind } from '../kind.ts';
import { checkWrittenData } from './check-written-data.ts';
import { compileFileSystem, DEFAULT_REPLICAS, metadataNodes, widthOf } from './compile-file-system.ts';
import { type FileSystemDraft, FRAGMENTS_MAX, fileSystemShape } from './file-system-shape.ts';
import { fileMessages } from './messages.ts';

/** A file system without `instances` has this many data servers more than one block needs. */
const SPARE_SERVERS = 6;
const BYTES_PER_FRAGMENT = 24;

export const fileSystemFormat: ServiceFormat<FileSystemSpec, FileSystemDraft> = {
  kind: fileSystemKind,
  placeholder: '<files>',
  distinctiveKeys: ['blocks', 'blockSize'],
  shape: fileSystemShape,
  nodeCount: (draft) => draft.instances?.value ?? widthOf(draft) + SPARE_SERVERS,
  nodeSelections: ({ joins }) => joins.length + 1,
  compile: compileFileSystem,
  checkClient(spec, client, node, context) {
    const [{ name, metadata }, { places, reporter }] = [spec, context];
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
