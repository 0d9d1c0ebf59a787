/** Health checks, ejection and traffic routing belong to the balancers of a pool's callers. A broker delivers its messages without one. */
import { shareOf } from '../../core/maths/share-of.ts';
import { toSeconds } from '../../core/time.ts';
import { allCallsOf, nodesOf } from '../../engine/service-runtime/registry.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import { isPool, type PoolSpec } from './pool.ts';

export const hasCallers = ({ name }: PoolSpec, { clients, services, security }: SystemSpec): boolean =>
  [...clients, ...services.flatMap(allCallsOf)].some(({ target }) => target === name) ||
  security?.access.some(({ authorizer }) => authorizer?.via === name) === true;

export function canBeUnhealthy(spec: PoolSpec, system: SystemSpec): boolean {
  const { healthChecks, outlierEjection: ejection } = spec.routing;
  const servers = spec.nodes.length;
  const ejects =
    ejection !== undefined && ('maxShare' in ejection ? shareOf(ejection.maxShare, servers) >= 1 : servers > 1);
  return (healthChecks !== undefined || ejects) && hasCallers(spec, system);
}

/** With the initial servers. Each balancer checks each server, and a calling server has a balancer for each of its calls. */
export function checksPerSecond(
  spec: PoolSpec,
  { clients, services }: Pick<SystemSpec, 'services' | 'clients'>,
): number {
  const { healthChecks, instances } = spec.routing;
  if (healthChecks === undefined || healthChecks.connectOnly) return 0;
  const isOwn = ({ target }: { readonly target: string }): boolean => target === spec.name;
  let balancers = clients.filter(isOwn).reduce((sum, { zones }) => sum + zones.length * instances, 0);
  for (const caller of services)
    balancers += allCallsOf(caller).filter(isOwn).length * (isPool(caller) ? caller.initial : nodesOf(caller).length);
  return (balancers * Math.max(1, spec.initial)) / toSeconds(healthChecks.every);
}
