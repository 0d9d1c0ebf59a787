/** What clients and replicas demand of machines while a cluster is at rest. */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { SECOND } from '../../core/time.ts';
import type { ReplicatedStoreSpec } from '../../services/replicated-store/store-spec.ts';
import type { ClientSpec } from '../../workload/client.ts';
import type { Load } from '../../workload/load.ts';
import type { Simulation } from '../build-simulation.ts';
import { storesOf } from '../groups.ts';
import type { ServiceAtRest } from './idle-check.ts';
import type { Work } from './waiting-time.ts';

export interface CallingClient {
  readonly spec: ClientSpec;
  readonly loads: readonly Load[];
}

/** A service at rest and what it has to do. */
export interface Served extends ServiceAtRest {
  readonly spec: ReplicatedStoreSpec;
  readonly callers: readonly CallingClient[];
  /** Appends to its log, per second. */
  readonly appends: number;
  /** Messages per second from the leader to one follower; as many come back. */
  readonly messages: number;
  /** No sync takes so long that a request is late for it alone. */
  readonly quickSyncs: boolean;
}

/** What all services together demand of a machine. */
export interface MachineDemand {
  /** Syncs per second. */
  readonly syncs: number;
  readonly cpu: readonly Work[];
}

/** Each shard of a store is taken to get the same share of the requests. */
export function serve({ scenario, clients, services }: Simulation, service: ServiceAtRest): Served {
  const stores = storesOf(services);
  const spec = stores.find(({ name }) => name === service.name)?.spec;
  if (spec === undefined) throw new RangeError(`no service is called ${service.name}`);
  const { of, store } = spec.shard ?? { of: 1, store: spec.name };
  const shareOf = (load: Load): Load =>
    load.perSecond === undefined || of === 1 ? load : { ...load, perSecond: load.perSecond / of };
  const callers = clients.flatMap(({ loads }, index) =>
    scenario.clients[index].target === store ? [{ spec: scenario.clients[index], loads: loads.map(shareOf) }] : [],
  );
  const loads = callers.flatMap((caller) => caller.loads);
  const reads = loads.reduce((sum, load) => sum + perSecond(load) * (load.mix.read ?? 0), 0);
  const writes = loads.reduce((sum, load) => sum + perSecond(load) * (1 - (load.mix.read ?? 0)), 0);
  const appends = service.readsAppend ? reads + writes : writes;
  // A keep-alive; one more for a read; for an append its entry and the news of its commit.
  const messages = SECOND / service.keepAliveInterval + reads + 2 * appends;
  return { ...service, spec, callers, appends, messages, quickSyncs: false };
}

export const perSecond = (load: Load): number => load.perSecond ?? Number.POSITIVE_INFINITY;

/** `watching`: what members that watch over each other have to do. */
export function demandOf(services: readonly Served[], watching: readonly Work[] = []): MachineDemand {
  const cpu = services.flatMap(({ spec, callers, messages }): Work[] => {
    const requests = callers.flatMap(({ loads }) => loads).reduce((sum, load) => sum + perSecond(load), 0);
    const peers = spec.voters.length + spec.learners.length + spec.spares.length - 1;
    return [
      { perSecond: requests, time: createDistribution(spec.requestCost) },
      { perSecond: messages * peers, time: createDistribution(spec.messageCost) },
    ];
  });
  // An entry is synced once; the entries of one message share a sync.
  return { cpu: [...cpu, ...watching], syncs: services.reduce((sum, { appends }) => sum + appends, 0) };
}
