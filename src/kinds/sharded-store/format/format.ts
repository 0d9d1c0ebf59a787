/** Services of kind `sharded-store` in scenario files. */

import { SECOND } from '../../../core/time.ts';
import { namesOf } from '../../../measure/metric-family.ts';
import { EVENTS_PER_MESSAGE, type ServiceFormat } from '../../../scenario/service-format.ts';
import { shardedStoreKind } from '../kind.ts';
import { rangeFamily } from '../measure/range-metrics.ts';
import type { ShardedStoreSpec } from '../sharded-spec.ts';
import { compileSharded } from './compile-sharded.ts';
import { shardedMessages } from './messages.ts';
import { writtenSharded } from './print-sharded.ts';
import { type ShardedDraft, shardedShape } from './sharded-shape.ts';

/** A request arrives, is sent, handled and answered, with its timers. */
const EVENTS_PER_REQUEST = 8;
/** Without `instances` or nodes in the topology: every replica has one other node in its failure domain to move to. */
const NODES_PER_REPLICA = 2;
/** Measured: a process, its consensus state and its connections. */
const BYTES_PER_REPLICA = 20_000;
/** For a protocol without the option `heartbeatInterval`. */
const HEARTBEAT = SECOND / 10;

export const shardedStoreFormat: ServiceFormat<ShardedStoreSpec, ShardedDraft> = {
  kind: shardedStoreKind,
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
  metricNames: ({ name }) => [...namesOf(rangeFamily, name), `stores.${name}.lostWrites`],
  cost({ nodes, ranges, replicas, hibernate, options, driver }) {
    const beats = ((hibernate ? 1 : ranges + 1) * 2 * (replicas - 1)) / Number(options.heartbeatInterval ?? HEARTBEAT);
    return {
      eventsPerRequest: EVENTS_PER_REQUEST + 2 * (replicas - 1) * EVENTS_PER_MESSAGE,
      eventsPerSecond: (beats + (nodes.length * replicas) / driver.heartbeat) * EVENTS_PER_MESSAGE * SECOND,
      bytesAtStart: ranges * replicas * BYTES_PER_REPLICA,
    };
  },
};
