/** Warns about services that are offered more work than they can do: without an end, their queues only grow. */

import { SECOND } from '../../core/time.ts';
import type { ClientSpec } from '../../workload/client.ts';
import { offered } from '../cost-estimate.ts';
import { formatOf } from '../kinds/registry.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import type { ScalarNode } from '../yaml/tree.ts';
import { meanRate } from './mean-rate.ts';
import type { TopologyIndex } from './topology-index.ts';

/** Callers of a closed loop wait for their answers: they cannot offer too much for long. */
const offeredBy = (client: ClientSpec): number => {
  if (client.kind === 'probe') return (client.zones.length * SECOND) / client.every;
  return client.kind === 'open' ? meanRate(client.arrivals) : 0;
};

/** `keys`: where each service is named. */
export const checkLoad = (
  { services, clients, jobs }: Pick<Scenario, 'services' | 'clients' | 'jobs'>,
  keys: ReadonlyMap<string, ScalarNode>,
  places: TopologyIndex,
  reporter: Reporter,
) => {
  const rates = offered(services, clients, offeredBy);
  for (const service of services) {
    const key = keys.get(service.name);
    if (key === undefined) continue;
    formatOf(service).checkLoad?.(service, {
      rate: rates.get(service.name) ?? 0,
      services,
      jobs,
      key,
      places,
      reporter,
    });
  }
};
