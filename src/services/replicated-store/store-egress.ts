/**
 * Calls of a server to a replicated store. Its keys are `<pool>/<hash>`, apart from those of clients, whose histories are
 * then complete without what servers write.
 */

import type { Cluster } from '../../cluster/cluster.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Egress } from '../egress.ts';
import type { CallSpec } from '../pool/pool.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { createStoreCaller, type StoreCaller } from './store-caller.ts';

export interface StoreEgressPlan {
  readonly cluster: Cluster;
  readonly seed: number;
  /** Of the process. */
  readonly name: string;
  /** The pool that calls, and the node of its server, which is number `server`. */
  readonly service: string;
  readonly node: NodeId;
  readonly server: number;
  readonly call: CallSpec;
  readonly store: () => ReplicatedStore;
}

const VALUE_BYTES = 100;

export function createStoreEgress(plan: StoreEgressPlan): Egress {
  const { cluster, seed, name, service, node, server, call, store } = plan;
  const { timeout, attemptTimeout, retry } = call;
  const random = randomStream(seed, `retry/${name}`);
  let caller: StoreCaller | undefined;

  const process = cluster.addProcess({
    name,
    service,
    node,
    transport: 'stream',
    create(environment) {
      const { processes: replicas, createClient } = store();
      const first = server % replicas.length;
      const calls = { replicas, first, timeout, attemptTimeout, retry, valueBytes: VALUE_BYTES, random };
      caller = createStoreCaller(createClient, environment, calls);
      return caller.client;
    },
  });

  return {
    process,
    call(request, done) {
      const operation = call.write ? 'write' : 'read';
      caller?.call(operation, `${service}/${request.key}`, { timeout: request.timeout }, ({ type }) =>
        done(type === 'ok'),
      );
    },
  };
}
