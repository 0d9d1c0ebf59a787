/** The work that clients and servers cause on machines while the cluster is idle. */

import { safeLatency } from '../../../algorithms/retry/next-attempt.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { constantSpec, type DistributionSpec } from '../../../core/distributions/distribution.ts';
import { type Micros, SECOND } from '../../../core/time.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { BackgroundCalls, IdleServers, ServerCosts } from '../../../engine/service-runtime/steady-state.ts';
import { exchangedSpeeds, type Scenario } from '../../../scenario/scenario.ts';
import type { Simulation } from '../../build-simulation.ts';
import { type Work, waitsLonger } from './waiting-time.ts';

const NO_COST = constantSpec(0);

/** The requests from one machine. `perSecond` is Infinity where the rate varies. */
export type CallingMachine = Omit<BackgroundCalls, 'target'>;

/** The work of a group of servers. */
export interface ServerWork extends ServerCosts {
  /** With the time that is left of each timeout for the path through the servers. */
  readonly callers: readonly CallingMachine[];
  /** Appends to its log, per second. */
  readonly appends: number;
  /** Messages per second from the leader to one follower; as many come back. */
  readonly messages: number;
}

export type Served = IdleServers & ServerWork;

/** What all services together demand of a machine. */
export interface MachineDemand {
  /** Syncs per second. */
  readonly syncs: number;
  readonly cpu: readonly Work[];
}

/** The calls of the scenario's clients, one entry for each machine. */
export function clientCalls({ scenario, clients }: Simulation): BackgroundCalls[] {
  return scenario.clients.flatMap((client, index) =>
    client.zones.flatMap((zone) => {
      const { name, target } = client;
      const timeout = safeLatency(client);
      const loads = clients[index].loads.filter((load) => load.zone === zone);
      if (loads.length === 0) return [];
      const machine = scenario.topology.nodes.find((node) => node.role === 'client' && node.name === `${name}@${zone}`);
      const perSecond = loads.reduce((sum, load) => sum + (load.perSecond ?? Number.POSITIVE_INFINITY), 0);
      return [{ target, timeout, node: machine?.id as NodeId, perSecond, readShare: loads[0].mix.read ?? 0 }];
    }),
  );
}

export function serve<Servers extends ServerCosts & Pick<IdleServers, 'keepAlives' | 'syncs' | 'delay' | 'deadline'>>(
  servers: Servers,
  calls: readonly BackgroundCalls[],
): Servers & ServerWork {
  const { service, share, keepAlives, syncs, delay = 0, deadline = Number.POSITIVE_INFINITY } = servers;
  const callers = calls
    .filter(({ target }) => target === service)
    .map((call) => ({ ...call, perSecond: call.perSecond * share, timeout: Math.min(call.timeout, deadline) - delay }));
  const reads = callers.reduce((sum, { perSecond, readShare }) => sum + perSecond * readShare, 0);
  const writes = callers.reduce((sum, { perSecond, readShare }) => sum + perSecond * (1 - readShare), 0);
  const appends = { none: 0, writes, all: reads + writes }[syncs];
  // A read takes one more keep-alive. An append takes its entry and the news of its commit.
  const messages = (keepAlives === undefined ? 0 : SECOND / keepAlives.interval) + reads + 2 * appends;
  return Object.assign({}, servers, { callers, appends, messages });
}

/** `detecting`: the work of failure detectors. */
export function demandOf(services: readonly ServerWork[], detecting: readonly Work[] = []): MachineDemand {
  // Shards have the same costs, and are added up.
  const rates = new Map<DistributionSpec, number>();
  const add = (cost: DistributionSpec, perSecond: number) => rates.set(cost, (rates.get(cost) ?? 0) + perSecond);
  for (const { requestCost, messageCost, receiveCost, peers, callers, messages } of services) {
    for (const { perSecond } of callers) add(requestCost, perSecond);
    add(messageCost, messages * peers);
    if (receiveCost !== undefined) add(receiveCost, messages * peers);
  }
  const cpu = [...rates].map(([cost, perSecond]) => ({ perSecond, time: createDistribution(cost) }));
  // An entry is synced once; the entries of one message share a sync.
  return { cpu: [...cpu, ...detecting], syncs: services.reduce((sum, { appends }) => sum + appends, 0) };
}

const slowestSpeed = (scenario: Scenario): number =>
  scenario.topology.nodes.reduce(
    (least, { machine }) => Math.min(least, machine.speed),
    Math.min(1, ...exchangedSpeeds(scenario)),
  );

/** As `slowCpu`, for a message between two servers. It may wait for the CPU at both ends. */
export function slowMessage(
  scenario: Scenario,
  { messageCost, receiveCost = NO_COST }: ServerCosts,
  demand: MachineDemand,
  limit: Micros,
): number {
  const perEnd = (limit * slowestSpeed(scenario)) / 2;
  const [atSender, atReceiver] = [messageCost, receiveCost].map((cost) => {
    const time = createDistribution(cost);
    const forWork = Math.min(perEnd / 2, time.quantile(1));
    return time.survival(forWork) + waitsLonger(demand.cpu, perEnd - forWork);
  });
  return atSender + atReceiver;
}

/** The chance that work of this cost takes longer than `limit` on the slowest machine, with its wait for the CPU. */
export function slowCpu(scenario: Scenario, cost: DistributionSpec, { cpu }: MachineDemand, limit: Micros): number {
  const half = (limit * slowestSpeed(scenario)) / 2;
  return createDistribution(cost).survival(half) + waitsLonger(cpu, half);
}
