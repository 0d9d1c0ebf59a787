/** Prints a file system. */
import type { QuantityKind } from '../../../core/units/parse-quantity.ts';
import { nodeList, unlessEverywhere } from '../../../scenario/print/node-list.ts';
import { printAlgorithm } from '../../../scenario/print/print-algorithm.ts';
import { printLimit, printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { differing, type Mapping, mapping, unlessEmpty } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { FileSystemSpec } from '../file-system.ts';
import { DEFAULT_REPLICAS, metadataNodes } from './compile-file-system.ts';

/** The fields of `values` that differ from `standard`. */
const quantities = <Key extends string>(
  values: Readonly<Record<NoInfer<Key>, number>>,
  standard: Readonly<Record<NoInfer<Key>, number>>,
  kinds: Readonly<Record<Key, QuantityKind>>,
) =>
  (Object.keys(kinds) as Key[]).map(
    (key) => [key, differing(values[key], standard[key], (value) => printQuantity(kinds[key], value))] as const,
  );

/** RangeError if the vocabulary does not know its policies. */
export function printFileSystem(
  spec: FileSystemSpec,
  standard: FileSystemSpec,
  { servers, scope, vocabulary }: PrintContext,
): Mapping {
  const { width, needed, metadata, repair } = spec;
  const { blockPlacements, blockRepairs } = vocabulary;
  const usualVoters = metadataNodes(spec.nodes.map((node) => servers[node]));
  const code = mapping(['data', String(needed)], ['parity', String(width - needed)]);
  const joins = spec.joins.map(({ at, nodes }) =>
    mapping(['at', printQuantity('duration', at)], ['nodes', nodeList(nodes, servers)]),
  );
  const sections = {
    metadata: mapping(
      ['consensus', differing(metadata.consensus, standard.metadata.consensus, printText)],
      ['nodes', differing(metadata.voters, usualVoters, (voters) => nodeList(voters, servers))],
    ),
    server: mapping(
      ...quantities(spec.server, standard.server, {
        capacity: 'size',
        diskBandwidth: 'bandwidth',
        linkBandwidth: 'bandwidth',
      }),
    ),
    heartbeat: mapping(
      ...quantities(spec.heartbeat, standard.heartbeat, {
        every: 'duration',
        deadAfter: 'duration',
      }),
      [
        'staleAfter',
        differing(spec.heartbeat.staleAfter, standard.heartbeat.staleAfter, (value) => printLimit('duration', value)),
      ],
    ),
    repair: mapping(
      [
        'order',
        differing(repair.order, standard.repair.order, ({ name, options }) =>
          printAlgorithm('block repair', name, options, blockRepairs),
        ),
      ],
      ...quantities(repair, standard.repair, {
        bandwidth: 'bandwidth',
        copyRate: 'bandwidth',
        copiesPerServer: 'integer',
      }),
    ),
  };
  return mapping(
    ['kind', spec.kind],
    ['nodes', unlessEverywhere(spec.nodes, servers, scope)],
    ['blocks', String(spec.blocks)],
    needed > 1 ? ['code', code] : ['replicas', differing(width, DEFAULT_REPLICAS, String)],
    [
      'placement',
      differing(spec.placement, standard.placement, ({ name, options }) =>
        printAlgorithm('block placement', name, options, blockPlacements),
      ),
    ],
    ['joins', joins.length === 0 ? undefined : joins],
    ['rebalance', differing(spec.rebalance, standard.rebalance, String)],
    ...Object.entries(sections).map(([key, section]) => [key, unlessEmpty(section)] as const),
    ...quantities(spec, standard, {
      blockSize: 'size',
      scrub: 'duration',
      lease: 'duration',
      replaceLostAfter: 'duration',
    }),
  );
}
