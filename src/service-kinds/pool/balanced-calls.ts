/** Health checks, ejection and traffic routing belong to the balancers of a pool's callers. A broker delivers its messages without one. */
import { shareOf } from '../../core/maths/share-of.ts';
import { dependenciesOf } from '../../engine/service-runtime/registry.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import type { PoolSpec } from './pool.ts';

export const hasCallers = ({ name }: PoolSpec, { clients, services, security }: SystemSpec): boolean =>
  [...clients, ...services.flatMap(dependenciesOf)].some(({ target }) => target === name) ||
  security?.access.some(({ authorizer }) => authorizer?.via === name) === true;

export function canBeUnhealthy(spec: PoolSpec, system: SystemSpec): boolean {
  const { healthChecks, outlierEjection: ejection } = spec.routing;
  const servers = spec.nodes.length;
  const ejects =
    ejection !== undefined && ('maxShare' in ejection ? shareOf(ejection.maxShare, servers) >= 1 : servers > 1);
  return (healthChecks !== undefined || ejects) && hasCallers(spec, system);
}
