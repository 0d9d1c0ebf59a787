/** Which calls between services the probes of a scenario make, and so what its availability by time is about. */

import type { ProbeCoverage } from '../measure/availability/availability-result.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { entriesOf } from '../services/calls/call-entries.ts';
import { arrivingMix, isMadeOn, sentMix } from '../services/calls/endpoints.ts';
import type { CallSpec } from '../services/egress.ts';
import { probeShares } from '../services/probe-path.ts';
import { callGraphOf } from '../services/registry.ts';
import type { BaseSpec } from '../services/service.ts';
import type { EndpointMix } from '../workload/client.ts';

function addTo(sums: Map<string, number>, chances: Iterable<readonly [string, number]>, share: number): void {
  for (const [name, chance] of chances) sums.set(name, (sums.get(name) ?? 0) + share * chance);
}

/** For each probe whose target calls other services. */
export function probeCoverage({ clients, services }: Scenario): ProbeCoverage[] {
  const graph = callGraphOf(services);
  const nameOf = ({ target, write }: CallSpec): string =>
    graph.isKeyed(target) ? `${write ? 'write to' : 'read from'} ${target}` : target;
  return clients.flatMap((client) => {
    if (client.kind !== 'probe' || graph.callsOf(client.target).length === 0) return [];
    const shareOf = probeShares(client.path, graph);
    const known = new Map<string, Map<string, number>>();
    /** By call: the chance that a probe which is sent to the service makes it, and fails with it. */
    const needsOf = (service: string, sent: EndpointMix | undefined): Map<string, number> => {
      const spec = services.find(({ name }) => name === service);
      const needs = new Map<string, number>();
      for (const { name, share } of arrivingMix(spec, sent)) if (spec) addTo(needs, needsOn(spec, name), share);
      return needs;
    };
    const needsOn = (spec: BaseSpec, endpoint: string): Map<string, number> => {
      const key = `${spec.name} ${endpoint}`;
      const needs = known.get(key) ?? new Map<string, number>();
      if (known.has(key)) return needs;
      known.set(key, needs);
      for (const entry of entriesOf(graph.callsOf(spec.name).filter((call) => isMadeOn(endpoint, call)))) {
        // The alternatives of an entry exclude each other, and entries are independent.
        const ofEntry = new Map<string, number>();
        for (const { call } of entry) {
          const behind = needsOf(call.target, sentMix(spec, endpoint, call));
          addTo(ofEntry, [[nameOf(call), 1], ...behind], call.required ? shareOf(call) : 0);
        }
        for (const [name, chance] of ofEntry) needs.set(name, 1 - (1 - (needs.get(name) ?? 0)) * (1 - chance));
      }
      return needs;
    };
    const calls = [...needsOf(client.target, client.endpoints)].map(([call, share]) => ({ call, share }));
    return { client: client.name, target: client.target, hasPath: client.path !== undefined, calls };
  });
}

/** The smallest share of any probe in which a call is made. */
export function leastProbeShares({ clients, services }: Scenario): (call: CallSpec) => number {
  const graph = callGraphOf(services);
  const all = clients.flatMap((client) => (client.kind === 'probe' ? probeShares(client.path, graph) : []));
  return (call) => (all.length === 0 ? call.share : Math.min(...all.map((shareOf) => shareOf(call))));
}
