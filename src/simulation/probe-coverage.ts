/** Which calls between services the probes of a scenario make, and so what its availability by time is about. */

import type { ProbeCoverage } from '../measure/availability/probe-coverage.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { CallSpec } from '../services/egress.ts';
import { probeShares } from '../services/probe-path.ts';
import { callGraphOf } from '../services/registry.ts';

/** For each probe whose target calls other services. */
export function probeCoverage({ clients, services }: Scenario): ProbeCoverage[] {
  const graph = callGraphOf(services);
  const nameOf = ({ target, write }: CallSpec): string =>
    graph.isKeyed(target) ? `${write ? 'write to' : 'read from'} ${target}` : target;
  return clients.flatMap((client) => {
    if (client.kind !== 'probe' || graph.callsOf(client.target).length === 0) return [];
    const shareOf = probeShares(client.path, graph);
    const known = new Map<string, Map<string, number>>();
    /** By call: the chance that a probe which has reached the service makes it, and fails with it. */
    const needsOf = (service: string): Map<string, number> => {
      const needs = known.get(service) ?? new Map<string, number>();
      if (known.has(service)) return needs;
      known.set(service, needs);
      for (const call of graph.callsOf(service)) {
        const share = call.required ? shareOf(call) : 0;
        for (const [name, chance] of [[nameOf(call), 1] as const, ...needsOf(call.target)]) {
          needs.set(name, 1 - (1 - (needs.get(name) ?? 0)) * (1 - share * chance));
        }
      }
      return needs;
    };
    const calls = [...needsOf(client.target)].map(([call, share]) => ({ call, share }));
    return { client: client.name, target: client.target, hasPath: client.path !== undefined, calls };
  });
}

/** The smallest share of any probe in which a call is made. */
export function leastProbeShares({ clients, services }: Scenario): (call: CallSpec) => number {
  const graph = callGraphOf(services);
  const all = clients.flatMap((client) => (client.kind === 'probe' ? probeShares(client.path, graph) : []));
  return (call) => (all.length === 0 ? call.share : Math.min(...all.map((shareOf) => shareOf(call))));
}
