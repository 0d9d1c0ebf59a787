/**
 * Calls of a server to a replicated store. Its keys are `<pool>/<hash>`, apart from those of clients, whose histories are
 * then complete without what servers write.
 */

import type { ClientPlan, StoreOperation } from '../../algorithms/client-library/client-library.ts';
import type { SendSyn } from '../../algorithms/retry/handshake.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { ConnectionPlan } from '../../engine/cluster/network/endpoint.ts';
import type { CallFailure } from '../../engine/kernel/observations/call-failure.ts';
import type { ServerWriteObservation } from '../../engine/kernel/observations/store-data.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import { policyMetersOf } from '../../engine/measure/policy-metrics.ts';
import { backendOf, hasRoute } from '../../engine/service-runtime/calls/store-routes.ts';
import type { CallerSite, Egress } from '../../engine/service-runtime/egress.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { opensConnections } from './routing/route-connections.ts';
import { createRoutedCaller, type RoutedCaller } from './routing/routed-caller.ts';
import { createStoreCaller, type StoreCaller } from './store-caller.ts';
import { StoreEvidence } from './store-evidence.ts';

export interface StoreEgressPlan extends CallerSite {
  readonly cluster: Cluster;
  readonly kernel: { readonly now: number };
  readonly trace: Trace;
  readonly seed: number;
  /** Absent: the caller connects like a peer. */
  readonly connections?: ConnectionPlan | undefined;
  readonly store: () => Pick<ReplicatedStore, 'name' | 'processes' | 'createClient'>;
}

interface OpenCall {
  readonly operation: StoreOperation;
  readonly since: Micros;
}

const VALUE_BYTES = 100;

/** What a store needs to know of a service that may cache its values. */
interface MaybeCaching {
  readonly cache?: { readonly origin: string; readonly entrySize: DistributionSpec };
}

/** The mean size of the values that other services write to a store. With several callers, it is the largest one's. */
export function calledValueBytes(store: string, { services }: Pick<SystemSpec, 'services'>): number {
  const sizes = services.flatMap((service) => {
    const { cache } = service as MaybeCaching;
    return cache && backendOf(cache.origin, services) === store ? createDistribution(cache.entrySize).mean : [];
  });
  return sizes.length === 0 ? VALUE_BYTES : Math.max(...sizes);
}

export function createStoreEgress(plan: StoreEgressPlan): Egress {
  const { cluster, kernel, trace, seed, name, service, node, index, call, store, connections } = plan;
  const { timeout, attemptTimeout, retry } = call;
  const random = randomStream(seed, `retry/${name}`);
  let caller: StoreCaller | undefined;
  let routed: RoutedCaller | undefined;
  let evidence: StoreEvidence;
  const isRunning = (): boolean => cluster.isRunning(node);
  const sendSyn: SendSyn = (replica, limit) => cluster.handshake(process, replica, limit);
  const routePlan = hasRoute(call)
    ? {
        call,
        node,
        simulatedClock: kernel,
        random: randomStream(seed, `route/${name}`),
        isRunning,
        connectionUse: connections?.kind ?? 'shared',
        sendSyn,
      }
    : undefined;
  const explain = (operation: StoreOperation, since: Micros, reason: string | undefined): CallFailure => {
    const failure = evidence.of(operation, since, reason);
    const misrouted = routed?.misrouting(operation.asked);
    return misrouted === undefined ? failure : { ...failure, misrouted };
  };

  const process = cluster.addProcess({
    name,
    service,
    node,
    transport: 'stream',
    connections,
    create(environment) {
      const { processes: replicas, createClient } = store();
      const first = index % replicas.length;
      const recorder = policyMetersOf(kernel).recorderOf(service);
      const sharesConnection = call.sharedConnection !== undefined;
      const calls = {
        replicas,
        first,
        timeout,
        attemptTimeout,
        retry,
        valueBytes: VALUE_BYTES,
        random,
        recorder,
        sharesConnection,
      };
      evidence = new StoreEvidence({ service: call.target, caller: node, cluster, kernel });
      const create = (more?: Partial<ClientPlan>): StoreCaller =>
        createStoreCaller(createClient, environment, more ? { ...calls, ...more } : calls, evidence.attemptLost);
      // Only the calls to a replicated store can have a route.
      routed =
        routePlan && createRoutedCaller(environment, { ...routePlan, store: store() as ReplicatedStore }, create);
      caller = routed ?? create();
      evidence.client = caller.client;
      return caller.client;
    },
    ended: routePlan && (() => routed?.end()),
  });

  const publish = (
    { id, f, key }: StoreOperation,
    { type, value, position }: Pick<ServerWriteObservation, 'type' | 'value' | 'position'>,
    invokedAt: Micros,
  ): void => {
    const time = kernel.now;
    if (f === 'read') {
      if (type === 'ok')
        trace.publishUnordered({
          kind: 'server-read',
          caller: service,
          time,
          service: store().name,
          key,
          value,
          invokedAt,
        });
      return;
    }
    if (!trace.wants('server-write')) return;
    trace.publish({
      kind: 'server-write',
      caller: service,
      time,
      id,
      type,
      service: store().name,
      f,
      key,
      value,
      invokedAt,
      position,
    });
  };

  return {
    process,
    handles: ['retry'],
    opensConnections: routePlan && opensConnections(routePlan),
    call({ key, timeout, valueBytes, write, place }, done): OpenCall | undefined {
      const since = kernel.now;
      const operation = caller?.call(
        ((routePlan && write) ?? call.write) ? 'write' : 'read',
        `${service}/${key}`,
        { timeout, valueBytes, place },
        (outcome, ended) => {
          publish(ended, outcome, since);
          if (outcome.type === 'ok') done(true);
          else done(false, explain(ended, since, outcome.reason));
        },
      );
      if (operation !== undefined) publish(operation, { type: 'invoke', value: operation.value }, since);
      return operation && { operation, since };
    },
    inspect(handle) {
      const open = handle as OpenCall | undefined;
      return open ? explain(open.operation, open.since, 'timeout') : undefined;
    },
  };
}
