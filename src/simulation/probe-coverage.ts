/** Which calls between services the probes of a scenario make, and so what its availability by time is about. */

import type { ProbeCoverage } from '../engine/measure/availability/availability-result.ts';
import { entriesOf } from '../engine/service-runtime/calls/call-entries.ts';
import { arrivingMix, isMadeOn, sentMix } from '../engine/service-runtime/calls/endpoints.ts';
import type { CallSpec } from '../engine/service-runtime/egress.ts';
import { probeShares } from '../engine/service-runtime/probe-path.ts';
import { callGraphOf } from '../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../engine/service-runtime/service.ts';
import type { EndpointMix } from '../engine/workload/client.ts';
import type { Scenario } from '../scenario/scenario.ts';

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
        for (const { call, fallback } of entry) {
          // Whether the probe needs such a call depends on the state of its fallback.
          if (fallback?.call.required && shareOf(call) > 0) continue;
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
