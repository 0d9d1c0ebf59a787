/** How load spreads over the services and their endpoints. It assumes no rejections and no retries. */

import { getOrCreate } from '../../core/get-or-create.ts';
import type { ClientSpec, EndpointMix } from '../../workload/client.ts';
import type { CallSpec } from '../egress.ts';
import { dependenciesOf } from '../registry.ts';
import type { BaseSpec } from '../service.ts';
import { arrivingMix, isMadeOn, sentMix } from './endpoints.ts';

/** By endpoint, or under `NO_ENDPOINT`. */
export type EndpointLoad = ReadonlyMap<string, number>;

export const totalOf = (load: EndpointLoad | undefined): number =>
  [...(load?.values() ?? [])].reduce((sum, amount) => sum + amount, 0);

/**
 * The load of each service that the clients can reach, in the unit of `loadOf`. `weigh` gives the calls for each request that may make
 * them. A cycle of calls is followed once.
 */
export function callFlow(
  services: readonly BaseSpec[],
  clients: readonly ClientSpec[],
  loadOf: (client: ClientSpec) => number,
  weigh: (call: CallSpec, caller: BaseSpec) => number,
): ReadonlyMap<string, EndpointLoad> {
  const loads = new Map<string, Map<string, number>>();
  const byName = new Map(services.map((service) => [service.name, service]));
  // Callers come before their targets, so each call is followed once. A dense graph has exponentially many paths.
  const targetsFirst: BaseSpec[] = [];
  const visit = (name: string): void => {
    if (loads.has(name)) return;
    loads.set(name, new Map());
    const service = byName.get(name);
    if (service === undefined) return;
    for (const { target } of dependenciesOf(service)) visit(target);
    targetsFirst.push(service);
  };
  const add = (target: string, sent: EndpointMix | undefined, amount: number): void => {
    const load = getOrCreate(loads, target, () => new Map<string, number>());
    for (const { name, share } of arrivingMix(byName.get(target), sent))
      load.set(name, (load.get(name) ?? 0) + amount * share);
  };
  for (const client of clients) {
    visit(client.target);
    add(client.target, client.endpoints, loadOf(client));
  }
  for (const service of targetsFirst.reverse()) {
    const load = [...(loads.get(service.name) ?? [])];
    for (const call of dependenciesOf(service)) {
      const weight = weigh(call, service);
      for (const [endpoint, amount] of load)
        if (isMadeOn(endpoint, call)) add(call.target, sentMix(service, endpoint, call), amount * weight);
    }
  }
  return loads;
}
