/** Why a disk may fill up during a run, as a clause; undefined if an upper bound on its contents rules that out. */

import { toSeconds } from '../../core/time.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import { peakCalls } from '../../engine/service-runtime/calls/peak-calls.ts';
import { kindOf, nodesOf } from '../../engine/service-runtime/registry.ts';
import type { Scenario } from '../scenario.ts';
import { obstacles } from './messages.ts';
export function whyDisksFill(scenario: Scenario): string | undefined {
  const { services, topology, duration, warmup } = scenario;
  const capacityOf = (node: NodeId): number => topology.nodes[node].machine.disk.capacity;
  const used = new Map<NodeId, number>();
  for (const spec of services.filter((each) => kindOf(each).holdsData)) {
    const limited = nodesOf(spec).filter((node) => Number.isFinite(capacityOf(node)));
    if (limited.length === 0) continue;
    const calls = peakCalls(scenario, spec.name) * toSeconds(warmup + duration);
    const bytes = kindOf(spec).mostDiskBytes?.(spec, scenario, calls) ?? Number.POSITIVE_INFINITY;
    for (const node of limited) used.set(node, (used.get(node) ?? 0) + bytes);
    if (limited.some((node) => (used.get(node) ?? 0) > capacityOf(node))) return obstacles.diskCapacity(spec.name);
  }
  return undefined;
}
