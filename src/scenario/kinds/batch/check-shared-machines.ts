/** Warns about batch clusters whose tasks can take every core from a latency-sensitive service on the same machines. */
import { servicesOfKind } from '../../../services/service.ts';
import { nodesOf } from '../../compile/compile-services.ts';
import type { Places } from '../../compile/places.ts';
import type { Reporter } from '../../problems/reporter.ts';
import type { Scenario } from '../../scenario.ts';
import type { ScalarNode } from '../../yaml/tree.ts';

const NAMED_MAX = 3;

/** `keys`: where each service is named. */
export function checkSharedMachines(
  { services, jobs = [] }: Pick<Scenario, 'services' | 'jobs'>,
  keys: ReadonlyMap<string, ScalarNode>,
  places: Places,
  reporter: Reporter,
): void {
  for (const batch of servicesOfKind(services, 'batch')) {
    const key = keys.get(batch.name);
    if (key === undefined || !jobs.some(({ target }) => target === batch.name)) continue;
    const machines = new Set(batch.nodes);
    for (const other of services) {
      const shared = other.kind === 'batch' ? [] : nodesOf(other).filter((node) => machines.has(node));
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
}
