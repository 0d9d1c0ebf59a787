/** Checks of pools against other services. */

import type { CompiledServices } from '../../../scenario/service-format.ts';
import type { ScalarNode } from '../../../scenario/yaml/tree.ts';
import { nodesOf } from '../../../services/registry.ts';
import type { ServiceSpec } from '../../../services/service.ts';
import { isCacheService } from '../../cache/format/compile-cache.ts';
import { cacheMessages } from '../../cache/format/messages.ts';
import { isPool } from '../pool.ts';
import { poolMessages } from './messages.ts';
import type { PoolDraft } from './pool-shape.ts';

export const callTargets = ({ calls }: PoolDraft): readonly ScalarNode[] =>
  calls.flatMap((call) => call.value.target.slice(0, 1));

/** A request to pools that call each other in a cycle would never end. Reports each cycle once, at the call that closes it. */
export function checkCallCycles({ drafts, reporter }: CompiledServices<PoolDraft>): void {
  const calls = new Map(drafts.map(({ name, draft }) => [name, callTargets(draft)]));
  const caches = new Set(drafts.flatMap(({ name, draft }) => (isCacheService(draft) ? name : [])));
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (name: string): void => {
    path.push(name);
    for (const target of calls.get(name) ?? []) {
      const at = path.indexOf(target.text);
      if (target.text === name && caches.has(name)) reporter.report(target, cacheMessages.ownOrigin(name));
      else if (at >= 0) reporter.report(target, poolMessages.callCycle([...path.slice(at), target.text]));
      else if (!done.has(target.text)) visit(target.text);
    }
    path.pop();
    done.add(name);
  };
  for (const { name } of drafts) if (!done.has(name)) visit(name);
}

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
