/** Shrinks an admin operation: fewer machines, or a single-machine change in place of a new voter set. */
import type { PlannedAdminOperation } from '../plan.ts';

export function* simplerAdminOperations(order: PlannedAdminOperation): Generator<PlannedAdminOperation> {
  if (order.type !== 'replace') return;
  if (order.nodes.length === 1) return;
  for (const node of order.nodes) yield { ...order, nodes: order.nodes.filter((other) => other !== node) };
  for (const node of order.nodes) {
    yield { at: order.at, type: 'add-voter', nodes: [node] };
    yield { at: order.at, type: 'remove', nodes: [node] };
  }
}
