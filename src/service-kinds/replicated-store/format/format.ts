/** Services of kind `replicated-store` in scenario files. */

import { clientLibraries } from '../../../algorithms/client-library/registry.ts';
import { replicationSchemes } from '../../../algorithms/replication/registry.ts';
import { SECOND } from '../../../core/time.ts';
import { QUANTILE_NAMES } from '../../../engine/measure/metric-meaning.ts';
import type { StoreFigure } from '../../../engine/measure/replication/store-metrics.ts';
import {
  COMMON_STORE_METRICS,
  ORDERING_METRICS,
  STORE_METRICS,
} from '../../../engine/measure/replication/store-metrics.ts';
import type { ServiceFormat } from '../../../scenario/service-format.ts';
import { EVENTS_PER_MESSAGE, prefixed } from '../../../scenario/service-format.ts';
import { storeKind } from '../kind.ts';
import { meteredProtocol } from '../protocol-metrics.ts';
import type { ReplicatedStoreSpec } from '../store-spec.ts';
import { isStore } from '../store-spec.ts';
import { checkOperations, checkStores, idleWithoutStores } from './check-stores.ts';
import { compileStore } from './compile-store.ts';
import { idleOptions } from './idle-options.ts';
import { printStore } from './print-store.ts';
import { ownSentinelNodes } from './sentinels.ts';
import type { StoreDraft } from './store-shape.ts';
import { storeRecord, storeShape } from './store-shape.ts';

/** A request arrives, is sent, handled and answered, with its timers. */
const EVENTS_PER_REQUEST = 8;

/** Where a protocol does not say: one heartbeat every 100 ms, as etcd has it. */
const HEARTBEAT = 100_000;

const backgroundRate = ({ voters, learners, sentinels, options, consensus }: ReplicatedStoreSpec): number => {
  // A store without a leader sends no heartbeats.
  if (replicationSchemes.get(consensus)?.entryPoints(options) === 'all') return 0;
  const { heartbeatInterval } = options;
  const interval = typeof heartbeatInterval === 'number' && heartbeatInterval > 0 ? heartbeatInterval : HEARTBEAT;
  const messages = 2 * (voters.length + learners.length + (sentinels?.nodes.length ?? 0));
  return (messages * EVENTS_PER_MESSAGE * SECOND) / interval;
};

export const storeFormat: ServiceFormat<ReplicatedStoreSpec, StoreDraft> = {
  kind: storeKind,
  knownAs: {
    'replicated-store':
      'database db store datastore statefulset kv key-value etcd raft postgres postgresql mysql sql zookeeper',
  },
  placeholder: '<store>',
  minimal: 'store: {kind: replicated-store, consensus: raft}',
  shape: storeShape,
  listedShape: storeRecord,
  references: ({ configuration = [] }) => configuration.slice(0, 1),
  nodeCount: ({ instances, spares }) =>
    instances?.value && spares?.count ? instances.value + spares.count.value : undefined,
  nodeSelections: ({ operations }) => operations.length,
  auxiliaryNodes: ownSentinelNodes,
  compile: compileStore,
  check: checkStores,
  checkClient: checkOperations,
  idleSettings: (scenario) => [
    ...idleWithoutStores(scenario),
    ...scenario.services.filter(isStore).flatMap(idleOptions),
  ],
  print: printStore,
  cost(spec) {
    const copies = replicationSchemes.get(spec.consensus)?.copies?.(spec.options) ?? spec.voters.length;
    return {
      eventsPerRequest: EVENTS_PER_REQUEST + 2 * Math.max(0, copies - 1) * EVENTS_PER_MESSAGE,
      eventsPerSecond: (spec.shards ?? 1) * backgroundRate(spec),
    };
  },
  meteredAlgorithms: ({ consensus, clientLibrary }) => [
    meteredProtocol(consensus, () => true),
    clientLibrary && clientLibraries.get(clientLibrary.name),
  ],
  metricNames({ name, spec }, { replication }) {
    const hasConsensus = spec !== undefined && isStore(spec) && !replication.has(spec.consensus);
    const mayOrder = spec === undefined || !isStore(spec) || replication.get(spec.consensus)?.ordersByDependencies;
    const ofScheme = Object.keys(STORE_METRICS).filter((metric) => mayOrder || !(metric in ORDERING_METRICS));
    const metrics = hasConsensus ? ([...COMMON_STORE_METRICS, 'snapshotLag'] satisfies StoreFigure[]) : ofScheme;
    return [...prefixed(`failover.${name}`, QUANTILE_NAMES), ...prefixed(`stores.${name}`, metrics)];
  },
};
