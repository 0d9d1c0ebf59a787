/** Checks of pools against other services. */

import type { CompiledServices } from '../../../scenario/service-format.ts';
import { nodesOf } from '../../../services/registry.ts';
import type { ServiceSpec } from '../../../services/service.ts';
import { isPool } from '../pool.ts';
import { poolMessages } from './messages.ts';
import type { PoolDraft } from './pool-shape.ts';

const isScaled = (service: ServiceSpec): boolean => isPool(service) && service.scaling !== undefined;

/**
 * Reports machines of an autoscaled pool that other services use as well. Two autoscalers could not both decide whether a machine
 * is paid for, and the utilization that an autoscaler sees is that of the whole machine.
 */
export function checkSharedNodes({ services, drafts, places, reporter }: CompiledServices<PoolDraft>): void {
  const scaled = services.filter(isScaled);
  for (const [index, service] of scaled.entries()) {
    const written = drafts.find(({ name }) => name === service.name);
    if (written === undefined) continue;
    const own = new Set(nodesOf(service));
    const others = [...scaled.slice(0, index), ...services.filter((other) => !isScaled(other))];
    const other = others.find((each) => nodesOf(each).some((id) => own.has(id)));
    const shared = other && nodesOf(other).find((id) => own.has(id));
    if (other === undefined || shared === undefined) continue;
    const { name } = places.nodes[shared];
    const place = written.draft.nodes?.[0] ?? written.key;
    if (isScaled(other)) reporter.report(place, poolMessages.scaledTwice(name, other.name));
    else reporter.warn(place, poolMessages.scaledBesideOthers(name, other.name, service.name));
  }
}
