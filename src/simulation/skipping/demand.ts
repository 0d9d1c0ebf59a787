/** The work that clients and servers cause on machines while the cluster is idle. */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { SECOND } from '../../core/time.ts';
import type { IdleServers, ServerCosts } from '../../services/steady-state.ts';
import type { ClientSpec } from '../../workload/client.ts';
import type { Load } from '../../workload/load.ts';
import type { Simulation } from '../build-simulation.ts';
import type { Work } from './waiting-time.ts';

export interface CallingClient {
  readonly spec: ClientSpec;
  readonly loads: readonly Load[];
}

/** The work of a group of servers. */
export interface ServerWork extends ServerCosts {
  readonly callers: readonly CallingClient[];
  /** Appends to its log, per second. */
  readonly appends: number;
  /** Messages per second from the leader to one follower; as many come back. */
  readonly messages: number;
  /** No sync takes so long that it alone makes a request late. */
  readonly quickSyncs: boolean;
}

export type Served = IdleServers & ServerWork;

/** What all services together demand of a machine. */
export interface MachineDemand {
  /** Syncs per second. */
  readonly syncs: number;
  readonly cpu: readonly Work[];
}

export function serve<Servers extends ServerCosts & Pick<IdleServers, 'keepAlives' | 'syncs'>>(
  { scenario, clients }: Simulation,
  servers: Servers,
): Servers & ServerWork {
  const { service, share, keepAlives, syncs } = servers;
  const shareOf = (load: Load): Load =>
    load.perSecond === undefined || share === 1 ? load : { ...load, perSecond: load.perSecond * share };
  const callers = clients.flatMap(({ loads }, index) =>
    scenario.clients[index].target === service ? [{ spec: scenario.clients[index], loads: loads.map(shareOf) }] : [],
  );
  const loads = callers.flatMap((caller) => caller.loads);
  const reads = loads.reduce((sum, load) => sum + perSecond(load) * (load.mix.read ?? 0), 0);
  const writes = loads.reduce((sum, load) => sum + perSecond(load) * (1 - (load.mix.read ?? 0)), 0);
  const appends = { none: 0, writes, all: reads + writes }[syncs];
  // A read takes one more keep-alive. An append takes its entry and the news of its commit.
  const messages = (keepAlives === undefined ? 0 : SECOND / keepAlives.interval) + reads + 2 * appends;
  return { ...servers, callers, appends, messages, quickSyncs: false };
}

export const perSecond = (load: Load): number => load.perSecond ?? Number.POSITIVE_INFINITY;

/** `detecting`: the work of failure detectors. */
export function demandOf(services: readonly ServerWork[], detecting: readonly Work[] = []): MachineDemand {
  const cpu = services.flatMap(({ requestCost, messageCost, peers, callers, messages }): Work[] => {
    const requests = callers.flatMap(({ loads }) => loads).reduce((sum, load) => sum + perSecond(load), 0);
    return [
      { perSecond: requests, time: createDistribution(requestCost) },
      { perSecond: messages * peers, time: createDistribution(messageCost) },
    ];
  });
  // An entry is synced once; the entries of one message share a sync.
  return { cpu: [...cpu, ...detecting], syncs: services.reduce((sum, { appends }) => sum + appends, 0) };
}
