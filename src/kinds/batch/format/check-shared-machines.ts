/** Warns about batch clusters whose tasks can take every core from a latency-sensitive service on the same machines. */

import type { OfferedLoad } from '../../../scenario/service-format.ts';
import { nodesOf } from '../../../services/registry.ts';
import type { BatchSpec } from '../batch.ts';
import { isBatch } from '../batch.ts';

const NAMED_MAX = 3;

export function checkSharedMachines(
  batch: BatchSpec,
  { services, jobs = [], key, places, reporter }: OfferedLoad,
): void {
  if (!jobs.some(({ target }) => target === batch.name)) return;
  const machines = new Set(batch.nodes);
  for (const other of services) {
    const shared = isBatch(other) ? [] : nodesOf(other).filter((node) => machines.has(node));
    if (shared.length === 0) continue;
    const names = shared.slice(0, NAMED_MAX).map((node) => places.nodes[node].name);
    const list = names.join(', ') + (shared.length > NAMED_MAX ? ', …' : '');
    reporter.warn(key, {
      code: 'questionable',
      message: `${batch.name} shares machines with ${other.name} (${list}), which stalls while tasks hold all cores of a machine`,
      expected: 'separate machines for each, chosen with `nodes`, unless the scenario is about this interference',
    });
  }
}
