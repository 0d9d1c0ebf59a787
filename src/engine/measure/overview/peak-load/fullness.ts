/** Which resources are nearest to being the limit. Several are often full at once, and then their place along the calls decides. */

import type { PeakResource } from './peak-load-result.ts';

/** From this use on, a queue is many times as long as the work itself. */
export const SATURATED = 0.9;
/** From this use on a resource is full. Many slots or connections can be nearly all taken without a queue. */
const FULL = { working: 0.95, held: 0.98 };

export interface UsedResource extends PeakResource {
  readonly use: number;
  /** The most calls that lead from a client to its service. Default: 0. */
  readonly depth?: number;
}

/** A request holds it while it waits for something else. */
const isHeld = ({ resource }: UsedResource): boolean => resource === 'slots' || resource === 'connections';

/** It can be busy without a pause and still take more, since it batches its work. */
const batches = ({ resource }: UsedResource): boolean => resource === 'thread' || resource === 'disk';

const isFull = (used: UsedResource): boolean => used.use >= (isHeld(used) ? FULL.held : FULL.working);

/** A request takes a connection to a service, a slot, the resources of the machine, and then a connection to the next service. */
function positionOf({ resource, to, depth = 0 }: UsedResource): number {
  const step = resource === 'connections' ? (to === undefined ? 0 : 3) : resource === 'slots' ? 1 : 2;
  return 4 * depth + step;
}

/**
 * Full resources come first, and the others follow by their use. Of two full ones, the later along the calls is the tighter, since what
 * passes the earlier still fills it. One that batches comes after those, and one that is held for a later full one comes last.
 */
export function fullestFirst<Item>(items: readonly Item[], usedOf: (item: Item) => UsedResource): Item[] {
  const lastFull = items
    .map(usedOf)
    .reduce((last, used) => (isFull(used) ? Math.max(last, positionOf(used)) : last), 0);
  const keyOf = (used: UsedResource): readonly [tier: number, position: number] => {
    if (!isFull(used)) return [0, 0];
    const waits = isHeld(used) && positionOf(used) < lastFull;
    return [waits ? 1 : batches(used) ? 2 : 3, positionOf(used)];
  };
  return items
    .map((item) => ({ item, key: keyOf(usedOf(item)), use: usedOf(item).use }))
    .sort((a, b) => b.key[0] - a.key[0] || b.key[1] - a.key[1] || b.use - a.use)
    .map(({ item }) => item);
}
