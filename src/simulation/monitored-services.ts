/** The services of a simulation as its monitoring system finds them. */
import type { NodeId } from '../kernel/observation.ts';
import { offered } from '../scenario/cost-estimate.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { KnownHistory } from '../services/monitoring/request-history.ts';
import type { MonitoredTarget } from '../services/monitoring/service-monitor.ts';
import type { Pool } from '../services/pool/install-pool.ts';
import { pastRequests } from '../workload/past-requests.ts';
import type { Simulation } from './build-simulation.ts';

type Services = Pick<Simulation, 'scenario' | 'stores' | 'pools' | 'batches' | 'workerGroups' | 'memberships'>;

/** The requests that reached a service before the run, directly and through pools. */
function historyOf({ services, clients }: Scenario, service: string): KnownHistory {
  const sources = clients.flatMap((client) => {
    const target = services.find(({ name }) => name === client.target);
    const perTick = client.kind === 'probe' && target?.kind === 'replicated-store' ? (target.shards ?? 1) : 1;
    const calls = offered(services, [client], () => perTick).get(service) ?? 0;
    return calls === 0 ? [] : [{ calls, past: pastRequests(client) }];
  });
  return {
    requests: (span) => sources.reduce((sum, { calls, past }) => sum + calls * (past?.(span) ?? 0), 0),
    complete: sources.every(({ past }) => past !== undefined),
  };
}

/** In the order of the scenario. */
export function monitoredServices({
  scenario,
  stores,
  pools,
  batches,
  workerGroups,
  memberships,
}: Services): MonitoredTarget[] {
  return scenario.services.map(({ name }) => {
    const history = historyOf(scenario, name);
    const pool = pools.find((candidate) => candidate.name === name);
    if (pool !== undefined) return monitoredPool(pool, history);
    const shards = stores.filter(({ spec }) => (spec.shard?.store ?? spec.name) === name);
    const service =
      shards[0] ?? [...batches, ...workerGroups, ...memberships].find((candidate) => candidate.name === name);
    const nodes: readonly NodeId[] = service?.replicas() ?? [];
    const calledAs = shards.length === 0 ? [name] : shards.map((shard) => shard.name);
    return { name, calledAs, nodes, machines: () => nodes, history };
  });
}

/** Servers that the autoscaler has not asked for are not asked for figures either. */
function monitoredPool(pool: Pool, history: KnownHistory): MonitoredTarget {
  const { name } = pool;
  const nodes = pool.replicas();
  const count = (of: (server: number) => number): number => nodes.reduce((sum, _, server) => sum + of(server), 0);
  return {
    name,
    calledAs: [name],
    nodes,
    machines: () => nodes.filter((_, server) => pool.wanted(server)),
    ready: () => count((server) => (pool.state(server) === 'ready' ? 1 : 0)),
    waited: () => count(pool.waited),
    history,
  };
}
