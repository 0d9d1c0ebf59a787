/** The memory of the settings of a sharded store. */

import { autoscalingAlgorithms } from '../../algorithms/autoscaling/registry.ts';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { Declaration } from '../../engine/service-runtime/declared-settings.ts';
import {
  choosesAlgorithm,
  declareSettings,
  forEverIf,
  NO_MEMORY,
} from '../../engine/service-runtime/declared-settings.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import { obstacles } from '../../scenario/memory/messages.ts';
import type { ShardedStoreSpec } from './sharded-spec.ts';

/** Idle skips move requests closer together in machine time, up to about ten a second. */
export const SPLIT_LOAD_MIN = 100;

export const isPlacedByLoad = ({ name }: ShardedStoreSpec['placement']): boolean =>
  name !== 'by-count' && name !== 'random';

/** The layout of the ranges then depends on the requests, so none of them can be left out. */
const followsLoad = <Value>(
  why: (value: Value, spec: ShardedStoreSpec) => string | undefined,
): Declaration<Value, ShardedStoreSpec> => ({ memory: 0, drift: why, neverIdle: why });

export const shardedStoreSettings = declareSettings<ShardedStoreSpec, keyof BaseSpec>({
  nodes: NO_MEMORY,
  ranges: NO_MEMORY,
  partitioning: NO_MEMORY,
  keyCount: NO_MEMORY,
  data: NO_MEMORY,
  replicas: NO_MEMORY,
  spreadOver: NO_MEMORY,
  options: NO_MEMORY,
  hibernate: NO_MEMORY,
  merge: NO_MEMORY,
  driver: NO_MEMORY,
  transport: NO_MEMORY,
  requestCost: NO_MEMORY,
  messageCost: NO_MEMORY,
  receiveCost: NO_MEMORY,
  queueLimit: NO_MEMORY,
  consensus: choosesAlgorithm((protocol, { options }, { name }) => ({
    subject: `the protocol of ${name}`,
    entry: consensusProtocols.get(protocol) ?? replicationSchemes.get(protocol),
    options,
  })),
  scaling: {
    ...followsLoad((_, { name }) => `${name} has an autoscaler`),
    algorithm: ({ autoscaler }, { name }) => ({
      subject: `the autoscaler of ${name}`,
      entry: autoscalingAlgorithms.get(autoscaler.name),
      options: autoscaler.options,
    }),
  },
  placement: followsLoad((placement, { name }) =>
    isPlacedByLoad(placement) ? `the placement of ${name} may depend on the load` : undefined,
  ),
  split: followsLoad(({ load }, { name }) =>
    load < SPLIT_LOAD_MIN ? `${name} splits its ranges at a very low load` : undefined,
  ),
  operations: {
    memory: (operations, { name }) =>
      forEverIf(operations.length > 0 && obstacles.lasting(`an admin operation of ${name}`)),
  },
});
