/**
 * What the machines of a whole system cost in one run. Every server is paid for all the time, whether it works, stands by or is
 * down. The exception is an autoscaled pool, which pays for its instances only while it has them. Clients and the control plane
 * are free, and neither traffic nor storage nor labour is priced.
 */
import { HOUR } from '../core/time.ts';
import type { NodeId } from '../kernel/observation.ts';
import { isPool } from '../kinds/pool/pool.ts';
import type { RunResult } from '../measure/result.ts';
import { priceOf } from '../scenario/machine-price.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { kindOf } from '../services/registry.ts';
import type { ServiceSpec } from '../services/service.ts';

const isAutoscaled = (service: ServiceSpec): boolean => isPool(service) && service.scaling !== undefined;
const nodesOf = (service: ServiceSpec): readonly NodeId[] => kindOf(service).nodes(service);

/** US dollars. */
export function systemCost({ topology, services, duration }: Scenario, { pools }: Pick<RunResult, 'pools'>): number {
  const autoscaled = services.filter(isAutoscaled);
  const onDemand = new Set(autoscaled.flatMap(nodesOf));
  const poolPrices = new Map<NodeId, number>();
  for (const service of services) {
    if (isAutoscaled(service)) continue;
    for (const node of nodesOf(service)) {
      onDemand.delete(node);
      if (isPool(service)) poolPrices.set(node, Math.max(poolPrices.get(node) ?? 0, service.pricePerHour));
    }
  }
  let perHour = 0;
  for (const { id, role, machine } of topology.nodes) {
    if (role !== 'server' || onDemand.has(id)) continue;
    perHour += poolPrices.get(id) ?? priceOf(machine);
  }
  return autoscaled.reduce((sum, { name }) => sum + (pools?.[name]?.cost ?? 0), (perHour * duration) / HOUR);
}
