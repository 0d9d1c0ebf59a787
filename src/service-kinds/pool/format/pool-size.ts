/** How many nodes a pool with nodes of its own gets, and how many servers a pool starts with. */

import type { DraftOf, ServiceContext } from '../../../scenario/compile/service-context.ts';
import { isNone } from '../../../scenario/decode/none.ts';
import { attempted } from '../../../scenario/decode/shape.ts';
import { isCacheService } from '../../cache/format/compile-cache.ts';
import { poolMessages } from './messages.ts';
import type { PoolDraft } from './pool-shape.ts';

const isScaled = ({ autoscaler }: PoolDraft): boolean => autoscaler !== undefined && autoscaler.value !== 'none';

/** A node for each server that it can ever have, and its spares. A surge needs none: the new server starts beside an old one. */
export function poolNodeCount(draft: PoolDraft): number | undefined {
  const { instances, scaling, spares } = draft;
  const min = scaling?.value.min.value;
  const max = scaling?.value.max?.value;
  // With `autoscaler: none`, as in a variant of a comparison, a pool without `instances` keeps the size that it would start with.
  const servers = isScaled(draft)
    ? (max ?? instances?.value)
    : (instances?.value ?? min ?? (isCacheService(draft) ? 1 : undefined));
  return servers === undefined || servers === 0 ? undefined : servers + (spares?.value ?? 0);
}

/** The key that says how many servers there are at the start. Reports the keys that do not fit the way the pool gets its nodes. */
export function initialServers(
  { name, key, node, draft }: DraftOf<PoolDraft>,
  { places, reporter }: ServiceContext,
): PoolDraft['initial'] {
  const { initial, instances, spares, scaling } = draft;
  if (places.scope[0]?.owner !== name) {
    if (spares !== undefined) reporter.report(spares.node.key ?? key, poolMessages.sparesWithoutInstances());
    return initial;
  }
  if (initial !== undefined) reporter.report(initial.node.key ?? key, poolMessages.initialBesideInstances());
  const isOff = node.type === 'map' && node.entries.some(({ key, value }) => key.text === 'scaling' && isNone(value));
  const isWritten =
    scaling === undefined ? !isOff && attempted(node, ['scaling']) : attempted(scaling.node, ['max'], ['min']);
  if (isScaled(draft) && scaling?.value.max === undefined && !isWritten) {
    reporter.report(scaling?.node.key ?? draft.autoscaler?.node.key ?? key, poolMessages.noMaximum(name));
  }
  // Both mistakes have been reported with the request for nodes.
  return draft.nodes !== undefined || poolNodeCount(draft) === undefined ? undefined : instances;
}
