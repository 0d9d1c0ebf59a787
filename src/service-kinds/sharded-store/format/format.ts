/** Services of kind `sharded-store` in scenario files. */

import { autoscalingAlgorithms } from '../../../algorithms/autoscaling/registry.ts';
import { consensusProtocols } from '../../../algorithms/consensus/registry.ts';
import { rangePlacements } from '../../../algorithms/range-placement/registry.ts';
import { SECOND } from '../../../core/time.ts';
import type { NodePlan } from '../../../engine/cluster/topology.ts';
import { namesOf } from '../../../engine/measure/metric-family.ts';
import { COMMON_STORE_METRICS } from '../../../engine/measure/replication/store-metrics.ts';
import type { KeyValues } from '../../../scenario/decode/record.ts';
import { Resolved } from '../../../scenario/decode/record.ts';
import { printParameters } from '../../../scenario/print/print-algorithm.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { type Mapping, mapping, unlessEmpty } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import { EVENTS_PER_MESSAGE, prefixed, type ServiceFormat } from '../../../scenario/service-format.ts';
import { shardedStoreKind } from '../kind.ts';
import { rangeFamily } from '../measure/range-metrics.ts';
import type { RangeAdminOperation, ShardedStoreSpec } from '../sharded-spec.ts';
import { compileSharded, DATA_PER_RANGE, rangeOptions } from './compile-sharded.ts';
import { shardedMessages } from './messages.ts';
import { type ShardedDraft, shardedShape } from './sharded-shape.ts';

/** A request arrives, is sent, handled and answered, with its timers. */
const EVENTS_PER_REQUEST = 8;
/** Without `instances` or nodes in the topology: every replica has one other node in its failure domain to move to. */
const NODES_PER_REPLICA = 2;
/** Measured: a process, its consensus state and its connections. */
const BYTES_PER_REPLICA = 20_000;
/** For a protocol without the option `heartbeatInterval`. */
const HEARTBEAT = SECOND / 10;

const printOperation = (operation: RangeAdminOperation, servers: readonly NodePlan[]): Mapping =>
  mapping(
    ['at', printQuantity('duration', operation.at)],
    [operation.type, 'node' in operation ? servers[operation.node].name : printText(operation.key)],
    ['to', operation.type === 'move' ? servers[operation.to].name : undefined],
  );

/**
 * The keys of a sharded store whose printing does not follow from their shapes. Throws a RangeError if the vocabulary does not know one of its
 * algorithms.
 */
function writtenSharded(spec: ShardedStoreSpec, { servers, vocabulary }: PrintContext): KeyValues {
  const protocol = vocabulary.consensus.get(spec.consensus);
  if (protocol === undefined) throw new RangeError(`there is no consensus protocol ${spec.consensus}`);
  const { data, ranges, scaling, operations } = spec;
  return {
    data: data === ranges * DATA_PER_RANGE ? undefined : data,
    options: new Resolved(unlessEmpty(mapping(...printParameters(rangeOptions(protocol.options), spec.options)))),
    autoscaler: scaling?.autoscaler,
    scaling: scaling && { ...scaling, max: spec.nodes.length },
    cpu: { request: spec.requestCost, message: spec.messageCost, receive: spec.receiveCost },
    operations: new Resolved(
      operations.length === 0 ? undefined : { rows: operations.map((each) => printOperation(each, servers)) },
    ),
  };
}

export const shardedStoreFormat: ServiceFormat<ShardedStoreSpec, ShardedDraft> = {
  kind: shardedStoreKind,
  knownAs: { 'sharded-store': 'sharded cockroachdb tikv spanner' },
  placeholder: '<sharded>',
  distinctiveKeys: ['ranges', 'partitioning'],
  minimal: 'sharded: {kind: sharded-store, replicas: 1}',
  shape: shardedShape,
  nodeSelections: ({ operations }) => operations.length,
  nodeCount: ({ instances, autoscaler, scaling, replicas }) =>
    (autoscaler && scaling?.value.max?.value) ?? (instances ? undefined : NODES_PER_REPLICA * replicas.value),
  instances: ({ nodes, scaling }) => scaling?.initial ?? nodes.length,
  compile: compileSharded,
  checkClient({ name }, client, node, { reporter }) {
    if (client.kind === 'scripted' && client.operations.some(({ via }) => via !== undefined))
      reporter.report(node.key ?? node, shardedMessages.noVia(name));
  },
  written: writtenSharded,
  meteredAlgorithms: ({ consensus, scaling, placement }) => [
    rangePlacements.get(placement.name),
    consensusProtocols.get(consensus),
    scaling && autoscalingAlgorithms.get(scaling.autoscaler.name),
  ],
  metricNames: ({ name }) => [...namesOf(rangeFamily, name), ...prefixed(`stores.${name}`, COMMON_STORE_METRICS)],
  cost({ nodes, ranges, replicas, hibernate, options, driver }) {
    const beats = ((hibernate ? 1 : ranges + 1) * 2 * (replicas - 1)) / Number(options.heartbeatInterval ?? HEARTBEAT);
    return {
      eventsPerRequest: EVENTS_PER_REQUEST + 2 * (replicas - 1) * EVENTS_PER_MESSAGE,
      eventsPerSecond: (beats + (nodes.length * replicas) / driver.heartbeat) * EVENTS_PER_MESSAGE * SECOND,
      bytesAtStart: ranges * replicas * BYTES_PER_REPLICA,
    };
  },
};
