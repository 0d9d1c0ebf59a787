/** The services of a simulation as its monitoring system finds them. */

import { offered } from '../scenario/cost-estimate.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { KnownHistory } from '../services/monitoring/request-history.ts';
import type { MonitoredTarget } from '../services/monitoring/service-monitor.ts';
import { kindOf } from '../services/registry.ts';
import type { Service } from '../services/service.ts';
import { pastRequests } from '../workload/past-requests.ts';
import type { Simulation } from './build-simulation.ts';

/** The requests that reached a service before the run, directly and through pools. */
function historyOf({ services, clients }: Scenario, service: string): KnownHistory {
  const sources = clients.flatMap((client) => {
    const target = services.find(({ name }) => name === client.target);
    const perTick =
      client.kind === 'probe' && target !== undefined ? (kindOf(target).callable?.shards?.(target) ?? 1) : 1;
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
  services,
}: Pick<Simulation, 'scenario' | 'services'>): MonitoredTarget[] {
  return scenario.services.map(({ name }) => {
    const { view, monitored } = services.get(name) as Service;
    const nodes = view.replicas();
    return { name, calledAs: [name], nodes, machines: () => nodes, history: historyOf(scenario, name), ...monitored };
  });
}
