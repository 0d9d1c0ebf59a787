/** Warns about services that are offered more work at their peak than they can do, so that their queues grow. */

import { type Micros, SECOND } from '../../core/time.ts';
import { totalOf } from '../../engine/service-runtime/calls/call-flow.ts';
import { loadSourcesOf } from '../../engine/service-runtime/calls/readiness-calls.ts';
import { admittedRate } from '../../engine/service-runtime/calls/service-limits.ts';
import { kindOf, nodesOf } from '../../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../../engine/service-runtime/service.ts';
import type { ClientSpec } from '../../engine/workload/client.ts';
import { messages } from '../messages.ts';
import { offeredByEndpoint } from '../offered-load.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import type { LoadContext } from '../service-format.ts';
import { formatOf } from '../service-formats.ts';
import type { ScalarNode } from '../yaml/tree.ts';
import { rounded } from './mean-rate.ts';
import { averageRate, peakTime, rateAt } from './peak-rate.ts';
import type { TopologyIndex } from './topology-index.ts';

/** Closed-loop clients wait for their responses, so they cannot sustain an overload. */
const offeredBy = (client: ClientSpec, time: Micros): number => {
  if (client.kind === 'probe') return (client.zones.length * SECOND) / client.every;
  return client.kind === 'open' ? rateAt(client.arrivals, time) : 0;
};

/** See `ServiceFormat.responseTime`. */
export function responseTimes(
  services: Scenario['services'],
  places: LoadContext['places'],
): LoadContext['responseTimeOf'] {
  const times = new Map<string, Micros>();
  const responseTimeOf = (name: string): Micros => {
    const service = services.find((each) => each.name === name);
    if (service !== undefined && !times.has(name)) {
      // A cycle of calls is an error of its own, and must not loop here.
      times.set(name, 0);
      times.set(name, formatOf(service).responseTime?.(service, { places, responseTimeOf }) ?? 0);
    }
    return times.get(name) ?? 0;
  };
  return responseTimeOf;
}

/** `keys`: where each service is named. */
export const checkLoad = (
  { services, clients, jobs, duration }: Pick<Scenario, 'services' | 'clients' | 'jobs' | 'duration'>,
  keys: ReadonlyMap<string, ScalarNode>,
  places: TopologyIndex,
  reporter: Reporter,
) => {
  // Clients need not peak together, so the load is added up at the peak of each.
  const peaks = new Set(clients.map((client) => (client.kind === 'open' ? peakTime(client.arrivals, duration) : 0)));
  const sources = loadSourcesOf({ services, clients });
  const loads = [...peaks].map((time) =>
    offeredByEndpoint(services, sources, (client) => offeredBy(client, time), true),
  );
  // A queue absorbs the peaks, so the services behind it get the mean load. The queue itself judges its consumers.
  const isConsumer = (service: BaseSpec): boolean => (kindOf(service).consumes?.(service).length ?? 0) > 0;
  const means = offeredByEndpoint(services, sources, (client) =>
    client.kind === 'open' ? averageRate(client.arrivals, duration) : offeredBy(client, 0),
  );
  const responseTimeOf = responseTimes(services, places);
  for (const service of services) {
    const key = keys.get(service.name);
    if (key === undefined) continue;
    const ofPeaks = [...loads, ...(services.some(isConsumer) && !isConsumer(service) ? [means] : [])].map((load) =>
      load.get(service.name),
    );
    const peak = ofPeaks.reduce((most, load) => (totalOf(load) > totalOf(most) ? load : most), undefined);
    const rate = totalOf(peak);
    const admitted = admittedRate(service, nodesOf(service).length);
    if (rate > admitted) reporter.warn(key, messages.beyondRateLimit(service.name, rounded(rate), rounded(admitted)));
    formatOf(service).checkLoad?.(service, {
      rate: Math.min(rate, admitted),
      meanRate: Math.min(totalOf(means.get(service.name)), admitted),
      endpoints: [...(peak ?? [])].map(([name, load]) => ({ name, share: load / rate })),
      responseTimeOf,
      services,
      jobs,
      key,
      places,
      reporter,
    });
  }
};
