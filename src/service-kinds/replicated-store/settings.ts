/** The memory of the settings of a replicated store. */

import { clientLibraries } from '../../algorithms/client-library/registry.ts';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { stateMachines } from '../../algorithms/state-machine/registry.ts';
import {
  choosesAlgorithm,
  declareSettings,
  forEverIf,
  NO_MEMORY,
} from '../../engine/service-runtime/declared-settings.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';

export const storeSettings = declareSettings<ReplicatedStoreSpec, keyof BaseSpec>({
  options: NO_MEMORY,
  configuration: NO_MEMORY,
  sentinels: NO_MEMORY,
  shards: NO_MEMORY,
  shard: NO_MEMORY,
  voters: NO_MEMORY,
  learners: NO_MEMORY,
  spares: NO_MEMORY,
  reserves: NO_MEMORY,
  transport: NO_MEMORY,
  requestCost: NO_MEMORY,
  messageCost: NO_MEMORY,
  receiveCost: NO_MEMORY,
  queueLimit: NO_MEMORY,
  restartInPlace: NO_MEMORY,
  strictReconfiguration: NO_MEMORY,
  forwarding: NO_MEMORY,
  consensus: choosesAlgorithm((protocol, { options }, { name }) => ({
    subject: `the protocol of ${name}`,
    entry: consensusProtocols.get(protocol) ?? replicationSchemes.get(protocol),
    options,
  })),
  stateMachine: choosesAlgorithm((choice, _, { name }) => ({
    subject: `the state machine of ${name}`,
    entry: stateMachines.get(choice.name),
    options: choice.options,
  })),
  clientLibrary: choosesAlgorithm((choice, _, { name }) => ({
    subject: `the client library of ${name}`,
    entry: clientLibraries.get(choice.name),
    options: choice.options,
  })),
  operations: {
    memory: (operations, { name }) => forEverIf(operations.length > 0 && `${name} has admin operations at set times`),
  },
});
